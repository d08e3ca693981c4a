package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The order in which writes are sent while queues are being created. */
class CallOrderTest {
    private static final long TIMEOUT = Long.MAX_VALUE / 8;

    private final RecordingInbox inbox = new RecordingInbox();
    private final EventLoopClient client = new EventLoopClient(inbox, () -> 0);

    private ClusterCalls handle(String queue) {
        return new ClusterCalls(client, new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes")), TIMEOUT);
    }

    private static CompletableFuture<Boolean> offer(ClusterCalls handle, String queue, int element) {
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
        var unused = List.of(offer(first, "a", 1), offer(second, "b", 2), offer(first, "a", 3));

        created(1);
        assertThat(sent()).isEmpty();
        created(0);
        assertThat(sent()).containsExactly(1, 2, 3);
    }

    @Test
    void anotherThreadWaitsOnlyForTheSameQueue() {
        var unused = offer(handle("a"), "a", 1);
        onAnotherThread(() -> {
            var unusedOffer = offer(handle("a"), "a", 2);
        });
        onAnotherThread(() -> {
            var unusedOffer = offer(handle("b"), "b", 3);
        });
        onAnotherThread(() -> {
            var unusedStep = new AtomicSteps(client, TIMEOUT)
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
        var unused = offer(handle("b"), "b", 2);
        created(1);

        inbox.write(0).completeExceptionally(new NoQuorumException("not executed"));

        assertThatThrownBy(failed::join).hasCauseInstanceOf(NoQuorumException.class);
        assertThat(sent()).containsExactly(2);
    }

    @Test
    void aTaskRunsAfterTheEarlierWritesOfItsThread() {
        List<List<Integer>> seen = new ArrayList<>();
        var unused = offer(handle("a"), "a", 1);
        ClusterCalls.afterEarlierCalls(client, () -> seen.add(sent()));

        created(0);

        assertThat(seen).containsExactly(List.of(1));
    }
}
