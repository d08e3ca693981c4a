package io.ngrid.node.loop.status;

import io.ngrid.node.state.CatalogLimit;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the names of the queues, topics and maps that were created, changed or deleted, until they are taken. Thread-safe. */
public final class CatalogChanges {
    /** Null if anything may have changed. */
    private @Nullable Set<String> names = new HashSet<>();

    /** @param changed null if anything may have changed */
    public synchronized void add(@Nullable Set<String> changed) {
        if (changed == null || names == null || names.size() + changed.size() > CatalogLimit.MAX) {
            names = null;
        } else {
            names.addAll(changed);
        }
    }

    /** Returns the names since the previous call, or null if anything may have changed. */
    public synchronized @Nullable Set<String> take() {
        Set<String> taken = names == null ? null : Set.copyOf(names);
        if (names == null || !names.isEmpty()) {
            names = new HashSet<>();
        }
        return taken;
    }
}
