package io.ngrid.contracts;

import io.ngrid.api.Durability;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of three nodes with a stable leader, and a test node. */
final class Nodes implements AutoCloseable {
    final Container leader;
    final Container follower;

    /** The second follower, which tests may restart. */
    final Container restarting;

    private final Path directory = Files.createTempDirectory("contracts");
    private final TestNode test = TestNode.start(config -> config.operationTimeout(Timeouts.HANG));
    private final AtomicInteger names = new AtomicInteger();

    Nodes() throws IOException {
        TestCluster cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.durability(Durability.OS).handback(Handback.OFF))
                .start()
                .awaitReady();
        List<Container> leaderFirst = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Container(cluster, number))
                .sorted(Comparator.comparing(container -> container.plain().state() != NodeState.LEADER))
                .toList();
        leader = leaderFirst.get(0);
        follower = leaderFirst.get(1);
        restarting = leaderFirst.get(2);
    }

    /** Returns a handle on the given container, except for the test node, which has none. */
    Subject subject(Handle handle, Container container) {
        return handle == Handle.TEST_NODE ? Subject.of(test) : container.subject(handle);
    }

    NGridNode leaderOf(Handle handle) {
        return handle == Handle.TEST_NODE ? test.node() : leader.plain();
    }

    /** Names cannot be reused, because a cluster remembers deletions. */
    String newName() {
        return "name" + names.incrementAndGet();
    }

    /** Deletes the queues, topics and maps of earlier tests. */
    void deleteAll(Handle handle) {
        NGridNode node = leaderOf(handle);
        node.catchUp();
        Concurrently.forEach(node.topics(), topic -> node.deleteTopic(topic.name(), true));
        Concurrently.forEach(node.maps(), map -> node.deleteMap(map.name(), true));
        node.catchUp();
        List<String> queues = node.queues().stream()
                .map(QueueSettings::name)
                .filter(name -> !name.endsWith(".dlq"))
                .toList();
        Concurrently.forEach(queues, name -> node.deleteQueue(name, true));
    }

    @Override
    public void close() throws IOException {
        List.of(restarting, follower, leader).forEach(Container::close);
        test.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
