package io.ngrid.node.client.map;

import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Converts the operations on held entries to actions [Q52]. Thread-safe. */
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
    public long put(String map, Lease lease, byte[] value) {
        boolean first = lease.version() == ANY_VERSION;
        if (first) {
            Failures.requireLevel(client, client.level(), FeatureLevel.COORDINATION, "held entries");
        }
        MapAction.Put put = new MapAction.Put(
                map,
                lease.key(),
                value,
                first ? MapAction.Condition.ALWAYS : MapAction.Condition.VERSION,
                lease.version());
        GridClient.WriteResult response =
                ClusterCalls.write(client, new MapAction.Hold(put, lease.nanos()), timeoutNanos);
        return !first && response.isUnknownName()
                ? 0
                : Failures.expect(Result.Count.class, response).value();
    }

    @Override
    public CompletableFuture<List<Integer>> renew(String map, List<Lease> leases) {
        long timeout = leases.stream().mapToLong(Lease::nanos).reduce(timeoutNanos, Math::max);
        return client.renew(new MapAction.Touch(map, leases), timeout)
                .thenApply(response -> response.isUnknownName()
                        ? IntStream.range(0, leases.size()).boxed().toList()
                        : Failures.expect(Result.Touched.class, response).missed());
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
}
