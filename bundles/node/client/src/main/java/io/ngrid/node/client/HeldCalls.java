package io.ngrid.node.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a {@link CallOrder} holds, and what each waits for. A call is in one line for its thread, one for each of its names, and one for
 * each unfinished prerequisite. It is due when it leads the lines of its thread and names and its prerequisites are done, or when one of them has
 * failed.
 *
 * <p>An event visits only the calls that waited for it, so the cost of a call does not depend on how many are held. The lines are intrusive, so that
 * releasing a call cannot run out of memory [D5]. Not thread-safe.
 */
final class HeldCalls {
    /** An operation with its place in the order. */
    static final class Call {
        final Operation<?, ?> operation;
        final @Nullable Runnable onUnknownName;
        private final List<Prerequisite> prerequisites;

        /** Its thread, its names, and then its prerequisites. A repeated one remains unlinked. */
        private final Place[] places;

        /** The number of lines in which it waits. */
        private int obstacles;

        private boolean due;
        private @Nullable Call nextDue;

        Call(
                Operation<?, ?> operation,
                List<String> names,
                List<Prerequisite> prerequisites,
                @Nullable Runnable onUnknownName) {
            this.operation = operation;
            this.onUnknownName = onUnknownName;
            this.prerequisites = prerequisites;
            places = new Place[1 + names.size() + prerequisites.size()];
            int count = 0;
            places[count++] = new Place(this, operation.caller());
            for (String name : names) {
                places[count++] = new Place(this, name);
            }
            for (Prerequisite each : prerequisites) {
                places[count++] = new Place(this, each);
            }
        }

        boolean hasPrerequisites() {
            return !prerequisites.isEmpty();
        }

        /** Null unless a prerequisite has failed. */
        @Nullable
        Supplier<RuntimeException> failure() {
            for (int i = 0; i < prerequisites.size(); i++) {
                Supplier<RuntimeException> failure = prerequisites.get(i).failure();
                if (failure != null) {
                    return failure;
                }
            }
            return null;
        }
    }

    private static final class Place {
        final Call call;
        final Object key;

        @Nullable
        Line line;

        @Nullable
        Place previous;

        @Nullable
        Place next;

        Place(Call call, Object key) {
            this.call = call;
            this.key = key;
        }

        boolean isNeeded() {
            return !(key instanceof Prerequisite prerequisite && prerequisite.isDone());
        }
    }

    private static final class Line {
        @Nullable
        Place first;

        @Nullable
        Place last;
    }

    /** By thread ID, name or prerequisite. An empty line remains only if an addition has run out of memory. */
    private final Map<Object, Line> lines = new HashMap<>();

    private @Nullable Call firstDue;
    private @Nullable Call lastDue;

    /** Whether a call has to be held. */
    boolean mustWait(Call call) {
        for (Place place : call.places) {
            if (place.key instanceof Prerequisite ? place.isNeeded() : isOccupied(lines.get(place.key))) {
                return call.failure() == null;
            }
        }
        return false;
    }

    private static boolean isOccupied(@Nullable Line line) {
        return line != null && line.first != null;
    }

    /**
     * Adds a call that {@linkplain #mustWait must wait}. None of its prerequisites may have ended since that check. If this runs out of memory, the
     * call is not added.
     */
    void add(Call call) {
        for (Place place : call.places) {
            place.line = place.isNeeded() ? lines.computeIfAbsent(place.key, key -> new Line()) : null;
        }
        for (Place place : call.places) {
            Line line = place.line;
            if (line != null && line.last != null && line.last.call == call) {
                place.line = null;
            } else if (line != null) {
                append(line, place);
            }
        }
    }

    private static void append(Line line, Place place) {
        if (line.last != null || place.key instanceof Prerequisite) {
            place.call.obstacles++;
        }
        if (line.last == null) {
            line.first = place;
        } else {
            line.last.next = place;
        }
        place.previous = line.last;
        line.last = place;
    }

    /** Updates the calls that have waited for a prerequisite. Idempotent. */
    void onDone(Prerequisite prerequisite) {
        Line line = lines.get(prerequisite);
        if (line == null) {
            return;
        }
        for (Place place = line.first; place != null; place = line.first) {
            line.first = place.next;
            place.line = null;
            place.previous = null; // a call that stays must not keep the others in memory
            place.next = null;
            if (--place.call.obstacles == 0 || prerequisite.failure() != null) {
                markDue(place.call);
            }
        }
        lines.remove(prerequisite);
    }

    private void markDue(Call call) {
        if (call.due) {
            return;
        }
        call.due = true;
        if (lastDue == null) {
            firstDue = call;
        } else {
            lastDue.nextDue = call;
        }
        lastDue = call;
    }

    /** The next call to send or fail. It keeps its places until {@link #removeDue}, so that no later call overtakes it. */
    @Nullable
    Call firstDue() {
        return firstDue;
    }

    /** Takes the result of {@link #firstDue}. */
    void removeDue(Call call) {
        firstDue = call.nextDue;
        if (firstDue == null) {
            lastDue = null;
        }
        for (Place place : call.places) {
            if (place.line != null) {
                unlink(place.line, place);
            }
        }
    }

    private void unlink(Line line, Place place) {
        Place previous = place.previous;
        Place next = place.next;
        if (previous == null) {
            line.first = next;
        } else {
            previous.next = next;
        }
        if (next == null) {
            line.last = previous;
        } else {
            next.previous = previous;
        }
        if (line.first == null) {
            lines.remove(place.key);
        } else if (previous == null
                && next != null
                && !(place.key instanceof Prerequisite)
                && --next.call.obstacles == 0) {
            markDue(next.call);
        }
    }
}
