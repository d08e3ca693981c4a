package io.ngrid.node.client.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All pending calls, ordered by due time. Each call is in the queue exactly once until it completes. Most calls have
 * the same timeout and so arrive in order: they are appended to a linked list, and only the rest go into a tree.
 */
final class DeadlineQueue {
    private static final Comparator<PendingCall<?>> ORDER = (a, b) -> {
        int order = Long.compare(a.due - b.due, 0); // monotonic time wraps around
        return order != 0 ? order : Long.compare(a.id, b.id);
    };

    private final TreeSet<PendingCall<?>> outOfOrder = new TreeSet<>(ORDER);
    private @Nullable PendingCall<?> head;
    private @Nullable PendingCall<?> tail;
    private int linked;

    void add(PendingCall<?> call, long due) {
        if (isLinked(call) || outOfOrder.contains(call)) {
            throw new IllegalStateException("call " + call.id + " is already in the deadline queue");
        }
        call.due = due;
        if (tail == null || ORDER.compare(tail, call) < 0) {
            link(tail, call);
            link(call, null);
            linked++;
        } else {
            outOfOrder.add(call);
        }
    }

    /** Always uses the tree: a distant due time at the tail of the list would keep all later calls out of it. */
    void reschedule(PendingCall<?> call, long due) {
        remove(call);
        call.due = due;
        outOfOrder.add(call);
    }

    void remove(PendingCall<?> call) {
        if (isLinked(call)) {
            link(call.dueBefore, call.dueAfter);
            call.dueBefore = null;
            call.dueAfter = null;
            linked--;
        } else if (!outOfOrder.remove(call)) {
            throw new IllegalStateException("call " + call.id + " is not in the deadline queue");
        }
    }

    private boolean isLinked(PendingCall<?> call) {
        return call == head || call.dueBefore != null;
    }

    /** Links two calls. Null stands for an end of the list. */
    private void link(@Nullable PendingCall<?> previous, @Nullable PendingCall<?> next) {
        if (previous == null) {
            head = next;
        } else {
            previous.dueAfter = next;
        }
        if (next == null) {
            tail = previous;
        } else {
            next.dueBefore = previous;
        }
    }

    private @Nullable PendingCall<?> first() {
        return outOfOrder.isEmpty() || (head != null && ORDER.compare(head, outOfOrder.first()) < 0)
                ? head
                : outOfOrder.first();
    }

    @Nullable
    PendingCall<?> firstDue(long now) {
        PendingCall<?> first = first();
        return first != null && first.due - now <= 0 ? first : null;
    }

    long nextDueNanos(long limit) {
        PendingCall<?> first = first();
        return first != null && first.due - limit < 0 ? first.due : limit;
    }

    List<PendingCall<?>> all() {
        List<PendingCall<?>> all = new ArrayList<>(outOfOrder);
        for (PendingCall<?> call = head; call != null; call = call.dueAfter) {
            all.add(call);
        }
        all.sort(ORDER);
        return all;
    }

    void clear() {
        outOfOrder.clear();
        while (head != null) {
            remove(head);
        }
    }

    int size() {
        return linked + outOfOrder.size();
    }
}
