package io.ngrid.node.loop.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.SequenceRange;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.loop.lanes.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A missing body must be reported only after the state that released it. Otherwise a healthy node would treat it as
 * data loss.
 */
class ElementReaderTest {
    private final ManualLane reader = new ManualLane();
    private final ManualLane apply = new ManualLane();
    private final ManualLane loop = new ManualLane();
    private final List<String> events = new ArrayList<>();

    @Test
    void reportsReleasedBodyOnlyAfterStateThatReleasedIt() {
        ElementReader bodies = new ElementReader(released(false), reader, apply, loop);
        apply.execute(
                () -> { // the body is released, but the apply task has not finished
                    bodies.read(1, List.of(1L), 1, found -> events.add("found"), e -> events.add("missed"));
                    reader.run();
                    loop.run();
                    loop.execute(() -> events.add("state"));
                });
        runAll();
        assertThat(events).containsExactly("state", "missed");
    }

    @Test
    void reportsReleasedInMemoryBodyOnlyAfterStateThatReleasedIt() {
        ElementReader bodies = new ElementReader(released(true), reader, apply, loop);
        apply.execute(() -> {
            bodies.read(1, List.of(1L), 1, found -> events.add("found"), e -> events.add("missed"));
            loop.run();
            loop.execute(() -> events.add("state"));
        });
        runAll();
        assertThat(events).containsExactly("state", "missed");
    }

    @Test
    void readsAheadOnDisk() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        bodies.read(1, List.of(7L), 1, found -> events.add("7"), e -> events.add("missed"));
        assertThat(events).as("the read runs on another lane").isEmpty();
        runAll();
        bodies.read(1, List.of(8L), 1, found -> events.add("8 is " + found.get(0)[0]), e -> events.add("missed"));
        assertThat(events).containsExactly("7", "8 is 8");
        bodies.read(2, List.of(8L), 1, found -> events.add("of another queue"), e -> events.add("missed"));
        assertThat(events).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aDrainWaitsForTheDiskOnlyAtItsStart(int batch) {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        onDisk.size = 1_024;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        List<Byte> received = new ArrayList<>();
        int waits = 0;
        for (long first = 1; first <= 20_000; first += batch) {
            bodies.read(
                    1,
                    SequenceRange.of(first, batch),
                    Long.MAX_VALUE,
                    found -> found.forEach(body -> received.add(body[0])),
                    e -> events.add("missed"));
            waits += received.size() < first ? 1 : 0;
            runAll();
        }
        assertThat(waits).isEqualTo(1);
        assertThat(onDisk.pagesRead).as("pages grow").isLessThan(20);
        assertThat(received)
                .isEqualTo(LongStream.rangeClosed(1, 20_000)
                        .mapToObj(sequence -> (byte) sequence)
                        .toList());
    }

    @Test
    void aDrainThatIsSlightlyOutOfOrderReadsEachPageOnce() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        onDisk.size = 1_024;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        bodies.read(1, List.of(1L), 1, found -> {}, e -> {});
        runAll();
        for (long block = 2; block < 10_000; block += 20) {
            for (long sequence = block + 19; sequence >= block; sequence--) {
                bodies.read(1, List.of(sequence), 1, found -> {}, e -> {});
                runAll();
            }
        }
        assertThat(onDisk.bytesRead)
                .as("only the first element was read by itself")
                .isEqualTo(1_024);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 500})
    void aDrainByPriorityWaitsOnlyAtTheStartOfEachPassAndCopiesFewOtherBodies(int batch) {
        List<Long> order = LongStream.rangeClosed(1, 60_000)
                .boxed()
                .sorted(Comparator.comparingLong(sequence -> -(sequence % 10)))
                .toList();
        MemoryBodies onDisk = prioritized();
        onDisk.last = order.size();

        assertThat(waitsOfDrain(onDisk, order, batch)).isLessThanOrEqualTo(10);
        assertThat(onDisk.copied)
                .as("unfiltered pages copy each body ten times")
                .isLessThan(2L * order.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 33})
    void aDrainBySequenceWaitsOnceForEachPriority(int batch) {
        assertThat(waitsOfDrain(prioritized(), SequenceRange.of(1, 20_000), batch))
                .isLessThanOrEqualTo(10);
    }

    @Test
    @Tag("slow")
    void readAheadCatchesUpWithConcurrentConsumersInEachPass() {
        MemoryBodies onDisk = prioritized();
        onDisk.size = 1_024;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        List<Long> order = LongStream.rangeClosed(1, 200_000)
                .boxed()
                .sorted(Comparator.comparingLong(sequence -> -(sequence % 10)))
                .toList();
        List<Integer> served = new ArrayList<>();
        int waits = 0;
        for (int round = 0; round < 500; round++) {
            for (int from = round * 400; from < (round + 1) * 400; from += 100) {
                bodies.read(
                        1,
                        order.subList(from, from + 100),
                        Long.MAX_VALUE,
                        found -> served.add(found.size()),
                        e -> events.add("missed"));
            }
            waits += served.size() < 4 * (round + 1) ? 1 : 0;
            runAll();
        }
        assertThat(served).hasSize(2_000).containsOnly(100);
        assertThat(waits).as("rounds that waited, of 50 per priority").isLessThanOrEqualTo(20);
    }

    private static MemoryBodies prioritized() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        onDisk.prioritized = true;
        onDisk.size = 100;
        return onDisk;
    }

    /** Returns how many reads were not served immediately. */
    private int waitsOfDrain(MemoryBodies onDisk, List<Long> order, int batch) {
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        List<Byte> received = new ArrayList<>();
        int waits = 0;
        for (int from = 0; from < order.size(); from += batch) {
            bodies.read(
                    1,
                    order.subList(from, Math.min(order.size(), from + batch)),
                    Long.MAX_VALUE,
                    found -> found.forEach(body -> received.add(Envelope.payload(body)[0])),
                    e -> events.add("missed"));
            waits += received.size() == from ? 1 : 0;
            runAll();
        }
        assertThat(received).isEqualTo(order.stream().map(Long::byteValue).toList());
        return waits;
    }

    @Test
    void aReadAwaitsThePageThatIsBeingLoaded() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        bodies.read(
                1,
                List.of(7L),
                1,
                found -> bodies.read(1, List.of(8L), 1, next -> events.add("8 is " + next.get(0)[0]), e -> {}),
                e -> {});
        runAll();
        assertThat(events).containsExactly("8 is 8");
        assertThat(onDisk.bytesRead)
                .as("only the first element was read by itself")
                .isEqualTo(1);
    }

    @Test
    void evictsTheOldestPagesAtTheMemoryLimit() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.size = 1_024;
        ReadAhead cache = new ReadAhead(onDisk, reader, loop, 1 << 20);
        for (long queue = 1; queue <= 100; queue++) {
            cache.missed(queue, 1, 1_024, OfferOptions.DEFAULT_PRIORITY);
        }
        runAll();
        assertThat(LongStream.rangeClosed(1, 100)
                        .filter(queue -> cache.get(queue, 1) != null)
                        .boxed()
                        .toList())
                .hasSizeBetween(8, 16)
                .contains(100L);
    }

    private void runAll() {
        for (int i = 0; i < 3; i++) {
            reader.run();
            apply.run();
            loop.run();
        }
    }

    /** A lane that runs its tasks only on request. */
    private static final class ManualLane implements Lane {
        private final Deque<Runnable> tasks = new ArrayDeque<>();

        void run() {
            for (int left = tasks.size(); left > 0; left--) {
                tasks.remove().run();
            }
        }

        @Override
        public boolean execute(Runnable task) {
            return tasks.add(task);
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    }

    /** Bodies that have just been released. */
    private static MemoryBodies released(boolean wereInMemory) {
        MemoryBodies bodies = new MemoryBodies();
        bodies.lost = true;
        bodies.inMemory = wereInMemory;
        return bodies;
    }
}
