package io.ngrid.simulation;

import static io.ngrid.simulation.SimulatedCluster.SECOND;

import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A run in which {@link ElementDamage} hits all nodes under load, while one node at a time is absent. Nothing may be
 * lost or duplicated, no node may be degraded, and an unordered queue must keep serving [D6] [D7].
 *
 * <p>The damage consists of flipped bits, zeroed blocks, and truncated and deleted files. Twice, a node pauses, is
 * killed, or loses power during a repair. No call may fail. Strict queues and ordering keys keep their order, and so
 * does every queue while all nodes run. Afterwards, all files must pass a verification.
 */
final class DamageSimulation {

    static final long FIRST_SEED = 1_000_001;

    /** Above this seed, only every eighth run is of this kind. */
    private static final long LAST_DEDICATED_SEED = 1_100_000;

    /** A node that lacks more entries may need another snapshot. */
    private static final int ENTRIES_IN_FLIGHT = 2;

    private final long seed;
    private final SplittableRandom random;
    private final SimulatedCluster cluster;
    private final ElementDamage damage;
    private final SimulatedNode caller;
    private final List<DamagedQueue> queues = new ArrayList<>();
    private boolean damaging = true;

    private DamageSimulation(long seed, Components components, @Nullable Consumer<String> listener) {
        this.seed = seed;
        random = new SplittableRandom(seed * 0x9e3779b97f4a7c15L + 3);
        int nodes = (int) Plan.pick(random, 3, 3, 3, 5);
        cluster = new SimulatedCluster(nodes, 0, seed, Duration.ofSeconds(1), 32 << 20, components, listener);
        cluster.hasDamagedElements = true;
        cluster.limits = random.nextBoolean() ? SizeLimits.DEFAULT : new SizeLimits(128 << 10);
        cluster.template().option("storage.check.interval", random.nextBoolean() ? "off" : "2s");
        for (int i = 0; i < nodes; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = Plan.pick(random, 16 << 10, 32 << 10);
            machine.largeBodyBytes = (int) Plan.pick(random, 16, StorageOptions.NEVER);
            cluster.add(machine, 50_000, Plan.pick(random, 1, 20) * 1_000_000);
        }
        caller = cluster.node(1 + random.nextInt(nodes));
        damage = new ElementDamage(cluster, random.split());
    }

    static boolean isDamageSeed(long seed) {
        return seed >= FIRST_SEED && (seed <= LAST_DEDICATED_SEED || seed % 8 == 7);
    }

    static Simulation.Outcome run(long seed, Components components, @Nullable Consumer<String> listener) {
        DamageSimulation simulation = new DamageSimulation(seed, components, listener);
        try {
            simulation.run();
            return simulation.outcome(null);
        } catch (Violation e) {
            return simulation.outcome(e);
        }
    }

    private void run() {
        cluster.startAll();
        cluster.time().runUntil(cluster.node(cluster.nodes().size())::isLeader, 20 * SECOND);
        for (DamagedQueue.Order order : DamagedQueue.Order.values()) {
            queues.add(new DamagedQueue(cluster, caller, order, random.split()));
        }
        long epoch = epoch();
        keepDamaging();
        cluster.time().runFor(7 * SECOND);
        require(
                !queues.get(0).reordered && epoch() == epoch,
                "damage alone has reordered elements or caused an election");
        for (int round = 0; round < 2; round++) {
            loseOneNode();
        }
        damaging = false;
        queues.forEach(this::awaitProgress);
        queues.forEach(queue -> queue.producing = false);
        cluster.nodes().forEach(this::awaitIntactFiles);
        queues.forEach(queue -> queue.backlog = 0);
        for (DamagedQueue queue : queues) {
            await(() -> queue.outstanding().isEmpty(), 120, () -> queue.name + " has lost " + queue.outstanding());
        }
    }

    private void keepDamaging() {
        if (damaging) {
            damage.inflict(cluster.node(1 + random.nextInt(cluster.nodes().size())));
            cluster.time().after(0, SECOND / 2, this::keepDamaging);
        }
    }

    private void loseOneNode() {
        List<SimulatedNode> others =
                cluster.nodes().stream().filter(node -> node != caller).toList();
        SimulatedNode absent = others.get(random.nextInt(others.size()));
        switch (random.nextInt(4)) {
            case 0 -> absent.pause();
            case 1 -> absent.crash(Loss.NONE);
            default -> {
                cluster.time().tryRunUntil(() -> absent.integrity().damagedFiles() > 0, 2 * SECOND);
                absent.crashAt(1 + random.nextInt(60), Loss.RANDOM); // probably during the repair
                cluster.time().runUntil(() -> !absent.isUp(), 30 * SECOND);
            }
        }
        cluster.time().runFor(Plan.pick(random, 1, 6) * SECOND);
        awaitProgress(queues.get(0));
        absent.resume();
        cluster.startAll();

        damaging = false; // at this rate, every snapshot could meet new damage
        cluster.time().runFor(SECOND);
        await(
                () -> absent.state() != null
                        && absent.state().appliedIndex()
                                >= cluster.monitor().states.latest().appliedIndex() - ENTRIES_IN_FLIGHT,
                60,
                () -> absent + " does not catch up");
        damaging = true;
        keepDamaging();
    }

    /** A bounded queue can be full of elements that wait for their keeper. */
    private void awaitProgress(DamagedQueue queue) {
        long before = queue.consumed;
        await(
                () -> queue.consumed > before
                        || (damaging && cluster.monitor().states.latest().readyCount(queue.name) == 0),
                10,
                () -> queue.name + " delivers nothing");
    }

    /** The first verification starts the repair of the damage that no reader has found. */
    private void awaitIntactFiles(SimulatedNode node) {
        if (!verify(node).isEmpty()) {
            cluster.time().runFor(SECOND);
            await(() -> node.integrity().isIntact(), 20, () -> node + " is not repaired: " + node.integrity());
            String corrupt = verify(node);
            require(corrupt.isEmpty(), node + " reports no damage, but has " + corrupt);
        }
    }

    private String verify(SimulatedNode node) {
        return cluster.await(node.change(operations -> operations
                .verify()
                .thenApply(report -> report.files().stream()
                        .filter(file -> file.verdict() == FileCheck.Verdict.CORRUPT)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ")))));
    }

    private long epoch() {
        return cluster.monitor().states.latest().appliedEpoch();
    }

    private void await(BooleanSupplier condition, long seconds, Supplier<String> message) {
        if (!cluster.time().tryRunUntil(condition, seconds * SECOND)) {
            require(false, message.get() + "; " + cluster.states());
        }
    }

    private void require(boolean condition, String message) {
        cluster.monitor().require(condition, "[D6]", () -> message);
        cluster.monitor().check();
    }

    private Simulation.Outcome outcome(@Nullable Violation violation) {
        long consumed = queues.stream().mapToLong(queue -> queue.consumed).sum();
        return Simulation.Outcome.of(seed, cluster, damage.count, consumed, consumed, violation);
    }
}
