package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.logins.LoginProbe;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.management.timer.Timer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In Karaf 4.4 on Java 25, a user's work runs with that user's login, and no other work does. The cases share one Karaf. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LoginCases {
    static final String REFUSED = "Command not found|Insufficient credentials";
    private static final String ANY_LOGIN = "<\\w+>";

    final KarafNodes karafs = new KarafNodes();
    KarafInstance karaf;
    ShopContainer node;

    abstract KarafInstance layOut() throws IOException;

    /** Runs after the boot. */
    abstract void installNGrid();

    @BeforeAll
    void start() throws IOException {
        karafs.createDirectory();
        karaf = layOut();
        node = new ShopContainer(karaf);
        karaf.enableHttp(Ports.free(1)[0]);
        karaf.edit(
                "users.properties",
                Map.of(
                        "viewer", "viewer,viewer,ssh",
                        "manager", "manager,manager,viewer,ssh",
                        "newsapp", "newsapp,newsroom"));
        karaf.edit("org.apache.karaf.command.acl.probe.cfg", Map.of("*", "viewer"));
        karaf.edit("system.properties", Map.of("karaf.history", "${karaf.data}/history"));
        karaf.start();
        KarafNodes.awaitBoot(karaf);
        installNGrid();
        node.run("bundle:install -s "
                + new TestBundle("probe")
                        .packageOf(LoginProbe.class)
                        .writeTo(karafs.directory())
                        .toUri());
        eventually()
                .untilAsserted(() ->
                        assertThat(node.shell("probe:who; ngrid:queue-list")).contains("<karaf>", "default"));
        assertThat(node.file("console.log")).content().doesNotContain("WARNING:", "Error starting");
        assertThat(node.file("data/log/karaf.log")).content().doesNotContain("| ERROR |");
    }

    @AfterAll
    void stop() throws IOException {
        karafs.close(false);
    }

    String exec(String user, String command) throws IOException {
        return KarafShell.run(karaf.sshPort(), user, command);
    }

    ShellTerminal terminal(String user) throws IOException {
        return new ShellTerminal(karaf.sshPort(), user);
    }

    @ParameterizedTest
    @ValueSource(strings = {"karaf", "viewer"})
    void theShellKeepsTheLogin(String user) throws IOException {
        String own = "<" + user + ">";
        try (ShellTerminal terminal = terminal(user)) {
            for (String line :
                    List.of("probe:who", "probe:who | grep '<'", "echo a | probe:who", "if { true } { probe:who }")) {
                assertThat(exec(user, line)).as(line).contains(own);
                assertThat(terminal.run(line)).as(line).contains(own);
            }
            assertThat(terminal.type("probe:who &\r", ANY_LOGIN)).contains(own);
        }
    }

    @Test
    void watchKeepsTheLogin() throws IOException {
        try (ShellTerminal terminal = terminal("karaf")) {
            assertThat(terminal.type("watch -a probe:who\r", "(?s)<\\w+>.*<\\w+>"))
                    .containsPattern("(?s)<karaf>.*<karaf>");
            terminal.type("q", "karaf@root");
        }
    }

    /** The pipe leaves idle threads in the session's pool, which both users then share. */
    @Test
    void sudoChangesTheLoginForOneCommand() throws IOException {
        try (ShellTerminal terminal = terminal("karaf")) {
            terminal.run("probe:who | grep '<' | grep '<' | grep '<'");
            terminal.type("jaas:sudo --user viewer probe:who\r", "Password");
            assertThat(terminal.type("viewer\r", ANY_LOGIN)).contains("<viewer>");
            assertThat(terminal.run("probe:who | grep '<' | grep '<' | grep '<'"))
                    .contains("<karaf>");
        }
    }

    @Test
    void concurrentSessionsKeepTheirLogins() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Void>> sessions = List.of("karaf", "manager", "viewer").stream()
                    .<Callable<Void>>map(user -> () -> {
                        try (ShellTerminal terminal = terminal(user)) {
                            for (int i = 0; i < 20; i++) {
                                assertThat(terminal.run("probe:who | grep '<'")).contains("<" + user + ">");
                            }
                        }
                        return null;
                    })
                    .toList();
            for (Future<Void> session : threads.invokeAll(sessions)) {
                session.get();
            }
        }
    }

    @Test
    void theThreadsOfABundleHaveNoLogin() throws IOException {
        for (String user : List.of("karaf", "viewer")) {
            assertThat(exec(user, "probe:thread")).contains("<none>");
            assertThat(exec(user, "probe:pool")).contains("<none>");
        }
    }

    @Test
    void theShellAppliesRolesAndAuditsTheUser() throws IOException {
        try (ShellTerminal viewer = terminal("viewer");
                ShellTerminal manager = terminal("manager")) {
            for (String line : List.of("ngrid:queue-create refused", "echo a | ngrid:queue-create refused")) {
                assertThat(exec("viewer", line)).containsPattern(REFUSED);
                assertThat(viewer.run(line)).containsPattern(REFUSED);
            }
            manager.run("ngrid:queue-create by-shell");
            assertThat(manager.run("ngrid:queue-delete --force by-shell")).containsPattern(REFUSED);
            assertThat(viewer.run("ngrid:queue-list")).contains("by-shell").doesNotContain("refused");
        }
        assertAudited("by-shell", "manager", "shell");
    }

    @Test
    void jmxAppliesRolesAndAuditsTheUser() throws Exception {
        Call create = server -> server.invoke(
                new ObjectName("io.ngrid:type=Cluster,node=node-1"),
                "createQueue",
                new Object[] {"by-jmx", ""},
                new String[] {String.class.getName(), String.class.getName()});

        assertThatThrownBy(() -> jmx("viewer", create)).isInstanceOf(SecurityException.class);
        jmx("manager", create);
        assertAudited("by-jmx", "manager", "jmx");
    }

    @Test
    void httpAppliesRolesAndAuditsTheUser() throws Exception {
        String url = "http://127.0.0.1:" + karaf.httpPort() + "/ngrid/";
        eventually().ignoreExceptions().untilAsserted(() -> new ConsoleClient(url, "viewer").get("overview"));

        assertThat(new ConsoleClient(url, "viewer")
                        .tryPost("queue/create", "queue", "by-http")
                        .statusCode())
                .isEqualTo(403);
        new ConsoleClient(url, "manager").post("queue/create", "queue", "by-http");
        assertAudited("by-http", "manager", "http");
    }

    private void assertAudited(String queue, String user, String channel) {
        eventually()
                .untilAsserted(() -> assertThat(
                                node.run("ngrid:event-list --no-format").lines())
                        .anySatisfy(
                                event -> assertThat(event).contains(queue, user).containsIgnoringCase(channel)));
    }

    /** Camel's access list allows everything in its domain. */
    @Test
    void onlyAnAdminCreatesAndUnregistersMBeans() throws Exception {
        ObjectName existing = new ObjectName("open:name=existing");
        node.run("config:property-set --pid jmx.acl.open '*' viewer");
        jmx("karaf", server -> server.createMBean(Timer.class.getName(), existing));

        for (String user : List.of("viewer", "manager", "newsapp")) {
            for (Call call : List.<Call>of(
                    server -> server.createMBean(Timer.class.getName(), new ObjectName("open:name=new")),
                    server -> server.createMBean(Timer.class.getName(), null, new Object[0], new String[0]),
                    server -> server.unregisterMBean(existing))) {
                assertThatThrownBy(() -> jmx(user, call)).as(user).isInstanceOf(SecurityException.class);
            }
        }
        jmx("karaf", server -> server.unregisterMBean(existing));
    }

    @Test
    void jmxAdmitsOnlyRolesThatAnAccessListNames() throws Exception {
        assertThatThrownBy(() -> jmx("newsapp", MBeanServerConnection::getMBeanCount))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("no role that an access list");

        node.run("config:property-set --pid jmx.acl.news 'get*' 'editor, newsroom'");
        jmx("newsapp", MBeanServerConnection::getMBeanCount);
        node.run("config:delete jmx.acl.news");
    }

    @Test
    void eachUserHasASeparateHistory() throws IOException {
        try (ShellTerminal admin = terminal("karaf")) {
            admin.run("echo my-password");
        }
        String searchBackwards = "\u0012";
        try (ShellTerminal viewer = terminal("viewer");
                ShellTerminal admin = terminal("karaf")) {
            assertThat(admin.run(searchBackwards + "my-pass")).contains("my-password");
            assertThat(viewer.run(searchBackwards + "my-pass")).doesNotContain("my-password");
        }
    }

    /** JLine reads the name of its file from a variable of the session. */
    @Test
    void aUserCannotChooseTheHistoryFile() throws IOException {
        try (ShellTerminal viewer = terminal("viewer")) {
            viewer.run("history-file = " + node.file("etc/chosen.txt"));
            viewer.run("echo more");
        }
        assertThat(node.file("etc/chosen.txt")).doesNotExist();
        assertThat(Files.readString(node.file("data/history@viewer"))).contains("echo more");
    }

    @Test
    void aPlainJarForJava25CanBeWrapped() throws IOException {
        Path jar = karafs.directory().resolve("plain.jar");
        String name = Signal.class.getName().replace('.', '/') + ".class";
        try (InputStream type = ClassLoader.getSystemResourceAsStream(name)) {
            Kar.zip(Map.of(name, type.readAllBytes()), new JarOutputStream(Files.newOutputStream(jar), new Manifest()));
        }

        node.run("bundle:install -s 'wrap:" + jar.toUri() + "$Bundle-SymbolicName=plain'");

        assertThat(node.run("bundle:status plain")).contains("Active");
    }

    @FunctionalInterface
    interface Call {
        void on(MBeanServerConnection server) throws Exception;
    }

    @SuppressWarnings("BanJNDI") // to this container only
    void jmx(String user, Call call) throws Exception {
        try (JMXConnector connector = JMXConnectorFactory.connect(
                new JMXServiceURL(karaf.jmxUrl()), Map.of(JMXConnector.CREDENTIALS, new String[] {user, user}))) {
            call.on(connector.getMBeanServerConnection());
        }
    }
}
