package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Codec;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/** The ownership of a temporary queue, which moves to each new node of the server. Thread-safe. */
final class OwnedTemporary {
    private final Grid grid;
    private final String name;
    private final Codec<byte[]> codec;
    private final CompletableFuture<@Nullable Void> loss = new CompletableFuture<>();
    private volatile Runnable stopFollowing = () -> {};
    private volatile Runnable onMissed = () -> {};
    private volatile boolean ended;

    // Guarded by this, which is held while waiting for the cluster.
    private GatewayNode node;
    private TemporaryQueue<byte[]> queue;

    private OwnedTemporary(Grid grid, GatewayNode node, TemporaryQueue<byte[]> queue, String codec) {
        this.grid = grid;
        this.node = node;
        this.queue = queue;
        this.name = queue.queue().name();
        this.codec = new RawCodec(codec);
    }

    static OwnedTemporary of(Grid grid, GatewayNode node, TemporaryQueue<byte[]> queue, String codec) {
        OwnedTemporary owned = new OwnedTemporary(grid, node, queue, codec);
        owned.watch(queue);
        owned.stopFollowing = grid.onNode(owned::follow);
        if (!node.equals(grid.node())) {
            owned.follow();
        }
        return owned;
    }

    /** Only the end of the connection makes a client create its temporary destinations and subscriptions again. */
    static Refusal lost(String subject) {
        return new Refusal(
                ConnectionError.CONNECTION_FORCED,
                subject + " has ended, and its messages are lost: it was deleted, or this node could not renew it for "
                        + TemporaryQueue.LEASE.toSeconds() + " s. Connect again.");
    }

    String name() {
        return name;
    }

    /** Runs a task, on any thread, if the queue disappears before {@link #end}. */
    void onLost(Runnable task) {
        var _ = loss.thenRun(task);
    }

    /** Sets the task that runs, on any thread, after the queue has discarded elements. */
    void onMissed(Runnable task) {
        onMissed = task;
    }

    private void watch(TemporaryQueue<byte[]> watched) {
        watched.onMissed(() -> {
            onMissed.run();
            if (!watched.isOpen() && !ended) {
                loss.complete(null);
            }
        });
    }

    private void follow() {
        var _ = grid.idempotent(this::moveUnlessEnded).exceptionally(failure -> loss.complete(null));
    }

    private synchronized boolean moveUnlessEnded(GatewayNode current) {
        if (!ended) {
            moveTo(current);
        }
        return true;
    }

    private synchronized void moveTo(GatewayNode current) {
        if (!current.equals(node)) {
            TemporaryQueue<byte[]> resumed = current.resumeTemporaryQueue(name, codec);
            queue.abandon();
            queue = resumed;
            node = current;
            watch(resumed);
        }
    }

    /** Ends the ownership. A queue that is not deleted remains for its other owners. */
    CompletableFuture<?> end(boolean delete) {
        ended = true;
        stopFollowing.run();
        return grid.idempotent(current -> end(current, delete));
    }

    private synchronized boolean end(GatewayNode current, boolean delete) {
        if (delete) {
            moveTo(current);
            queue.close();
        } else {
            queue.abandon();
        }
        return true;
    }
}
