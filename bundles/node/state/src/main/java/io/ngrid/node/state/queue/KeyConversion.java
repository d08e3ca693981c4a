package io.ngrid.node.state.queue;

import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.Iterator;
import java.util.Objects;

/**
 * Adapts the elements of a queue to a change of its order or of its limits per key [Q60]. A queue can have millions of keys, so each entry
 * converts only a part, and the queue delivers nothing until the end.
 *
 * <p>The first pass enters the ready elements into the rotation, and blocks or unblocks the others. Concurrent keys need a second pass that fills
 * their slots, because only the complete rotation shows whether a key has a ready element.
 *
 * @param from the lowest sequence that the current pass has not visited; 0 if the conversion is done
 */
public record KeyConversion(boolean firstPass, long from) {
    static final KeyConversion START = new KeyConversion(true, 1);
    static final KeyConversion DONE = new KeyConversion(false, 0);

    /** Skipping this many blocked elements costs about as much as converting one element. */
    private static final int SKIPS_PER_STEP = 50;

    boolean isDone() {
        return from == 0;
    }

    /** Converts up to {@code limit} elements in each pass, if the queue {@linkplain ReadOnlyQueue#isConverting is converting}. */
    public static QueueState step(QueueState queue, int limit, long now, int level) {
        if (!queue.isConverting()) {
            return queue;
        }
        KeyConversion current = queue.fairness().conversion();
        QueueState after = KeyOrder.withIndexedKeys(queue);
        long left = (long) limit * SKIPS_PER_STEP;
        for (Iterator<RecordedElement> records = queue.recordsFrom(current.from); records.hasNext(); ) {
            RecordedElement next = records.next();
            if (left <= 0) {
                return after.with(after.fairness().with(new KeyConversion(current.firstPass, next.sequence())));
            }
            boolean converts = needsConversion(queue.fairness(), next.record(), now);
            after = converts ? current.convert(after, next.sequence(), next.record(), now, level) : after;
            left -= converts ? SKIPS_PER_STEP : 1;
        }
        return current.firstPass && after.fairness().isConcurrent()
                ? step(after.with(after.fairness().with(new KeyConversion(false, 1))), limit, now, level)
                : after.with(after.fairness().with(DONE));
    }

    private static boolean needsConversion(Fairness fairness, DeliveryRecord record, long now) {
        return record.isOrdered()
                && (record.status() != Status.BLOCKED || (fairness.isConcurrent() && record.blockedOnlyFrom() > now));
    }

    private QueueState convert(QueueState queue, long sequence, DeliveryRecord record, long now, int level) {
        Fairness fairness = queue.fairness();
        if (record.status() == Status.BLOCKED) {
            return KeyOrder.activated(queue, sequence, now, level);
        } else if (!firstPass) {
            return queue.with(fairness.withChanged(record.orderingKey()));
        } else if (!fairness.isConcurrent()
                && record.status() != Status.IN_FLIGHT
                && mustWait(queue, sequence, record)) {
            return queue.taken(sequence, record, record.blocked());
        }
        return fairness.isFair() && record.status() == Status.READY
                ? queue.with(fairness.withReady(sequence, record))
                : queue;
    }

    /** Whether an element that is not in flight would share its key's single slot, or overtake an earlier element [Q27]. */
    private static boolean mustWait(QueueState queue, long sequence, DeliveryRecord record) {
        OrderingKeys.Key key =
                Objects.requireNonNull(queue.deliveries().ordering().get(record.orderingKey()));
        return !key.followers().isEmpty()
                || key.yieldsToRedriven(sequence, record)
                || key.hasOvertaken(sequence, record);
    }
}
