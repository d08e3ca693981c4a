package io.ngrid.node.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All pending calls, in the order in which time will be up for them. Every call is in it exactly once until it ends. Most calls have the
 * same time-out, and so come in that order: they are linked in a list, and only the others are sorted.
 */
final class DeadlineQueue {
    private static final Comparator<Pending<?>> ORDER = (a, b) -> {
        int order = Long.compare(a.due - b.due, 0); // monotonic times wrap around
        return order != 0 ? order : Long.compare(a.id, b.id);
    };

    private final TreeSet<Pending<?>> others = new TreeSet<>(ORDER);
    private @Nullable Pending<?> head;
    private @Nullable Pending<?> tail;
    private int linked;

    void add(Pending<?> call, long due) {
        if (isLinked(call) || others.contains(call)) {
            throw new IllegalStateException("call " + call.id + " is on the agenda twice");
        }
        call.due = due;
        if (tail == null || ORDER.compare(tail, call) < 0) {
            link(tail, call);
            link(call, null);
            linked++;
        } else {
            others.add(call);
        }
    }

    /** A call that waits for long stays out of the list: at its end it would keep all later calls out. */
    void move(Pending<?> call, long due) {
        remove(call);
        call.due = due;
        others.add(call);
    }

    void remove(Pending<?> call) {
        if (isLinked(call)) {
            link(call.dueBefore, call.dueAfter);
            call.dueBefore = null;
            call.dueAfter = null;
            linked--;
        } else if (!others.remove(call)) {
            throw new IllegalStateException("call " + call.id + " is not on the agenda");
        }
    }

    private boolean isLinked(Pending<?> call) {
        return call == head || call.dueBefore != null;
    }

    /** Makes two calls neighbours; null is an end of the list. */
    private void link(@Nullable Pending<?> before, @Nullable Pending<?> after) {
        if (before == null) {
            head = after;
        } else {
            before.dueAfter = after;
        }
        if (after == null) {
            tail = before;
        } else {
            after.dueBefore = before;
        }
    }

    private @Nullable Pending<?> first() {
        return others.isEmpty() || (head != null && ORDER.compare(head, others.first()) < 0) ? head : others.first();
    }

    @Nullable
    Pending<?> firstDue(long now) {
        Pending<?> first = first();
        return first != null && first.due - now <= 0 ? first : null;
    }

    long earlier(long than) {
        Pending<?> first = first();
        return first != null && first.due - than < 0 ? first.due : than;
    }

    List<Pending<?>> all() {
        List<Pending<?>> all = new ArrayList<>(others);
        for (Pending<?> call = head; call != null; call = call.dueAfter) {
            all.add(call);
        }
        all.sort(ORDER);
        return all;
    }

    int size() {
        return linked + others.size();
    }
}
