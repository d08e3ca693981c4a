package io.ngrid.node.state;

import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.storage.Checkpoints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * The bodies that a state references: those of queued elements, of their reasons [Q32] and of stored results [S3]. It
 * is indexed by queue, because a checkpoint may ask about every one. Immutable.
 */
public final class ReferencedBodies implements Checkpoints.LiveBodies {
    /** A queue shares its creation index with its dead-letter queue. */
    private final Map<Long, List<ReadOnlyQueue>> queues = new HashMap<>();

    private final Map<Long, List<Result.Polled>> polls = new HashMap<>();

    public ReferencedBodies(GridState state) {
        for (ReadOnlyQueue queue : state.queues().values()) {
            queues.computeIfAbsent(queue.created(), created -> new ArrayList<>(2))
                    .add(queue);
        }
        for (SessionState session : state.sessions().values()) {
            for (StoredResults.Run run : session.results().runs()) {
                if (run.result() instanceof Result.Polled taken) {
                    polls.computeIfAbsent(taken.queue(), created -> new ArrayList<>())
                            .add(taken);
                }
            }
        }
    }

    /**
     * Returns a test for the sequences of one queue's bodies.
     *
     * @param queue the queue's creation index, or the key of its reasons
     */
    @Override
    public LongPredicate of(long queue) {
        long created = StoredReasons.createdOf(queue);
        List<ReadOnlyQueue> existing = queues.getOrDefault(created, List.of());
        if (queue != created) {
            return number -> existing.stream().anyMatch(each -> StoredReasons.contains(each, number));
        }
        Set<Long> polled = new HashSet<>();
        polls.getOrDefault(queue, List.of()).forEach(taken -> polled.addAll(taken.sequences()));
        return sequence -> existing.stream().anyMatch(each -> each.contains(sequence)) || polled.contains(sequence);
    }

    @Override
    public LongStream between(long queue, long first, long last) {
        boolean reasons = queue != StoredReasons.createdOf(queue);
        TreeSet<Long> polled = new TreeSet<>(Collections.singleton(Long.MAX_VALUE));
        polls.getOrDefault(queue, List.of()).forEach(taken -> polled.addAll(taken.sequences()));
        LongUnaryOperator ceiling = from -> {
            long next = polled.tailSet(from).first();
            for (ReadOnlyQueue each : queuesOf(StoredReasons.createdOf(queue))) {
                next = Math.min(next, reasons ? StoredReasons.numberFrom(each, from) : each.elementFrom(from));
            }
            return next;
        };
        return LongStream.iterate(
                ceiling.applyAsLong(first),
                next -> next <= last && next != Long.MAX_VALUE,
                next -> ceiling.applyAsLong(next + 1));
    }

    /** The queue with a creation index and its dead-letter queue, as far as they exist. */
    public List<ReadOnlyQueue> queuesOf(long created) {
        return queues.getOrDefault(created, List.of());
    }
}
