package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.session.Producers;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Converts between the replicated state and the cluster-independent form used by restore and export [Q22]. */
public final class SavedItems {
    private SavedItems() {}

    /**
     * Saves an element of a queue or of its dead-letter queue. An in-flight element is saved as ready.
     *
     * @param reasons reads a reason with its stack trace from the body store by its number [Q32]
     */
    public static SavedElement element(
            GridState state, ReadOnlyQueue queue, long sequence, byte[] body, LongFunction<FailureText> reasons) {
        String letters = queue.deadLetters();
        ReadOnlyQueue owner = letters == null || queue.contains(sequence)
                ? queue
                : state.queues().get(letters).get();
        long now = state.time();
        DeliveryRecord record = owner.record(sequence);
        long expiry = record == null ? QueueTimes.expiry(owner, sequence) : QueueTimes.expiry(owner, sequence, record);
        // The TTL of a delayed publication has not begun, so more than the whole of it remains.
        boolean unbounded =
                owner.ttlNanos() == 0 || (record != null && record.options().due() > now);
        long ttl = expiry == DeliveryRecord.NO_DEADLINE
                ? RestoreAction.DEFAULT_TTL
                : Math.max(1, Math.min(expiry - now, unbounded ? RestoreAction.MAX_NANOS : owner.ttlNanos()));
        if (record == null) {
            return new SavedElement(body, 0, 0, false, ttl, null, null);
        }
        boolean retry = record.status() == DeliveryRecord.Status.RETURNED;
        boolean waits = retry
                || (record.status() == DeliveryRecord.Status.DELAYED && !record.awaitsRepair())
                || (record.status() == DeliveryRecord.Status.BLOCKED
                        && record.deadline() != DeliveryRecord.NO_DEADLINE
                        && record.deadline() > now);
        DeliveryRecord.DeadLetter letter = record.deadLetter();
        FailureText stored = record.reasonNumber() == 0 ? FailureText.NONE : reasons.apply(record.reasonNumber());
        String reason = PendingReasons.joined(record.reasonPrefix(), stored.reason());
        return new SavedElement(
                body,
                Math.min(record.attempts(), SavedElement.MAX_ATTEMPTS),
                waits ? Math.clamp(record.deadline() - now, 1, DeliveryAction.MAX_DELAY_NANOS) : 0,
                retry,
                record.ttlExempt() ? RestoreAction.NO_TTL : ttl,
                record.node(),
                letter == null
                        ? null
                        : new SavedElement.DeadLetter(
                                reason,
                                Math.min(letter.attempts(), SavedElement.MAX_ATTEMPTS),
                                Math.min(now - letter.time(), RestoreAction.MAX_NANOS),
                                stored.stackTrace()),
                letter == null ? reason : "");
    }

    static DeliveryRecord toRecord(SavedElement element, long now) {
        SavedElement.DeadLetter deadLetter = element.deadLetter();
        long delayNanos = element.delayNanos();
        DeliveryRecord.Status waiting =
                element.retry() ? DeliveryRecord.Status.RETURNED : DeliveryRecord.Status.DELAYED;
        return new DeliveryRecord(
                delayNanos == 0 ? DeliveryRecord.Status.READY : waiting,
                element.attempts(),
                0,
                delayNanos == 0 ? DeliveryRecord.NO_DEADLINE : Deadlines.roundUp(now + delayNanos),
                element.node(),
                element.ttlNanos() == RestoreAction.NO_TTL,
                deadLetter == null
                        ? null
                        : new DeliveryRecord.DeadLetter(
                                deadLetter.reason(),
                                now - deadLetter.ageNanos(),
                                deadLetter.attempts(),
                                element.body().length),
                0);
    }

    /**
     * Whether the TTL of a restored element counts from the end of its delay [Q11]. In a queue that no longer subscribes, the remaining time
     * identifies a publication that the TTL would otherwise end early.
     */
    public static boolean isDelayedPublication(SavedElement element, DeliverySettings queue, int level) {
        if (level < ReplayLevels.TTL_FROM_DUE_TIME
                || element.delayNanos() == 0
                || element.retry()
                || element.attempts() > 0
                || element.ttlNanos() == RestoreAction.NO_TTL) {
            return false;
        }
        Duration ttl = queue.elementTtl();
        return queue.topic() != null
                || (ttl != null && element.delayNanos() >= ttl.toNanos() && element.ttlNanos() > element.delayNanos());
    }

    /** What remains of the time to live that an element was offered with; 0 if it has none or is exempt [Q39]. */
    static long ownTtl(SavedElement element, Envelope envelope) {
        if (element.deadLetter() != null || element.ttlNanos() == RestoreAction.NO_TTL) {
            return 0;
        }
        return element.ttlNanos() == RestoreAction.DEFAULT_TTL
                ? envelope.ttlNanos()
                : Math.min(envelope.ttlNanos(), element.ttlNanos());
    }

    /** Passes the entries of a map that have no owner [Q55] to a consumer, in key order. */
    public static void forEachEntry(GridState state, MapState map, Consumer<SavedEntry> to) {
        long permanent = map.settings().ttl() == null ? RestoreAction.DEFAULT_TTL : RestoreAction.NO_TTL;
        map.entries().forEach(entry -> {
            if (map.owners().of(entry.getKey()) != null) {
                return;
            }
            long end = entry.getValue().deadline();
            long ttl = end == StoredValue.NO_DEADLINE
                    ? permanent
                    : Math.clamp(end - state.time(), 1, DeliveryAction.MAX_DELAY_NANOS);
            to.accept(new SavedEntry(entry.getKey().bytes(), entry.getValue().value(), ttl));
        });
    }

    /** The producers whose retention has not expired, least recently used first. */
    public static List<SavedProducer> producers(GridState state) {
        List<SavedProducer> all = new ArrayList<>();
        for (SequenceTree.Node<String> used : state.producers().byUse()) {
            Producers.Producer last = state.producers().require(used.value);
            long idle = state.time() - last.time();
            if (idle < Producers.RETENTION_NANOS) {
                all.add(new SavedProducer(used.value, last.sequence(), last.target(), last.result(), idle));
            }
        }
        return all;
    }

    /** Passes the deduplication keys of a queue to a consumer, oldest first. */
    public static void forEachKey(GridState state, ReadOnlyQueue queue, Consumer<SavedKey> to) {
        Deduplication.forEachKey(
                queue,
                (key, time) -> to.accept(new SavedKey(key, Math.min(state.time() - time, RestoreAction.MAX_NANOS))));
    }
}
