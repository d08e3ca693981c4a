package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Injects shortages of space, descriptors and memory, from before the first start until the faults end. Checks that
 * nodes report them, and recover without a restart [D3]. {@link ShortageMonitor} checks that none degrades a node.
 *
 * <p>A shortage of space, quota, inodes, descriptors or memory is persistent or intermittent, affects one node or all,
 * and survives restarts. A full disk or exhausted descriptors must be reported within 3 s of idle time.
 */
final class Shortages {
    private enum Kind {
        /** Another program takes all free space, including any that the node frees later. */
        FILLED_DISK,
        /** No file can be opened. */
        NO_DESCRIPTORS,
        /** Only a few more files can be opened. */
        FEW_DESCRIPTORS,
        /** Some consecutive operations of any kind fail. Copy-on-write file systems need space even to overwrite or delete. */
        BURST
    }

    private static final int PERCENT_OF_RUNS = 40;

    /** Separates the random stream from those of the other faults. */
    private static final long STREAM = 0x688e8L << 32;

    private static final long HEAP_STREAM = 0x4ea9L << 32;

    /** The mutants rely on the traces of the seeds up to this one. */
    private static final long LAST_SEED_WITH_SOUND_HEAP = 1_000;

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long STEP_NANOS = 100 * MILLI;

    /** A node probes its storage every second, so it reports a shortage after at most this many steps of idle time. */
    private static final int STEPS_TO_REPORT = 30;

    /** The longest pause between two attempts to reopen, and time for a slow disk. */
    private static final long RESUME_NANOS = 6 * SECOND;

    private final SimulatedCluster cluster;
    private final BooleanSupplier suspended;
    private final SplittableRandom random;
    private final @Nullable SplittableRandom heap;
    private final Set<SimulatedNode> affected = new HashSet<>();
    private int count;
    private boolean stopped;

    /** @param suspended whether no new fault may begin */
    Shortages(SimulatedCluster cluster, long seed, BooleanSupplier suspended) {
        this.cluster = cluster;
        this.suspended = suspended;
        this.random = new SplittableRandom(seed ^ STREAM);
        this.heap = seed > LAST_SEED_WITH_SOUND_HEAP ? new SplittableRandom(seed ^ HEAP_STREAM) : null;
    }

    void start() {
        if (random.nextInt(100) < PERCENT_OF_RUNS) {
            long meanNanos = random.nextLong(SECOND / 2, 6 * SECOND);
            later(random.nextLong(random.nextBoolean() ? SECOND : 5 * SECOND), () -> next(meanNanos));
        }
        if (heap != null && heap.nextInt(100) < PERCENT_OF_RUNS) {
            planOutOfMemory(heap, heap.nextLong(SECOND / 2, 4 * SECOND));
        }
    }

    /** The application exhausts the heap of a node, once or repeatedly [D5]. */
    private void planOutOfMemory(SplittableRandom choices, long meanNanos) {
        later(choices.nextLong(2 * meanNanos), () -> {
            SimulatedNode node =
                    cluster.nodes().get(choices.nextInt(cluster.nodes().size()));
            if (!suspended.getAsBoolean()) {
                count++;
                cluster.trace().note("heap of " + node + " is about to be full");
                node.planOutOfMemory(1 + choices.nextInt(200), 1 + choices.nextInt(choices.nextBoolean() ? 1 : 8));
            }
            planOutOfMemory(choices, meanNanos);
        });
    }

    int count() {
        return count;
    }

    boolean isActive() {
        return !affected.isEmpty();
    }

    private void next(long meanNanos) {
        if (!suspended.getAsBoolean()) {
            Kind kind = random.nextBoolean() ? Kind.BURST : Kind.values()[random.nextInt(Kind.values().length)];
            long nanos = random.nextLong(STEP_NANOS, (random.nextInt(3) == 0 ? 12 : 3) * SECOND);
            List<SimulatedNode> nodes = cluster.nodes();
            List<SimulatedNode> chosen =
                    random.nextInt(4) == 0 ? nodes : List.of(nodes.get(random.nextInt(nodes.size())));
            chosen.stream().filter(affected::add).forEach(node -> inject(node, kind, nanos));
        }
        later(random.nextLong(2 * meanNanos), () -> next(meanNanos));
    }

    private void inject(SimulatedNode node, Kind kind, long nanos) {
        count++;
        cluster.trace().note("shortage " + kind + " at " + node + " for " + nanos / MILLI + " ms");
        node.limit(limit(kind, node.disk().openDescriptors()));
        if (random.nextInt(8) == 0) {
            node.crash(Loss.NONE); // it restarts during the shortage
        }
        sustain(node, kind, cluster.time().now() + nanos, 0);
    }

    private Consumer<MemoryDisk> limit(Kind kind, int open) {
        return switch (kind) {
            case FILLED_DISK -> Shortages::fill;
            case NO_DESCRIPTORS -> disk -> disk.descriptors(0);
            case FEW_DESCRIPTORS -> {
                int limit = open + random.nextInt(4);
                yield disk -> disk.descriptors(limit);
            }
            case BURST -> this::burst;
        };
    }

    private static void fill(MemoryDisk disk) {
        disk.capacity(disk.usedBytes());
    }

    private void burst(MemoryDisk disk) {
        // A file in use affects only deletions and renames, and not a whole machine.
        List<Shortage> kinds = List.copyOf(EnumSet.complementOf(EnumSet.of(Shortage.FILE_IN_USE)));
        Shortage shortage = kinds.get(random.nextInt(kinds.size()));
        disk.planShortage(shortage, 1 + random.nextInt(120), 1 + random.nextInt(random.nextBoolean() ? 2 : 20));
    }

    /** @param unreported steps in which the node has been idle without reporting the shortage */
    private void sustain(SimulatedNode node, Kind kind, long endNanos, int unreported) {
        if (cluster.time().now() >= endNanos) {
            cluster.trace().note("shortage at " + node + " ends");
            lift(node);
            return;
        }
        if (kind == Kind.FILLED_DISK) {
            fill(node.disk());
        } else if (kind == Kind.BURST && random.nextInt(5) == 0) {
            burst(node.disk());
        }
        cluster.monitor()
                .require(
                        unreported < STEPS_TO_REPORT,
                        "[D3]",
                        () -> node + " does not report " + kind + ": " + report(node));
        int steps = isUnreported(node, kind) ? unreported + (node.isPaused() || node.isBusy() ? 0 : 1) : 0;
        later(STEP_NANOS, () -> sustain(node, kind, endNanos, steps));
    }

    private static boolean isUnreported(SimulatedNode node, Kind kind) {
        return node.isMember()
                && switch (kind) {
                    case FILLED_DISK -> !report(node).contains("storage full");
                    case NO_DESCRIPTORS -> !report(node).contains(Shortage.PROCESS_FILES.text());
                    case FEW_DESCRIPTORS, BURST -> false; // the node may not run into them
                };
    }

    private static String report(SimulatedNode node) {
        NodeStatus status = node.status();
        return status == null ? "" : status.disk().note();
    }

    private void lift(SimulatedNode node) {
        affected.remove(node);
        node.limit(disk -> {});
        node.disk().capacity(Long.MAX_VALUE);
        node.disk().descriptors(Integer.MAX_VALUE);
        node.disk().planShortage(Shortage.SPACE, 1, 0);
    }

    void stop() {
        stopped = true;
        cluster.nodes().forEach(this::lift);
        cluster.nodes().forEach(node -> node.planOutOfMemory(1, 0));
    }

    /** After all faults: waits until every suspended node has resumed. Nothing restarts it meanwhile. */
    void awaitResumed() {
        await("resumed", RESUME_NANOS, () -> cluster.nodes().stream().noneMatch(SimulatedNode::isSuspended));
    }

    /** At the end of a run, no working node reports a shortage. A failed checkpoint is retried after up to 30 s. */
    void awaitNoneReported() {
        await(
                "stopped reporting it",
                35 * SECOND,
                () -> cluster.nodes().stream()
                        .filter(node -> !node.is(NodeState.DEGRADED))
                        .noneMatch(node -> node.isSuspended() || report(node).matches("(storage full|shortage):.*")));
    }

    private void await(String what, long limitNanos, BooleanSupplier condition) {
        boolean reached = cluster.time().tryRunUntil(condition, limitNanos);
        cluster.monitor()
                .require(
                        reached,
                        "[D3]",
                        () -> limitNanos / SECOND + " s after a shortage, a node has not " + what + ": "
                                + cluster.states() + "; "
                                + cluster.nodes().stream()
                                        .map(Shortages::report)
                                        .toList());
        cluster.monitor().check();
    }

    private void later(long nanos, Runnable action) {
        cluster.time().at(cluster.time().now() + nanos, () -> {
            if (!stopped) {
                action.run();
            }
        });
    }
}
