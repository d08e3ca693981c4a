package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.amqp.link.Loop;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.engine.Attachments;
import org.apache.qpid.protonj2.engine.Sender;
import org.jspecify.annotations.Nullable;

/**
 * Answers the drains of an idle consumer from the replica, after a leader read that all such consumers share. A JMS client drains its link
 * whenever a {@code receive} times out. Use it only on the connection's loop.
 */
final class IdleDrain {
    /** A session that drains more often would notice the wait for the shared read, such as one that polls several consumers. */
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);

    private static final String DRAINED_NANOS = "ngrid.drained";

    private final Loop loop;
    private final NodeAccess grid;
    private final Feed feed;
    private final Attachments session;
    private final Runnable onCaughtUp;

    private @Nullable CompletableFuture<GatewayNode> caughtUp;
    private boolean wasEmpty;

    IdleDrain(Loop loop, NodeAccess grid, Feed feed, Sender link, Runnable onCaughtUp) {
        this.session = link.getSession().getAttachments();
        this.loop = loop;
        this.grid = grid;
        this.feed = feed;
        this.onCaughtUp = onCaughtUp;
    }

    /** Notes a flow of the client. */
    void flowed(boolean draining) {
        boolean isIdle = draining
                && wasEmpty
                && !feed.isBrowsing()
                && loop.nanoTime() - session.<Long>get(DRAINED_NANOS) >= MIN_PAUSE.toNanos();
        caughtUp = isIdle ? grid.sharedCatchUp() : null;
        if (caughtUp != null) {
            var unused = caughtUp.whenComplete((node, failure) -> onCaughtUp.run());
        }
    }

    /** Notes that the consumer has got a message. */
    void interrupt() {
        wasEmpty = false;
        caughtUp = null;
    }

    /** Notes the end of a drain. */
    void drained(boolean holdsNothing) {
        wasEmpty = holdsNothing;
        session.set(DRAINED_NANOS, loop.nanoTime());
        caughtUp = null;
    }

    boolean isWaiting() {
        return caughtUp != null && !caughtUp.isDone();
    }

    /** Whether the queue was empty at some time during the drain. No read of the link may be in flight. */
    boolean findsNothing() {
        return caughtUp != null
                && caughtUp.isDone()
                && !caughtUp.isCompletedExceptionally()
                && caughtUp.join().readyCount(feed.name()) == 0;
    }
}
