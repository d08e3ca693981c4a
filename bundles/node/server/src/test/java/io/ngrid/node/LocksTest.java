package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.client.lock.LeaseClock;
import io.ngrid.node.client.lock.NodeLocks;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.LockView;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Locks on real nodes. With the longest lease, a lock that becomes free has been released, and has not expired. */
@Timeout(300)
class LocksTest {
    private static final Duration LONG = DistributedLock.MAX_LEASE;

    @TempDir
    Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    private TestCluster cluster(int size) {
        TestCluster cluster = new TestCluster(directory, size, NGridNodes::start).start();
        opened.add(cluster);
        await().atMost(Timeouts.HANG).until(() -> cluster.all().stream().allMatch(NGridNode::canServe));
        return cluster;
    }

    private static @Nullable LockState holder(NGridNode node, String lock) {
        return ((NodeHandle) node).applied().locks().get(lock);
    }

    /** Returns once the thread waits for the lock to become free. */
    private static <T> FutureTask<T> waiting(Callable<T> call, List<Thread> threads) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        threads.add(thread);
        thread.start();
        await().atMost(Timeouts.HANG)
                .until(() -> String.valueOf(LockSupport.getBlocker(thread)).matches(".*Lock(Waiters|Turns).*"));
        return task;
    }

    @Test
    @Tag("slow")
    void operatorsSeeHeldLocksAndCanRaiseTheTokens() throws Exception {
        NGridNode node = cluster(1).node(1);
        NodeAdmin view = (NodeAdmin) node;
        assertThat(view.raiseTokens(500)).isEqualTo(500);
        HeldLock held = node.lock("a", LONG).acquire();
        Action unrenewed = new LockAction.Acquire("expiring", UUID.randomUUID(), "", LockAction.MIN_LEASE_NANOS);
        ((NodeHandle) node)
                .parts
                .client
                .write(unrenewed, Timeouts.HANG.toNanos())
                .join();

        assertThat(held.token()).isEqualTo(501);
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(view.locks())
                        .extracting(LockView::name, LockView::token, LockView::node)
                        .containsExactly(tuple("a", 501L, "node-1")));
    }

    @Test
    @Tag("slow")
    void aBrokenLockIsLostButStaysHeldUntilItsHolderClosesIt() throws Exception {
        TestCluster cluster = cluster(3);
        NodeAdmin operator = (NodeAdmin) cluster.node(2);
        HeldLock held = cluster.node(1).lock("a", LONG).acquire();
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        held.onLost(() -> notified.complete(true));
        assertThat(operator.breakLock("free", 0)).isEmpty();
        assertThat(operator.breakLock("a", held.token() + 1)).isEmpty();
        assertThatThrownBy(() -> operator.breakLock("a", -1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> operator.breakLock("a\nb", 0)).isInstanceOf(ConfigurationException.class);

        assertThat(operator.breakLock("a", 0).orElseThrow().token()).isEqualTo(held.token());

        assertThat(notified).succeedsWithin(Timeouts.HANG);
        assertThat(((NodeAdmin) cluster.node(1)).locks())
                .extracting(LockView::broken)
                .containsExactly(true);
        assertThat(cluster.node(2).lock("a").tryAcquire()).isEmpty();
        held.close();
        assertThat(cluster.node(2).lock("a").acquire().token()).isGreaterThan(held.token());
    }

    @Test
    void aSingletonRenewsWhileItsStopIsOverdue() throws Exception {
        AtomicInteger renewals = new AtomicInteger();
        NodeLocks locks = withLongLeases(cluster(1).node(1), action -> {
            if (action instanceof LockAction.Renew) {
                renewals.incrementAndGet();
            }
        });
        CompletableFuture<HeldLock> started = new CompletableFuture<>();
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        opened.add(() -> finish.complete(true));
        locks.scope("").singleton("job", DistributedLock.MIN_LEASE, Duration.ZERO, new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                started.complete(lock);
            }

            @Override
            public void stop() {
                finish.join();
            }
        });

        started.get().close();

        await().atMost(Timeouts.HANG).until(() -> !locks.overdueSingletons().isEmpty());
        renewals.set(0);
        await().atMost(Timeouts.HANG).until(() -> renewals.get() >= 2);
        assertThat(started.get().isHeld()).isTrue();
    }

    @Test
    void contendersOnAllNodesTakeTurnsWithRisingTokens() throws Exception {
        List<Long> tokens = new CopyOnWriteArrayList<>();
        AtomicInteger inside = new AtomicInteger();
        List<FutureTask<Boolean>> contenders = new ArrayList<>();
        for (NGridNode node : cluster(3).all()) {
            for (int i = 0; i < 2; i++) {
                FutureTask<Boolean> task = new FutureTask<>(() -> {
                    for (int turn = 0; turn < 10; turn++) {
                        try (HeldLock held = node.lock("a", LONG).acquire()) {
                            assertThat(inside.incrementAndGet()).isOne();
                            assertThat(node.atomically(held.holding())).isEqualTo(AtomicResult.DONE);
                            tokens.add(held.token());
                            inside.decrementAndGet();
                        }
                    }
                    return true;
                });
                contenders.add(task);
                new Thread(task).start();
            }
        }
        for (FutureTask<Boolean> contender : contenders) {
            contender.get();
        }
        assertThat(tokens).hasSize(60).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aHolderSurvivesALeaderChangeAndIsNotifiedBeforeItsNodeReleases() throws Exception {
        TestCluster cluster = cluster(3);
        HeldLock held = cluster.node(1).lock("a", LONG).acquire();
        FutureTask<HeldLock> next =
                waiting(() -> cluster.node(2).lock("a", LONG).acquire(), new ArrayList<>());
        FutureTask<HeldLock> local =
                waiting(() -> cluster.node(1).lock("a", LONG).acquire(), new ArrayList<>());
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        held.onLost(() -> {
            notified.complete(!held.isHeld() && !next.isDone());
            held.close();
        });

        ((NodeAdmin) cluster.node(3)).transferLeadership(cluster.node(2).id());
        assertThat(cluster.node(1).atomically(held.holding())).isEqualTo(AtomicResult.DONE);
        assertThat(notified).isNotDone();
        cluster.node(1).close();

        assertThat(notified).isCompletedWithValue(true);
        assertThat(next.get().token()).isGreaterThan(held.token());
        assertThatThrownBy(local::get).hasCauseInstanceOf(NodeClosedException.class);
    }

    @Test
    @Tag("slow")
    void aNodeThatClosesUnderAHolderLeavesItsLockToExpire() throws Exception {
        TestCluster cluster = cluster(3);
        HeldLock held = cluster.node(1).lock("a", LONG).acquire();
        cluster.node(1).lock("without-callback", LONG).acquire();
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        held.onLost(() -> notified.complete(true));

        cluster.node(1).close();

        assertThat(notified.get()).isTrue();
        assertThat(held.isHeld()).isFalse();
        assertThat(cluster.node(2).lock("a").tryAcquire()).isEmpty();
        assertThat(cluster.node(2).lock("without-callback").tryAcquire()).isEmpty();
    }

    @Test
    void aHolderThatIsCutOffIsNotified() throws Exception {
        TestCluster cluster = cluster(3);
        HeldLock held = cluster.node(1).lock("a", Duration.ofSeconds(2)).acquire();
        CompletableFuture<Boolean> heldAtLoss = new CompletableFuture<>();
        held.onLost(() -> heldAtLoss.complete(held.isHeld()));

        cluster.node(2).close();
        cluster.node(3).close();

        assertThat(heldAtLoss.get()).isFalse();
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        held.onLost(() -> late.complete(true));
        assertThat(late.get()).isTrue();
    }

    @Test
    void aStoppedBundleLosesOnlyItsOwnLocksAndOnlyTheirHoldersReleaseThem() throws Exception {
        NGridNode node = cluster(1).node(1);
        ListenerHost host = (ListenerHost) node;
        NGridNode shop = host.withLocksOf("shop [7]");
        HeldLock own = shop.lock("a", LONG).acquire();
        HeldLock other = host.withLocksOf("other [8]").lock("b", LONG).acquire();
        FutureTask<HeldLock> waiter = waiting(() -> shop.lock("b", LONG).acquire(), new ArrayList<>());
        assertThat(Objects.requireNonNull(holder(node, "a")).owner()).startsWith("shop [7] thread ");

        host.closeLocks("shop [7]");

        assertThat(own.isHeld()).isFalse();
        assertThat(other.isHeld()).isTrue();
        assertThatThrownBy(waiter::get).hasCauseInstanceOf(NodeClosedException.class);
        assertThat(node.lock("a").tryAcquire()).isEmpty();
        own.close();
        assertThat(host.withLocksOf("shop [7]").lock("a", LONG).acquire().isHeld())
                .isTrue();
    }

    @Test
    void anInterruptEndsAWaitButNotASingleAttempt() throws Exception {
        DistributedLock lock = cluster(1).node(1).lock("a", LONG);
        Thread.currentThread().interrupt();
        assertThat(lock.tryAcquire()).isPresent();
        assertThatThrownBy(lock::acquire).isInstanceOf(InterruptedException.class);

        List<Thread> threads = new ArrayList<>();
        FutureTask<HeldLock> waiter = waiting(lock::acquire, threads);
        threads.get(0).interrupt();
        assertThatThrownBy(waiter::get).hasCauseInstanceOf(InterruptedException.class);
    }

    private interface Writes extends BiFunction<Action, Supplier<CompletableFuture<?>>, CompletableFuture<?>> {}

    /** Locks on a real node, whose writes pass through the test. */
    private NodeLocks intercepted(NGridNode node, LongSupplier clock, Writes writes) {
        NodeParts parts = ((NodeHandle) node).parts;
        GridClient client = (GridClient) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GridClient.class},
                (proxy, method, args) -> List.of("write", "renew").contains(method.getName())
                        ? writes.apply((Action) args[0], () -> parts.client.write((Action) args[0], parts.timeoutNanos))
                        : method.invoke(parts.client, args));
        NodeLocks locks = new NodeLocks(node.id(), client, parts.timeoutNanos, parts.listenerThreads, clock);
        parts.engine.watch().onLocksChanged(state -> locks.changed(state.locks()));
        opened.add(locks::close);
        return locks;
    }

    /** Stops the holders' clock and lengthens their leases in the cluster, so that a slow machine cannot end them. */
    private NodeLocks withLongLeases(NGridNode node, Consumer<Action> sent) {
        GridClient client = ((NodeHandle) node).parts.client;
        return intercepted(node, () -> 0, (action, write) -> {
            sent.accept(action);
            Action longer = action;
            if (action instanceof LockAction.Renew renew) {
                longer = new LockAction.Renew(renew.lock(), renew.token(), LONG.toNanos());
            } else if (action instanceof LockAction.Acquire acquire) {
                longer = new LockAction.Acquire(acquire.lock(), acquire.holder(), "", LONG.toNanos());
            } else if (action instanceof LockAction.Await wait) {
                longer = new LockAction.Await(
                        new LockAction.Acquire(
                                wait.acquire().lock(), wait.acquire().holder(), "", LONG.toNanos()),
                        wait.stays());
            }
            return client.write(longer, Timeouts.HANG.toNanos());
        });
    }

    private static CompletableFuture<?> withUnknownOutcome(Supplier<CompletableFuture<?>> write) {
        write.get().join();
        return CompletableFuture.failedFuture(new OperationTimeoutException("outcome unknown: response dropped"));
    }

    @Test
    void anUnknownOutcomeLeavesNoLockHeld() throws Exception {
        NGridNode node = cluster(1).node(1);
        AtomicInteger drops = new AtomicInteger(1);
        DistributedLock lock = intercepted(
                        node,
                        System::nanoTime,
                        (action, write) -> drops.getAndDecrement() > 0 ? withUnknownOutcome(write) : write.get())
                .scope("")
                .lock("a", LONG);

        assertThatThrownBy(lock::tryAcquire).isInstanceOf(OperationTimeoutException.class);
        await().atMost(Timeouts.HANG).until(() -> holder(node, "a") == null);

        drops.set(1);
        assertThat(node.atomically(lock.acquire().holding())).isEqualTo(AtomicResult.DONE);
    }

    @Test
    void threadsAcquireInArrivalOrderAndOnlyTheFirstWrites() throws Exception {
        NGridNode node = cluster(1).awaitReady().node(1);
        DistributedLock lock = node.lock("a", LONG);
        HeldLock first = lock.acquire();
        List<Thread> threads = new ArrayList<>();
        List<FutureTask<Long>> tokens = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            tokens.add(waiting(
                    () -> {
                        try (HeldLock held = lock.acquire()) {
                            return held.token();
                        }
                    },
                    threads));
        }
        assertThat(threads)
                .filteredOn(
                        thread -> String.valueOf(LockSupport.getBlocker(thread)).contains("LockWaiters"))
                .isSubsetOf(threads.get(0));
        assertThat(lock.tryAcquire(Duration.ofMillis(1))).isEmpty();
        for (int interrupted : new int[] {4, 0}) {
            threads.get(interrupted).interrupt();
            assertThatThrownBy(tokens.remove(interrupted)::get).hasCauseInstanceOf(InterruptedException.class);
        }

        first.close();

        long previous = first.token();
        for (FutureTask<Long> token : tokens) {
            assertThat(token.get()).isGreaterThan(previous);
            previous = token.get();
        }
    }

    @Test
    @Tag("slow")
    void everyNodeGetsABusyLockAlsoAfterAWaitingNodeHasStopped() throws Exception {
        TestCluster cluster = cluster(3).awaitReady();
        HeldLock first = cluster.node(3).lock("a", LONG).acquire();
        var _ = waiting(cluster.node(1).lock("a", LONG)::acquire, new ArrayList<>());
        cluster.stop(1);
        CountDownLatch unsatisfied = new CountDownLatch(6);
        List<FutureTask<Integer>> counts = new ArrayList<>();
        for (int number : new int[] {3, 3, 3, 3, 3, 2}) {
            counts.add(waiting(
                    () -> {
                        int count = 0;
                        while (unsatisfied.getCount() > 0) {
                            cluster.node(number).lock("a", LONG).acquire().close();
                            if (++count == 10) {
                                unsatisfied.countDown();
                            }
                        }
                        return count;
                    },
                    new ArrayList<>()));
        }

        first.close();

        for (FutureTask<Integer> count : counts) {
            assertThat(count.get()).isGreaterThanOrEqualTo(10);
        }
    }

    @Test
    void aGrantThatArrivesAfterAnInterruptIsReleased() {
        NGridNode node = cluster(1).node(1);
        CompletableFuture<Boolean> deliver = new CompletableFuture<>();
        DistributedLock lock = intercepted(node, System::nanoTime, (action, write) -> {
                    if (!(action instanceof LockAction.Await)) {
                        return write.get();
                    }
                    Object response = write.get().join();
                    Thread.currentThread().interrupt();
                    return deliver.thenApply(now -> response);
                })
                .scope("")
                .lock("a", LONG);

        assertThatThrownBy(lock::acquire).isInstanceOf(InterruptedException.class);
        assertThat(node.lock("a").tryAcquire()).isEmpty();
        deliver.complete(true);

        await().atMost(Timeouts.HANG).until(() -> holder(node, "a") == null);
    }

    @Test
    @Tag("slow")
    void aFailedReleaseIsRepeated() throws Exception {
        NGridNode node = cluster(1).node(1);
        AtomicBoolean fail = new AtomicBoolean();
        HeldLock held = intercepted(
                        node,
                        System::nanoTime,
                        (action, write) -> fail.getAndSet(false)
                                ? CompletableFuture.failedFuture(new OperationTimeoutException("outcome unknown"))
                                : write.get())
                .scope("")
                .lock("a", LONG)
                .acquire();

        fail.set(true);
        held.close();

        assertThat(node.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void isHeldDependsOnNoThread() throws Exception {
        AtomicLong clock = new AtomicLong();
        HeldLock held = intercepted(cluster(1).node(1), clock::get, (action, write) -> write.get())
                .scope("")
                .lock("a", LONG)
                .acquire();

        clock.set(Duration.ofMinutes(48).toNanos() - 1);
        assertThat(held.isHeld()).isTrue();
        clock.incrementAndGet();
        assertThat(held.isHeld()).isFalse();
    }

    /** The node's timers do not advance during a suspend, and the next renewal is 12 minutes away on them. */
    @Test
    void afterASuspendAHolderRenewsIfItCanAndIsNotifiedOtherwise() throws Exception {
        AtomicLong wallMillis = new AtomicLong();
        CompletableFuture<Boolean> renewed = new CompletableFuture<>();
        HeldLock held = intercepted(cluster(1).node(1), new LeaseClock(() -> 0, wallMillis::get), (action, write) -> {
                    CompletableFuture<?> response = write.get();
                    if (action instanceof LockAction.Renew) {
                        renewed.complete(true);
                    }
                    return response;
                })
                .scope("")
                .lock("a", LONG)
                .acquire();
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        held.onLost(() -> notified.complete(true));

        wallMillis.addAndGet(Duration.ofMinutes(40).toMillis());
        assertThat(renewed).succeedsWithin(Timeouts.HANG);
        assertThat(held.isHeld()).isTrue();

        wallMillis.addAndGet(Duration.ofMinutes(48).toMillis());
        assertThat(held.isHeld()).isFalse();
        assertThat(notified).succeedsWithin(Timeouts.HANG);
        held.close();
    }

    @Test
    @Tag("slow")
    void renewsWhileAnotherLossCallbackBlocksAndAWaiterWritesNothing() throws Exception {
        NGridNode node = cluster(1).node(1);
        List<Action> sent = new CopyOnWriteArrayList<>();
        NodeLocks locks = withLongLeases(node, sent::add);
        HeldLock revoked =
                locks.scope("").lock("revoked", DistributedLock.MIN_LEASE).acquire();
        HeldLock held = locks.scope("").lock("a", DistributedLock.MIN_LEASE).acquire();
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<Boolean> unblock = new CompletableFuture<>();
        revoked.onLost(() -> {
            blocked.complete(true);
            unblock.join();
        });
        FutureTask<HeldLock> waiter =
                waiting(() -> locks.scope("").lock("a", LONG).acquire(), new ArrayList<>());

        ((NodeHandle) node)
                .parts
                .client
                .write(new LockAction.Release("revoked", revoked.token()), Timeouts.HANG.toNanos())
                .join();
        blocked.get();
        sent.clear();
        await().atMost(Timeouts.HANG).until(() -> sent.size() >= 7);

        assertThat(sent)
                .allMatch(action ->
                        action instanceof LockAction.Renew renew && renew.lock().equals("a"));
        unblock.complete(true);
        held.close();
        assertThat(waiter.get().isHeld()).isTrue();
    }
}
