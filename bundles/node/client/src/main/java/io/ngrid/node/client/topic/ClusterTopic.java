package io.ngrid.node.client.topic;

import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.List;

/**
 * A handle to a topic on a node.
 *
 * @param <E> type of the elements
 */
public final class ClusterTopic<E> extends TopicHandle<E> implements DistributedTopic<E> {
    private final NGridNode node;
    private final GridClient client;
    private final TemporaryQueues.Scope temporaries;

    public ClusterTopic(
            TopicSettings settings,
            Codec<E> codec,
            NGridNode node,
            String bundle,
            GridClient client,
            CatalogClient catalog,
            TemporaryQueues.Scope temporaries) {
        super(settings, codec, node, bundle, catalog);
        this.node = node;
        this.client = client;
        this.temporaries = temporaries;
    }

    @Override
    public TemporaryQueue<E> subscribeTemporarily(HeaderFilter filter, long capacityBytes) {
        DeliverySettings source = source(filter).withCapacityBytes(capacityBytes);
        ensureCreated();
        return temporaries.create(source, codec);
    }

    @Override
    public List<QueueSettings> subscriptions() {
        GridState state = client.state();
        if (state == null) { // a node that has dropped its state still knows its queues
            return node.queues().stream()
                    .filter(queue -> name.equals(queue.deliveries().topic()))
                    .toList();
        }
        return state.subscriptionsOf(Names.ofTopic(name)).stream()
                .map(ReadOnlyQueue::settings)
                .toList();
    }

    @Override
    public String toString() {
        return "DistributedTopic[" + name + "]";
    }
}
