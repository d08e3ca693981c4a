package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientLink;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.GatewayNode;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * Serves links without a node. It accepts each message and sends without end. A link's name selects other behaviour:
 * see {@link #serve}.
 */
final class ScriptedBackend implements Backend {
    static final int CREDIT = 100;

    /** What the handlers have seen, in order. */
    final List<String> events = new CopyOnWriteArrayList<>();

    final List<WeakReference<Link<?>>> links = new CopyOnWriteArrayList<>();

    /** Links whose names begin with {@code slow} finish closing only when this completes. */
    final CompletableFuture<Void> slowClose = new CompletableFuture<>();

    /** The link {@code hold} keeps its messages in the budget until this completes. */
    final CompletableFuture<Void> hold = new CompletableFuture<>();

    final CompletableFuture<Void> claim = new CompletableFuture<>();

    /** Counts how often a sender had to wait for its client. */
    final AtomicInteger stalls = new AtomicInteger();

    /** The node whose relay serves {@code ngrid-client}. */
    volatile @Nullable GatewayNode node;

    volatile boolean canServe = true;

    @Override
    public void bind(NGridNode node) {}

    @Override
    public void unbind(NGridNode node) {}

    @Override
    public @Nullable GatewayNode node() {
        return node;
    }

    @Override
    public boolean canServe() {
        return canServe;
    }

    @Override
    public void close() {}

    @Override
    public Service open(Client client) {
        client.onClose(end -> {
            events.add("cleanup " + end);
            return CompletableFuture.completedFuture(null);
        });
        return new Service() {
            @Override
            public CompletionStage<?> claim(String containerId) {
                events.add("claim " + containerId);
                return claim;
            }

            @Override
            public LinkHandler attach(Sender link) {
                link.creditStateUpdateHandler(client.guarded(link, updated -> send(client, link)));
                return serve(client, link);
            }

            @Override
            public LinkHandler attach(Receiver link) {
                client.onMessage(link, (delivery, bytes) -> received(client, delivery, bytes));
                LinkHandler handler = serve(client, link);
                if (link.isLocallyOpen() && !link.getName().equals("no-credit")) {
                    link.addCredit(CREDIT);
                }
                return handler;
            }
        };
    }

    private LinkHandler serve(Client client, Link<?> link) {
        String name = link.getName();
        events.add("attach " + name);
        links.add(new WeakReference<>(link));
        switch (name) {
            case "fail-attach" -> throw new IllegalStateException("broken attach");
            case "refused" -> client.refuse(link, new Refusal(AmqpError.NOT_FOUND, "no such thing"));
            case "pending" -> {}
            default ->
                link.setSource(link.getRemoteSource()).setTarget(new Target()).open();
        }
        if (name.equals("fail-task")) {
            client.loop(link).execute(() -> fail("broken task"));
        } else if (name.equals("fail-connection")) {
            client.loop().execute(() -> fail("broken connection"));
        }
        return new LinkHandler() {
            @Override
            public CompletionStage<?> close(End end) {
                events.add("close " + name + " " + end);
                if (name.equals("fail-close")) {
                    throw new Refusal(AmqpError.RESOURCE_LOCKED, "still in use");
                }
                return name.startsWith("slow") ? slowClose : CompletableFuture.completedFuture(null);
            }

            @Override
            public ClientLink describe() {
                return ClientLink.of(ClientLink.Role.PRODUCER, name);
            }
        };
    }

    private static void fail(String message) {
        throw new IllegalStateException(message);
    }

    private void received(Client client, IncomingDelivery delivery, byte[] bytes) {
        String name = delivery.getLink().getName();
        if (name.equals("fail-message")) {
            fail("broken message");
        }
        if (name.equals("hold")) {
            client.budget().add(bytes.length);
            var _ = hold.thenRunAsync(() -> client.budget().release(bytes.length), client.loop());
        }
        events.add("message " + bytes.length);
        if (!name.equals("unsettled")) {
            delivery.disposition(Accepted.getInstance(), true);
        }
    }

    private void send(Client client, Sender link) {
        while (link.isSendable() && link.getCredit() > 0) {
            if (!client.isWritable()) {
                stalls.incrementAndGet();
                client.onWritable(() -> send(client, link));
                return;
            }
            ProtonBuffer message = ProtonBufferAllocator.defaultAllocator().copy(new byte[10_000]);
            OutgoingDelivery delivery = link.next().setTag(new byte[1]);
            if (!link.getName().equals("unsettled")) {
                delivery.settle();
            }
            delivery.writeBytes(message);
        }
    }
}
