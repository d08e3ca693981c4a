package io.ngrid.node.state;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.DeadLetter;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/** Answers operators' queries about deliveries and dead letters [Q20]. */
final class DeliveryQueries {
    private DeliveryQueries() {}

    static Answer.Deliveries deliveries(GridState state, ReadOnlyQueue queue) {
        String letters = queue.deadLetters();
        return new Answer.Deliveries(
                letters == null ? "" : letters, state.counts(queue), state.oldestNanos(queue), leases(state, queue));
    }

    private static List<Answer.Lease> leases(GridState state, ReadOnlyQueue queue) {
        PriorityQueue<Answer.Lease> first = new PriorityQueue<>(
                Comparator.comparingLong(Answer.Lease::remainingNanos).reversed());
        queue.forEachLease(DeliveryRecord.NO_DEADLINE, lease -> {
            DeliveryRecord record = lease.record();
            String holder = record.node() == null ? "" : record.node();
            first.add(new Answer.Lease(
                    lease.sequence(), holder, record.attempts(), Math.max(0, record.deadline() - state.time())));
            if (first.size() > Answer.Deliveries.MAX_LEASES) {
                first.remove();
            }
        });
        return first.stream()
                .sorted(Comparator.comparingLong(Answer.Lease::remainingNanos)
                        .thenComparingLong(Answer.Lease::sequence))
                .toList();
    }

    static Answer letters(GridState state, ReadOnlyQueue queue, Query.DeadLetters query) {
        if (queue.origin() == null) { // it has none, however many records
            return new Answer.DeadLetters(List.of());
        }
        List<Answer.DeadLetter> letters = new ArrayList<>();
        Iterator<RecordedElement> records = queue.recordsFrom(query.sequence());
        while (records.hasNext() && letters.size() < Math.min(query.max(), QueryEvaluator.MAX_ANSWER)) {
            RecordedElement next = records.next();
            DeadLetter letter = next.record().deadLetter();
            if (letter != null) {
                String node = next.record().node() == null ? "" : next.record().node();
                letters.add(new Answer.DeadLetter(
                        next.sequence(), letter.attempts(), letter.reason(), node, state.time() - letter.time()));
            }
        }
        return new Answer.DeadLetters(letters);
    }
}
