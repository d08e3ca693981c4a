package io.ngrid.storage.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.file.ParallelTasks;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkpoint of many queues, with the threads of a real disk and the faults of a {@link MemoryDisk}. */
class ConcurrentFsyncsTest {
    private static final int QUEUES = 300;
    private static final int DESCRIPTORS = 200;

    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private NioDisk threads;
    private MemoryDisk disk = new MemoryDisk(1);
    private BodyStore store;
    private long index;
    private long firstLive = 1;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        threads = new NioDisk(directory);
        disk.createDirectory("bodies");
        disk.forceDirectory("");
        open(disk, Map.of());
    }

    @AfterEach
    void stop() throws IOException {
        disk.releaseForces();
        executor.shutdown();
        threads.close();
    }

    private void open(MemoryDisk files, Map<Long, List<ListedSegment>> listed) throws IOException {
        disk = files;
        disk.descriptors(DESCRIPTORS);
        Disk threaded = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    try {
                        return method.invoke(method.getName().equals("runOnThreads") ? threads : files, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        store = new BodyStore(threaded, "bodies", 7, 10_000, new PinnedFiles());
        store.restore(listed);
    }

    private static byte[] body(long queue, long sequence) {
        return ByteBuffer.allocate(sequence == 1 ? 5_000 : 16)
                .putLong(queue)
                .putLong(sequence)
                .array();
    }

    private void put(long sequence) {
        for (long queue = 1; queue <= QUEUES; queue++) {
            store.put(queue, sequence, body(queue, sequence));
        }
    }

    private void releaseFirst() {
        for (long queue = 1; queue <= QUEUES; queue++) {
            store.release(queue, firstLive, firstLive);
        }
        firstLive++;
    }

    private void assertSurvivesPowerCut(Map<Long, List<ListedSegment>> listed, long last) throws IOException {
        open(disk.crash(Loss.ALL), listed);
        for (long queue = 1; queue <= QUEUES; queue++) {
            for (long sequence = firstLive; sequence <= last; sequence++) {
                assertThat(store.read(queue, sequence)).isEqualTo(body(queue, sequence));
            }
        }
    }

    private Map<Long, List<ListedSegment>> checkpoint() throws IOException {
        FrozenBounds frozen = (FrozenBounds) store.freeze(++index, 1, index);
        Map<Long, List<ListedSegment>> listed =
                store.write(frozen, queue -> sequence -> sequence >= firstLive, () -> {});
        store.onPublished(frozen, listed);
        return listed;
    }

    private Map<Long, List<ListedSegment>> checkpointWithOverlappingFsyncs() throws Exception {
        disk.holdForces();
        Future<Map<Long, List<ListedSegment>>> listed = executor.submit(this::checkpoint);
        await().atMost(Timeouts.HANG).until(() -> disk.heldForces() == ParallelTasks.MAX_THREADS);
        disk.releaseForces();
        return listed.get();
    }

    @Test
    void C2_writingCompactingAndDeletingOverlapTheirFsyncs() throws Exception {
        put(1);
        put(2);
        assertSurvivesPowerCut(checkpointWithOverlappingFsyncs(), 2);

        releaseFirst();
        assertSurvivesPowerCut(checkpointWithOverlappingFsyncs(), 2);
        assertThat(disk.usedBytes()).isLessThan(QUEUES * 500);

        releaseFirst();
        checkpointWithOverlappingFsyncs();
        assertThat(disk.list("bodies")).isEmpty();
        assertThat(disk.openDescriptors()).isZero();
    }

    @Test
    void D3_aShortageOnOneThreadRollsBackEveryQueue() throws IOException {
        put(1);
        checkpoint();
        long used = disk.usedBytes();
        put(2);
        disk.planShortage(Shortage.SPACE, QUEUES / 2, 1);

        assertThatThrownBy(this::checkpoint).isInstanceOf(ShortageException.class);

        assertThat(disk.usedBytes()).isEqualTo(used);
        assertSurvivesPowerCut(checkpoint(), 2);
    }

    @Test
    void D1_aFailedFsyncIsFatalEvenIfAnotherThreadFailedFirst() {
        put(1);
        disk.holdForces();
        Future<?> written = executor.submit(this::checkpoint);
        await().atMost(Timeouts.HANG).until(() -> disk.heldForces() == ParallelTasks.MAX_THREADS);
        disk.planShortage(Shortage.SYSTEM_FILES, 1, Integer.MAX_VALUE);
        disk.failForce(path -> true, ParallelTasks.MAX_THREADS);
        disk.releaseForces();

        assertThatThrownBy(written::get).cause().isExactlyInstanceOf(StorageException.class);
    }
}
