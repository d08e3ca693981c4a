package io.ngrid.node.client.queue;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.command.Query;
import java.util.List;

/**
 * Finds the sequences at which the ready elements of a queue begin and end, so that a bulk operation can omit later offers.
 */
final class QueueBounds {
    private static final long NONE = Long.MAX_VALUE;

    private final String queue;
    private final ClusterCalls calls;

    QueueBounds(String queue, ClusterCalls calls) {
        this.queue = queue;
        this.calls = calls;
    }

    /** The lowest ready sequence that is at least {@code from}; {@link Long#MAX_VALUE} if there is none. */
    long first(long from) {
        return sequence(new Query.BrowseFrom(queue, from, 1));
    }

    /**
     * A sequence above all elements that stay ready during this call, and not above any that is offered after it. Takes at most four reads
     * on a quiet queue, and a logarithmic number more under concurrent writes, or if priorities deliver the newest element before others.
     *
     * @param from a lower bound of the result
     */
    long end(long from) {
        long known = first(from);
        if (known == NONE) {
            return from;
        }
        long size = calls.size();
        long last = sequence(new Query.Browse(queue, Math.max(0, size - 1), 1));
        return search((last == NONE ? known : Math.max(known, last)) + 1);
    }

    /** Exponential search, which overtakes any producer, followed by bisection. */
    private long search(long from) {
        long low = from;
        long high = NONE;
        while (low < high) {
            long probe = low + (high == NONE ? 3 * (low - from) : (high - low) / 2);
            long found = first(probe);
            if (found == NONE) {
                high = probe;
            } else {
                low = found + 1;
            }
        }
        return high;
    }

    private long sequence(Query query) {
        List<Long> sequences = calls.read(query).sequences();
        return sequences.isEmpty() ? NONE : sequences.getFirst();
    }
}
