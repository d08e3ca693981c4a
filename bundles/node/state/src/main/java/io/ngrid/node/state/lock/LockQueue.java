package io.ngrid.node.state.lock;

import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes that wait for a lock, in arrival order [Q54]. Immutable.
 *
 * @param reservedUntil the log time until which the other waiters leave a released lock to the first; 0 before its turn begins
 */
public record LockQueue(List<String> nodes, long reservedUntil) {
    public static final LockQueue EMPTY = new LockQueue(List.of(), 0);

    /** The time for a node to notice its turn. A node that has died or stopped waiting delays the others by this much, once. */
    public static final long RESERVATION_NANOS = 500_000_000L;

    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    public boolean isTurnOf(String node) {
        return nodes.isEmpty() || nodes.getFirst().equals(node);
    }

    public LockQueue with(String node) {
        return nodes.contains(node)
                ? this
                : new LockQueue(Stream.concat(nodes.stream(), Stream.of(node)).toList(), reservedUntil);
    }

    public LockQueue without(String node) {
        List<String> rest = nodes.stream().filter(each -> !each.equals(node)).toList();
        return new LockQueue(rest, isTurnOf(node) ? 0 : reservedUntil);
    }

    /** A turn has only one reservation. Otherwise callers that do not wait could renew that of a dead node forever. */
    public LockQueue reservedAt(long now) {
        return reservedUntil != 0 ? this : new LockQueue(nodes, now + RESERVATION_NANOS);
    }
}
