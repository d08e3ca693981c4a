package io.ngrid.amqp.send;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a step waits for more messages of a producer that sends asynchronously. Such a client writes one
 * message at a time, so on a fast disk each commit would carry only a few. Reads no clock.
 */
final class Linger {
    /** A wait ends once no message has arrived for this time. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(1);

    static final int MAX_CHECKS = 5;

    /** With this many messages, the cost of the commit no longer matters. */
    static final int ENOUGH = 200;

    private static final int MAX_BACKOFF = 63;

    /** The number of waits to skip after the next one that gains nothing. */
    private int backoff;

    private int toSkip;

    /** Returns the wait that follows a commit, or null if the messages that have arrived meanwhile must not wait. */
    @Nullable
    Wait afterCommit(int committed, int waiting) {
        if (waiting >= ENOUGH) {
            return null;
        }
        if (toSkip > 0) {
            toSkip--;
            return null;
        }
        return new Wait(committed, waiting);
    }

    /** The wait of one step. */
    final class Wait {
        private final int inFlightAtStart;
        private int waitingAtLastCheck;
        private int checks;

        private Wait(int committed, int waiting) {
            this.inFlightAtStart = committed + waiting;
            this.waitingAtLastCheck = waiting;
        }

        /** Returns whether the wait continues for another {@link #CHECK_INTERVAL}. */
        boolean check(int waiting) {
            boolean arriving = waiting > waitingAtLastCheck;
            waitingAtLastCheck = waiting;
            if (waiting > inFlightAtStart) {
                backoff = 0;
            } else if (!arriving) { // the client seems to wait for answers before it sends more
                toSkip = backoff;
                backoff = Math.min(MAX_BACKOFF, 2 * backoff + 1);
            }
            return arriving && waiting < ENOUGH && ++checks < MAX_CHECKS;
        }
    }
}
