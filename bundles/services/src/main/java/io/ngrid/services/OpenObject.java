package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.NGridNode;
import io.ngrid.api.consumer.BundleAware;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleReference;

/**
 * One bundle's view of a queue or map, opened on the current node.
 *
 * @param <S> the type of the settings
 */
final class OpenObject<S> implements CallTarget {
    private record Opened<S>(
            NGridNode node, GridObject.Effective<S> agreed, Object object, List<ServiceCodec> serviceCodecs) {}

    private final GridObject<S> grid;
    private final ClientBundle client;
    private final CodecRegistry services;
    private volatile @Nullable Opened<S> opened;

    OpenObject(GridObject<S> grid, ClientBundle client, CodecRegistry services) {
        this.services = services;
        this.grid = grid;
        this.client = client;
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
        for (ServiceCodec codec : needed) {
            codecs.add(codec.await(deadlineNanos));
        }
        return codecs;
    }

    private Opened<S> open(NGridNode node) {
        GridObject.Effective<S> agreed = grid.effective();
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
        Object object = grid.kind()
                .open(
                        node instanceof BundleAware aware ? aware.forBundle(client.bundle()) : node,
                        agreed.settings(),
                        agreed.file(),
                        codecs);
        Opened<S> created = new Opened<>(node, agreed, object, serviceCodecs);
        opened = created;
        return created;
    }

    @Override
    public String name() {
        return grid.name();
    }

    @Override
    public boolean refreshFrom(NGridNode node) {
        return grid.refreshFrom(node);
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
        return grid.kind().label() + " " + grid.name();
    }
}
