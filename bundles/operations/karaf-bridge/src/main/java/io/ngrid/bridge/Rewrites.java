package io.ngrid.bridge;

import static java.lang.classfile.ClassTransform.transformingMethodBodies;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.util.Map.entry;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.InvocationHandler;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import javax.security.auth.Subject;
import org.apache.karaf.jaas.boot.NGridConnectors;
import org.apache.karaf.jaas.boot.NGridHistory;
import org.apache.karaf.jaas.boot.NGridLogins;

/**
 * The changes to the classes of Karaf 4.4. They are listed by class name, because several bundles have a private copy of one class.
 *
 * <p>Any other class fails closed: its threads have no login, and its {@code Subject.getSubject} throws.
 */
final class Rewrites {
    private static final ClassDesc LOGINS = type(NGridLogins.class);

    private static final ClassTransform READS_LOGIN = redirect("Subject.getSubject");

    private static final ClassTransform STARTS_THREAD = replaceCall("Thread.<init>", (code, call) -> {
        if (call.typeSymbol().displayDescriptor().equals("(Runnable,String)void")) {
            code.swap().invokestatic(LOGINS, "carry", filter(Runnable.class)).swap();
        }
        code.with(call);
    });

    private static final Map<String, ClassTransform> BY_CLASS = Map.ofEntries(
            entry(
                    "org.apache.karaf.util.jaas.JaasHelper",
                    READS_LOGIN.andThen(replaceMethod(
                            "doAs",
                            (code, type) -> code.aload(0)
                                    .aload(1)
                                    .invokestatic(type(Subject.class), "doAs", type) // callAs would wrap the exceptions
                                    .areturn()))),
            entry("org.apache.felix.eventadmin.impl.handler.EventAdminImpl", READS_LOGIN),
            entry("org.apache.karaf.jaas.command.WhoamiCommand", READS_LOGIN),
            entry("org.apache.karaf.management.internal.BulkRequestContext", READS_LOGIN),
            entry("org.apache.karaf.shell.impl.console.osgi.secured.SecuredSessionFactoryImpl", READS_LOGIN),
            entry("org.apache.karaf.shell.security.impl.SecuredCommandProcessorImpl", READS_LOGIN),
            entry("org.apache.karaf.shell.support.ShellUtil", READS_LOGIN),
            entry("org.apache.karaf.shell.util.ShellUtil", READS_LOGIN),

            // These continue a user's work on another thread.
            entry("org.apache.felix.gogo.runtime.CommandSessionImpl", redirect("Executors.newCachedThreadPool")),
            entry(
                    "org.apache.karaf.shell.commands.impl.WatchAction",
                    redirect("ScheduledExecutorService.scheduleAtFixedRate")),
            entry("org.apache.karaf.jaas.command.SuCommand", STARTS_THREAD),
            entry("org.apache.karaf.shell.impl.console.osgi.LocalConsoleManager", STARTS_THREAD),
            entry("org.apache.karaf.shell.ssh.ShellFactoryImpl$ShellImpl", STARTS_THREAD),
            entry("org.apache.karaf.webconsole.gogo.GogoPlugin$SessionTerminal", READS_LOGIN.andThen(STARTS_THREAD)),

            // It refuses a Java version that it does not know. Blueprint's references and the service guard need it.
            entry(
                    "org.apache.aries.proxy.impl.ProxyUtils",
                    replaceMethod(
                            "getWeavingJavaVersion",
                            (code, _) ->
                                    code.loadConstant(ClassFile.JAVA_17_VERSION).ireturn())),

            // Its bnd would make a wrapped jar for Java 25 require an unknown execution environment.
            entry("org.ops4j.pax.swissbox.bnd.BndUtils", replaceCall("Analyzer.<init>", Rewrites::omitEnvironment)),

            // The JVM of instance:start would refuse to start.
            entry(
                    "org.apache.karaf.instance.core.internal.InstanceServiceImpl",
                    replaceCall("ProcessBuilder.command", Rewrites::disallowSecurityManager)),

            // These lack access checks.
            entry(
                    "org.apache.karaf.management.ConnectorServerFactory",
                    replaceCall("JMXConnectorServerFactory.newJMXConnectorServer", Rewrites::createGuardedConnector)),
            entry(
                    "org.apache.karaf.shell.impl.console.ConsoleSessionImpl",
                    replaceCall(
                            "LineReaderBuilder.variables",
                            (code, call) -> code.invokestatic(type(NGridHistory.class), "protect", filter(Map.class))
                                    .with(call))));

    private Rewrites() {}

    static boolean includes(String className) {
        return BY_CLASS.containsKey(className);
    }

    /**
     * Returns the new bytes of a class that the list {@linkplain #includes includes}.
     *
     * @param loader finds the class files of the types that the class uses
     */
    static byte[] apply(String className, byte[] bytes, ClassLoader loader) {
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.defaultResolver().orElse(ClassHierarchyResolver.ofResourceParsing(loader))));
        return files.transformClass(files.parse(bytes), Objects.requireNonNull(BY_CLASS.get(className)));
    }

    /** Calls the method of {@link NGridLogins} with the same name instead. A receiver becomes its first argument. */
    private static ClassTransform redirect(String method) {
        return replaceCall(
                method,
                (code, call) -> code.invokestatic(
                        LOGINS,
                        call.name().stringValue(),
                        call.opcode() == Opcode.INVOKESTATIC
                                ? call.typeSymbol()
                                : call.typeSymbol()
                                        .insertParameterTypes(0, call.owner().asSymbol())));
    }

    private static void omitEnvironment(CodeBuilder code, InvokeInstruction constructor) {
        code.with(constructor)
                .dup()
                .loadConstant("-noee")
                .loadConstant("true")
                .invokevirtual(
                        constructor.owner().asSymbol(),
                        "setProperty",
                        MethodTypeDesc.of(CD_void, CD_String, CD_String));
    }

    private static void disallowSecurityManager(CodeBuilder code, InvokeInstruction call) {
        ClassDesc text = type(CharSequence.class);
        code.loadConstant("-Djava.security.manager=allow")
                .loadConstant("-Djava.security.manager=disallow")
                .invokevirtual(CD_String, "replace", MethodTypeDesc.of(CD_String, text, text))
                .with(call);
    }

    private static void createGuardedConnector(CodeBuilder code, InvokeInstruction call) {
        ClassDesc factory = ClassDesc.of("org.apache.karaf.management.ConnectorServerFactory");
        code.aload(0)
                .getfield(factory, "guard", ClassDesc.of("org.apache.karaf.management.KarafMBeanServerGuard"))
                .invokestatic(
                        type(NGridConnectors.class),
                        "create",
                        call.typeSymbol().insertParameterTypes(3, type(InvocationHandler.class)));
    }

    /** @param method the simple name of a class, a dot, and the name of its method */
    private static ClassTransform replaceCall(String method, BiConsumer<CodeBuilder, InvokeInstruction> replacement) {
        return transformingMethodBodies((code, element) -> {
            if (element instanceof InvokeInstruction call
                    && method.equals(call.owner().asSymbol().displayName() + "." + call.name())) {
                replacement.accept(code, call);
            } else {
                code.with(element);
            }
        });
    }

    private static ClassTransform replaceMethod(String name, BiConsumer<CodeBuilder, MethodTypeDesc> body) {
        return (type, element) -> {
            if (element instanceof MethodModel method && method.methodName().equalsString(name)) {
                type.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        method.flags().flagsMask(),
                        code -> body.accept(code, method.methodTypeSymbol()));
            } else {
                type.with(element);
            }
        };
    }

    /** The type of a method that takes a value and returns another of the same class. */
    private static MethodTypeDesc filter(Class<?> value) {
        return MethodTypeDesc.of(type(value), type(value));
    }

    private static ClassDesc type(Class<?> type) {
        return ClassDesc.of(type.getName());
    }
}
