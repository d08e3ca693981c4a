package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.transaction.Work;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.NGridNode;
import java.util.concurrent.CompletableFuture;

/** A message that is added when its transaction commits. */
record TransactionalSend(Client client, Message message, CompletableFuture<Target> target) implements Work {
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    @Override
    public CompletableFuture<?> prepared() {
        return target;
    }

    @Override
    public AtomicPart part(NGridNode node) {
        return target.join().part(node, message);
    }

    @Override
    public CompletableFuture<?> committed() {
        client.count(ClientGateway.Counter.MESSAGES_IN, 1);
        return DONE;
    }

    @Override
    public CompletableFuture<?> rolledBack() {
        return DONE;
    }
}
