package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.view.Audit;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A handle to a map for a process without a replica, which reads everything from the leader. {@link RemoteMaps} opens it. */
final class RemoteMap<K, V> extends MapHandle<K, V> {
    private final @Nullable RemoteKeyCheck check;

    /** @param check null if the key codec needs none */
    RemoteMap(
            MapSettings settings,
            Codec<K> keys,
            Codec<V> values,
            GridClient client,
            long timeoutNanos,
            Audit audit,
            UpdateTurns turns,
            @Nullable RemoteKeyCheck check) {
        ClusterCalls calls =
                new ClusterCalls(client, new CatalogAction.CreateMap(settings), timeoutNanos, keys, values);
        MapEntryCodec<K, V> payloads = new MapEntryCodec<>(
                settings.name(),
                keys,
                values,
                calls::keyLevel,
                calls::level,
                check == null ? KeyCheck.NONE : check,
                check == null ? () -> {} : () -> check.read(calls),
                () -> {});
        super(settings.name(), payloads, client, calls, turns, audit);
        this.check = check;
    }

    @Override
    MapPageIterator pages() {
        return new MapPageIterator(name, calls, (byte[]) null);
    }

    @Override
    Stream<MapPageIterator.StoredEntry> scan(byte[] prefix) {
        return PrefixScan.stream(name, prefix, calls);
    }

    @Override
    long knownBytes(byte[] key) {
        return 0;
    }

    @Override
    byte[] partKey(K key) {
        Objects.requireNonNull(key, "key");
        if (check != null && check.needsCurrentReplica() && ClusterCalls.mayWaitForCluster(client)) {
            try {
                check.read(calls);
            } catch (NoQuorumException | OutcomeUnknownException _) {
                // An outage must not prevent a part. The next one reads the page.
            }
        }
        return calls.encodeForPart(true, level -> payloads.encodeKey(key, level));
    }

    @Override
    public String toString() {
        return "SharedMap[" + name + "]";
    }
}
