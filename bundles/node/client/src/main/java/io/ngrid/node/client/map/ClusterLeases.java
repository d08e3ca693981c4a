package io.ngrid.node.client.map;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.spi.Configuration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the operations on held entries to actions [Q52] [Q55]. Thread-safe. */
public final class ClusterLeases implements EntryLeases {
    private final GridClient client;
    private final long timeoutNanos;
    private final Supplier<String> joinedCluster;
    private final BooleanSupplier serving;

    /** @param joinedCluster the ID in the node's status, which is known before the node has applied any entry */
    public ClusterLeases(
            GridClient client, long timeoutNanos, Supplier<String> joinedCluster, BooleanSupplier serving) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.joinedCluster = joinedCluster;
        this.serving = serving;
    }

    @Override
    public boolean canServe() {
        return serving.getAsBoolean();
    }

    @Override
    public String clusterId() {
        GridState state = client.state();
        Configuration applied = state == null ? null : state.configuration();
        return applied == null ? joinedCluster.get() : applied.cluster().toString();
    }

    @Override
    public String awaitClusterId() {
        if (clusterId().isEmpty()) {
            ClusterCalls.catchUp(client, timeoutNanos);
        }
        return clusterId();
    }

    @Override
    public long put(String map, Lease lease, byte[] value, Owner owner) {
        return version(lease, ClusterCalls.write(client, hold(map, lease, value, owner), timeoutNanos));
    }

    @Override
    public CompletableFuture<Long> putAsync(String map, Lease lease, byte[] value, Owner owner) {
        return ClusterCalls.writeInternal(
                client, hold(map, lease, value, owner), timeoutNanos, response -> version(lease, response));
    }

    private static Action hold(String map, Lease lease, byte[] value, Owner owner) {
        MapAction.Condition condition = lease.version() == ANY_VERSION
                ? MapAction.Condition.ALWAYS
                : lease.version() == ABSENT ? MapAction.Condition.ABSENT : MapAction.Condition.VERSION;
        MapAction.Put put = new MapAction.Put(map, lease.key(), value, condition, Math.max(0, lease.version()));
        return new OwnerAction.Hold(put, owner);
    }

    private static long version(Lease expected, GridClient.WriteResult response) {
        return expected.version() != ANY_VERSION && response.isUnknownName()
                ? 0
                : Failures.expect(Result.Count.class, response).value();
    }

    @Override
    public CompletableFuture<List<Integer>> renewOwners(String map, List<Renewal> renewals) {
        int entries = renewals.stream().mapToInt(each -> each.entries().size()).sum();
        long nanos = renewals.stream().mapToLong(Renewal::nanos).reduce(timeoutNanos, Math::max);
        return client.renew(new OwnerAction.Renew(map, renewals), nanos)
                .thenApply(response -> response.isUnknownName()
                        ? IntStream.range(0, entries).boxed().toList()
                        : Failures.expect(Result.Touched.class, response).missed());
    }

    @Override
    public CompletableFuture<?> release(String map, UUID owner) {
        return ClusterCalls.writeInternal(client, new OwnerAction.Release(map, owner), timeoutNanos, response -> true);
    }

    @Override
    public CompletableFuture<?> remove(String map, Lease lease) {
        return ClusterCalls.writeInternal(
                client, new MapAction.Remove(map, lease.key(), lease.version()), timeoutNanos, response -> true);
    }

    @Override
    public boolean isGone(String map, Lease lease) {
        GridState state = client.state();
        if (state == null || state.appliedIndex() < lease.version()) {
            return false;
        }
        StoredValue stored = state.value(map, lease.key());
        return stored == null || stored.version() != lease.version();
    }

    @Override
    public @Nullable Stored find(String map, Lease lease) {
        GridState state = client.state();
        MapState found = state == null || state.appliedIndex() < lease.version() ? null : state.map(map);
        if (found == null) {
            return null;
        }
        ByteKey key = new ByteKey(lease.key());
        StoredValue stored = found.entries().get(key);
        return new Stored(
                found.settings().keyCodec() + "/" + found.settings().valueCodec(),
                stored == null ? ABSENT : stored.version(),
                stored == null ? new byte[0] : stored.value(),
                found.owners().byKey().get(key));
    }
}
