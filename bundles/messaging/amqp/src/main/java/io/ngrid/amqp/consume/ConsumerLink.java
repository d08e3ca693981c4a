package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.transaction.Transactions;
import io.ngrid.api.ClientLink;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** A link on which a client consumes or browses. */
public final class ConsumerLink implements LinkHandler {
    private final Client client;
    private final Destinations destinations;
    private final Sender link;

    /** Null until the link is open. */
    private @Nullable OpenConsumer consumer;

    private boolean closed;

    private ConsumerLink(Client client, Destinations destinations, Sender link) {
        this.client = client;
        this.destinations = destinations;
        this.link = link;
    }

    /** Begins to open or refuse a link. Call it on the connection's loop. */
    public static LinkHandler open(
            Client client, Grid grid, Destinations destinations, Transactions transactions, Sender link) {
        ConsumerLink handler = new ConsumerLink(client, destinations, link);
        var _ = destinations
                .source(link)
                .whenComplete((feed, failure) -> client.loop(link).execute(() -> {
                    if (handler.closed || !client.isOpen()) {
                        return;
                    }
                    if (failure != null) {
                        throw Refusal.of(failure);
                    }
                    handler.consumer = new OpenConsumer(client, grid, transactions, link, feed).open();
                }));
        return handler;
    }

    @Override
    public CompletionStage<?> close(End end) {
        closed = true;
        OpenConsumer ending = consumer;
        if (ending == null) {
            return destinations.release(link, end);
        }
        // A client that reports an error may have failed while it was processing its messages.
        return ending.close(link.getRemoteCondition() == null ? end : End.LOST)
                .thenComposeAsync(_ -> release(ending.released(), end), client.loop());
    }

    /** An open transaction can still acknowledge messages, so their subscription must not be deleted before it ends. */
    private CompletableFuture<Boolean> release(CompletableFuture<?> leasesEnded, End end) {
        Source source = link.getSource();
        boolean remains = end != End.CLOSED && source != null && source.getExpiryPolicy() == TerminusExpiryPolicy.NEVER;
        if (leasesEnded.isDone() || remains) {
            return destinations.release(link, end).thenApply(_ -> true);
        }
        var _ = leasesEnded.thenComposeAsync(_ -> destinations.release(link, end), client.loop());
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public @Nullable ClientLink describe() {
        return consumer == null ? null : consumer.describe();
    }
}
