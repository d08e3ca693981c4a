package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression limits for the cost of calls, in machine-independent counts. */
class CostTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int OFFERS = 20_000;
    private static final int CALLERS = 16;
    private static final int READS = 1_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /**
     * @param allocated heap bytes allocated by all nodes and by the simulator, including its disks
     */
    private record Cost(long entries, long messages, long fsyncs, long allocated) {
        Cost since(Cost before) {
            return new Cost(
                    entries - before.entries,
                    messages - before.messages,
                    fsyncs - before.fsyncs,
                    allocated - before.allocated);
        }
    }

    private final SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);

    /** Loading and linking classes allocates too, and must not count if this test class runs first. */
    @BeforeAll
    static void loadClasses() {
        var _ = new CostTest().offers(1_000);
    }

    private Cost now() {
        long fsyncs = cluster.nodes().stream()
                .mapToLong(node -> node.disk().counters().forces())
                .sum();
        return new Cost(
                cluster.monitor().logs.committedIndex(),
                cluster.monitor().messages(),
                fsyncs,
                THREADS.getCurrentThreadAllocatedBytes());
    }

    /** Starts the cluster and returns the client of a follower. */
    private GridClient client() {
        cluster.startAll();
        cluster.awaitLeader();
        GridClient client = cluster.node(1).client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        return client;
    }

    /** Makes all offers from one caller, with the given number in flight. */
    private Cost offers(int inFlight) {
        return offers(client(), inFlight);
    }

    private Cost offers(GridClient caller, int inFlight) {
        Cost before = now();
        Deque<CompletableFuture<GridClient.WriteResult>> calls = new ArrayDeque<>();
        for (int i = 0; i < OFFERS; i++) {
            if (calls.size() == inFlight) {
                cluster.await(calls.remove());
            }
            calls.add(caller.write(new QueueAction.Offer("orders", List.of(new byte[100])), 20 * SECOND));
        }
        calls.forEach(cluster::await);
        return now().since(before);
    }

    @Test
    void pipelinedCallsShareEntriesMessagesAndFsyncs() {
        GridClient caller = client();
        // The initial window splits the first burst, and its parts then alternate [R8].
        assertThat(offers(caller, 1_000).entries()).isLessThanOrEqualTo(50);

        Cost cost = offers(caller, 1_000);
        assertThat(cost.entries()).isLessThanOrEqualTo(25);
        assertThat(cost.messages()).isLessThanOrEqualTo(150);
        assertThat(cost.fsyncs()).isLessThanOrEqualTo(450); // most are for checkpoints
        assertThat(cost.allocated() / OFFERS).as("bytes per offer").isLessThanOrEqualTo(5_200);
    }

    /** Closed-loop callers: each makes its next call as soon as the previous one completes. */
    private final class BusyCallers {
        private final GridClient client = client();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private int calls;
        private int completed;

        void call(int caller) {
            calls++;
            cluster.caller(caller);
            client.write(new QueueAction.Offer("orders", List.of(new byte[100])), 20 * SECOND)
                    .whenComplete((done, failure) -> onComplete(caller, failure));
        }

        private void onComplete(int caller, @Nullable Throwable failure) {
            if (failure != null) {
                end.completeExceptionally(failure);
            } else if (++completed == OFFERS) {
                end.complete(null);
            } else if (calls < OFFERS) {
                long pause = cluster.time().random().nextLong(50_000);
                cluster.time().at(cluster.time().now() + pause, () -> call(caller));
            }
        }
    }

    @Test
    @Tag("slow") // its limit of bytes assumes the escape analysis of C2, which only the slow tests use
    void busyCallersShareEntriesMessagesAndFsyncs() {
        BusyCallers callers = new BusyCallers();
        Cost before = now();
        for (int caller = 1; caller <= CALLERS; caller++) {
            callers.call(caller);
        }
        cluster.await(callers.end);
        Cost cost = now().since(before);
        assertThat(cost.entries()).isLessThanOrEqualTo(OFFERS / 15);
        assertThat(cost.messages()).isLessThanOrEqualTo(2 * OFFERS / 5);
        assertThat(cost.fsyncs()).isLessThanOrEqualTo(OFFERS / 5);
        assertThat(cost.allocated() / OFFERS).as("bytes per offer").isLessThanOrEqualTo(10_500);
    }

    /** The third node batches some of its messages and fsyncs across calls [R4]. */
    @Test
    @Tag("slow")
    void singleCallerHasMinimalCost() {
        Cost cost = offers(1);
        assertThat(cost.entries()).isLessThanOrEqualTo(OFFERS + 10);
        assertThat(cost.messages()).isLessThanOrEqualTo(5 * OFFERS + OFFERS / 3);
        assertThat(cost.fsyncs()).isLessThanOrEqualTo(5 * OFFERS / 2 + OFFERS / 20);
        assertThat(cost.allocated() / OFFERS).as("bytes per offer").isLessThanOrEqualTo(90_000);
    }

    /** Issues all reads concurrently. */
    private Cost reads() {
        GridClient caller = client();
        cluster.time().runFor(SECOND / 2); // let the queue's creation reach every disk
        Cost before = now();
        List<CompletableFuture<GridClient.ReadResult>> calls = Stream.generate(
                        () -> caller.read(new Query.QueueSize("orders"), 20 * SECOND))
                .limit(READS)
                .toList();
        calls.forEach(cluster::await);
        return now().since(before);
    }

    @Test
    void concurrentReadsShareRequestRoundAndResponse() {
        Cost cost = reads();

        assertThat(cost.entries()).isZero();
        assertThat(cost.fsyncs()).isZero();
        assertThat(cost.messages())
                .as("six, plus at most one round of heartbeats")
                .isLessThanOrEqualTo(12);
        assertThat(cost.allocated() / READS).as("bytes per read").isLessThanOrEqualTo(5_200);
    }
}
