package io.ngrid.node.backup;

import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.ElementRemoval;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.SavedItems;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.ReadOnlyQueue.RangeConsumer;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.storage.SavedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;

/** A state of a {@link SavedGrid} with the bodies of its elements, which come from the checkpoint's files or from the log. Immutable. */
final class SavedQueues {
    private final GridState state;
    private final GridState checkpoint;
    private final SavedBodies bodies;

    // By creation index, because a linear search for each of many queues takes minutes.
    private final Map<Long, List<ReadOnlyQueue>> stores;
    private final Map<Long, List<ReadOnlyQueue>> checkpointStores;

    SavedQueues(GridState state, GridState checkpoint, SavedBodies bodies) {
        this.state = state;
        this.checkpoint = checkpoint;
        this.bodies = bodies;
        stores = byCreation(state);
        checkpointStores = byCreation(checkpoint);
    }

    private static Map<Long, List<ReadOnlyQueue>> byCreation(GridState state) {
        return state.queues().values().collect(Collectors.groupingBy(ReadOnlyQueue::created));
    }

    GridState state() {
        return state;
    }

    /** The same bodies for a state that is derived from this one, and has no further elements. */
    SavedQueues with(GridState derived) {
        return new SavedQueues(derived, checkpoint, bodies);
    }

    /** A queue and its dead-letter queue. */
    List<ReadOnlyQueue> ofStore(long created) {
        return stores.getOrDefault(created, List.of());
    }

    /** The queue as of the checkpoint, or an empty queue if it was created later. */
    private ReadOnlyQueue before(ReadOnlyQueue queue) {
        ReadOnlyQueue before = checkpoint.queue(queue.settings().name());
        return before != null && before.created() == queue.created()
                ? before
                : ReadOnlyQueue.empty(queue.created(), queue.settings());
    }

    /** Streams the bodies of a queue and its dead-letter queue, which share one store, in order. */
    void bodies(long created, SavedState.BodySink sink) {
        bodies(created, ofStore(created), sink);
    }

    /** Streams the bodies of some of the queues that share a store, in order. */
    void bodies(long created, List<ReadOnlyQueue> queues, SavedState.BodySink sink) {
        long checkpointTail = 1;
        for (ReadOnlyQueue queue : ofStore(created)) {
            if (queue.origin() == null) {
                checkpointTail = before(queue).tail();
            }
        }
        bodies.read(created, checkpointTail, ranges -> forEachRangeInOrder(queues, ranges), sink);
    }

    /** Reads one body of a queue or its dead-letter queue. */
    void body(ReadOnlyQueue source, long sequence, SavedState.BodySink sink) {
        bodies.read(source.created(), before(source).tail(), ranges -> ranges.accept(sequence, sequence), sink);
    }

    private static void forEachRangeInOrder(List<ReadOnlyQueue> queues, RangeConsumer ranges) {
        for (long from = 0; from != Long.MAX_VALUE; ) {
            long first = Long.MAX_VALUE;
            long end = Long.MAX_VALUE;
            for (ReadOnlyQueue queue : queues) {
                long next = queue.elementFrom(from);
                if (next < first) {
                    first = next;
                    end = queue.readyFrom(next) == next ? queue.runEnd(next) : next + 1;
                }
            }
            if (first < end) {
                ranges.accept(first, end - 1);
            }
            from = end;
        }
    }

    /** Streams the stored reasons of a queue and its dead-letter queue in the order of their numbers [Q32]. */
    void reasons(long created, SavedState.BodySink sink) {
        List<ReadOnlyQueue> queues = ofStore(created);
        ReadOnlyQueue one = queues.getFirst();
        ReadOnlyQueue other = queues.getLast();
        bodies.read(
                StoredReasons.key(one),
                firstReasonAfterCheckpoint(created),
                ranges -> StoredReasons.forEachRange(one, other, ranges),
                sink);
    }

    /** Looks up the reasons of a queue and its dead-letter queue. It does not report lost ones, which {@link Losses} counts. */
    SavedReasons reasonsOf(ReadOnlyQueue queue) {
        return new SavedReasons(
                bodies, ofStore(queue.created()), firstReasonAfterCheckpoint(queue.created()), cause -> {});
    }

    private long firstReasonAfterCheckpoint(long created) {
        return checkpointStores.getOrDefault(created, List.of()).stream()
                .mapToLong(StoredReasons::nextNumber)
                .max()
                .orElse(1);
    }

    /** Streams a queue with its dead letters, or a dead-letter queue alone, in the order of the sequences. */
    void elements(ReadOnlyQueue queue, ObjLongConsumer<SavedElement> to) {
        SavedReasons reasons = reasonsOf(queue);
        bodies(
                queue.created(),
                queue.origin() == null ? ofStore(queue.created()) : List.of(queue),
                (sequence, body) -> to.accept(
                        SavedItems.element(state, queue, sequence, body, number -> reasons.get(sequence, number)),
                        sequence));
    }

    /** Omits elements and dead letters, given their sequences by the creation index of their queue. */
    SavedQueues without(Map<Long, Set<Long>> elements) {
        if (elements.isEmpty()) {
            return this;
        }
        ElementRemoval removal = new ElementRemoval(state);
        elements.forEach((created, sequences) -> {
            for (ReadOnlyQueue holder : ofStore(created)) {
                sequences.stream()
                        .filter(holder::contains)
                        .forEach(sequence -> removal.remove(holder.settings().name(), sequence, sequence));
            }
        });
        return with(removal.result());
    }

    /** Returns a warning for each queue and map with changes that may never have been acknowledged. */
    List<String> uncommittedWarnings() {
        boolean isOnlyVoter =
                state.configuration() != null && state.configuration().voters().size() == 1;
        if (isOnlyVoter || state.appliedIndex() == checkpoint.appliedIndex()) {
            return List.of();
        }
        String where = " in the entries from " + (checkpoint.appliedIndex() + 1)
                + " on, and only the other nodes know whether those were acknowledged";
        List<String> notes = new ArrayList<>();
        for (ReadOnlyQueue queue : state.queues().values()) {
            if (queue.origin() != null || queue.isTemporary()) {
                continue; // counted with its source queue, or not restored
            }
            long checkpointTail = before(queue).tail();
            long offered = count(stores, queue.created(), checkpointTail, Long.MAX_VALUE);
            long taken = count(checkpointStores, queue.created(), 0, checkpointTail)
                    - count(stores, queue.created(), 0, checkpointTail);
            if (offered > 0) {
                notes.add("queue " + queue.settings().name() + ": its last " + offered + " elements were offered"
                        + where);
            }
            if (taken > 0) {
                notes.add("queue " + queue.settings().name() + ": " + taken
                        + " elements are omitted, because they were consumed" + where);
            }
        }
        for (MapState map : state.maps().values()) {
            MapState before = checkpoint.map(map.settings().name());
            long earlier = before != null && before.created() == map.created() ? before.puts() + before.removes() : 0;
            long changes = map.puts() + map.removes() - earlier;
            if (changes > 0) {
                notes.add("map " + map.settings().name() + ": its last " + changes + " changes were made" + where);
            }
        }
        return notes;
    }

    /** The number of elements of a queue and its dead-letter queue from one sequence up to another. */
    private static long count(Map<Long, List<ReadOnlyQueue>> in, long created, long from, long to) {
        long[] count = {0};
        for (ReadOnlyQueue queue : in.getOrDefault(created, List.of())) {
            queue.forEachRange((first, last) ->
                    count[0] += Math.max(0, Math.min(last + 1, to) - Math.max(first, from)));
        }
        return count[0];
    }
}
