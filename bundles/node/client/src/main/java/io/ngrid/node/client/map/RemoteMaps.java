package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.MapSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.node.client.GridClient;
import io.ngrid.spi.view.Audit;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/** Opens the maps of one client, and holds what their handles share. They never use the client's state. Thread-safe. */
public final class RemoteMaps {
    private final GridClient client;
    private final long timeoutNanos;
    private final Audit audit;
    private final LongSupplier clock;
    private final UpdateTurns turns = new UpdateTurns();

    /** By codec and map, so that a program that opens a handle for each call does not repeat the work. Guarded by this. */
    private final Map<Codec<?>, Map<String, RemoteKeyCheck>> checks = new WeakHashMap<>();

    /**
     * @param timeoutNanos the timeout of each operation
     * @param clock a monotonic clock in nanoseconds
     */
    public RemoteMaps(GridClient client, long timeoutNanos, Audit audit, LongSupplier clock) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * Creates a handle. Nothing is sent before the first operation.
     *
     * @param settings used if the map does not exist yet
     */
    public <K, V> SharedMap<K, V> open(MapSettings settings, Codec<K> keys, Codec<V> values) {
        RemoteKeyCheck check = KeyRules.applyTo(keys) ? checkOf(settings.name(), keys) : null;
        return new RemoteMap<>(settings, keys, values, client, timeoutNanos, audit, turns, check);
    }

    private synchronized RemoteKeyCheck checkOf(String map, Codec<?> keys) {
        return checks.computeIfAbsent(keys, _ -> new HashMap<>())
                .computeIfAbsent(map, _ -> new RemoteKeyCheck(map, client, timeoutNanos, clock));
    }
}
