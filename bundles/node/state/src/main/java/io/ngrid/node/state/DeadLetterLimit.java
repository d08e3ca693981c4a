package io.ngrid.node.state;

import io.ngrid.node.state.queue.QueueState;
import java.util.List;

/** Drops the dead letters that exceed {@code dead.letters.max} [Q50]. */
final class DeadLetterLimit {
    private DeadLetterLimit() {}

    /** Trims the queues that an entry has changed. This follows its actions, so that it covers all of them, and none can roll it back. */
    static void enforce(Execution execution) {
        int left = Execution.MAX_TRANSITIONS;
        for (String name : List.copyOf(execution.names().queues())) {
            QueueState queue = execution.queue(name);
            if (queue != null && left > 0 && queue.excessDeadLetters() > 0) {
                left -= trim(execution, queue, left);
            }
        }
    }

    /** Drops up to {@code max} of the excess of a dead-letter queue, and returns their number. */
    static int trim(Execution execution, QueueState letters, int max) {
        int count = (int) Math.min(max, letters.excessDeadLetters());
        QueueState rest = letters;
        for (int i = 0; i < count; i++) {
            long oldest = rest.oldestDeadLetter();
            execution.release(letters, oldest, oldest);
            execution.transitions(letters.created(), oldest, DeliveryExecution.Transition.DROPPED.code);
            rest = rest.dropDeadLetter(oldest);
        }
        execution.store(letters, rest);
        return count;
    }
}
