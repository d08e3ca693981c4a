package io.ngrid.storage.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.ParallelTasks;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

/** Traffic continues while a checkpoint writes many queues. It runs during the checkpoint's fsyncs. */
class SpillTest {
    private static final int SEGMENT_BYTES = 32 << 10;
    private static final int ROUND = ParallelTasks.ROUND_TASKS;
    private static final long BUSY = 100_000;

    private final Map<Long, Long> last = new HashMap<>();
    private Map<Long, TreeSet<Long>> live = new TreeMap<>();
    private Map<Long, TreeSet<Long>> publishedLive = Map.of();
    private Map<Long, List<ListedSegment>> published = Map.of();
    private MemoryDisk disk = new MemoryDisk(1);
    private BodyStore store;
    private long index;
    private long peakMemoryBytes;
    private int fsyncs;

    SpillTest() throws IOException {
        disk.createDirectory("bodies");
        disk.forceDirectory("");
        restart(Loss.ALL);
    }

    /** Returns to the published checkpoint, and checks it. */
    private void restart(Loss loss) throws IOException {
        disk = disk.crash(loss);
        store = new BodyStore(disk, "bodies", 7, SEGMENT_BYTES, new PinnedFiles());
        store.restore(published);
        live = copy(publishedLive);
        assertReadable();
    }

    private static Map<Long, TreeSet<Long>> copy(Map<Long, TreeSet<Long>> sequences) {
        Map<Long, TreeSet<Long>> copy = new TreeMap<>();
        sequences.forEach((queue, each) -> copy.put(queue, new TreeSet<>(each)));
        return copy;
    }

    private static byte[] body(long queue, long sequence) {
        int length = queue < BUSY ? 16 : 16 << new SplittableRandom(sequence).nextInt(12);
        return ByteBuffer.allocate(length).putLong(queue).putLong(sequence).array();
    }

    private void put(long queue) {
        long sequence = last.merge(queue, 1L, Long::sum);
        store.put(queue, sequence, body(queue, sequence));
        live.computeIfAbsent(queue, each -> new TreeSet<>()).add(sequence);
        peakMemoryBytes = Math.max(peakMemoryBytes, store.memoryBytes());
    }

    private void putIntoSmallQueues(int count) {
        for (long queue = 1; queue <= count; queue++) {
            put(queue);
        }
    }

    private void release(long queue, long sequence) {
        store.release(queue, sequence, sequence);
        live.get(queue).remove(sequence);
    }

    private void releaseAll() {
        copy(live).forEach((queue, sequences) -> sequences.forEach(sequence -> release(queue, sequence)));
    }

    private void assertReadable() {
        live.forEach((queue, sequences) ->
                sequences.forEach(each -> assertThat(store.read(queue, each)).isEqualTo(body(queue, each))));
    }

    /** Runs the traffic during every n-th fsync of a small queue. */
    private void checkpoint(int nth, Runnable traffic) throws IOException {
        Map<Long, TreeSet<Long>> frozenLive = copy(live);
        FrozenBounds frozen = (FrozenBounds) store.freeze(++index, 1, index);
        disk.onForce(path -> {
            if (!path.contains("bodies/1000") && ++fsyncs % nth == 0) {
                traffic.run();
            }
        });
        try {
            published = store.write(frozen, queue -> frozenLive.get(queue)::contains, () -> {});
            publishedLive = frozenLive;
            store.onPublished(frozen, published);
        } finally {
            disk.onForce(null);
        }
        frozenLive.forEach((queue, sequences) -> assertThat(published.getOrDefault(queue, List.of()).stream()
                        .mapToLong(ListedSegment::live)
                        .sum())
                .as("live elements listed for queue %s", queue)
                .isEqualTo(sequences.size()));
        assertThat(frozenLive.keySet()).containsAll(published.keySet());
    }

    private void checkpoint() throws IOException {
        checkpoint(1, () -> {});
    }

    @Test
    void C2_aBusyQueueDoesNotFillTheMemoryDuringACheckpointOfManyQueues() throws IOException {
        putIntoSmallQueues(6 * ROUND);
        put(BUSY);
        long frozenBytes = store.memoryBytes();

        checkpoint(8, () -> put(BUSY));

        long arrived = live.get(BUSY).stream()
                .mapToLong(sequence -> body(BUSY, sequence).length)
                .sum();
        assertThat(arrived).isGreaterThan(50 * SEGMENT_BYTES);
        assertThat(peakMemoryBytes - frozenBytes).isLessThan(arrived / 3);
        assertReadable();
        restart(Loss.ALL);
    }

    @Test
    void D3_aFailedCheckpointKeepsTheEvictedBodies() throws IOException {
        putIntoSmallQueues(2 * ROUND);
        put(BUSY);

        assertThatThrownBy(() -> checkpoint(8, () -> {
                    put(BUSY);
                    if (!store.inMemory(BUSY, 1) && disk.shortages() == 0) {
                        disk.planShortage(Shortage.SPACE, 1, 1);
                    }
                }))
                .isInstanceOf(ShortageException.class);

        assertReadable();
        checkpoint();
        restart(Loss.ALL);
    }

    @Test
    void C2_deletingManyQueuesYieldsToTheNextCheckpoint() throws IOException {
        putIntoSmallQueues(3 * ROUND);
        checkpoint();
        releaseAll();

        checkpoint(8, () -> put(BUSY));
        assertThat(disk.list("bodies")).hasSize(2 * ROUND);

        putIntoSmallQueues(2 * ROUND);
        checkpoint();
        restart(Loss.ALL);
        releaseAll();
        checkpoint();
        assertThat(disk.list("bodies")).isEmpty();
    }

    @Tag("slow")
    @Property(tries = 12, shrinking = ShrinkingMode.OFF)
    void everyBodySurvivesSpillsCompactionShortagesAndCrashes(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Runnable traffic = () -> {
            long queue = BUSY + random.nextInt(3);
            put(queue);
            Set<Long> sequences = live.get(queue);
            for (int count = random.nextInt(3); count > 0 && !sequences.isEmpty(); count--) {
                release(queue, List.copyOf(sequences).get(random.nextInt(sequences.size())));
            }
        };
        for (int step = 0; step < 5; step++) {
            putIntoSmallQueues(2 * ROUND + 1);
            if (random.nextInt(3) == 0) {
                disk.planShortage(Shortage.SPACE, 1 + random.nextInt(4 * ROUND), 1);
            }
            try {
                checkpoint(2, traffic);
            } catch (ShortageException e) {
                assertThat(e.shortage()).isEqualTo(Shortage.SPACE);
            }
            disk.clearFaults();
            assertReadable();
            if (random.nextInt(3) == 0) {
                restart(Loss.RANDOM);
            }
        }
        checkpoint();
        restart(Loss.ALL);
        releaseAll();
        checkpoint();
        assertThat(disk.files()).isEmpty();
    }
}
