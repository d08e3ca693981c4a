package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.amqp.link.Loop;
import io.ngrid.api.NGridException;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.engine.Attachments;
import org.apache.qpid.protonj2.engine.Sender;
import org.jspecify.annotations.Nullable;

/**
 * Answers the drains of an idle consumer from the replica, after a leader read that all such consumers share. A JMS client drains its link
 * whenever a {@code receive} times out. The consumer's waiting read can continue meanwhile, and so keeps its place among the queue's
 * waiters. Use it only on the connection's loop.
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
    private boolean hasTurn;

    /** The queue's last receipt when it had no leased element. It saves idle consumers a search through the reports of all nodes. */
    private long idleReceipt = -1;

    IdleDrain(Loop loop, NodeAccess grid, Feed feed, Sender link, Runnable onCaughtUp) {
        this.session = link.getSession().getAttachments();
        this.loop = loop;
        this.grid = grid;
        this.feed = feed;
        this.onCaughtUp = onCaughtUp;
    }

    /**
     * Notes a flow of the client.
     *
     * @param hasTurn whether the consumer holds nothing, and has a waiting read that should outlast this drain
     */
    void flowed(boolean draining, boolean hasTurn) {
        this.hasTurn = hasTurn;
        Long drainedNanos = session.get(DRAINED_NANOS);
        boolean isIdle = draining
                && (wasEmpty || hasTurn)
                && !feed.isBrowsing()
                && (drainedNanos == null || loop.nanoTime() - drainedNanos >= MIN_PAUSE.toNanos());
        caughtUp = isIdle ? grid.sharedCatchUp() : null;
        if (caughtUp != null) {
            var _ = caughtUp.whenComplete((node, failure) -> onCaughtUp.run());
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
        GatewayNode node = current();
        return node != null && node.readyCount(feed.name()) == 0;
    }

    /**
     * Like {@link #findsNothing}, while the waiting read is in flight. Any leased element could be on its way to that read. They are
     * looked up last, so that an element cannot escape both lookups by being leased between them.
     */
    boolean findsNothingWhileWaiting() {
        GatewayNode node = current();
        if (!hasTurn || node == null || !findsNothing()) {
            return false;
        }
        long receipt = node.lastReceipt(feed.name());
        if (receipt != idleReceipt && isConsumed(node)) {
            return false;
        }
        idleReceipt = receipt;
        return true;
    }

    private boolean isConsumed(GatewayNode node) {
        try {
            return node.isConsumed(feed.name());
        } catch (NGridException closed) {
            return true; // an ordinary read waits for the next node
        }
    }

    private @Nullable GatewayNode current() {
        return caughtUp != null && caughtUp.isDone() && !caughtUp.isCompletedExceptionally() ? caughtUp.join() : null;
    }
}
