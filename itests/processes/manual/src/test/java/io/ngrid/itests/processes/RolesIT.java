package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.PolicyChangeInfo;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Karaf enforces each role over SSH, JMX and HTTP. The expectations are written by hand, so that they do not depend on the table from which
 * the access lists are generated.
 */
@Tag("manual")
class RolesIT {
    private static final String COMMAND_ACL = "org.apache.karaf.command.acl.ngrid";
    private static final List<String> USERS = List.of("nobody", "viewer", "manager", "admin");

    /** The lowest role for each command. The access list of release 1.5.0 lacks the last six. */
    private static final Map<String, String> COMMANDS = Map.of(
            "queue-list",
            "viewer",
            "queue-pause none",
            "manager",
            "queue-delete --force none",
            "admin",
            "policy-list",
            "viewer",
            "map-clear --force none",
            "manager",
            "schedule-list",
            "viewer",
            "schedule-run none",
            "manager",
            "schedule-delete --force none",
            "admin",
            "policy-apply --force none",
            "admin");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private KarafInstance node;

    @BeforeEach
    void layOut() throws IOException {
        int[] ports = Ports.free(5);
        node = karafs.add(new KarafInstance(
                KarafNodes.DISTRIBUTION, karafs.directory().resolve("node-1"), "node-1", ports[0], ports[1], ports[2]));
        node.enableHttp(ports[3]);
        node.bootFeature("ngrid-amqp");
        node.edit("io.ngrid.node.cfg", Map.of("port", "" + ports[4], "operation.timeout", "2m"));
        node.edit("io.ngrid.amqp.cfg", Map.of("port", "off"));
        node.edit("io.ngrid.policy-orders.cfg", Map.of("pattern", "orders.*", "max.deliveries", "7"));
        // As in a stock Karaf, only NGrid then guards a command that the access list omits.
        node.edit("system.properties", Map.of("karaf.secured.command.compulsory.roles", "ssh"));
        for (String user : USERS) {
            node.edit(
                    "users.properties",
                    Map.of(user, user + ",ssh," + String.join(",", USERS.subList(0, USERS.indexOf(user) + 1))));
        }
    }

    @Test
    void withTheShippedAccessLists() throws Exception {
        start();

        checkCommands();
        checkRoutes();
        checkMBeans("viewer");
        checkPolicies();
        assertThat(KarafNodes.shell(node, "config:meta io.ngrid.node"))
                .as("the generated metatype")
                .contains("election.timeout", "downtime.max");
    }

    @Test
    void withTheAccessListsOfAnOlderReleaseAndThenWithNone() throws Exception {
        install("command-acl", COMMAND_ACL);
        install("jmx-acl-cluster", "jmx.acl.io.ngrid.Cluster");
        start();

        checkCommands();
        checkMBeans("admin");

        KarafNodes.awaitWriteBacks(node);
        KarafNodes.shell(node, "config:delete " + COMMAND_ACL);
        await("Karaf has dropped its own guard")
                .untilAsserted(
                        () -> assertThat(shell("viewer", "queue-pause none")).contains("needs the role manager"));
        checkCommands();
    }

    @Test
    void throughJolokia() throws Exception {
        node.edit(
                "org.jolokia.osgi.cfg",
                Map.of("org.jolokia.user", "karaf", "org.jolokia.realm", "karaf", "org.jolokia.authMode", "jaas"));
        node.edit("jmx.acl.io.ngrid.Cluster.cfg", Map.of("createQueue[/secret/,/.*/]", "admin"));
        start();
        KarafNodes.shell(
                node, "bundle:install -s " + Path.of("target/jolokia-osgi.jar").toUri());
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                mayRequest("admin", "exec/io.ngrid:type=Queue,node=node-1,name=default/showSettings"))
                        .isTrue());

        String cluster = "exec/io.ngrid:type=Cluster,node=node-1/";
        for (Map.Entry<String, String> request : Map.of(
                        "read/io.ngrid:type=Node,node=node-1/Ready",
                        "viewer",
                        "read/io.ngrid:type=Node,node=node-1/State",
                        "viewer",
                        cluster + "showOverview",
                        "viewer",
                        cluster + "createQueue/open/capacity=5",
                        "manager",
                        cluster + "createQueue/secret/capacity=5",
                        "admin",
                        "exec/io.ngrid:type=Queue,node=node-1,name=default/delete/true",
                        "admin")
                .entrySet()) {
            assertLowestRole(request.getKey(), request.getValue(), user -> mayRequest(user, request.getKey()));
        }
        assertLowestRole("a rule for arguments", "manager", user -> mayCall(user, bean -> bean.createQueue("new", "")));

        for (String user : USERS) {
            for (String request : List.of(
                    "exec/org.apache.karaf:type=bundle,name=root/stop/io.ngrid.console",
                    "exec/org.apache.karaf:type=config,name=root/listProperties/org.jolokia.osgi",
                    "exec/java.lang:type=Memory/gc",
                    "write/java.lang:type=Memory/Verbose/true",
                    "read/java.lang:type=Runtime/SystemProperties")) {
                assertThat(jolokia(user, request)).as("%s: %s", user, request).contains("\"status\":403");
            }
        }
        for (String request : List.of("Memory", "Runtime/Uptime", "GarbageCollector,name=*/CollectionCount")) {
            assertThat(jolokia("viewer", "read/java.lang:type=" + request)).contains("\"status\":200");
        }
    }

    private String jolokia(String user, String path) throws Exception {
        return Loopback.get(node.httpPort(), "/jolokia/" + path, user).body();
    }

    private boolean mayRequest(String user, String path) throws Exception {
        String answer = jolokia(user, path);
        assertThat(answer).containsAnyOf("\"status\":200", "lacks the role");
        return answer.contains("\"status\":200");
    }

    private void install(String classifier, String pid) throws IOException {
        Files.copy(
                Release.LEVEL_10.fixture("etc/ngrid-features-1.5.0-" + classifier + ".cfg"),
                node.base().resolve("etc/" + pid + ".cfg"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private void start() throws IOException {
        node.start();
        KarafNodes.awaitBoot(node);
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(shell("admin", "policy-list")).contains("orders.*");
            assertThat(call("admin", ClusterMXBean::showPolicies)).contains("orders.*");
            http("admin").get("policy/changes");
        });
    }

    private void checkCommands() throws Exception {
        for (Map.Entry<String, String> command : COMMANDS.entrySet()) {
            assertLowestRole(
                    command.getKey(),
                    command.getValue(),
                    user -> !shell(user, command.getKey())
                            .matches("(?s).*(Command not found|Insufficient credentials|needs the role).*"));
        }
    }

    private void checkRoutes() throws Exception {
        assertLowestRole(
                "policies", "viewer", user -> http(user).tryGet("policies").statusCode() != 403);
        assertLowestRole(
                "policy/changes",
                "admin",
                user -> http(user).tryGet("policy/changes").statusCode() != 403);
        assertLowestRole(
                "queue/pause",
                "manager",
                user -> http(user).tryPost("queue/pause").statusCode() != 403);
        assertLowestRole(
                "policy/apply",
                "admin",
                user -> http(user).tryPost("policy/apply").statusCode() != 403);
    }

    private void checkMBeans(String roleOfNewReads) throws Exception {
        assertLowestRole("showOverview", "viewer", user -> mayCall(user, ClusterMXBean::showOverview));
        assertLowestRole("showPolicies", roleOfNewReads, user -> mayCall(user, ClusterMXBean::showPolicies));
        assertLowestRole("showSchedules", roleOfNewReads, user -> mayCall(user, ClusterMXBean::showSchedules));
        assertLowestRole("createQueue", "manager", user -> mayCall(user, cluster -> cluster.createQueue("new", "")));
        assertLowestRole(
                "applyPolicies", "admin", user -> mayCall(user, cluster -> cluster.applyPolicies("none", "00000000")));
    }

    private void checkPolicies() throws Exception {
        ConsoleClient admin = http("admin");
        admin.post("queue/create", "queue", "orders.jmx", "codec", "ngrid.amqp");
        admin.post("queue/create", "queue", "orders.http", "codec", "ngrid.amqp");
        admin.post("queue/create", "queue", "orders.tuned", "codec", "ngrid.amqp", "capacity", "5");
        assertThat(admin.get("policies")
                        .at("/policies/0/settings/max.deliveries")
                        .asText())
                .isEqualTo("7");

        String preview = call("admin", cluster -> cluster.showPolicyChanges("*"));
        assertThat(preview).startsWith("Queues to change: 2").contains("skipped: ");
        List<PolicyChangeInfo> changes =
                call("admin", cluster -> cluster.readPolicyChanges("*").changes());
        assertThat(changes)
                .hasSize(3)
                .filteredOn(PolicyChangeInfo::skipped)
                .map(PolicyChangeInfo::queue)
                .containsExactly("orders.tuned");
        assertThatThrownBy(() -> call("admin", cluster -> cluster.applyPolicies("*", "String")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("nothing was changed");
        String applied = call(
                "admin",
                cluster -> cluster.applyPolicies(
                        "*jmx", cluster.readPolicyChanges("*jmx").confirmation()));
        assertThat(applied).isEqualTo("changed 1 queue");

        String confirmation = admin.get("policy/changes").get("confirmation").asText();
        assertThat(admin.tryPost("policy/apply", "confirm", "2").body()).contains("not-executed");
        assertThat(admin.post("policy/apply", "confirm", confirmation).toString())
                .contains("\"changed\":1,\"skipped\":1");
        assertThat(Stream.of("orders.jmx", "orders.http", "orders.tuned"))
                .map(queue -> admin.get("queue/settings", "queue", queue)
                        .at("/settings/max.deliveries")
                        .asText())
                .containsExactly("7", "7", "20");
    }

    private interface Attempt {
        boolean isPermitted(String user) throws Exception;
    }

    private static void assertLowestRole(String operation, String role, Attempt attempt) throws Exception {
        for (String user : USERS) {
            assertThat(attempt.isPermitted(user))
                    .as("%s may use %s", user, operation)
                    .isEqualTo(USERS.indexOf(user) >= USERS.indexOf(role));
        }
    }

    private String shell(String user, String command) throws IOException {
        return KarafShell.run(node.sshPort(), user, "ngrid:" + command);
    }

    private ConsoleClient http(String user) {
        return new ConsoleClient("http://127.0.0.1:" + node.httpPort() + "/ngrid/", user);
    }

    private boolean mayCall(String user, Function<ClusterMXBean, String> operation) throws Exception {
        try {
            call(user, operation);
            return true;
        } catch (SecurityException e) {
            return false;
        }
    }

    @SuppressWarnings("BanJNDI") // to this container only
    private <T> T call(String user, Function<ClusterMXBean, T> operation) throws Exception {
        try (JMXConnector connector = JMXConnectorFactory.connect(
                new JMXServiceURL(node.jmxUrl()), Map.of(JMXConnector.CREDENTIALS, new String[] {user, user}))) {
            return operation.apply(JMX.newMXBeanProxy(
                    connector.getMBeanServerConnection(),
                    new ObjectName("io.ngrid:type=Cluster,node=node-1"),
                    ClusterMXBean.class));
        }
    }
}
