package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Envelope;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the estimate with the retained heap, and limits the bytes that each kind of item takes. */
class QueueMemoryTest {
    private static final int ITEMS = 40_000;

    /** The unpacked entries of a queue, which do not grow with the number of items. */
    private static final long CONSTANT_BYTES = 250_000;

    private static final long HOUR = 3_600_000_000_000L;
    private static final QueueSettings SETTINGS =
            new QueueSettings("orders", "bytes", List.of(), Long.MAX_VALUE, FullPolicy.REJECT);
    private static final QueueState EMPTY = QueueState.create(1, SETTINGS, 1);

    @FunctionalInterface
    interface Addition {
        QueueState add(QueueState queue, int item, Random random);
    }

    enum Kind {
        DEAD_LETTERS(
                12,
                (queue, item, random) ->
                        queue.ready(1L + item, dead("", item, random).withReasonNumber(1L + item))),
        SCATTERED_DEAD_LETTERS(
                16,
                (queue, item, random) -> queue.ready(
                        1 + 10L * item + random.nextInt(9),
                        dead("", item, random).withReasonNumber(1L + item))),
        DEAD_LETTERS_OF_LEVEL_9(
                270, (queue, item, random) -> queue.ready(1L + item, dead("%200d".formatted(item), item, random))),
        DELAYED(8, (queue, item, random) -> queue.appendDelayed(1, Deadlines.roundUp(random.nextLong(24 * HOUR)))),
        // The errors alternate with released ones, so that each is a range of its own.
        RETRYING(
                20,
                (queue, item, random) -> queue.append(1)
                        .taken(
                                1L + item,
                                lease(item)
                                        .returned(1 + random.nextInt(9), Deadlines.roundUp(random.nextLong(HOUR)))
                                        .withReasonNumber(1 + 10L * item + random.nextInt(9)))),
        DUE(
                8,
                (queue, item, random) -> QueueTimes.withDueTime(
                        queue.append(1),
                        1L + item,
                        DeliveryRecord.delayed(Deadlines.roundUp(random.nextLong(HOUR))),
                        HOUR,
                        FeatureLevel.LATEST)),
        IN_FLIGHT(8, (queue, item, random) -> queue.append(1).taken(1L + item, lease(item))),
        DELAYED_JOBS(
                120,
                (queue, item, random) -> KeyOrder.insertNew(
                        queue.skip(1),
                        queue.tail(),
                        DeliveryRecord.delayed(Deadlines.roundUp(random.nextLong(24 * HOUR)))
                                .with(ElementOptions.NONE.withJob(new UUID(random.nextLong(), random.nextLong()))),
                        FeatureLevel.LATEST)),
        FEW_ORDERING_KEYS(18, (queue, item, random) -> ordered(queue, random.nextInt(100))),
        DISTINCT_ORDERING_KEYS(28, (queue, item, random) -> ordered(queue, item)),
        KEYS_OF_A_FAIR_QUEUE(150, (queue, item, random) -> ordered(queue, item)),
        PAIRS_OF_ORDERING_KEYS(100, (queue, item, random) -> ordered(queue, item / 2)),
        SIZES(7, (queue, item, random) -> queue.append(1).withSize(1L + item, random.nextInt(65_536))),
        SCATTERED_READY_RUNS(6, (queue, item, random) -> queue.append(1).skip(1 + random.nextInt(9))),
        DEDUPLICATION_KEYS(
                40,
                (queue, item, random) -> Deduplication.withKey(queue, new UUID(random.nextLong(), item), item, item));

        final int maxBytes;

        @SuppressWarnings("ImmutableEnumChecker") // a stateless function
        final Addition addition;

        Kind(int maxBytes, Addition addition) {
            this.maxBytes = maxBytes;
            this.addition = addition;
        }

        QueueState build(int items) {
            QueueState queue = switch (this) {
                case DEAD_LETTERS, SCATTERED_DEAD_LETTERS, DEAD_LETTERS_OF_LEVEL_9 ->
                    QueueState.deadLetters(EMPTY, SETTINGS);
                case SIZES -> EMPTY.with(SETTINGS.with(DeliverySettings.UNSET.withCapacityBytes(Long.MAX_VALUE)));
                case KEYS_OF_A_FAIR_QUEUE ->
                    EMPTY.with(SETTINGS.with(DeliverySettings.UNSET.withOption("order", "fair")));
                default -> EMPTY;
            };
            Random random = new Random(1);
            for (int item = 0; item < items; item++) {
                queue = addition.add(queue, item, random);
            }
            return queue;
        }
    }

    private static DeliveryRecord lease(int item) {
        return DeliveryRecord.inFlight(null, 1L + item / 50, Deadlines.roundUp(HOUR + item * 100_000L), "node-1");
    }

    private static DeliveryRecord dead(String reason, int item, Random random) {
        return lease(item).dead(reason, item * 1_000_000L + random.nextInt(1_000_000), 0);
    }

    private static QueueState ordered(QueueState queue, int key) {
        long hash = Envelope.of(
                        Envelope.wrap(new byte[1], new UUID(key * 0x9E37_79B9_7F4A_7C15L, key).toString(), Map.of()))
                .orderingHash();
        return KeyOrder.insert(
                queue.skip(1), queue.tail(), DeliveryRecord.offered(0, 0).withOrderingKey(hash));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void estimateFollowsTheRetainedHeapAcrossACheckpointAndRemovals(Kind kind)
            throws IOException, IllegalAccessException {
        QueueState queue = kind.build(ITEMS);
        assertHonest(queue);
        assertThat((queue.memoryBytes() - CONSTANT_BYTES) / ITEMS).isLessThan(kind.maxBytes);

        QueueState loaded = reloaded(queue);
        assertThat(loaded.equals(queue)).isTrue();
        assertHonest(loaded);

        Random random = new Random(2);
        for (long next = loaded.elementFrom(0); next != Long.MAX_VALUE; next = loaded.elementFrom(next + 1)) {
            if (random.nextInt(5) > 0) {
                loaded = StoredReasons.release(
                        KeyOrder.unblock(loaded.without(next), 0, FeatureLevel.LATEST), (first, last) -> {});
            }
        }
        assertHonest(loaded);
        assertRangesListEachElementOnce(loaded);
    }

    /** A purge releases these ranges. */
    @ParameterizedTest
    @EnumSource(names = {"DEAD_LETTERS", "DELAYED", "IN_FLIGHT", "FEW_ORDERING_KEYS"})
    void consecutiveElementsFormFewRanges(Kind kind) {
        assertThat(assertRangesListEachElementOnce(kind.build(ITEMS / 2))).isLessThan(ITEMS / 100);
    }

    /** Returns the number of ranges. */
    private static int assertRangesListEachElementOnce(QueueState queue) {
        List<Long> listed = new ArrayList<>();
        int[] ranges = {0};
        queue.forEachRange((first, last) -> {
            LongStream.rangeClosed(first, last).forEach(listed::add);
            ranges[0]++;
        });
        assertThat(listed.stream().distinct().filter(queue::contains).count())
                .isEqualTo(listed.size())
                .isEqualTo(queue.totalSize());
        return ranges[0];
    }

    private static void assertHonest(QueueState queue) throws IllegalAccessException {
        long retained = RetainedHeap.of(queue.deliveries(), DeliveryState.NONE);
        assertThat((double) queue.memoryBytes()).isBetween(0.95 * retained, 1.3 * retained);
    }

    private static QueueState reloaded(QueueState queue) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new QueueCodec(true, true).write(new DataOutputStream(bytes), queue);
        return new QueueCodec(true, true).read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    }
}
