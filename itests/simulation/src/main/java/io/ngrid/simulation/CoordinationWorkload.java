package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.view.Schedules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Drives counters, held entries with their listeners, and a schedule, on all nodes. */
final class CoordinationWorkload {
    private static final long MILLI = 1_000_000;
    private static final long LIMIT_NANOS = 30 * SimulatedCluster.SECOND;
    private static final List<Action> CREATIONS = List.of(
            new CatalogAction.CreateMap(MapSettings.of(CounterWorkload.MAP, "string", "string")),
            new CatalogAction.CreateMap(MapSettings.of(HeldEntryMonitor.MAP, "string", "string")),
            new CatalogAction.CreateMap(MapSettings.of(Schedules.MAP, "string", "bytes")),
            new CatalogAction.CreateQueue(
                    new QueueSettings(ScheduleMonitor.QUEUE, "bytes", List.of(), 2, FullPolicy.DROP_OLDEST)));

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final CoordinationCalls calls;
    private final CounterWorkload counters;
    private final HeldEntryWorkload heldEntries;
    private final ScheduleWorkload schedule;
    private final Map<SimulatedNode, EventCheckingListener> listeners = new HashMap<>();
    private boolean stopped;

    CoordinationWorkload(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.random = new SplittableRandom(plan.seed() * 31 + 12);
        this.calls = new CoordinationCalls(cluster, plan);
        this.counters = new CounterWorkload(cluster.monitor(), calls, random.split());
        this.heldEntries = new HeldEntryWorkload(cluster, plan, calls, random.split());
        this.schedule = new ScheduleWorkload(cluster, calls, random.split());
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(160) * MILLI, () -> {
            if (!stopped) {
                heldEntries.tick();
                act(anyNode());
                start();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    int pending() {
        return calls.pending() + heldEntries.pending();
    }

    private SimulatedNode anyNode() {
        return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    }

    private void act(SimulatedNode node) {
        if (prepare(node)) {
            counters.act(node);
            heldEntries.act(node);
            schedule.actWithFaults(node);
        }
        if (node.isUp() && !node.isPaused() && random.nextBoolean()) {
            listeners
                    .computeIfAbsent(node, absent -> new EventCheckingListener(cluster.monitor(), calls, node))
                    .listen();
        }
    }

    /** Creates the missing maps and queue, and returns whether the node can use them already. */
    private boolean prepare(SimulatedNode node) {
        if (!node.isUp() || node.isPaused() || !node.hasServedLevel()) {
            return false;
        }
        List<Action> missing = CREATIONS.stream()
                .filter(creation -> !node.client().hasCreated(creation))
                .toList();
        missing.forEach(creation -> calls.write(node, creation));
        return missing.isEmpty();
    }

    void checkWithoutFaults() {
        InvariantMonitor monitor = cluster.monitor();
        heldEntries.checkWithoutFaults(LIMIT_NANOS);
        monitor.require(
                cluster.time().tryRunUntil(monitor.heldEntries::isEmpty, LIMIT_NANOS),
                "[Q52]",
                () -> "held entries outlive their renewals");
        monitor.require(scheduleContinues(), "[Q53]", () -> "the schedule does not continue after the faults");
        counters.checkStored();
        monitor.check();
    }

    private boolean scheduleContinues() {
        long fromMillis = schedule.correctMillis();
        long end = cluster.time().now() + LIMIT_NANOS;
        while (cluster.time().now() < end) {
            SimulatedNode node = anyNode();
            if (prepare(node)) {
                schedule.actWithoutFaults(node);
            }
            cluster.time().runFor(100 * MILLI);
            if (cluster.monitor().schedule.offeredBetween(fromMillis, schedule.correctMillis()) >= 2) {
                cluster.monitor().reached(CoordinationCase.SCHEDULE_CONTINUED);
                return true;
            }
        }
        return false;
    }
}
