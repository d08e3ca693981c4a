package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.spi.admin.Management;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.threadio.ThreadIO;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.console.Command;
import org.apache.karaf.shell.impl.action.command.ManagerImpl;
import org.apache.karaf.shell.impl.console.HeadlessSessionImpl;
import org.apache.karaf.shell.impl.console.SessionFactoryImpl;
import org.apache.karaf.shell.support.CommandException;
import org.osgi.framework.BundleContext;

/** Runs command lines against a node, with Karaf's own parser and the real commands. It answers each confirmation with yes. */
final class OperatorShell {
    private static final Pattern NAME = Pattern.compile("ngrid:([a-z-]+)");

    /** Gogo's own implementation would replace all standard streams, and leave them replaced after an interrupted command. */
    private static final class SharedStreams implements ThreadIO {
        @Override
        public void setStreams(InputStream in, PrintStream out, PrintStream err) {}

        @Override
        public void close() {}
    }

    private record RolePrincipal(String getName) implements Principal {}

    private OperatorShell() {}

    /** Copies a command from a message, up to the end of its clause. Punctuation within quotes belongs to the command. */
    static String printed(String message, String name) {
        Matcher command = Pattern.compile(
                        "ngrid:" + name + "(?:\"(?:\\\\.|[^\"\\\\])*+\"|'[^']*+'|[^\"'])*?(?=[,.](?: |$)| \\[|$)")
                .matcher(message);
        assertThat(command.find()).as("ngrid:%s in: %s", name, message).isTrue();
        return command.group();
    }

    /** Returns the message of a line that must fail. */
    static String refusal(Management management, String line) {
        Throwable thrown = catchThrowable(() -> run(management, line));
        assertThat(thrown).as(line).isInstanceOf(CommandException.class);
        return thrown.getMessage();
    }

    /** Returns the output of a line, as a script gets it. */
    static String run(Management management, String line) throws Exception {
        return runInTerminal(management, line, 0);
    }

    /** @param width the terminal's columns, or 0 for no terminal */
    static String runInTerminal(Management management, String line, int width) throws Exception {
        SessionFactoryImpl factory = new SessionFactoryImpl(new SharedStreams()) {
            /** Passes words as strings and has a login, like the secured commands of a container. */
            @Override
            protected Function wrap(Command command) {
                Function function = super.wrap(command);
                return (session, words) -> asAdmin(() -> function.execute(
                        session,
                        words.stream()
                                .<Object>map(word -> word instanceof Token ? word.toString() : word)
                                .toList()));
            }
        };
        factory.register(management);
        factory.register(Proxy.newProxyInstance(
                BundleContext.class.getClassLoader(),
                new Class<?>[] {BundleContext.class},
                (self, method, args) -> method.invoke(factory, args))); // only the methods of Object are called
        ManagerImpl manager = new ManagerImpl(factory, factory);
        for (String name : NAME.matcher(line)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList()) {
            manager.register(commandClass(name));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        PrintStream original = System.out;
        System.setOut(out);
        try (HeadlessSessionImpl session =
                new HeadlessSessionImpl(
                        factory, factory.getCommandProcessor(), InputStream.nullInputStream(), out, out) {
                    @Override
                    public String readLine(String prompt, Character mask) {
                        return "yes";
                    }
                }) {
            if (width > 0) {
                session.put("TERM", "xterm");
                session.put("COLUMNS", width);
            }
            session.execute(line);
        } finally {
            factory.stop();
            System.setOut(original);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static Object asAdmin(Callable<Object> command) throws Exception {
        Subject admin = new Subject();
        Stream.of("viewer", "manager", "admin").map(RolePrincipal::new).forEach(admin.getPrincipals()::add);
        try {
            return Subject.callAs(admin, command);
        } catch (CompletionException e) {
            throw (Exception) e.getCause();
        }
    }

    /** The names of a command's options, including the inherited ones. */
    static Set<String> options(Class<?> command) {
        return Stream.<Class<?>>iterate(command, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .map(field -> field.getAnnotation(Option.class))
                .filter(Objects::nonNull)
                .map(Option::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Class<?> commandClass(String name) throws ClassNotFoundException {
        return Class.forName(Stream.of(name.split("-"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining("", "io.ngrid.shell.", "Command")));
    }
}
