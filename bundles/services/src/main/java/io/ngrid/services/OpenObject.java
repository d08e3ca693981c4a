package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.BundleWrites;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleReference;

/**
 * One bundle's view of a queue, topic, subscription or map, opened on the current node.
 *
 * @param <S> the type of the settings
 */
final class OpenObject<S> implements CallTarget {
    /** A call that waits for a codec notices within this time that an operator has corrected its name. */
    private static final long RECHECK_NANOS = 250_000_000;

    private record Opened<S>(
            NGridNode node, GridObject.Effective<S> agreed, Object object, List<ServiceCodec> serviceCodecs) {}

    /** A queue that is opened with the codec of its topic. */
    private record Subscription<S>(OpenObject<S> topic, String queue) {}

    private final GridObject<S> grid;
    private final ClientBundle client;
    private final CodecRegistry services;
    private final @Nullable Subscription<S> subscription;
    private volatile @Nullable Opened<S> opened;
    private volatile GridObject.@Nullable Effective<S> lastValid;

    OpenObject(GridObject<S> grid, ClientBundle client, CodecRegistry services) {
        this(grid, client, services, null);
    }

    private OpenObject(
            GridObject<S> grid, ClientBundle client, CodecRegistry services, @Nullable Subscription<S> subscription) {
        this.subscription = subscription;
        this.services = services;
        this.grid = grid;
        this.client = client;
    }

    /** Returns the same bundle's view of a subscription of this topic. */
    OpenObject<S> subscription(String queue) {
        OpenObject<S> created = new OpenObject<>(grid, client, services, new Subscription<>(this, queue));
        created.lastValid = lastValid;
        return created;
    }

    boolean isSubscriptionOf(OpenObject<?> topic) {
        return subscription != null && subscription.topic() == topic;
    }

    /** Lets a node renew a temporary queue on behalf of the bundle. The result is not for its elements. */
    TemporaryQueue<?> resumeTemporary(NGridNode node, String queue) {
        return forClient(node).resumeTemporaryQueue(queue, Codecs.bytes());
    }

    private NGridNode forClient(NGridNode node) {
        return node instanceof BundleAware aware ? aware.forBundle(client.bundle()) : node;
    }

    @Override
    public Object resolve(NGridNode node) {
        return open(node).object();
    }

    @Override
    public List<Codec<?>> awaitCodecs(NGridNode node, long deadlineNanos) throws InterruptedException {
        List<ServiceCodec> needed = open(node).serviceCodecs();
        if (needed.isEmpty()) {
            return List.of();
        }
        List<Codec<?>> codecs = new ArrayList<>();
        while (codecs.size() < needed.size()) {
            long recheck = System.nanoTime() + RECHECK_NANOS;
            boolean last = deadlineNanos - recheck <= 0;
            try {
                codecs.add(needed.get(codecs.size()).await(last ? deadlineNanos : recheck));
            } catch (NotExecutedException e) {
                if (last || System.nanoTime() - recheck < 0) { // an early failure means that this bundle is stopping
                    throw e;
                }
                codecs.clear();
                needed = open(node).serviceCodecs();
            }
        }
        return codecs;
    }

    private Opened<S> open(NGridNode node) {
        GridObject.Effective<S> agreed = effective();
        Opened<S> current = opened;
        if (current != null && current.node() == node && current.agreed() == agreed) {
            return current;
        }
        List<ServiceCodec> serviceCodecs = new ArrayList<>();
        ObjectKind.CodecSource codecs = (name, classes, forKeys) -> {
            Codec<?> plain = client.codec(name, classes, services);
            Codec<?> codec = forKeys ? plain.forKeys() : plain;
            if (codec instanceof ServiceCodec service) {
                serviceCodecs.add(service);
            }
            return codec;
        };
        Object object = subscription == null
                ? grid.kind().open(forClient(node), agreed.settings(), agreed.file(), codecs)
                : forClient(node).queue(name(), grid.kind().codec(0, agreed.settings(), agreed.file(), codecs));
        lastValid = agreed;
        Opened<S> created = new Opened<>(node, agreed, object, serviceCodecs);
        opened = created;
        return created;
    }

    /** A consumer of a temporary queue ends at a {@link ConfigurationException}, which an error in a file must not cause. */
    private GridObject.Effective<S> effective() {
        try {
            return grid.effective();
        } catch (ConfigurationException e) {
            GridObject.Effective<S> last = lastValid;
            if (last == null || !Names.isTemporary(name())) {
                throw e;
            }
            return last;
        }
    }

    @Override
    public String name() {
        return subscription == null ? grid.name() : subscription.queue();
    }

    @Override
    public boolean refreshFrom(NGridNode node) {
        return grid.refreshFrom(node);
    }

    /** The cluster does not remember that a deleted queue was a subscription, and advises creating a plain queue. */
    @Override
    public ConfigurationException explain(ConfigurationException rejection) {
        if (subscription == null || !ObjectKind.isDeletion(name(), rejection)) {
            return rejection;
        }
        return new ConfigurationException(
                "queue " + name() + " was deleted; create it again with ngrid:topic-subscribe " + grid.name() + " "
                        + name().substring(grid.name().length() + 1) + ", or stop referring to it");
    }

    boolean isUsedBy(Bundle bundle) {
        return client.loader() instanceof BundleReference owner && bundle.equals(owner.getBundle());
    }

    /** Drops the references to a stopped node, and thereby to its classes. */
    void forget(NGridNode node) {
        Opened<S> current = opened;
        if (current != null && current.node() == node) {
            opened = null;
        }
    }

    @Override
    public String toString() {
        return (subscription == null ? grid.kind().label() : "queue") + " " + name();
    }

    @Override
    public BundleWrites writes() {
        return BundleWrites.of(bundle());
    }

    @Override
    public String bundle() {
        return client.bundle();
    }
}
