package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Messages;
import io.ngrid.amqp.settings.AmqpSettings;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** The temporary queues, topics and subscriptions of one connection. Thread-safe. No method blocks. */
final class Temporaries {
    private final Grid grid;
    private final Client client;
    private final AtomicInteger count = new AtomicInteger();

    /** The links that consume from each destination. */
    private final Map<String, Set<Attach>> consumers = new ConcurrentHashMap<>();

    Temporaries(Grid grid, Client client) {
        this.grid = grid;
        this.client = client;
    }

    /** Counts a temporary queue towards the connection's limit until a link ends. */
    void reserve(Attach attach) {
        int max = client.config().get(AmqpSettings.TEMPORARY_MAX);
        if (count.incrementAndGet() > max) {
            count.decrementAndGet();
            throw new Refusal(
                    AmqpError.RESOURCE_LIMIT_EXCEEDED,
                    "The connection has " + max + " temporary destinations and non-durable subscriptions, which is"
                            + " temporary.max. Delete or close one, or raise the limit.");
        }
        attach.resources.add(end -> CompletableFuture.completedFuture(count.decrementAndGet()));
    }

    /** Creates a destination that lasts as long as a link. */
    CompletableFuture<Address> create(Attach attach, boolean topic) {
        reserve(attach);
        String codec = topic ? TemporaryTopics.MARKER : Messages.AMQP;
        return attach.resources.step(node -> {
            if (topic) {
                node.catchUp();
                TemporaryTopics.createCarrier(node);
            }
            OwnedTemporary owned = OwnedTemporary.of(grid, node, node.temporaryQueue(new RawCodec(codec)), codec);
            String name = owned.name();
            Set<Attach> links = ConcurrentHashMap.newKeySet();
            consumers.put(name, links);
            owned.onLost(() -> attach.abort(OwnedTemporary.lost("The temporary destination " + name)));
            attach.resources.add(end -> {
                consumers.remove(name);
                links.forEach(link -> link.refuse(Refusals.gone(name)));
                return owned.end(true);
            });
            return new Address(name, Address.Kind.TEMPORARY);
        });
    }

    /** Lets a link consume from a destination until that is deleted. */
    void admit(Attach attach, String name) {
        Set<Attach> links = consumers.get(name);
        if (links != null) {
            links.add(attach);
            attach.resources.add(end -> CompletableFuture.completedFuture(links.remove(attach)));
        }
        if (!consumers.containsKey(name)) {
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "Only the connection that created the temporary destination " + name + " can consume from it.");
        }
    }
}
