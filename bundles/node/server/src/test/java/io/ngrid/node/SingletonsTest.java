package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.OverdueSingleton;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Singletons on real nodes. With the longest lease, a singleton that moves has been released, and has not expired. */
@Timeout(300)
class SingletonsTest {
    private static final Duration LONG = DistributedLock.MAX_LEASE;
    private static final Duration BRIEF = Duration.ofMillis(50);

    @TempDir
    Path directory;

    private final List<String> events = new CopyOnWriteArrayList<>();

    private interface Step {
        void run() throws Exception;
    }

    private final class Instance implements ClusterSingleton {
        final String name;
        final BlockingQueue<HeldLock> starts = new LinkedBlockingQueue<>();
        volatile HeldLock lock;
        volatile Step onStart = () -> {};
        volatile Step onStop = () -> {};

        Instance(String name) {
            this.name = name;
        }

        @Override
        public void start(HeldLock lock) throws Exception {
            events.add("start " + name);
            this.lock = lock;
            starts.add(lock);
            onStart.run();
        }

        @Override
        public void stop() throws Exception {
            onStop.run();
            events.add("stop " + name);
        }
    }

    private TestCluster cluster(int size) {
        TestCluster cluster = new TestCluster(directory, size, NGridNodes::start).start();
        await().atMost(Timeouts.HANG).until(() -> cluster.all().stream().allMatch(NGridNode::canServe));
        return cluster;
    }

    @Test
    void staysThroughALeaderChangeAndMovesAfterItHasStopped() throws Exception {
        try (TestCluster cluster = cluster(3)) {
            Instance a = new Instance("a");
            Instance b = new Instance("b");
            Instance c = new Instance("c");
            SingletonRegistration first = cluster.node(2).singleton("job", LONG, a);
            HeldLock ofA = a.starts.take();
            cluster.node(1).singleton("job", LONG, b);
            ((NodeAdmin) cluster.node(3)).transferLeadership(cluster.node(2).id());

            a.onStop = () -> events.add(
                    "write " + cluster.node(2).atomically(ofA.holding()).status());
            first.close();
            HeldLock ofB = b.starts.take();
            cluster.node(3).singleton("job", LONG, c);
            b.onStop = () -> events.add(
                    "write " + cluster.node(1).atomically(ofB.holding()).status());
            cluster.node(1).close();
            HeldLock ofC = c.starts.take();

            String done = "write " + AtomicResult.DONE.status();
            assertThat(events).containsExactly("start a", done, "stop a", "start b", done, "stop b", "start c");
            assertThat(List.of(ofA.token(), ofB.token(), ofC.token()))
                    .isSorted()
                    .doesNotHaveDuplicates();
            assertThatThrownBy(() -> cluster.node(1).singleton("job", b)).isInstanceOf(NodeClosedException.class);
        }
    }

    @Test
    void aFailedStartIsStoppedAndLetsAnotherInstanceTry() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            Instance failing = new Instance("failing");
            Instance healthy = new Instance("healthy");
            failing.onStart = () -> {
                throw new AssertionError("cannot start");
            };
            cluster.node(1).singleton("job", LONG, failing);
            failing.starts.take();
            SingletonRegistration second = cluster.node(1).singleton("job", LONG, healthy);
            healthy.starts.take();
            assertThat(events).endsWith("start failing", "stop failing", "start healthy");

            failing.onStart = () -> {};
            failing.starts.clear();
            second.close();
            assertThat(failing.starts.take().isHeld()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void instancesThatFailedOrGaveUpLetAHealthyOneGoFirst() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            NGridNode node = cluster.node(1);
            Instance failing = new Instance("failing");
            failing.onStart = () -> {
                throw new IllegalStateException("cannot start");
            };
            node.singleton("job", LONG, failing);
            failing.starts.take();

            Instance closing = new Instance("closing");
            closing.onStart = () -> closing.lock.close();
            node.singleton("job", LONG, closing);
            closing.starts.take();

            Instance overrunning = losingItsLock("overrunning", node);
            overrunning.onStop =
                    () -> assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
            node.singleton("job", LONG, BRIEF, overrunning);
            overrunning.starts.take();

            Instance throwing = losingItsLock("throwing", node);
            throwing.onStop = () -> {
                throw new IllegalStateException("the work is still running");
            };
            node.singleton("job", Duration.ofSeconds(2), throwing);
            throwing.starts.take();

            SingletonRegistration holder = null;
            // Each handover is a race that any waiting instance could win.
            for (int i = 0; i < 4; i++) {
                Instance healthy = new Instance("healthy");
                SingletonRegistration next = node.singleton("job", LONG, healthy);
                if (holder != null) {
                    await().atMost(Timeouts.HANG).until(() -> waitingInstances() == 5);
                    events.clear();
                    holder.close();
                }
                healthy.starts.take();
                if (holder != null) {
                    assertThat(events).containsExactly("stop healthy", "start healthy");
                }
                holder = next;
            }
        }
    }

    @Test
    @Tag("slow")
    void instancesThatAllCloseTheirLocksTakeTurns() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            BlockingQueue<Instance> running = new LinkedBlockingQueue<>();
            for (Instance instance : List.of(new Instance("a"), new Instance("b"))) {
                instance.onStart = () -> running.add(instance);
                cluster.node(1).singleton("job", LONG, instance);
            }

            // A delayed thread can miss a turn, but not all of them.
            int handovers = 0;
            Instance holder = running.take();
            for (int turn = 0; turn < 6 && handovers < 2; turn++) {
                await().until(() -> waitingInstances() == 1);
                holder.lock.close();
                Instance next = running.take();
                handovers += next == holder ? 0 : 1;
                holder = next;
            }
            assertThat(handovers).isEqualTo(2);
        }
    }

    /** Returns an instance whose runs end for a reason that does not cost it its turn. */
    private Instance losingItsLock(String name, NGridNode node) {
        Instance instance = new Instance(name);
        instance.onStart = () -> ((NodeAdmin) node).breakLock("job", instance.lock.token());
        return instance;
    }

    private static long waitingInstances() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().endsWith("singleton-job"))
                .filter(thread -> Arrays.toString(thread.getValue()).contains("LockWaiters.await"))
                .count();
    }

    @Test
    void closingItsLockRestartsItWithAHigherToken() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            Instance a = new Instance("a");
            cluster.node(1).singleton("job", LONG, a);
            HeldLock first = a.starts.take();
            a.onStop = () -> events.add("held " + first.isHeld());

            first.close();

            assertThat(a.starts.take().token()).isGreaterThan(first.token());
            assertThat(events).containsExactly("start a", "held true", "stop a", "start a");
        }
    }

    @Test
    void aBlockedStartIsInterruptedAndStopped() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            Instance a = new Instance("a");
            a.onStart = new CountDownLatch(1)::await;
            a.onStop = () -> events.add("interrupted " + Thread.currentThread().isInterrupted());
            SingletonRegistration registration = cluster.node(1).singleton("job", LONG, a);
            a.starts.take();

            registration.close();

            cluster.node(1).lock("job").acquire().close();
            assertThat(events).containsExactly("start a", "interrupted false", "stop a");
        }
    }

    enum Cause {
        REGISTRATION_CLOSED,
        BUNDLE_STOPPED,
        NODE_CLOSED,
        LOCK_CLOSED,
        LOCK_BROKEN,
        START_FAILED
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void stopIsInterruptedAfterItsGracePeriod(Cause cause) throws Exception {
        try (TestCluster cluster = cluster(1)) {
            NGridNode node = cluster.node(1);
            CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
            Instance a = new Instance("a");
            a.onStart = () -> assertThat(cause).isNotEqualTo(Cause.START_FAILED);
            a.onStop = () -> {
                assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
                interrupted.complete(true);
            };
            SingletonRegistration registration =
                    ((ListenerHost) node).withLocksOf("shop").singleton("job", LONG, BRIEF, a);
            HeldLock lock = a.starts.take();

            switch (cause) {
                case REGISTRATION_CLOSED -> registration.close();
                case BUNDLE_STOPPED -> ((ListenerHost) node).closeLocks("shop");
                case NODE_CLOSED -> node.close();
                case LOCK_CLOSED -> lock.close();
                case LOCK_BROKEN -> ((NodeAdmin) node).breakLock("job", lock.token());
                case START_FAILED -> {}
            }

            assertThat(interrupted).succeedsWithin(Timeouts.HANG);
            if (cause != Cause.NODE_CLOSED) {
                registration.close();
                assertThat(node.lock("job").tryAcquire(Timeouts.HANG))
                        .as("released")
                        .isPresent();
            }
        }
    }

    @Test
    void anOverdueStopKeepsTheLockAndIsReportedOnAllNodesUntilItReturns() throws Exception {
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        try (TestCluster cluster = cluster(3)) {
            ListenerHost host = (ListenerHost) cluster.node(1);
            NodeAdmin peer = (NodeAdmin) cluster.node(2);
            Instance a = new Instance("a");
            Instance b = new Instance("b");
            a.onStop = finish::join;
            host.withLocksOf("shop").singleton("job", LONG, BRIEF, a);
            HeldLock lock = a.starts.take();
            cluster.node(2).singleton("job", LONG, b);

            host.closeLocks("shop");

            await().atMost(Timeouts.HANG).until(() -> overdue(peer).equals(List.of("job")));
            assertThat(lock.isHeld()).isTrue();
            finish.complete(true);
            b.starts.take();
            assertThat(events).containsExactly("start a", "stop a", "start b");
            await().atMost(Timeouts.HANG).until(() -> overdue(peer).isEmpty());
        } finally {
            finish.complete(true);
        }
    }

    private static List<String> overdue(NodeAdmin view) {
        return view.reports().stream()
                .flatMap(report -> report.overdueSingletons().stream())
                .map(OverdueSingleton::name)
                .toList();
    }

    @Test
    void aStartThatIgnoresItsInterruptIsReportedToo() throws Exception {
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        try (TestCluster cluster = cluster(1)) {
            Instance a = new Instance("a");
            a.onStart = finish::join;
            SingletonRegistration registration = cluster.node(1).singleton("job", LONG, Duration.ZERO, a);
            a.starts.take();

            registration.close();

            await().atMost(Timeouts.HANG)
                    .until(() -> overdue((NodeAdmin) cluster.node(1)).contains("job"));
            assertThat(cluster.node(1).lock("job").tryAcquire()).isEmpty();
            finish.complete(true);
            cluster.node(1).lock("job").acquire().close();
            assertThat(events).containsExactly("start a", "stop a");
        } finally {
            finish.complete(true);
        }
    }

    @Test
    void aNodeThatClosesBeforeStopReturnsLeavesTheLockToExpire() throws Exception {
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        try (TestCluster cluster = cluster(3)) {
            Instance a = new Instance("a");
            a.onStop = finish::join;
            cluster.node(1).singleton("job", LONG, BRIEF, a);
            HeldLock lock = a.starts.take();

            cluster.node(1).close();

            assertThat(lock.isHeld()).isFalse();
            assertThat(cluster.node(2).lock("job").tryAcquire()).isEmpty();
        } finally {
            finish.complete(true);
        }
    }

    @Test
    @Tag("slow")
    void breakingTheLockOfAHungStopLetsAnotherInstanceStart() throws Exception {
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        try (TestCluster cluster = cluster(1)) {
            NGridNode node = cluster.node(1);
            Instance a = new Instance("a");
            Instance b = new Instance("b");
            a.onStop = finish::join;
            SingletonRegistration registration = node.singleton("job", Duration.ofSeconds(2), BRIEF, a);
            HeldLock lock = a.starts.take();
            node.singleton("job", LONG, b);
            registration.close();

            ((NodeAdmin) node).breakLock("job", lock.token());

            assertThat(b.starts.take().token()).isGreaterThan(lock.token());
            assertThat(lock.isHeld()).isFalse();
            assertThat(events).containsExactly("start a", "start b");
        } finally {
            finish.complete(true);
        }
    }

    @Test
    void aStopThatThrowsLeavesTheLockToExpire() throws Exception {
        try (TestCluster cluster = cluster(1)) {
            Instance a = new Instance("a");
            a.onStop = () -> {
                throw new IllegalStateException("the work is still running");
            };
            SingletonRegistration registration = cluster.node(1).singleton("job", LONG, a);
            HeldLock lock = a.starts.take();
            CompletableFuture<Boolean> notified = new CompletableFuture<>();
            lock.onLost(() -> notified.complete(true));

            registration.close();

            assertThat(lock.isHeld()).isFalse();
            assertThat(notified).succeedsWithin(Timeouts.HANG);
            assertThat(cluster.node(1).lock("job").tryAcquire()).isEmpty();
        }
    }

    @Test
    void stopsWhenItsNodeIsCutOff() throws Exception {
        try (TestCluster cluster = cluster(3)) {
            Instance a = new Instance("a");
            cluster.node(1).singleton("job", Duration.ofSeconds(2), a);
            HeldLock lock = a.starts.take();

            cluster.node(2).close();
            cluster.node(3).close();

            await().atMost(Timeouts.HANG)
                    .until(() -> events.get(events.size() - 1).equals("stop a"));
            assertThat(lock.isHeld()).isFalse();
        }
    }
}
