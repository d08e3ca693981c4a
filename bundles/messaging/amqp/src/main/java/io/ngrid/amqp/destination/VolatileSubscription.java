package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Messages;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One link's share of a subscription that exists only while it has consumers. No method blocks. */
final class VolatileSubscription {
    private final Grid grid;
    private final AcquiredResources resources;
    private final String topic;
    private final String codec;
    private final HeaderFilter filter;
    private final long capacityBytes;

    // Guarded by this.
    private @Nullable OwnedTemporary owned;
    private @Nullable Boolean endedAsLast;

    VolatileSubscription(
            Grid grid, AcquiredResources resources, QueueSettings source, Selector selector, long capacityBytes) {
        this.capacityBytes = capacityBytes;
        this.grid = grid;
        this.resources = resources;
        if (TemporaryTopics.isMarker(source)) {
            topic = TemporaryTopics.CARRIER;
            codec = Messages.AMQP;
            filter = TemporaryTopics.filter(source.name());
        } else {
            topic = Names.unqualified(source.name());
            codec = source.codec();
            filter = selector.isAll() ? HeaderFilter.ALL : HeaderFilter.selector(selector.text());
        }
    }

    /** Creates a subscription for this link alone. */
    CompletableFuture<OwnedTemporary> open() {
        resources.add(end -> end(true));
        return resources.step(this::create);
    }

    /** Creates or joins a subscription of which every link is an owner. The last one to leave deletes it. */
    CompletableFuture<OwnedTemporary> share(Claim claim, Supplier<Refusal> inUse) {
        resources.add(end -> claim.release().exceptionally(failure -> false).thenCompose(this::end));
        return claim.acquire(resources, node -> create(node).name(), inUse)
                .thenCompose(name -> resources.step(node -> join(node, name)));
    }

    private OwnedTemporary create(GatewayNode node) {
        OwnedTemporary existing = current();
        return existing != null
                ? existing
                : own(node, node.topic(topic, new RawCodec(codec)).subscribeTemporarily(filter, capacityBytes));
    }

    private OwnedTemporary join(GatewayNode node, String name) {
        OwnedTemporary existing = current();
        return existing != null && existing.name().equals(name)
                ? existing
                : own(node, node.resumeTemporaryQueue(name, new RawCodec(codec)));
    }

    private synchronized @Nullable OwnedTemporary current() {
        return owned;
    }

    private synchronized OwnedTemporary own(GatewayNode node, TemporaryQueue<byte[]> queue) {
        if (owned != null) {
            var _ = owned.end(true); // Another server created the shared subscription while this one was cut off.
        }
        OwnedTemporary next = OwnedTemporary.of(grid, node, queue, codec);
        owned = next;
        if (endedAsLast != null) {
            var _ = next.end(endedAsLast);
        }
        return next;
    }

    private synchronized CompletableFuture<?> end(boolean last) {
        endedAsLast = last;
        return owned == null ? CompletableFuture.completedFuture(last) : owned.end(last);
    }
}
