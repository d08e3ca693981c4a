package io.ngrid.storage.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A checkpoint that releases many bodies does not block other threads [C2]. */
class BodyStoreTest {
    private static final long QUEUE = 1;
    private static final int MANY = 3 * BodyStore.RELEASE_BATCH_SIZE;
    private static final Duration TIMEOUT = Timeouts.HANG;

    private final MemoryDisk disk = new MemoryDisk(1);
    private final BodyStore store = new BodyStore(disk, "bodies", 7, 1 << 20, new PinnedFiles());
    private final ExecutorService executor = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    private void put(long first, long last) {
        for (long sequence = first; sequence <= last; sequence++) {
            store.put(QUEUE, sequence, body(sequence));
        }
    }

    private void release(long first, long last) {
        store.release(QUEUE, first, last);
    }

    private static byte[] body(long sequence) {
        return new byte[] {(byte) sequence};
    }

    private long inMemory(long first, long last) {
        long count = 0;
        for (long sequence = first; sequence <= last; sequence++) {
            count += store.inMemory(QUEUE, sequence) ? 1 : 0;
        }
        return count;
    }

    private FrozenBounds freeze(long index) {
        return (FrozenBounds) store.freeze(index, 1, index);
    }

    private static long live(Map<Long, List<ListedSegment>> listed) {
        return listed.values().stream()
                .flatMap(List::stream)
                .mapToLong(ListedSegment::live)
                .sum();
    }

    @Test
    void readsDoNotTakeTheLock() {
        put(1, 10);
        synchronized (store) { // as during a put or release
            CompletableFuture<Void> reads = CompletableFuture.runAsync(
                    () -> {
                        assertThat(store.memoryBytes()).isGreaterThan(10 * PendingBodies.OVERHEAD);
                        assertThat(store.read(QUEUE, 3)).isEqualTo(body(3));
                        assertThat(store.inMemory(QUEUE, 3)).isTrue();
                    },
                    executor);
            assertThat(reads).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void evictsCheckpointedBodiesWithoutTheLock() throws IOException {
        put(1, MANY);
        FrozenBounds frozen = freeze(1);
        Map<Long, List<ListedSegment>> listed = store.write(frozen, queue -> sequence -> true, () -> {});
        CompletableFuture<Void> published;
        synchronized (store) {
            published = CompletableFuture.runAsync(() -> store.onPublished(frozen, listed), executor);
            await().atMost(TIMEOUT).until(() -> store.memoryBytes() == 0);
            assertThat(store.read(QUEUE, 3)).isEqualTo(body(3));
        }
        assertThat(published).succeedsWithin(TIMEOUT);
        assertThat(inMemory(1, MANY)).isZero();
        assertThat(store.read(QUEUE, 3)).isEqualTo(body(3));
    }

    @Test
    void appliesDeferredReleasesInOrderedBatches() {
        put(1, MANY + 1);
        FrozenBounds frozen = freeze(1);
        release(1, MANY);
        assertThat(inMemory(1, MANY)).isEqualTo(MANY);
        for (int round = 1; round <= 2; round++) {
            assertThat(store.releaseDeferredBatch(frozen)).isTrue();
            long released = round * BodyStore.RELEASE_BATCH_SIZE;
            assertThat(inMemory(1, released)).isZero();
            assertThat(inMemory(released + 1, MANY)).isEqualTo(MANY - released);
        }
        release(MANY + 1, MANY + 1); // queued after the deferred releases
        assertThat(store.inMemory(QUEUE, MANY + 1)).isTrue();
        assertThat(store.releaseDeferredBatch(frozen)).isTrue();
        assertThat(store.releaseDeferredBatch(frozen)).isFalse();
        assertThat(inMemory(1, MANY + 1)).isZero();
        assertThat(store.memoryBytes()).isZero();
    }

    @Test
    void defersOnlyBodiesThatWereLiveAtFreeze() {
        put(1, 10);
        FrozenBounds frozen = freeze(1);
        put(11, 20);
        release(5, 15);
        assertThat(inMemory(1, 10)).isEqualTo(10);
        assertThat(inMemory(11, 15)).isZero();
        assertThat(store.releaseDeferredBatch(frozen)).isFalse();
        assertThat(inMemory(1, 20)).isEqualTo(inMemory(1, 4) + inMemory(16, 20)).isEqualTo(9);
    }

    @Test
    void newFreezeAppliesDeferredReleasesFirst() throws IOException {
        put(1, MANY + 5);
        FrozenBounds frozen = freeze(1);
        assertThat(live(store.write(frozen, queue -> sequence -> true, () -> {})))
                .isEqualTo(MANY + 5);
        release(1, MANY);
        assertThat(store.releaseDeferredBatch(frozen)).isTrue();
        FrozenBounds next = freeze(2);
        assertThat(store.releaseDeferredBatch(frozen))
                .as("the freeze is no longer active")
                .isFalse();
        assertThat(live(store.write(next, queue -> sequence -> sequence > MANY, () -> {})))
                .isEqualTo(5);
    }

    /** One thread applies entries while another publishes checkpoints. Every body must be counted exactly once. */
    @Test
    void putsAndReleasesConcurrentlyWithPublication() throws Exception {
        long first = 1;
        long last = 0;
        for (int round = 1; round <= 20; round++) {
            put(last + 1, last + MANY);
            last += MANY;
            FrozenBounds frozen = freeze(round);
            Map<Long, List<ListedSegment>> listed = store.write(frozen, queue -> sequence -> true, () -> {});
            CompletableFuture<Void> published =
                    CompletableFuture.runAsync(() -> store.onPublished(frozen, listed), executor);
            for (int i = 0; i < MANY; i++) {
                store.put(QUEUE, ++last, body(last));
                release(first, first++);
            }
            assertThat(published).succeedsWithin(TIMEOUT);
            assertThat(inMemory(first, last)).isEqualTo(MANY);
            release(first, first + MANY - 1); // release as many as were put concurrently
            first += MANY;
        }
        assertThat(first).isEqualTo(last + 1);
        assertThat(store.memoryBytes()).isZero();
        FrozenBounds end = freeze(21);
        assertThat(live(store.write(end, queue -> sequence -> false, () -> {}))).isZero();
    }

    @Test
    void countsACommandThatAlternatesBetweenQueuesOnlyOnce() {
        byte[] command = new byte[100_000];
        new Random(1).nextBytes(command);
        for (int i = 0; i < 100; i++) {
            store.put(i % 2, 1 + i / 2, command, new int[] {i * 1_000}, new int[] {i * 1_000 + 990});
        }
        assertThat(store.memoryBytes()).isBetween(99_000L, 120_000L);
        assertThat(store.read(1, 2)).isEqualTo(Arrays.copyOfRange(command, 3_000, 3_990));
    }

    private void checkpoint(long index) throws IOException {
        FrozenBounds frozen = freeze(index);
        store.onPublished(frozen, store.write(frozen, queue -> sequence -> true, () -> {}));
    }

    @Test
    void readsAheadOnlyTheSelectedBodiesAndBoundsTheScan() throws IOException {
        put(1, MANY);
        checkpoint(1);

        Map<Long, byte[]> found = store.readAhead(QUEUE, 100, 1 << 20, (data, from, to) -> data[from] == 7);
        assertThat(found).hasSize((MANY - 7) / 256).allSatisfy((sequence, body) -> {
            assertThat(sequence % 256).isEqualTo(7);
            assertThat(body).containsExactly(7);
        });

        int[] tested = {0};
        assertThat(store.readAhead(QUEUE, 1, 1_000, (data, from, to) -> ++tested[0] < 0))
                .isEmpty();
        assertThat(tested[0]).isBetween(100, 400);
    }

    @Test
    void copiesNoMoreThanTheSizeOfAnArrayHoweverManyQueuesGetAPartOfIt() {
        byte[] entry = new byte[1_000];
        for (long queue = 1; queue <= 100; queue++) {
            store.put(queue, 1, entry, new int[] {0}, new int[] {400});
        }
        entry[0] = 1; // shows which queues share the array

        assertThat(LongStream.rangeClosed(1, 100).filter(queue -> store.read(queue, 1)[0] == 0))
                .hasSize(2);
        assertThat(store.memoryBytes()).isBetween(40_000L, 60_000L);
        LongStream.rangeClosed(1, 100).forEach(queue -> store.release(queue, 1, 1));
        assertThat(store.memoryBytes()).isZero();
    }

    @Test
    void queuesThatEndBeforeACheckpointCostNoWriteAndAreForgotten() throws IOException {
        MemoryDisk.Counters before = disk.counters();
        for (long queue = 1; queue <= 1_000; queue++) {
            store.put(queue, 1, body(1));
            store.release(queue, 1, 1);
        }
        checkpoint(1);

        assertThat(disk.counters().bytesWritten()).isEqualTo(before.bytesWritten());
        assertThat(disk.counters().forces()).isEqualTo(before.forces());
        assertThat(freeze(2).bounds()).isEmpty();
    }
}
