package io.ngrid.node.loop;

import io.ngrid.node.loop.lanes.Lane;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ends callers' calls, in order. Those of a turn go to the callback lane together, because each time that a thread is woken costs more than
 * a call. Where only a few threads wait for their results, the event loop wakes them itself: the callback lane would do no more. Event loop
 * only.
 */
final class Completions {
    private static final int FEW = 16;

    private final Lane callback;

    /** Handed over in earlier turns, and not run yet. */
    private final AtomicInteger underWay = new AtomicInteger();

    private List<Runnable> turn = new ArrayList<>();
    private boolean onlyWakes = true;

    Completions(Lane callback) {
        this.callback = callback;
    }

    /** Adds one that may start further calls. Application code never runs here: it has a separate executor. */
    void add(Runnable completion) {
        turn.add(completion);
        onlyWakes = false;
    }

    /** Adds one that only wakes a thread. */
    void addWake(Runnable completion) {
        turn.add(completion);
    }

    /** Runs those of this turn, or has them run. */
    void endTurn() {
        if (turn.isEmpty()) {
            return;
        }
        List<Runnable> all = turn;
        boolean here = onlyWakes && all.size() <= FEW && underWay.get() == 0;
        turn = new ArrayList<>();
        onlyWakes = true;
        if (here) {
            all.forEach(Runnable::run);
        } else {
            underWay.incrementAndGet();
            Iterator<Runnable> rest = all.iterator();
            callback.execute(() -> run(rest));
        }
    }

    private void run(Iterator<Runnable> all) {
        try {
            while (all.hasNext()) {
                all.next().run();
            }
        } finally {
            if (all.hasNext()) { // one has failed
                callback.execute(() -> run(all));
            } else {
                underWay.decrementAndGet();
            }
        }
    }
}
