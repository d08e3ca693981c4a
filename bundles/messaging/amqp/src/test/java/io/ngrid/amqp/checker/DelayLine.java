package io.ngrid.amqp.checker;

import java.util.ArrayDeque;
import java.util.Queue;

/** One direction of a connection, which can hold its events back without changing their order. Not thread-safe. */
final class DelayLine {
    private final Queue<Runnable> held = new ArrayDeque<>();
    private int holds;

    void pass(Runnable event) {
        if (isHolding()) {
            held.add(event);
        } else {
            event.run();
        }
    }

    void hold() {
        holds++;
    }

    void release() {
        holds--;
        while (!isHolding() && !held.isEmpty()) {
            held.remove().run();
        }
    }

    boolean isHolding() {
        return holds > 0;
    }
}
