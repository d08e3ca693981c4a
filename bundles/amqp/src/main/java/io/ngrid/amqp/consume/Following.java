package io.ngrid.amqp.consume;

import io.ngrid.amqp.link.Client;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a consumer asks for the messages that follow those it holds in their groups. Use it only on the
 * connection's loop.
 *
 * <p>A client that acknowledges each message gets a group one at a time, so that no message is already on its way when an
 * earlier one fails. A client gets more of a group if it uses transactions, drains its link, or stops acknowledging.
 */
final class Following {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    private final Client client;
    private final Runnable onDue;
    private Duration pause = FIRST_PAUSE;
    private @Nullable Future<?> timer;
    private boolean due;
    private boolean transacted;

    Following(Client client, Runnable onDue) {
        this.client = client;
        this.onDue = onDue;
    }

    /** Returns whether to ask now, and otherwise arranges to be asked again. */
    boolean isDue() {
        if (!due && timer == null) {
            timer = client.loop().schedule(pause, () -> {
                timer = null;
                due = true;
                onDue.run();
            });
        }
        return due;
    }

    /** Notes that the client has decided on a message. */
    void decided(boolean inTransaction) {
        due = inTransaction && (due || !transacted);
        transacted = inTransaction;
        if (!inTransaction) {
            reset();
        }
    }

    /** Notes that the client drains its link. */
    void drain() {
        due = true;
    }

    /** Notes that messages were read. */
    void found(boolean draining) {
        due = due || transacted || draining;
    }

    /** Notes that the consumer asks now, or has nothing to ask for. */
    void clear() {
        due = false;
        cancel();
    }

    /** Each question is written to the log, so they become rarer while nothing follows. */
    void answered(boolean found) {
        pause = found ? FIRST_PAUSE : Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
    }

    void reset() {
        pause = FIRST_PAUSE;
        cancel();
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
