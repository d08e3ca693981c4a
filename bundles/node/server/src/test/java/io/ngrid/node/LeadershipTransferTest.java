package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Transferred;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leadership transfer [E6] on real sockets and disks, under continuous load from the other nodes. */
class LeadershipTransferTest {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransferTest.class);
    private static final int ROUNDS = 4;

    @TempDir
    Path directory;

    private TestCluster nodes;

    @BeforeEach
    void createCluster() {
        nodes = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.handbackDelay(Duration.ofMillis(500)));
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private NodeState state(int node) {
        return nodes.node(node).state();
    }

    /** The completion times of one caller's offers, all of which succeeded. */
    private record Offered(List<Long> answeredNanos) {
        long longestGapMillis(long from, long to) {
            long longest = 0;
            for (int i = 1; i < answeredNanos.size(); i++) {
                boolean within = answeredNanos.get(i) - from >= 0 && to - answeredNanos.get(i - 1) >= 0;
                if (within) {
                    longest = Math.max(longest, answeredNanos.get(i) - answeredNanos.get(i - 1));
                }
            }
            return longest / 1_000_000;
        }
    }

    private Callable<Offered> offers(int node, AtomicBoolean done) {
        DistributedQueue<String> queue = nodes.node(node).queue("orders-" + node, Codecs.string());
        return () -> {
            List<Long> answered = new ArrayList<>();
            for (int i = 0; !done.get(); i++) {
                assertThat(queue.offer("" + i)).isTrue();
                answered.add(System.nanoTime());
            }
            return new Offered(answered);
        };
    }

    @Test
    @Tag("slow")
    void H26_H27_automaticTransfersUnderLoadFailNoCallAndLoseNothing() throws Exception {
        nodes.start();
        ExecutorService callers = Executors.newFixedThreadPool(2);
        AtomicBoolean done = new AtomicBoolean();
        List<long[]> transfers = new ArrayList<>();
        try {
            await().atMost(Timeouts.HANG).until(() -> state(3) == NodeState.LEADER);
            List<Future<Offered>> offered = List.of(callers.submit(offers(1, done)), callers.submit(offers(2, done)));
            for (int round = 0; round < ROUNDS; round++) {
                nodes.node(3).close();
                await().atMost(Timeouts.HANG).until(() -> state(2) == NodeState.LEADER);
                nodes.start(3);
                long epoch = nodes.node(2).epoch();
                await().until(() -> state(3) == NodeState.FOLLOWER || state(3) == NodeState.LEADER);
                long from = System.nanoTime();
                await().atMost(Timeouts.HANG).until(() -> state(3) == NodeState.LEADER);
                assertThat(nodes.node(3).epoch()).as("one epoch per transfer").isEqualTo(epoch + 1);
                transfers.add(new long[] {from, System.nanoTime()});
            }
            done.set(true);
            for (int caller = 1; caller <= 2; caller++) {
                Offered seen = offered.get(caller - 1).get();
                for (long[] window : transfers) {
                    LOG.info(
                            "caller on node-{}: longest pause around a transfer {} ms",
                            caller,
                            seen.longestGapMillis(window[0], window[1]));
                }
                assertAllPresentInOrder(caller, seen.answeredNanos().size());
            }
        } finally {
            done.set(true);
            callers.shutdownNow();
        }
    }

    /** The maintenance scenario. {@code LeaderCloseTest} checks the length of the pause, in virtual time. */
    @Test
    @Tag("slow")
    void manualTransfersAndShutdownUnderLoadFailNoCall() throws Exception {
        nodes.start();
        ExecutorService callers = Executors.newFixedThreadPool(2);
        AtomicBoolean done = new AtomicBoolean();
        try {
            await().atMost(Timeouts.HANG)
                    .until(() -> id(3).equals(nodes.node(1).leader().orElse(null)));
            List<Future<Offered>> offered = List.of(callers.submit(offers(1, done)), callers.submit(offers(2, done)));

            assertThat(transfer(1, id(3)).summary()).isEqualTo("node-3 leads now, after 0 ms");
            long from = System.nanoTime();
            assertThat(transfer(1, id(2)).leader())
                    .as("forwarded to the leader")
                    .isEqualTo(id(2));
            assertThat(transfer(2, id(3)).leader()).isEqualTo(id(3));
            await().atMost(Timeouts.HANG).until(() -> state(3) == NodeState.LEADER);
            long epoch = nodes.node(3).epoch(); // the other nodes' status may be stale

            nodes.node(3).close();

            await().atMost(Timeouts.HANG).until(() -> state(2) == NodeState.LEADER);
            assertThat(nodes.node(2).epoch()).isEqualTo(epoch + 1);
            long to = System.nanoTime();
            nodes.start(3);
            await().atMost(Timeouts.HANG).until(() -> state(3) == NodeState.LEADER);
            done.set(true);
            for (int caller = 1; caller <= 2; caller++) {
                Offered seen = offered.get(caller - 1).get();
                long gap = seen.longestGapMillis(from, to);
                LOG.info("caller on node-{}: longest pause {} ms", caller, gap);

                assertAllPresentInOrder(caller, seen.answeredNanos().size());
            }
        } finally {
            done.set(true);
            callers.shutdownNow();
        }
    }

    private Transferred transfer(int from, NodeId to) {
        Transferred transferred = ((NodeAdmin) nodes.node(from)).transferLeadership(to);
        LOG.info("{}", transferred.summary());
        return transferred;
    }

    private static NodeId id(int node) {
        return new NodeId("node-" + node);
    }

    private void assertAllPresentInOrder(int caller, int count) {
        DistributedQueue<String> queue = nodes.node(3).queue("orders-" + caller, Codecs.string());
        assertThat(queue.sizeAsLong()).isEqualTo(count);
        int next = 0;
        for (List<String> batch = queue.pollBatch(1_000); !batch.isEmpty(); batch = queue.pollBatch(1_000)) {
            for (String element : batch) {
                assertThat(element).isEqualTo("" + next++);
            }
        }
        assertThat(next).isEqualTo(count);
    }
}
