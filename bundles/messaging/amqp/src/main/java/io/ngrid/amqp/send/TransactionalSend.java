package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.transaction.HeldMessage;
import io.ngrid.amqp.transaction.Work;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.Names;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A message that is added when its transaction commits. */
final class TransactionalSend implements Work {
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    private final Client client;
    private final HeldMessage message;
    private final CompletableFuture<Target> target;
    private final Supplier<CompletableFuture<?>> enqueue;
    private volatile boolean omitted;

    /** @param enqueue see {@link Producers#enqueue} */
    TransactionalSend(
            Client client,
            HeldMessage message,
            CompletableFuture<Target> target,
            Supplier<CompletableFuture<?>> enqueue) {
        this.client = client;
        this.message = message;
        this.target = target;
        this.enqueue = enqueue;
    }

    @Override
    public CompletableFuture<?> prepared() {
        return target.thenCombine(enqueue.get(), (found, earlier) -> found);
    }

    @Override
    public @Nullable AtomicPart part(GatewayNode node, Map<String, String> codecs) {
        return omitted ? null : target.join().part(node, message.get(), codecs);
    }

    @Override
    public boolean isQuick(GatewayNode node) {
        return message.isInMemory() && target.join().isQuick(node);
    }

    /** A requester that has left would not have read its reply, and repeating its request cannot bring it back. */
    @Override
    public boolean omitIfObsolete(GatewayNode node) {
        if (omitted || !Names.isTemporary(target.join().destination())) {
            return false;
        }
        omitted = target.join().isMissing(node);
        return omitted;
    }

    @Override
    public CompletableFuture<?> committed() {
        client.count(omitted ? ClientGateway.Counter.MESSAGES_REJECTED : ClientGateway.Counter.MESSAGES_IN, 1);
        return DONE;
    }

    @Override
    public CompletableFuture<?> rolledBack(Cause cause) {
        return DONE;
    }
}
