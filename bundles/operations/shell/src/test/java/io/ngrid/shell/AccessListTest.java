package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivilegedAction;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.apache.karaf.shell.api.action.Command;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;

class AccessListTest {
    private static final Path SHIPPED = Path.of("../../../features/src/main/etc", AccessList.PID + ".cfg");

    @Test
    void everyCommandRequiresItsRoleInBundledAcl() throws Exception {
        Properties shipped = new Properties();
        try (Reader in = Files.newBufferedReader(SHIPPED)) {
            shipped.load(in);
        }
        List<NodeCommand> commands = commands();
        assertThat(commands).hasSizeGreaterThan(15);
        for (NodeCommand command : commands) {
            String name = command.getClass().getAnnotation(Command.class).name();
            assertThat(shipped.getProperty(name)).as(name + " in " + SHIPPED).isEqualTo(command.role());
        }
        assertThat(shipped.getProperty("tls-init")).as("works without a node").isEqualTo("admin");
    }

    /** An upgrade keeps the installed ACL file, and Karaf lets anyone run a command that it does not list. */
    @Test
    void unlistedCommandKeepsItsDefaultRole() {
        BundleContext withoutAcl = (BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (self, method, args) -> null);
        Subject viewer = new Subject();
        viewer.getPrincipals().add(new RolePrincipal("viewer"));
        Subject.doAs(viewer, (PrivilegedAction<Object>) () -> {
            AccessList.check(withoutAcl, "element-list", "viewer");
            return assertThatThrownBy(() -> AccessList.check(withoutAcl, "queue-pause", "manager"))
                    .isInstanceOf(SecurityException.class)
                    .hasMessageStartingWith("ngrid:queue-pause needs the role manager");
        });
    }

    private record RolePrincipal(String getName) implements Principal {}

    private static List<NodeCommand> commands() throws IOException {
        Path classes = Path.of("target", "classes", "io", "ngrid", "shell");
        try (Stream<Path> files = Files.list(classes)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("Command.class"))
                    .map(name -> "io.ngrid.shell." + name.substring(0, name.length() - ".class".length()))
                    .map(AccessListTest::load)
                    .filter(type -> type.isAnnotationPresent(Command.class) && NodeCommand.class.isAssignableFrom(type))
                    .map(AccessListTest::instantiate)
                    .toList();
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static NodeCommand instantiate(Class<?> type) {
        try {
            return (NodeCommand) type.getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void matchesCommandByNamePatternOrArguments() {
        Hashtable<String, Object> list =
                new Hashtable<>(Map.of("queue-list", "viewer", "map-*", "manager", "queue-delete[/orders/]", "admin"));
        assertThat(AccessList.names(list, "queue-list")).isTrue();
        assertThat(AccessList.names(list, "map-put")).isTrue();
        assertThat(AccessList.names(list, "queue-delete")).isTrue();
        assertThat(AccessList.names(list, "queue-set")).isFalse();
        assertThat(AccessList.names(null, "queue-list")).isFalse();
    }
}
