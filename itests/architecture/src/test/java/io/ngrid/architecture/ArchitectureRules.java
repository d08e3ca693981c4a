package io.ngrid.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The architecture rules. They take a base package, so that the same rule checks the product and the deliberate
 * violations in the package {@code planted}.
 *
 * @param base the parent of the modules' packages
 */
record ArchitectureRules(String base) {
    /** The modules that each module may depend on, by package name. */
    static final Map<String, List<String>> VISIBLE = new TreeMap<>(Map.ofEntries(
            Map.entry("api", List.of()),
            Map.entry("runtime", List.of("api")),
            Map.entry("spi", List.of("api", "runtime")),
            Map.entry("transport", List.of("api", "spi")),
            Map.entry("election", List.of("api", "spi")),
            Map.entry("replication", List.of("api", "spi")),
            Map.entry("storage", List.of("api", "spi")),
            Map.entry("node", List.of("api", "runtime", "spi")),
            Map.entry(
                    "services",
                    List.of("api", "runtime", "spi.settings", "spi.callback", "spi.held")), // it embeds copies of those
            Map.entry("json", List.of("api")),
            Map.entry("camel", List.of("api")),
            Map.entry("outbox", List.of("api", "runtime")),
            Map.entry("tracing", List.of("api", "runtime")),
            Map.entry("amqp", List.of("api", "runtime", "spi")),
            Map.entry("jms", List.of("api", "runtime", "spi.settings")), // it embeds a copy
            Map.entry("management", List.of("api", "runtime", "spi")),
            Map.entry("shell", List.of("api", "spi")),
            Map.entry("metrics", List.of("api", "runtime", "spi")),
            Map.entry("console", List.of("api", "spi")),
            Map.entry(
                    "testing", List.of("api", "runtime", "spi", "node", "election", "replication", "storage", "amqp")),
            Map.entry("client", List.of("api", "spi", "node.remote", "node.client.remote")),
            Map.entry("jmx", List.of("api", "spi", "management", "metrics")),
            Map.entry(
                    "spring",
                    List.of(
                            "api", "runtime", "spi", "node", "json", "jmx", "metrics", "console", "camel", "outbox",
                            "testing", "tracing", "amqp", "client")),
            Map.entry("examples", List.of("api")),
            Map.entry("demo", List.of())));

    /** The packages of the pure cores. */
    static final List<String> CORES = List.of("election.core", "replication.core");

    /** The packages whose public classes applications use, without their subpackages. */
    private static final Set<String> PUBLIC_PACKAGES =
            Set.of("api", "amqp", "camel", "client", "jmx", "management", "outbox", "spring", "testing", "tracing");

    /** The entry points for plain Java in other packages. The classes in their signatures count as used. */
    private static final Set<String> PUBLIC_CLASSES = Set.of(
            "amqp.server.AmqpServers",
            "jms.client.NGridConnectionFactory",
            "jms.client.NGridInitialContextFactory",
            "json.JsonCodecs",
            "node.NGridBackups",
            "node.NGridNodes",
            "storage.NQueue");

    /** A container instantiates the classes that have one of these. */
    private static final Set<String> ROOT_ANNOTATIONS = Set.of(
            "org.osgi.service.component.annotations.Component", "org.apache.karaf.shell.api.action.lifecycle.Service");

    /** The JDK packages that a core may use. The others provide threads, locks, sockets or files, or are not needed. */
    private static final String[] PURE_PACKAGES = {
        "java.lang",
        "java.lang.annotation",
        "java.lang.invoke",
        "java.lang.runtime",
        "java.math",
        "java.nio",
        "java.nio.charset",
        "java.time",
        "java.util",
        "java.util.function",
        "java.util.random",
        "java.util.stream"
    };

    /** Additional classes for the state machine, which serializes to streams and computes a checksum. */
    private static final Set<String> STATE_CLASSES = Set.of(
            "java.io.ByteArrayOutputStream",
            "java.io.DataInput",
            "java.io.DataOutput",
            "java.io.IOException",
            "java.io.UncheckedIOException",
            "java.util.zip.CRC32C");

    private static final Set<String> IMPURE_CLASSES = Set.of(
            "java.lang.InheritableThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.ProcessHandle",
            "java.lang.Runtime",
            "java.lang.Thread",
            "java.lang.ThreadGroup",
            "java.lang.ThreadLocal",
            "java.time.Clock",
            "java.util.Calendar",
            "java.util.Date",
            "java.util.Formatter",
            "java.util.GregorianCalendar",
            "java.util.Random",
            "java.util.Scanner",
            "java.util.ServiceLoader",
            "java.util.SplittableRandom",
            "java.util.Timer",
            "java.util.TimerTask",
            "java.util.random.RandomGeneratorFactory");

    /** A module depends only on the modules listed in {@link #VISIBLE}. */
    ArchRule visibility(String module) {
        String[] allowed = Stream.concat(Stream.of(module), VISIBLE.get(module).stream())
                .map(this::within)
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(within(module))
                .should()
                .dependOnClassesThat(resideInAPackage(base + "..")
                        .and(not(resideInAnyPackage(allowed)))
                        .as("reside in another module than " + String.join(", ", allowed)));
    }

    /** The installer runs while NGrid's bundles are replaced, so it imports none of their packages. */
    ArchRule independentInstaller() {
        return noClasses()
                .that()
                .resideInAPackage(within("management.installer"))
                .should()
                .dependOnClassesThat(
                        resideInAPackage(base + "..").and(not(resideInAPackage(within("management.installer")))));
    }

    /** The management service and its MBeans run in any JVM. */
    ArchRule managementWithoutOsgi() {
        return noClasses()
                .that(resideInAPackage(within("management"))
                        .and(not(resideInAnyPackage(within("management.osgi"), within("management.installer")))))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.osgi.framework..", "org.osgi.service..", "org.apache.karaf..");
    }

    /** A core depends only on the JDK, the API, the SPI and SLF4J. */
    ArchRule coreVisibility(String core) {
        return classes()
                .that()
                .resideInAPackage(within(core))
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..", "org.jspecify..", "org.slf4j..", within("api"), within("spi"), within(core));
    }

    /** A core uses no clock, thread, lock, random source, socket or file. */
    ArchRule purity(String core) {
        return classes().that().resideInAPackage(within(core)).should(bePure(Set.of()));
    }

    /** Applying an entry is deterministic: it uses no clock, thread, lock, random source, socket or file [R6]. */
    ArchRule stateMachinePurity() {
        return classes()
                .that()
                .resideInAnyPackage(within("node.state"), within("node.command"), within("node.collect"))
                .should(bePure(STATE_CLASSES));
    }

    /** The state machine of a held entry is as pure as a core. Its package also has the threads that run it. */
    ArchRule heldEntryPurity() {
        return classes()
                .that()
                .haveNameMatching(Pattern.quote(base + ".spi.held.EntryState") + "(\\$.*)?")
                .should(bePure(Set.of()))
                .andShould()
                .onlyDependOnClassesThat(
                        resideInAnyPackage("java..", "org.jspecify..", within("api"), base + ".runtime")
                                .or(DescribedPredicate.describe(
                                        "belong to it", type -> type.getName().contains(".spi.held.EntryState"))));
    }

    /**
     * Only the package {@code node.state.queue} knows how elements are stored. Its public classes are not iterable, and their public
     * signatures name no persistent collection, map, set, array or class that is not public.
     */
    ArchRule hiddenElementStorage() {
        DescribedPredicate<JavaClass> storage = resideInAnyPackage(within("node.collect"), "io.vavr..")
                .or(assignableTo(Map.class))
                .or(assignableTo(Set.class))
                .or(DescribedPredicate.describe("are not public", type -> !isPublic(type)));
        return classes()
                .that()
                .resideInAPackage(within("node.state.queue"))
                .and(DescribedPredicate.describe("are public", ArchitectureRules::isPublic))
                .should(notExpose(storage))
                .andShould()
                .notBeAssignableTo(Iterable.class);
    }

    /** Only the state machine can change a queue. All other code sees a {@code ReadOnlyQueue}. */
    ArchRule readOnlyQueues() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(within("node.state"))
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName(base + ".node.state.queue.QueueState");
    }

    /** A method that distinguishes the subtypes of a sealed type uses a switch without a default, so that the compiler reports a new one. */
    ArchRule exhaustiveDispatch() {
        return classes().should(new ArchCondition<>("dispatch on sealed types with exhaustive switches") {
            private SealedDispatch dispatch = new SealedDispatch(List.of());

            @Override
            public void init(Collection<JavaClass> all) {
                dispatch = new SealedDispatch(all);
            }

            @Override
            public void check(JavaClass type, ConditionEvents events) {
                dispatch.violationsOf(type).forEach(text -> events.add(SimpleConditionEvent.violated(type, text)));
            }
        });
    }

    /** No packages of a module depend on each other in a cycle. A package and its subpackage count as two. */
    ArchRule acyclicPackages(String module) {
        return slices().matching(base + ".(**)")
                .that(DescribedPredicate.describe(
                        "belong to " + module, slice -> (slice.getNamePart(1) + ".").startsWith(module + ".")))
                .should()
                .beFreeOfCycles();
    }

    /** Every class is reachable from a component, a command, a service provider, a main method or the public API. */
    ArchRule connectedClasses() {
        return classes().that().areTopLevelClasses().should(new ArchCondition<>("be used by the product") {
            private Set<String> used = Set.of();

            @Override
            public void init(Collection<JavaClass> topLevel) {
                used = Reachability.from(
                        ArchitectureRules.this::isRoot,
                        topLevel.stream()
                                .flatMap(type -> type.getPackage().getClasses().stream())
                                .filter(type -> !type.isArray())
                                .collect(Collectors.toSet()));
            }

            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!used.contains(type.getName())) {
                    events.add(SimpleConditionEvent.violated(
                            type, type.getName() + " is unused: connect it, delete it, or move it to the tests"));
                }
            }
        });
    }

    private boolean isRoot(JavaClass type) {
        String name = type.getName().substring(base.length() + 1);
        return type.getSimpleName().equals("package-info")
                || PUBLIC_CLASSES.contains(name)
                || (isPublic(type) && PUBLIC_PACKAGES.contains(name.replaceFirst("\\.[^.]+$", "")))
                || ROOT_ANNOTATIONS.stream().anyMatch(type::isAnnotatedWith)
                || type.tryGetMethod("main", String[].class).isPresent()
                || type.getAllRawInterfaces().stream().anyMatch(service -> provides(type, service));
    }

    private static boolean provides(JavaClass type, JavaClass service) {
        return ArchitectureRules.class.getResource("/META-INF/services/" + service.getName()) != null
                && ServiceLoader.load(service.reflect()).stream()
                        .anyMatch(provider -> type.isEquivalentTo(provider.type()));
    }

    private String within(String module) {
        return base + "." + module + "..";
    }

    private static boolean isPublic(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(ArchitectureRules::isPublic).orElse(true);
    }

    private static ArchCondition<JavaClass> notExpose(DescribedPredicate<JavaClass> hidden) {
        return new ArchCondition<>("not expose arrays, or classes that " + hidden.getDescription()) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (JavaMember member : type.getMembers()) {
                    boolean visible = member.getModifiers().contains(JavaModifier.PUBLIC)
                            || member.getModifiers().contains(JavaModifier.PROTECTED);
                    if (visible
                            && (hasArray(member)
                                    || member.getAllInvolvedRawTypes().stream().anyMatch(hidden))) {
                        events.add(SimpleConditionEvent.violated(member, member.getDescription() + " exposes storage"));
                    }
                }
            }
        };
    }

    /** The compiler gives each enum a method that returns an array. */
    private static boolean hasArray(JavaMember member) {
        return member.getDescriptor().contains("[")
                && !(member.getOwner().isEnum() && member.getName().equals("values"));
    }

    private static ArchCondition<JavaClass> bePure(Set<String> except) {
        DescribedPredicate<JavaClass> impure = resideInAPackage("java..")
                .and(not(resideInAnyPackage(PURE_PACKAGES)))
                .and(DescribedPredicate.describe("other than " + except, c -> !except.contains(c.getName())))
                .or(DescribedPredicate.describe("impure", c -> IMPURE_CLASSES.contains(c.getName())));
        return new ArchCondition<>("be free of clocks, threads, locks, randomness, sockets and files") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                type.getDirectDependenciesFromSelf().stream()
                        .filter(dependency ->
                                impure.test(dependency.getTargetClass().getBaseComponentType()))
                        .forEach(dependency ->
                                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription())));
                type.getCodeUnitAccessesFromSelf().stream()
                        .filter(access -> isImpure(access.getTargetOwner(), access.getName()))
                        .forEach(access -> events.add(SimpleConditionEvent.violated(access, access.getDescription())));
                type.getCodeUnits().stream()
                        .filter(ArchitectureRules::isSynchronized)
                        .forEach(unit -> events.add(
                                SimpleConditionEvent.violated(unit, unit.getDescription() + " is synchronized")));
                if (Monitors.enteredBy(type)) {
                    events.add(SimpleConditionEvent.violated(type, type.getName() + " has a synchronized block"));
                }
            }
        };
    }

    private static boolean isSynchronized(JavaCodeUnit unit) {
        return unit.getModifiers().contains(JavaModifier.SYNCHRONIZED);
    }

    /** Detects impure methods of otherwise permitted classes. */
    private static boolean isImpure(JavaClass owner, String method) {
        if (method.equals("parallel") || method.equals("parallelStream")) {
            return true; // uses threads
        }
        return switch (owner.getName()) {
            case "java.lang.System" -> !method.equals("arraycopy"); // identity hash codes are random numbers
            case "java.lang.Math", "java.lang.StrictMath" -> method.equals("random");
            case "java.lang.Object" -> Set.of("wait", "notify", "notifyAll").contains(method);
            case "java.util.Collections" -> method.equals("shuffle");
            case "java.util.Arrays" -> method.startsWith("parallel");
            // iteration order differs between JVMs
            case "java.util.Map", "java.util.Set" ->
                Set.of("of", "ofEntries", "copyOf").contains(method);
            case "java.util.stream.Collectors" -> method.startsWith("toUnmodifiable") && !method.endsWith("List");
            case "java.util.UUID" -> method.equals("randomUUID");
            case "java.util.random.RandomGenerator" ->
                Set.of("of", "getDefault").contains(method);
            default -> owner.getPackageName().equals("java.time") && method.equals("now");
        };
    }
}
