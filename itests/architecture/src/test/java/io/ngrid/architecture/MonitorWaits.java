package io.ngrid.architecture;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Finds the methods that can wait while they hold a monitor. A virtual call reaches every implementation among the given classes. A lambda counts
 * as called where it is created, unless the next call stores it or hands it to another thread. So the analysis misses stored lambdas, reflection,
 * and the waits inside libraries that {@link #WAITS} does not name.
 */
final class MonitorWaits {
    private static final Pattern WAITS = Pattern.compile(
            ".*\\.wait\\(J?I?\\)V"
                    + "|java/lang/Thread\\.(sleep|join)\\(.*"
                    + "|java/util/concurrent/.*\\.(await\\w*|timed\\w+|sleep|park\\w*|join|take|acquire\\w*|lock\\w*)\\(.*"
                    + "|.*/netty/.*\\.(await|sync)(Uninterruptibly)?\\(.*"
                    + "|io/ngrid/api/Codec\\.(en|de)code\\(.*" // the application's code may wait
                    + "|java/util/concurrent/\\w*Future\\w*\\.get\\(.*"
                    + "|java/util/concurrent/.*\\.(poll|offer|tryAcquire|tryLock)\\(.*TimeUnit.*"
                    + "|(jakarta|javax)/jms/\\w*(Connection|Session|Context|Producer|Consumer)\\.(close|start|stop|commit|rollback|send|receive\\w*|create(Session|Producer|Consumer))\\(.*");

    private static final Pattern RUNS_LATER = Pattern.compile(
            "execute|submit|schedule\\w*|when\\w+|then\\w+|handle|exceptionally|\\w+Async|repeating|daemon|addListener|after|start|startThread|thread|<init>");

    /** These methods of a concurrent or synchronized map call their function in a monitor. */
    private static final Pattern COMPUTES = Pattern.compile("java/util/.*Map\\.(compute\\w*|merge)");

    private final Map<String, ClassNode> classes = new HashMap<>();
    private final Map<String, Set<String>> subtypes = new HashMap<>();
    private final Map<String, Set<String>> callers = new HashMap<>();

    /** The calls that each method makes while it holds a monitor. */
    private final Map<String, Set<String>> callsInMonitor = new HashMap<>();

    private MonitorWaits() {}

    /** Returns the path of calls to a wait, for each method that makes those calls in a monitor. */
    static Map<String, String> in(Collection<byte[]> classFiles) {
        MonitorWaits graph = new MonitorWaits();
        classFiles.forEach(graph::read);
        graph.classes.values().forEach(type -> type.methods.forEach(method -> graph.link(type, method)));
        return graph.violations();
    }

    private void read(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        classes.put(type.name, type);
        parents(type).forEach(parent -> add(subtypes, parent, type.name));
    }

    private static List<String> parents(ClassNode type) {
        List<String> parents = new ArrayList<>(type.interfaces);
        parents.add(0, type.superName);
        return parents;
    }

    private void link(ClassNode type, MethodNode method) {
        String caller = type.name + "." + method.name + method.desc;
        for (AbstractInsnNode instruction : method.instructions) {
            Set<String> targets = Set.of();
            boolean inMonitor = false;
            if (instruction instanceof MethodInsnNode call) {
                targets = targets(call.owner, call.name + call.desc, call.getOpcode() != Opcodes.INVOKESPECIAL);
            } else if (instruction instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getOwner().endsWith("LambdaMetafactory")) {
                MethodInsnNode receiver = receiverOf(lambda);
                // A constructor stores the lambdas that it passes to no method.
                if (receiver == null
                        ? method.name.equals("<init>")
                        : RUNS_LATER.matcher(receiver.name).matches()) {
                    continue;
                }
                Handle body = (Handle) lambda.bsmArgs[1];
                targets = targets(body.getOwner(), body.getName() + body.getDesc(), true);
                inMonitor = receiver != null
                        && COMPUTES.matcher(receiver.owner + "." + receiver.name)
                                .matches();
            }
            for (String target : targets) {
                add(callers, target, caller);
                if (inMonitor || holdsMonitor(method, instruction)) {
                    add(callsInMonitor, caller, target);
                }
            }
        }
    }

    private static @Nullable MethodInsnNode receiverOf(InvokeDynamicInsnNode lambda) {
        String type = Type.getReturnType(lambda.desc).getDescriptor();
        for (AbstractInsnNode next = lambda.getNext(); next != null; next = next.getNext()) {
            if (next instanceof MethodInsnNode call && call.desc.contains(type)) {
                return call;
            }
        }
        return null;
    }

    /** The compiler covers a synchronized block with a handler that stores the exception, loads the monitor and leaves it. */
    private static boolean holdsMonitor(MethodNode method, AbstractInsnNode instruction) {
        int position = method.instructions.indexOf(instruction);
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            AbstractInsnNode third = block.handler.getNext().getNext();
            third = third == null ? null : third.getNext();
            if (third != null
                    && third.getOpcode() == Opcodes.MONITOREXIT
                    && method.instructions.indexOf(block.start) < position
                    && position < method.instructions.indexOf(block.end)) {
                return true;
            }
        }
        return (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
    }

    private Set<String> targets(String owner, String signature, boolean virtual) {
        Set<String> found = new HashSet<>();
        addInherited(owner, signature, found);
        if (virtual && classes.containsKey(owner)) {
            subtypes.getOrDefault(owner, Set.of()).forEach(subtype -> found.addAll(targets(subtype, signature, true)));
        }
        return found;
    }

    private void addInherited(String owner, String signature, Set<String> found) {
        ClassNode type = classes.get(owner);
        if (type == null || type.methods.stream().anyMatch(method -> signature.equals(method.name + method.desc))) {
            found.add(owner + "." + signature);
        } else {
            parents(type).forEach(parent -> addInherited(parent, signature, found));
        }
    }

    private Map<String, String> violations() {
        Map<String, String> paths = new HashMap<>();
        Deque<String> pending = new ArrayDeque<>();
        callers.keySet().stream().filter(WAITS.asMatchPredicate()).sorted().forEach(wait -> {
            paths.put(wait, name(wait));
            pending.add(wait);
        });
        Map<String, String> violations = new TreeMap<>();
        while (!pending.isEmpty()) {
            String callee = pending.remove();
            for (String caller : callers.getOrDefault(callee, Set.of())) {
                if (callsInMonitor.getOrDefault(caller, Set.of()).contains(callee)) {
                    violations.putIfAbsent(name(caller), paths.get(callee));
                }
                if (paths.putIfAbsent(caller, name(caller) + " > " + paths.get(callee)) == null) {
                    pending.add(caller);
                }
            }
        }
        return violations;
    }

    private static String name(String method) {
        String name = method.substring(0, method.indexOf('('));
        return name.substring(name.lastIndexOf('/') + 1).replaceAll("lambda\\$(\\w+)\\$\\d+", "$1");
    }

    private static void add(Map<String, Set<String>> map, String key, String value) {
        map.computeIfAbsent(key, absent -> new HashSet<>()).add(value);
    }
}
