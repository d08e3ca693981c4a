package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.qpid.protonj2.engine.Link;
import org.jspecify.annotations.Nullable;

/** One link, with what has been acquired for it. Thread-safe. No method blocks. */
final class Attach {
    final AcquiredResources resources;

    /** The permanent destination to which the link sends, if any. Only on the loop. */
    @Nullable
    Target target;

    private final Client client;
    private final Link<?> link;
    private final List<Runnable> checks = new CopyOnWriteArrayList<>();

    Attach(Grid grid, Client client, Link<?> link) {
        this.resources = new AcquiredResources(grid);
        this.client = client;
        this.link = link;
    }

    /** Runs a check of permissions now, and again whenever they change. It throws a {@link Refusal}. */
    void require(Runnable check) {
        checks.add(check);
        check.run();
    }

    /** Ends the link if it has lost a permission. */
    void recheck() {
        try {
            checks.forEach(Runnable::run);
        } catch (Refusal lost) {
            refuse(lost);
        }
    }

    /** Ends the link, unless it has ended. */
    void refuse(Refusal reason) {
        whileAttached(() -> client.refuse(link, reason));
    }

    /** Ends the link if a check of its destination fails with a {@link Refusal}. */
    void refuseIfGone(CompletableFuture<?> verified) {
        var _ = verified.whenComplete((settings, failure) -> {
            if (failure != null && Grid.cause(failure) instanceof Refusal reason) {
                refuse(reason);
            }
        });
    }

    /** Ends the connection, unless the link has ended. */
    void abort(Refusal reason) {
        whileAttached(() -> client.abort(reason));
    }

    private void whileAttached(Runnable task) {
        client.loop().execute(() -> {
            if (!resources.isReleased()) {
                task.run();
            }
        });
    }
}
