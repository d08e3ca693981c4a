package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.transaction.Step;
import io.ngrid.amqp.transaction.Work;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A client's decision that takes effect when its transaction commits. An acceptance is a part of the atomic step, and any
 * other outcome follows it.
 *
 * @param confirm tells a client that has not settled the delivery what has become of it
 * @param retain leaves the delivery with its client after a rollback, and returns whether that was possible
 */
record TransactionalOutcome(
        Feed feed,
        Leases leases,
        OutcomeHandler outcomes,
        Lease lease,
        Outcome outcome,
        Consumer<Settler.Result> confirm,
        BooleanSupplier retain)
        implements Work {
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    @Override
    public CompletableFuture<?> prepared() {
        return lease.stale && outcome instanceof Accepted
                ? CompletableFuture.failedFuture(Step.stale(new StaleDeliveryException("its lease has ended")))
                : DONE;
    }

    @Override
    public @Nullable AtomicPart part(GatewayNode node, Map<String, String> codecs) {
        return outcome instanceof Accepted
                ? feed.queue(node).resume(lease.delivery).acking()
                : null;
    }

    @Override
    public CompletableFuture<?> committed() {
        if (!(outcome instanceof Accepted)) {
            return outcomes.apply(lease, outcome).thenAccept(confirm);
        }
        leases.remove(lease);
        confirm.accept(Settler.Result.APPLIED);
        return DONE;
    }

    @Override
    public CompletableFuture<?> rolledBack(Cause cause) {
        if (retain.getAsBoolean()) {
            return DONE;
        }
        confirm.accept(Settler.Result.STALE);
        return outcomes.rollBack(lease, cause);
    }
}
