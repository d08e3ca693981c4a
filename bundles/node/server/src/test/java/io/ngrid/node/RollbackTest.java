package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data directory is rolled back to an older copy, or cloned [M8]. */
class RollbackTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private TestCluster nodes;

    @BeforeEach
    void createCluster() {
        nodes = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION));
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }

    private static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue("orders", Codecs.string());
    }

    @Test
    void lastLogWithAcknowledgedEntriesIsNotTruncated() throws IOException {
        Path data = directory.resolve("node-1");
        Path backup = directory.resolve("backup");
        nodes.start();
        queue(nodes.node(3)).offer("before the backup");
        for (NGridNode node : nodes.all()) { // a node that has no log yet could not vote later
            await().until(() -> !node.queues().isEmpty());
        }
        nodes.stop(2); // before node-1 returns, or it could learn of a vote that the backup lacks
        nodes.stop(1);
        copy(data, backup);
        nodes.start(1);
        for (int i = 0; i < 50; i++) {
            queue(nodes.node(3)).offer("on node-1 and node-3: " + i);
        }
        nodes.stop(1);
        nodes.stop(3);
        delete(data);
        copy(backup, data);

        nodes.start(1); // no running node can detect the rollback
        nodes.start(2);
        queue(nodes.node(2)).offer("on node-1 and node-2");
        nodes.start(3);
        await().atMost(TIMEOUT).until(() -> nodes.node(3).state() == NodeState.DEGRADED);
        assertThat(nodes.node(3).reason()).contains("node-1", "had acknowledged", "may be the last log");
        await().atMost(TIMEOUT).until(() -> nodes.node(2).leader().isEmpty());
        await().untilAsserted(() -> assertThat(nodes.node(2).reason()).contains("unable to vote: node-3"));
    }

    @Test
    @Tag("slow")
    void cloneOfRunningNodeIsNotAdmitted() throws IOException {
        nodes.start();
        queue(nodes.node(3)).offer("a");
        nodes.stop(1);
        Path copied = directory.resolve("copied");
        copy(directory.resolve("node-1"), copied);
        nodes.start(1);
        await().atMost(TIMEOUT).until(() -> nodes.node(1).state() == NodeState.FOLLOWER);
        try (NGridNode second = NGridNodes.start(
                nodes.builder(1).port(Ports.free(1)[0]).dataDirectory(copied).build())) {
            await().atMost(TIMEOUT).until(() -> second.reason().contains("two nodes are called node-1"));
            assertThat(second.leader()).isEmpty();
            await().until(() -> nodes.node(1).state() == NodeState.FOLLOWER);
            assertThat(queue(nodes.node(1)).pollBatch(2)).isEqualTo(List.of("a"));
        }
    }
}
