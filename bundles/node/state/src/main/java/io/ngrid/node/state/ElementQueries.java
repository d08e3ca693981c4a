package io.ngrid.node.state;

import io.ngrid.api.ElementState;
import io.ngrid.api.QueueAdmin;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** Lists elements with their delivery state [Q23]. */
final class ElementQueries {
    /** Queries run on the event loop, so one examines at most this many records, and the caller continues with another. */
    static final int MAX_SCAN = 50_000;

    private ElementQueries() {}

    static Answer list(GridState state, ReadOnlyQueue queue, Query.Listing query) {
        ReadOnlyQueue letters = state.deadLettersOf(queue);
        ElementState wanted = query.state();
        long from = query.sequence();
        int max = Math.min(query.max(), QueueAdmin.MAX_PAGE);
        if (wanted == null) {
            boolean inQueue = queue.contains(from);
            ReadOnlyQueue holder = inQueue ? queue : letters;
            if (holder.damagedCount() > 0 && holder.damagedFrom(from) == from && holder.contains(from)) {
                return new Answer.Failed(
                        Result.Reason.WRONG_STATE,
                        "element " + from + " of queue " + queue.settings().name() + " " + RejectionMessages.damaged());
            }
            return new Answer.Listing(
                    queue.created(),
                    holder.contains(from)
                            ? List.of(item(state, holder, from, inQueue ? state(queue, from) : ElementState.DEAD))
                            : List.of(),
                    Answer.Listing.END);
        }
        Held held = queue.held();
        return switch (wanted) {
            case READY -> ready(state, queue, from, max);
            case DELAYED ->
                scan(
                        state,
                        queue,
                        wanted,
                        record -> state(record) == wanted,
                        held.delayed() + held.returned() + held.blocked() == 0 ? Answer.Listing.END : from,
                        max);
            case IN_FLIGHT -> scan(state, queue, wanted, record -> true, from, max);
            case DEAD ->
                scan(state, letters, wanted, record -> true, letters.origin() == null ? Answer.Listing.END : from, max);
        };
    }

    static Answer job(GridState state, ReadOnlyQueue queue, Query.Job query) {
        long sequence = Jobs.current(queue, query.job());
        return sequence == 0
                ? new Answer.Listing(queue.created(), List.of(), Answer.Listing.END)
                : list(state, queue, new Query.Listing(query.queue(), null, sequence, 1));
    }

    static Answer.Listing delayed(GridState state, ReadOnlyQueue queue, Query.Delayed query) {
        long first = query.blocked()
                ? KeyOrder.firstBlocked(queue, DeliveryRecord.NO_DEADLINE - 1)
                : queue.held().delayed() + queue.held().returned() == 0 ? Answer.Listing.END : 0;
        return scan(
                state,
                queue,
                ElementState.DELAYED,
                record -> state(record) == ElementState.DELAYED
                        && (record.status() == DeliveryRecord.Status.BLOCKED) == query.blocked(),
                Math.max(first, query.sequence()),
                Math.min(query.max(), QueueAdmin.MAX_PAGE));
    }

    static Answer.Listing chosen(GridState state, ReadOnlyQueue queue, Query.Chosen query) {
        List<Long> named = query.sequences().stream().limit(QueueAdmin.MAX_PAGE).toList();
        long delay = DeliveryLimits.nextDelivery(queue, named, state.time()) - state.time();
        if (delay > 0) {
            return new Answer.Listing(queue.created(), List.of(), delay);
        }
        List<Long> sequences = queue.isBlocked() || queue.created() != query.created()
                ? List.of()
                : named.stream()
                        .filter(sequence -> queue.isReady(sequence)
                                && KeyDeliveries.notBeforeElement(queue, sequence) <= state.time())
                        .toList();
        return new Answer.Listing(
                queue.created(),
                QueueTimes.deliverable(queue, sequences, state.time()).stream()
                        .map(sequence -> item(state, queue, sequence, ElementState.READY))
                        .toList(),
                Answer.Listing.END);
    }

    private static Answer.Listing ready(GridState state, ReadOnlyQueue queue, long from, int max) {
        List<Long> sequences = queue.readyFrom(from, max + 1L);
        return new Answer.Listing(
                queue.created(),
                sequences.stream()
                        .limit(max)
                        .map(sequence -> item(state, queue, sequence, ElementState.READY))
                        .toList(),
                sequences.size() > max ? sequences.get(max) : Answer.Listing.END);
    }

    /** Every element that is not ready has a record, and so has every dead letter. */
    private static Answer.Listing scan(
            GridState state,
            ReadOnlyQueue queue,
            ElementState wanted,
            Predicate<DeliveryRecord> filter,
            long from,
            int max) {
        List<Answer.Item> items = new ArrayList<>();
        Iterator<RecordedElement> records =
                wanted == ElementState.IN_FLIGHT ? queue.leasesFrom(from) : queue.recordsFrom(from);
        for (int scanned = 0; records.hasNext(); scanned++) {
            RecordedElement next = records.next();
            boolean matches = !next.record().isDamaged() && filter.test(next.record());
            if (scanned == MAX_SCAN || (matches && items.size() == max)) {
                return new Answer.Listing(queue.created(), items, next.sequence());
            }
            if (matches) {
                items.add(item(state, queue, next.sequence(), wanted));
            }
        }
        return new Answer.Listing(queue.created(), items, Answer.Listing.END);
    }

    private static ElementState state(ReadOnlyQueue queue, long sequence) {
        DeliveryRecord record = queue.record(sequence);
        return record == null ? ElementState.READY : state(record);
    }

    private static ElementState state(DeliveryRecord record) {
        return switch (record.status()) {
            case READY -> ElementState.READY;
            case IN_FLIGHT -> ElementState.IN_FLIGHT;
            case DELAYED, RETURNED, BLOCKED -> ElementState.DELAYED;
        };
    }

    private static Answer.Item item(GridState state, ReadOnlyQueue queue, long sequence, ElementState shown) {
        DeliveryRecord record = queue.record(sequence);
        long offered = QueueTimes.offeredBy(queue, sequence);
        long age = offered == Long.MAX_VALUE ? -1 : Math.max(0, state.time() - offered);
        if (record == null) {
            return new Answer.Item(sequence, shown, 0, age, -1, null, null);
        }
        long remaining = record.status() == DeliveryRecord.Status.READY
                        || record.status() == DeliveryRecord.Status.BLOCKED
                        || shown == ElementState.DEAD
                ? -1
                : Math.max(0, record.deadline() - state.time());
        DeliveryRecord.DeadLetter letter = record.deadLetter();
        // Older releases cannot read an answer with a blocker.
        boolean hasBlocker =
                record.status() == DeliveryRecord.Status.BLOCKED && state.level() >= ReplayLevels.DIAGNOSIS;
        return letter == null
                ? new Answer.Item(
                        sequence,
                        shown,
                        record.attempts(),
                        age,
                        remaining,
                        record.node(),
                        null,
                        record.reasonPrefix(),
                        hasBlocker ? KeyOrder.blocker(queue, record) : 0)
                : new Answer.Item(
                        sequence,
                        shown,
                        letter.attempts(),
                        state.time() - letter.time(),
                        remaining,
                        record.node(),
                        letter.reason());
    }
}
