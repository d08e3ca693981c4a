package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;

import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Owner;
import io.ngrid.runtime.EntryLeases.Renewal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Owners compete for a few keys, and keep using their versions after they have lost them [Q52]. In some runs, a {@link HoldingApplication} on each
 * node competes with them. {@link HeldEntryMonitor} checks the effects.
 */
final class HeldEntryWorkload {
    private static final String MAP = HeldEntryMonitor.MAP;
    private static final int KEYS = 4;
    private static final int OWNERS = 3;
    private static final int RECENT_LEASES = 4;
    private static final long TICK_NANOS = SimulatedCluster.SECOND / 10;

    private final SimulatedCluster cluster;
    private final Map<SimulatedNode, HoldingApplication> applications = new LinkedHashMap<>();
    private final boolean hasHandles;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final List<Lease> leases = new ArrayList<>();
    private long values;

    HeldEntryWorkload(SimulatedCluster cluster, Plan plan, CoordinationCalls calls, SplittableRandom random) {
        this.cluster = cluster;
        this.hasHandles = plan.hasHandles();
        this.calls = calls;
        this.random = random;
    }

    int pending() {
        return applications.values().stream()
                .mapToInt(HoldingApplication::pending)
                .sum();
    }

    void tick() {
        applications.values().forEach(HoldingApplication::tick);
    }

    /** The applications have been idle since the faults ended, so their entries have lapsed or expired. */
    void checkWithoutFaults(long limitNanos) {
        applications.keySet().removeIf(node -> !node.isMember());
        List<HoldingApplication> all = List.copyOf(applications.values());
        tick();
        await(() -> all.stream().allMatch(each -> each.hasRecovered(all)), limitNanos, "are not held again");
        all.forEach(HoldingApplication::closeAll);
        await(() -> all.stream().noneMatch(HoldingApplication::hasHandles), limitNanos, "are not removed");
    }

    private void await(BooleanSupplier condition, long limitNanos, String violation) {
        long end = cluster.time().now() + limitNanos;
        while (!condition.getAsBoolean() && cluster.time().now() < end) {
            cluster.time().runFor(TICK_NANOS);
            tick();
        }
        cluster.monitor()
                .require(condition.getAsBoolean(), "[Q55]", () -> "entries " + violation + ": " + applications);
    }

    void act(SimulatedNode node) {
        if (hasHandles) {
            applications
                    .computeIfAbsent(node, absent -> new HoldingApplication(cluster, node, random.split()))
                    .act();
        }
        int kind = random.nextInt(50);
        if (leases.isEmpty() || kind < 10) {
            hold(node, anyVersion(), MapAction.Condition.ALWAYS);
        } else if (kind < 20) {
            hold(node, recent(), MapAction.Condition.VERSION);
        } else if (kind < 25) {
            Lease lease = recent();
            calls.write(node, new MapAction.Remove(MAP, lease.key(), lease.version()));
        } else if (kind < 26) {
            calls.write(node, new MapAction.ClearMap(MAP));
        } else if (kind < 30) {
            calls.write(node, new MapAction.Touch(MAP, List.of(anyVersion())));
        } else if (kind < 32) {
            calls.write(node, new OwnerAction.Release(MAP, anyOwner().id()));
        } else if (kind < 45) {
            calls.write(node, new OwnerAction.Renew(MAP, List.of(renewal(), renewal())));
        } else {
            calls.write(node, new MapAction.Touch(MAP, List.of(recent(), recent(), recent())));
        }
    }

    private void hold(SimulatedNode node, Lease lease, MapAction.Condition condition) {
        MapAction.Put put = new MapAction.Put(MAP, lease.key(), bytes("value-" + ++values), condition, lease.version());
        calls.write(
                node,
                random.nextInt(4) > 0 ? new OwnerAction.Hold(put, anyOwner()) : new MapAction.Hold(put, lease.nanos()),
                result -> {
                    if (result instanceof Result.Count version && version.value() != 0) {
                        leases.add(new Lease(lease.key(), version.value(), lease.nanos()));
                    }
                },
                () -> {});
    }

    private Owner anyOwner() {
        int number = random.nextInt(1, OWNERS + 1);
        return new Owner(new UUID(0, number), "bundle-" + number, number * SimulatedCluster.SECOND / 2);
    }

    private Renewal renewal() {
        Owner owner = anyOwner();
        return new Renewal(owner, owner.leaseNanos(), random.nextBoolean() ? List.of() : List.of(recent(), recent()));
    }

    private Lease anyVersion() {
        return new Lease(
                bytes("member-" + random.nextInt(KEYS)),
                EntryLeases.ANY_VERSION,
                random.nextLong(1, 2 * SimulatedCluster.SECOND));
    }

    private Lease recent() {
        return leases.get(leases.size() - 1 - random.nextInt(Math.min(leases.size(), RECENT_LEASES)));
    }
}
