package io.ngrid.amqp.consume;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a consumer reads <em>followers</em>, the next messages of the groups that it holds. Use it only on the
 * connection's loop.
 *
 * <p>A client that acknowledges each message gets a group one at a time, so that no message is already in flight when an
 * earlier one fails. A client gets more of a group if it uses transactions, drains its link, or stops acknowledging.
 */
final class GroupPrefetch {
    /** After this time without a decision, a client is assumed to acknowledge several messages together. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Client client;
    private final Supplier<CompletableFuture<?>> awaitFollower;
    private final Runnable onDue;
    private @Nullable Future<?> timer;
    private @Nullable CompletableFuture<?> watch;
    private boolean due;
    private boolean transacted;

    /** @param awaitFollower waits until a message can follow those that the consumer holds at the time of the call */
    GroupPrefetch(Client client, Supplier<CompletableFuture<?>> awaitFollower, Runnable onDue) {
        this.client = client;
        this.awaitFollower = awaitFollower;
        this.onDue = onDue;
    }

    /** Returns whether to read followers now. Otherwise {@code onDue} runs when a client that may need a follower can get one. */
    boolean isDue() {
        // NGrid's factory reports each message that its application takes without acknowledging it.
        boolean mayNeedMore = transacted || client.dialect() != Dialect.NGRID_JMS;
        if (!due && timer == null && watch == null && mayNeedMore) {
            timer = client.loop().schedule(PAUSE, this::watch);
        }
        return due;
    }

    private void watch() {
        cancel();
        CompletableFuture<?> started = awaitFollower.get();
        watch = started;
        var _ = started.whenCompleteAsync(
                (found, failure) -> {
                    if (started.equals(watch)) {
                        watch = null;
                        due = true;
                        onDue.run();
                    }
                },
                client.loop());
    }

    /** Notes that the client has decided on a message. */
    void decided(boolean inTransaction) {
        due = inTransaction && (due || !transacted);
        transacted = inTransaction;
        if (!inTransaction) {
            cancel();
        }
    }

    /** Notes that the client drains its link. */
    void drain() {
        due = true;
    }

    /** Notes that messages were read. */
    void found(boolean draining) {
        due = due || transacted || draining;
        if (watch != null) {
            watch(); // the new watch includes the groups of these messages
        }
    }

    /** Notes that the consumer starts to read followers, or holds no group. */
    void clear() {
        due = false;
        cancel();
    }

    void cancel() {
        if (watch != null) {
            watch.cancel(false);
            watch = null;
        }
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
