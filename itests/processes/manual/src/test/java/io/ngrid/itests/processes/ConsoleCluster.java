package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ngrid.demo.KarafInstance;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Three instances of the distribution, shared by the tests of a class and its nested classes. Each test starts with a
 * healthy cluster, and without the queues and topics of earlier tests, which would cause findings as they age. The users viewer, manager, admin and nobody have their name as password and as their only role.
 */
final class ConsoleCluster implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final Set<String> DECLARED_QUEUES = Set.of("default", "greetings");

    private final KarafNodes karafs = new KarafNodes();
    private List<KarafInstance> nodes = List.of();
    private boolean failed;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        if (nodes.isEmpty()) {
            karafs.beforeEach(context);
            layOut();
        }
        for (KarafInstance node : nodes) {
            if (!node.isAlive()) {
                node.start();
            }
        }
        nodes.forEach(this::awaitHealthy);
        nodes.forEach(this::awaitNoLeftovers);
    }

    /** A list can lag behind the cluster, and name what is already deleted, so only the final lists are checked. */
    private void awaitNoLeftovers(KarafInstance node) {
        ConsoleClient admin = client(node, "admin");
        await(node.nodeId() + " lists nothing of earlier tests")
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> {
                    List<String> leftovers = new ArrayList<>();
                    for (String kind : List.of("queue", "topic")) {
                        for (JsonNode listed : admin.get(kind + "s").get(kind + "s")) {
                            String name = listed.get("name").asText();
                            if (!DECLARED_QUEUES.contains(name)) {
                                leftovers.add(name + ": "
                                        + admin.tryPost(kind + "/delete", kind, name, "force", "true")
                                                .body());
                            }
                        }
                    }
                    assertThat(leftovers).isEmpty();
                });
    }

    @Override
    public void afterEach(ExtensionContext context) {
        failed |= context.getExecutionException()
                .filter(e -> !(e instanceof TestAbortedException))
                .isPresent();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (!nodes.isEmpty() && context.getRequiredTestClass().getEnclosingClass() == null) {
            nodes = List.of();
            karafs.close(failed);
        }
    }

    private void layOut() throws IOException {
        // Not KarafNodes.assembly: it picks random ports, as the demo does, which boots at the same time.
        int[] meshPorts = Ports.free(3);
        String peers =
                Arrays.stream(meshPorts).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(", "));
        nodes = new ArrayList<>();
        for (int meshPort : meshPorts) {
            String id = "node-" + (nodes.size() + 1);
            int[] ports = Ports.free(4);
            KarafInstance node = karafs.add(new KarafInstance(
                    KarafNodes.DISTRIBUTION, karafs.directory().resolve(id), id, ports[0], ports[1], ports[2]));
            nodes.add(node);
            node.enableHttp(ports[3]);
            node.edit("io.ngrid.node.cfg", Map.of("node.id", id, "port", "" + meshPort, "peers", peers));
            node.edit("io.ngrid.queue-greetings.cfg", Map.of("name", "greetings", "codec", "string"));
            // A test must know the leader, so neither a handback nor a delayed thread may move leadership. Calls must
            // time out before the page gives up.
            node.edit(
                    "io.ngrid.node.cfg",
                    Map.of(
                            "handback",
                            "off",
                            "election.timeout",
                            Timeouts.ELECTION.toSeconds() + "s",
                            "operation.timeout",
                            "1m"));
            for (String user : List.of("viewer", "manager", "admin", "nobody")) {
                node.edit("users.properties", Map.of(user, user + "," + user));
            }
        }
        Path backups = Files.createDirectory(karafs.directory().resolve("backups"));
        nodes.get(0)
                .edit("io.ngrid.node.cfg", Map.of("backup.cron", "0 0 1 1 *", "backup.directory", backups.toString()));
    }

    /** Waits until a node's console answers, and shows a leader and a report from every node. */
    void awaitHealthy(KarafInstance node) {
        await("the console of " + node.nodeId() + " shows a healthy cluster")
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .untilAsserted(() -> {
                    JsonNode view = client(node, "viewer").get("nodes");
                    assertThat(view.at("/cluster/writesAllowed").asBoolean())
                            .as("%s", view)
                            .isTrue();
                    assertThat(view.get("nodes").findValuesAsText("state"))
                            .containsExactlyInAnyOrder("LEADER", "FOLLOWER", "FOLLOWER");
                });
    }

    List<KarafInstance> nodes() {
        return nodes;
    }

    KarafInstance leader() {
        KarafInstance asked =
                nodes.stream().filter(KarafInstance::isAlive).findFirst().orElseThrow();
        return await("a leader that is running")
                .until(
                        () -> {
                            String id = client(asked, "viewer")
                                    .get("nodes")
                                    .at("/cluster/leader")
                                    .asText();
                            return nodes.stream()
                                    .filter(node ->
                                            node.isAlive() && node.nodeId().equals(id))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    KarafInstance follower() {
        KarafInstance leader = leader();
        return nodes.stream()
                .filter(node -> node.isAlive() && !node.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /** The address of a node's console, ending in a slash. */
    String url(KarafInstance node) {
        return "http://127.0.0.1:" + node.httpPort() + "/ngrid/";
    }

    ConsoleClient client(KarafInstance node, String user) {
        return new ConsoleClient(url(node), user);
    }
}
