package io.ngrid.node.state;

import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Result.Polled;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ElementOptions;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.LastError;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Saves in the result of a poll what its elements need to return to their queue, and returns them [S3] [D7]. */
final class PolledElements {
    // The reasons are stored, so all releases must use the same text.
    private static final String REASON_AFTER_DAMAGE = "the reason was removed by a poll that found a damaged element";
    private static final String REASON_AFTER_RETURN = "the reason was removed by a poll that was too large";
    private static final String REASON_AFTER_DRAIN = "the reason was removed by a drain whose target failed";

    private PolledElements() {}

    /** Takes the queue as it was before the poll. */
    static Polled result(QueueState queue, List<Long> sequences, int level) {
        return new Polled(
                queue.created(),
                sequences,
                level < ReplayLevels.DAMAGED_ELEMENTS ? List.of() : orderingKeys(queue, sequences),
                level < ReplayLevels.RETURNED_POLLS ? List.of() : options(queue, sequences));
    }

    private static List<Long> orderingKeys(QueueState queue, List<Long> sequences) {
        if (KeyOrder.orderedCount(queue) == 0) {
            return List.of();
        }
        List<Long> keys = new ArrayList<>(sequences.size());
        for (long sequence : sequences) {
            DeliveryRecord record = queue.record(sequence);
            keys.add(record == null ? 0 : record.orderingKey());
        }
        return keys;
    }

    private static List<Polled.Options> options(QueueState queue, List<Long> sequences) {
        List<Polled.Options> all = List.of();
        for (int position = 0; position < sequences.size(); position++) {
            Polled.Options options = options(queue, sequences.get(position));
            if (!options.equals(Polled.Options.NONE)) {
                all = all.isEmpty() ? new ArrayList<>(Collections.nCopies(sequences.size(), Polled.Options.NONE)) : all;
                all.set(position, options);
            }
        }
        return all;
    }

    private static Polled.Options options(QueueState queue, long sequence) {
        DeliveryRecord found = queue.record(sequence);
        int size = queue.sizeOf(sequence);
        if (found == null && size == 0) {
            return Polled.Options.NONE;
        }
        DeliveryRecord record = found == null ? DeliveryRecord.offered(0, 0) : found;
        DeliveryRecord.DeadLetter letter = record.deadLetter();
        return new Polled.Options(
                record.options().priority(),
                record.options().expires(),
                record.options().due(),
                record.ttlExempt(),
                letter == null ? record.attempts() : letter.attempts(),
                letter == null ? size : letter.size(),
                record.options().job());
    }

    /** Returns the result that replaces the stored one. */
    static Polled returnAll(Execution execution, Polled polled, ElementAction.ReturnPolled action) {
        // In this order, consecutive elements extend the queue's last run.
        for (int position = polled.sequences().size() - 1; position >= 0; position--) {
            if (polled.sequences().get(position) != Polled.RETURNED) {
                returnOne(execution, action.queue(), polled, position, false, REASON_AFTER_RETURN);
            }
        }
        return new Polled(polled.queue(), List.of());
    }

    /** Returns the session with the amended result, or null if none of its results has all the elements. */
    static @Nullable SessionState returnRest(
            Execution execution, SessionState session, ElementAction.ReturnRest action) {
        Set<Long> rest = new HashSet<>(action.sequences());
        if (rest.isEmpty() || rest.contains(Polled.RETURNED)) {
            return null;
        }
        for (StoredResults.Run run : session.results().runs()) {
            if (run.result() instanceof Polled polled
                    && polled.queue() == action.created()
                    && new HashSet<>(polled.sequences()).containsAll(rest)) {
                List<Long> remaining = new ArrayList<>(polled.sequences());
                for (int position = remaining.size() - 1; position >= 0; position--) {
                    if (rest.contains(remaining.get(position))) {
                        remaining.set(position, Polled.RETURNED);
                        returnOne(execution, action.queue(), polled, position, false, REASON_AFTER_DRAIN);
                    }
                }
                return session.amended(
                        run.first(), new Polled(polled.queue(), remaining, polled.orderingKeys(), polled.options()));
            }
        }
        return null;
    }

    /** Returns an element that is damaged, or that follows a damaged one. */
    static void returnAfterDamage(Execution execution, String name, Polled polled, int position, boolean damaged) {
        returnOne(execution, name, polled, position, damaged, REASON_AFTER_DAMAGE);
    }

    private static void returnOne(
            Execution execution, String name, Polled polled, int position, boolean damaged, String reason) {
        long sequence = polled.sequences().get(position);
        QueueState queue = execution.queue(name);
        if (queue == null || queue.created() != polled.queue()) {
            execution.bodies().add(new BodyChange.Release(polled.queue(), sequence, sequence));
            return;
        }
        Polled.Options options = polled.options().isEmpty()
                ? Polled.Options.NONE
                : polled.options().get(position);
        DeliveryRecord record = new DeliveryRecord(
                        DeliveryRecord.Status.READY,
                        options.attempts(),
                        0,
                        DeliveryRecord.NO_DEADLINE,
                        null,
                        options.ttlExempt(),
                        null,
                        polled.orderingKeys().isEmpty()
                                ? 0
                                : polled.orderingKeys().get(position),
                        ElementOptions.of(options.priority(), options.expires())
                                .withDue(options.due())
                                .withJob(options.job()),
                        LastError.NONE)
                .withDamage(damaged);
        QueueState after;
        if (Jobs.isTaken(queue, record)) { // [Q62]
            execution.release(queue, sequence, sequence);
            after = queue.polled(-1);
        } else if (queue.origin() != null) {
            after = KeyOrder.unpolled(queue, sequence, record.dead(reason, execution.now(), options.size()));
        } else {
            after = KeyOrder.unpolled(
                    (options.size() == 0 ? queue : queue.withSize(sequence, options.size())), sequence, record);
        }
        // The expiry scan may have passed the element's position.
        execution.store(
                queue,
                execution.level() < ReplayLevels.RETURNED_POLLS ? after : QueueTimes.restamped(after, execution.now()));
    }
}
