package io.ngrid.karaf45;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.Subject;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.apache.karaf.jaas.boot.principal.UserPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/** NGrid's bundles start beside those of Karaf 4.5, and its commands run in that shell, which has JLine 4. */
@Tag("hosts")
class ShellIT {
    private static final String API = "org.apache.karaf.shell.api.console.";

    private Container container;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        container = new Container(directory);
        container.start("felix-http");
        container.startNode();
        await().atMost(Timeouts.HANG).ignoreExceptions().until(() -> run("ngrid:queue-list", "viewer") != null);
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    @Test
    void commandsRunWithTheRolesOfTheirUser() throws Exception {
        run("ngrid:queue-create mail", "manager");
        assertThat(run("ngrid:queue-offer mail 日本語", "manager")).contains("offered");

        assertThat(run("ngrid:queue-list", "viewer")).contains("mail");
        assertThat(run("ngrid:element-list mail", "viewer", "manager")).contains("日本語");
        assertThatThrownBy(() -> run("ngrid:queue-offer mail two", "viewer"))
                .hasStackTraceContaining("needs the role manager");
    }

    @Test
    void bothJmsFactoriesAreRegistered() throws Exception {
        container.configure("io.ngrid.amqp", Map.of("port", "off", "role.admin.send", "*"));
        container.configure("io.ngrid.jms", Map.of());

        assertThat(container.service("javax.jms.ConnectionFactory")).isNotNull();
        assertThat(container.service("jakarta.jms.ConnectionFactory")).isNotNull();
    }

    /** Returns the output of a command. Uses reflection, because the shell's API is loaded from a bundle. */
    private String run(String command, String... roles) throws Exception {
        Subject user = new Subject();
        user.getPrincipals().add(new UserPrincipal("alice"));
        for (String role : roles) {
            user.getPrincipals().add(new RolePrincipal(role));
        }
        Bundle shell = container.bundle("org.apache.karaf.shell.core");
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        Object result = Subject.callAs(user, () -> {
            try (AutoCloseable session = (AutoCloseable) shell.loadClass(API + "SessionFactory")
                    .getMethod("create", InputStream.class, PrintStream.class, PrintStream.class)
                    .invoke(container.service(API + "SessionFactory"), InputStream.nullInputStream(), out, out)) {
                return shell.loadClass(API + "Session")
                        .getMethod("execute", CharSequence.class)
                        .invoke(session, command);
            }
        });
        return output.toString(UTF_8) + (result == null ? "" : result);
    }
}
