package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.api.consumer.BundleAware;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleReference;

/**
 * One bundle's view of a queue or map, opened on the current node.
 *
 * @param <S> the type of the settings
 */
final class OpenObject<S> implements CallTarget {
    private record Opened<S>(NGridNode node, GridObject.Effective<S> agreed, Object object) {}

    private final GridObject<S> grid;
    private final ClientBundle client;
    private volatile @Nullable Opened<S> opened;

    OpenObject(GridObject<S> grid, ClientBundle client) {
        this.grid = grid;
        this.client = client;
    }

    @Override
    public Object resolve(NGridNode node) {
        GridObject.Effective<S> agreed = grid.effective();
        Opened<S> current = opened;
        if (current != null && current.node() == node && current.agreed() == agreed) {
            return current.object();
        }
        Object object = grid.kind()
                .open(
                        node instanceof BundleAware aware ? aware.forBundle(client.bundle()) : node,
                        agreed.settings(),
                        agreed.file(),
                        client);
        opened = new Opened<>(node, agreed, object);
        return object;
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
