package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.sustained.node.Command;
import io.ngrid.benchmarks.sustained.node.Drain;
import io.ngrid.benchmarks.sustained.node.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Runs one round on one cluster. It prepares the queue before the timed part, and verifies it afterwards.
 *
 * @param clusters all running clusters
 * @param nodes the one to measure
 * @param millis the duration of a round
 * @param backlog the length of the long backlog
 * @param fixedRate elements per second for the latency row
 */
record Trial(Clusters clusters, Nodes nodes, long millis, int backlog, long fixedRate) {
    private static final String BACKLOG = "backlog";

    /** Half of what a node with the small heap keeps in memory before it starts a checkpoint. */
    private static final int RECENT = 8_000;

    /** Limits a round on the backlog, because its elements must be replaced afterwards. */
    private static final int MAX_DRAINED = 64_000;

    /** Covers a round, and the consumed files that the node has not deleted yet. */
    private static final long CACHED_BYTES = 256L << 20;

    private static final int MAX_COLD_PARTS = 20;

    /** Draining writes little, so longer rounds would not span more checkpoints. */
    private long drainMillis() {
        return Math.max(1, millis / 3);
    }

    Sample endToEnd() throws Exception {
        nodes.ask(Command.CLEAR, Nodes.QUEUE);
        return measure(Command.END_TO_END, Nodes.QUEUE, millis);
    }

    Sample atFixedRate() throws Exception {
        nodes.ask(Command.CLEAR, Nodes.QUEUE);
        return measure(Command.AT_RATE, Nodes.QUEUE, millis, fixedRate);
    }

    Sample offer(Command command) throws Exception {
        Sample sample = measure(command, Nodes.QUEUE, millis);
        nodes.ask(Command.CLEAR, Nodes.QUEUE);
        return sample;
    }

    /** Drains elements that were just offered, in as many parts as the round needs. */
    Sample drainRecent(Drain call) throws Exception {
        Sample sum = Sample.NONE;
        for (long left = drainMillis();
                left > 0 && sum.outcome().elements() < MAX_DRAINED;
                left = drainMillis()
                        - TimeUnit.NANOSECONDS.toMillis(sum.outcome().nanos())) {
            nodes.ask(Command.CLEAR, Nodes.QUEUE);
            nodes.ask(Command.FILL, Nodes.QUEUE, RECENT);
            sum = sum.plus(measure(Command.DRAIN, Nodes.QUEUE, left, RECENT, call));
        }
        nodes.ask(Command.CLEAR, Nodes.QUEUE);
        return sum;
    }

    /** Drains the head of the backlog from the page cache. */
    Sample drainCached(Drain call) throws Exception {
        nodes.ask(Command.FILL, BACKLOG, backlog);
        for (int number = 0; number < Nodes.COUNT; number++) {
            PageCache.loadOldest(data(number), CACHED_BYTES);
        }
        return drainBacklog(call);
    }

    /** Drains the head of the backlog from the disk, and continues for as long as a node's own buffer hides the disk. */
    Sample drainCold(Drain call) throws Exception {
        nodes.ask(Command.FILL, BACKLOG, backlog);
        for (int number = 0; number < Nodes.COUNT; number++) {
            PageCache.evict(data(number));
        }
        Sample sum = Sample.NONE;
        for (int part = 0; part < MAX_COLD_PARTS; part++) {
            sum = sum.plus(drainBacklog(call));
            if (sum.diskReads() >= sum.outcome().elements() * 1_024 / 2) {
                return sum;
            }
        }
        throw new IllegalStateException("the nodes read only " + sum.diskReads() + " bytes from the disk for "
                + sum.outcome().elements() + " elements, so " + nodes.directory()
                + " was not evicted from the page cache; use GNU dd, and an --out directory on a disk");
    }

    private Sample drainBacklog(Drain call) throws Exception {
        nodes.ask(Command.FILL, BACKLOG, backlog);
        return measure(Command.DRAIN, BACKLOG, drainMillis(), Math.min(MAX_DRAINED, backlog), call);
    }

    private Path data(int number) {
        return nodes.directory().resolve(Network.name(number)).resolve("data");
    }

    /** The first argument is the queue. */
    private Sample measure(Command command, Object... arguments) throws Exception {
        clusters.awaitIdle();
        double checkpoints = nodes.checkpoints();
        long compiled = nodes.compiledMillis();
        long diskReads = nodes.diskReads();
        long allCpu = allCpuNanos();
        long cpu = nodes.cpuNanos();
        long start = System.nanoTime();
        Outcome outcome = Outcome.parse(nodes.ask(command, arguments));
        long wall = System.nanoTime() - start;
        long used = nodes.cpuNanos() - cpu;
        Sample sample = new Sample(
                outcome,
                wall,
                used,
                Math.max(0, allCpuNanos() - allCpu - used),
                nodes.compiledMillis() - compiled,
                nodes.checkpoints() - checkpoints,
                nodes.diskReads() - diskReads);
        nodes.ask(Command.VERIFY, arguments[0]);
        nodes.checkRound();
        return sample;
    }

    private long allCpuNanos() {
        return clusters.cpuNanos()
                + ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toNanos();
    }
}
