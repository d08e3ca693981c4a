package io.ngrid.node.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.CallOrder;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * [Q54] The attempt that is sent behind a release, with a cluster that grants it at once. The successor is stopped in its check for
 * cancellation, so that the order of the threads is fixed.
 */
class HandOverTest {
    private static final String LOCK = "job";
    private static final long LEASE = 100 * Waits.SECOND;
    private static final long RELEASED = 7;
    private static final long GRANTED = 8;

    private final List<Object> writes = new CopyOnWriteArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private final CallOrder order = new CallOrder();
    private final CompletableFuture<Boolean> successorWaits = new CompletableFuture<>();
    private final CompletableFuture<Boolean> successorMayWake = new CompletableFuture<>();
    private final CompletableFuture<Boolean> sending = new CompletableFuture<>();
    private final CompletableFuture<Boolean> sendingMayEnd = new CompletableFuture<>();

    private final GridClient client = (GridClient) Proxy.newProxyInstance(
            GridClient.class.getClassLoader(),
            new Class<?>[] {GridClient.class},
            (proxy, method, arguments) -> answer(method, arguments));
    private final ListenerThreads listeners = new ListenerThreads("test-listener");
    private final LockRuntime runtime =
            new LockRuntime(new NodeId("n1"), client, Timeouts.HANG.toNanos(), listeners, clock::get);
    private final FutureTask<@Nullable RenewedLock> acquired = new FutureTask<>(
            () -> new Acquisition(runtime, LOCK, "test", LEASE, this::pauseSuccessor, true).runInTurn(Waits.FOREVER));
    private final Thread successor = new Thread(acquired);

    private @Nullable Object answer(Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "level" -> FeatureLevel.LATEST;
            case "order" -> order;
            case "awaited", "withdraw" -> null;
            case "write", "writeWithNext" ->
                CompletableFuture.completedFuture(new WriteResult(execute(arguments[0]), List.of()));
            default -> throw new UnsupportedOperationException(method.getName());
        };
    }

    private Result execute(Object action) {
        writes.add(action);
        if (action instanceof LockAction.Release) {
            return new Result.Flag(true);
        }
        sending.complete(true);
        sendingMayEnd.join();
        return new Result.Locked(GRANTED, LEASE);
    }

    private boolean pauseSuccessor() {
        successorWaits.complete(true);
        successorMayWake.join();
        return false;
    }

    @AfterEach
    void stop() throws InterruptedException {
        sendingMayEnd.complete(true);
        successorMayWake.complete(true);
        successor.interrupt();
        successor.join();
        runtime.close();
        listeners.close();
    }

    /** Returns while the successor's attempt is being sent. */
    private void release() throws Exception {
        LockTurns.Turn holder = runtime.turns.join(LOCK, () -> {});
        successor.start();
        get(successorWaits);
        holder.leave(RELEASED);
        var _ = runtime.releases.release(LOCK, RELEASED);
        get(sending);
    }

    /** One thread sends all releases in order. The second marker follows those that the running task adds. */
    private void finishSending() throws Exception {
        sendingMayEnd.complete(true);
        get(runtime.releases.release("marker", 1));
        get(runtime.releases.release("marker", 2));
    }

    private void interruptSuccessor() {
        successor.interrupt();
        successorMayWake.complete(true);
        assertThatThrownBy(() -> get(acquired)).hasCauseInstanceOf(InterruptedException.class);
    }

    private static <T extends @Nullable Object> T get(Future<T> future) throws Exception {
        return future.get(Timeouts.HANG.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** A singleton or a {@code tryAcquire()} of another node does not join the lock's queue, and needs a free lock. */
    @Test
    void lockIsLeftFreeAfterSomeHandOvers() {
        LockTurns turns = new LockTurns();
        List<Boolean> handedOver = new ArrayList<>();
        LockTurns.Turn holder = turns.join(LOCK, () -> {});
        for (long token = 1; token <= 3 * (LockTurns.MAX_HAND_OVERS + 1); token++) {
            LockTurns.Turn next = turns.join(LOCK, () -> {});
            holder.leave(token);
            handedOver.add(turns.successorOf(LOCK, token) != null);
            holder = next;
        }

        assertThat(handedOver).filteredOn(each -> !each).hasSize(3);
    }

    @Test
    void interruptAfterTheSendingReleasesTheGrant() throws Exception {
        release();
        finishSending();
        interruptSuccessor();
        finishSending();

        assertThat(writes).contains(new LockAction.Release(LOCK, GRANTED));
    }

    @Test
    void interruptDuringTheSendingReleasesTheGrant() throws Exception {
        release();
        interruptSuccessor();
        finishSending();

        assertThat(writes).contains(new LockAction.Release(LOCK, GRANTED));
    }

    /** The successor wakes before half of the lease has passed, because it would repeat a later grant. */
    @Test
    void leaseCountsFromTheSending() throws Exception {
        release();
        finishSending();
        clock.set(LEASE * 2 / 5);
        successorMayWake.complete(true);

        assertThat(get(acquired)).isNotNull().satisfies(held -> {
            assertThat(held.isHeld()).isTrue();
            clock.set(LEASE);
            assertThat(held.isHeld()).isFalse();
        });
    }
}
