package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the parts of atomic steps and the hand-overs of locks cost, in bytes and fsyncs, and that their shortcuts change no result. */
class StepCostsTest {
    private static final int THREADS = 16;
    private static final int ROUNDS = 20;

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicLong lastToken = new AtomicLong();
    private TestCluster cluster;

    private NGridNode start(int size) {
        cluster = new TestCluster(directory, size, NGridNodes::start).start().awaitReady();
        return cluster.node(1);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        cluster.close();
    }

    @Test
    void partTakesLessThanAKilobyte() {
        NGridNode node = start(1);
        DistributedQueue<String> queue = node.queue("orders", Codecs.string());
        DistributedMap<String, String> map = node.map("prices", Codecs.string(), Codecs.string());

        assertThat(bytesPerPart(node, () -> queue.offering("a"))).isLessThan(1_000);
        assertThat(bytesPerPart(node, () -> map.putting("a", "b"))).isLessThan(1_000);
    }

    private static long bytesPerPart(NGridNode node, Supplier<AtomicPart> part) {
        ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(node.atomically(part.get()).isDone()).isTrue();
        node.catchUp();
        long before = bean.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10_000; i++) {
            var _ = part.get();
        }
        return (bean.getCurrentThreadAllocatedBytes() - before) / 10_000;
    }

    @Test
    void partNoticesThatItsQueueWasDeletedOrReplaced() {
        NGridNode node = start(1);
        DistributedQueue<String> queue = node.queue("orders", Codecs.string());
        for (int round = 0; round < 2; round++) {
            assertThat(node.atomically(queue.offering("a")).isDone()).isTrue();
            assertThat(node.atomically(queue.offering("b")).isDone()).isTrue();
            assertThat(queue).containsExactly("a", "b");
            node.deleteQueue("orders", true);
            node.catchUp();
            assertThatThrownBy(() -> node.atomically(queue.offering("c"))).hasMessageContaining("was deleted");
            node.createQueue(QueueSettings.of("orders", round == 0 ? "string" : "bytes"));
        }

        node.catchUp();
        assertThatThrownBy(() -> node.atomically(queue.offering("c"))).isInstanceOf(ConfigurationException.class);
    }

    @Test
    void handOverWithinANodeTakesAboutOneFsync() {
        NodeAdmin view = (NodeAdmin) start(1);
        DistributedLock lock = cluster.node(1).lock("job");

        // The release waits for the attempt for only 1 ms, which a busy machine exceeds in some runs.
        await().atMost(Timeouts.HANG).until(() -> {
            long before = view.statusNow().disk().fsyncs();
            join(submit(THREADS, () -> {
                for (int round = 0; round < ROUNDS; round++) {
                    use(lock.acquire());
                }
                return true;
            }));
            return view.statusNow().disk().fsyncs() - before <= 1.2 * THREADS * ROUNDS;
        });
    }

    @Test
    void nodesTakeTurnsAlthoughEachHasASuccessor() throws Exception {
        start(3);
        AtomicInteger total = new AtomicInteger();
        AtomicInteger changes = new AtomicInteger();
        AtomicReference<AtomicInteger> lastHolder = new AtomicReference<>(total);
        List<AtomicInteger> counts = new ArrayList<>();
        List<Future<Boolean>> running = new ArrayList<>();
        try (HeldLock first = cluster.node(1).lock("job").acquire()) {
            for (NGridNode node : cluster.all()) {
                AtomicInteger count = new AtomicInteger();
                counts.add(count);
                running.addAll(submit(4, () -> {
                    while (total.incrementAndGet() <= 300) {
                        HeldLock held = node.lock("job").acquire();
                        changes.addAndGet(count.equals(lastHolder.getAndSet(count)) ? 0 : 1);
                        use(held);
                        count.incrementAndGet();
                    }
                    return true;
                }));
            }
            await().atMost(Timeouts.HANG).until(() -> total.get() == 12);
        }
        join(running);

        assertThat(counts).allMatch(count -> count.get() >= 300 / 5);
        assertThat(changes).as("changes of the holder's node").hasValueGreaterThan(300 / 3);
    }

    /** An attempt that was sent for a thread which has left must not keep the lock for its lease of an hour. */
    @Test
    void successorThatLeavesDoesNotKeepTheLock() throws Exception {
        DistributedLock lock = start(1).lock("job", Duration.ofHours(1));
        AtomicBoolean done = new AtomicBoolean();
        List<Future<Boolean>> steady = submit(2, () -> {
            for (int round = 0; round < 5 * ROUNDS; round++) {
                use(lock.acquire());
            }
            return true;
        });
        List<Thread> leavers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            leavers.add(new Thread(() -> leaveRepeatedly(lock, done)));
            leavers.get(i).start();
        }

        await().atMost(Timeouts.HANG).pollInterval(Duration.ofMillis(1)).until(() -> {
            leavers.get(ThreadLocalRandom.current().nextInt(leavers.size())).interrupt();
            return steady.stream().allMatch(Future::isDone);
        });
        done.set(true);
        for (Thread leaver : leavers) {
            leaver.join();
        }
        join(steady);
        use(lock.tryAcquire(Timeouts.HANG).orElseThrow());
        assertThat(holders).hasValue(0);
    }

    private void leaveRepeatedly(DistributedLock lock, AtomicBoolean done) {
        while (!done.get()) {
            try {
                Optional<HeldLock> held = lock.tryAcquire(
                        Duration.ofNanos(ThreadLocalRandom.current().nextLong(1, 10_000_000)));
                held.ifPresent(this::use);
            } catch (InterruptedException e) {
                // The test interrupts it at random.
            }
        }
    }

    private void use(HeldLock held) {
        try (held) {
            assertThat(holders.incrementAndGet()).isOne();
            assertThat(lastToken.getAndSet(held.token())).isLessThan(held.token());
            holders.decrementAndGet();
        }
    }

    private List<Future<Boolean>> submit(int count, Callable<Boolean> task) {
        List<Future<Boolean>> futures = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            futures.add(threads.submit(task));
        }
        return futures;
    }

    private static void join(List<Future<Boolean>> futures) throws Exception {
        for (Future<Boolean> future : futures) {
            assertThat(future.get()).isTrue();
        }
    }
}
