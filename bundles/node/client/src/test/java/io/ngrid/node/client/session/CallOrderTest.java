package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.Operation;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The order in which writes are sent while queues are being created. */
class CallOrderTest {
    private static final long TIMEOUT = Long.MAX_VALUE / 8;

    private final RecordingInbox inbox = new RecordingInbox();
    private final EventLoopClient client = new EventLoopClient(inbox, () -> 0);

    private ClusterCalls handle(String queue) {
        return new ClusterCalls(client, new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes")), TIMEOUT);
    }

    private static Operation<?, Boolean> offer(ClusterCalls handle, String queue, int element) {
        return handle.writeAsync(new QueueAction.Offer(queue, List.of(new byte[] {(byte) element})), response -> true);
    }

    private static void onAnotherThread(Runnable call) {
        CompletableFuture.runAsync(call, task -> new Thread(task).start()).join();
    }

    private void created(int call) {
        inbox.write(call).complete(new GridClient.WriteResult(new Result.Done(), List.of()));
    }

    /** A step counts as 0. */
    private List<Integer> sent() {
        List<Integer> elements = new ArrayList<>();
        for (PendingCall<?> call : inbox.calls) {
            if (((PendingWrite) call).action instanceof QueueAction.Offer offer) {
                elements.add((int) offer.bodies().get(0)[0]);
            } else if (((PendingWrite) call).action instanceof CompositeAction.Atomically) {
                elements.add(0);
            }
        }
        return elements;
    }

    @Test
    void aThreadsWritesToDifferentQueuesKeepTheirOrder() {
        ClusterCalls first = handle("a");
        ClusterCalls second = handle("b");
        var _ = List.of(offer(first, "a", 1), offer(second, "b", 2), offer(first, "a", 3));

        created(1);
        assertThat(sent()).isEmpty();
        created(0);
        assertThat(sent()).containsExactly(1, 2, 3);
    }

    @Test
    void anotherThreadWaitsOnlyForTheSameQueue() {
        var _ = offer(handle("a"), "a", 1);
        onAnotherThread(() -> {
            var _ = offer(handle("a"), "a", 2);
        });
        onAnotherThread(() -> {
            var _ = offer(handle("b"), "b", 3);
        });
        onAnotherThread(() -> {
            var _ = new AtomicSteps(client, TIMEOUT)
                    .runAsync(List.of(new AtomicPart.Offer("a", new byte[1], Duration.ZERO)));
        });

        created(1);
        created(2);
        assertThat(sent()).containsExactly(3);
        created(0);
        assertThat(sent()).containsExactly(3, 1, 2, 0);
    }

    @Test
    void aFailedCreationFailsOnlyItsOwnWrites() {
        CompletableFuture<Boolean> failed = offer(handle("a"), "a", 1);
        var _ = offer(handle("b"), "b", 2);
        created(1);

        inbox.write(0).completeExceptionally(new NoQuorumException("not executed"));

        assertThatThrownBy(failed::join).hasCauseInstanceOf(NoQuorumException.class);
        assertThat(sent()).containsExactly(2);
    }

    @Test
    void aTaskRunsAfterTheEarlierWritesOfItsThread() {
        List<List<Integer>> seen = new ArrayList<>();
        var _ = offer(handle("a"), "a", 1);
        ClusterCalls.afterEarlierCalls(client, () -> seen.add(sent()));

        created(0);

        assertThat(seen).containsExactly(List.of(1));
    }

    @Test
    void aCallWhoseTimeoutElapsesDuringTheCreationReportsThatCause() {
        ClusterCalls handle =
                new ClusterCalls(client, new CatalogAction.CreateQueue(QueueSettings.of("a", "bytes")), 0);
        CompletableFuture<Boolean> late = offer(handle, "a", 1);

        created(0);

        assertThat(sent()).isEmpty();
        assertThatThrownBy(late::join)
                .hasCauseInstanceOf(OverloadedException.class)
                .hasMessageContaining("waited for the creation of a queue");
    }

    /** Why many calls are held, and how that ends. */
    private enum Backlog {
        CREATIONS_END_IN_ORDER,
        CREATIONS_END_IN_REVERSE,
        CREATIONS_FAIL_IN_REVERSE,
        CALLS_ARE_WITHDRAWN,
        EACH_CALL_HAS_ITS_OWN_THREAD,
        ONE_QUEUE_HOLDS_MOST_CALLS
    }

    @ParameterizedTest
    @EnumSource
    void releasingACallAllocatesTheSameHoweverManyAreHeld(Backlog backlog) {
        new CallOrderTest().allocatedPerQueue(backlog, 100); // loads the classes
        long few = new CallOrderTest().allocatedPerQueue(backlog, 100);
        long many = new CallOrderTest().allocatedPerQueue(backlog, 2_000);

        assertThat(many).isLessThan(2 * few);
    }

    private long allocatedPerQueue(Backlog backlog, int queues) {
        List<Operation<?, Boolean>> calls = new ArrayList<>();
        for (int i = 0; i < queues; i++) {
            String queue = "q" + i;
            ClusterCalls handle = handle(queue);
            Runnable call = () -> calls.add(offer(handle, queue, 1));
            if (backlog == Backlog.EACH_CALL_HAS_ITS_OWN_THREAD) {
                onAnotherThread(call);
            } else {
                int count = backlog == Backlog.ONE_QUEUE_HOLDS_MOST_CALLS && i == 0 ? 10 * queues : 1;
                Collections.nCopies(count, call).forEach(Runnable::run);
            }
        }
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = thread.getCurrentThreadAllocatedBytes();
        if (backlog == Backlog.CALLS_ARE_WITHDRAWN) {
            calls.forEach(Operation::withdraw);
        }
        for (int i = 0; i < queues; i++) {
            int creation = backlog == Backlog.CREATIONS_END_IN_ORDER ? i : queues - 1 - i;
            if (backlog == Backlog.CREATIONS_FAIL_IN_REVERSE) {
                inbox.write(creation).completeExceptionally(new NoQuorumException("not executed"));
            } else {
                created(creation);
            }
        }
        long allocated = thread.getCurrentThreadAllocatedBytes() - before;
        if (backlog == Backlog.CREATIONS_FAIL_IN_REVERSE || backlog == Backlog.CALLS_ARE_WITHDRAWN) {
            assertThat(sent()).isEmpty();
            assertThat(calls).allMatch(CompletableFuture::isCompletedExceptionally);
        } else {
            assertThat(sent()).hasSameSizeAs(calls);
        }
        return allocated / queues;
    }
}
