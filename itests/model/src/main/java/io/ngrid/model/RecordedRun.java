package io.ngrid.model;

import io.ngrid.api.NodeId;
import io.ngrid.simulation.Components;
import io.ngrid.simulation.Options;
import io.ngrid.simulation.Simulation;
import io.ngrid.spi.Quorums;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated run, translated into steps of the specification.
 *
 * @param seed the seed
 * @param nodes N
 * @param quorum W
 * @param highestEpoch the highest epoch of the run
 * @param steps the steps
 * @param end why the recording stopped
 * @param violation the violation that the simulator itself found, or null
 */
record RecordedRun(
        long seed,
        int nodes,
        int quorum,
        long highestEpoch,
        List<String> steps,
        String end,
        @Nullable String violation) {
    /** The pairs of N and W that successive seeds cycle through. W = 0 means a majority. */
    private static final int[][] SIZES = {{3, 0}, {3, 1}, {5, 0}, {3, 3}, {5, 2}};

    private static final long FAULTS_NANOS = 20_000_000_000L;

    /** The client load of a run. */
    enum Traffic {
        /** Few calls, so that most steps belong to elections and their aftermath. */
        LIGHT(8, 2_000),
        /** The simulator's normal load. Logs are compacted, and lagging followers receive snapshots. */
        HEAVY(1, 15_000);

        private final int thinkTimeFactor;
        private final int maxSteps;

        Traffic(int thinkTimeFactor, int maxSteps) {
            this.thinkTimeFactor = thinkTimeFactor;
            this.maxSteps = maxSteps;
        }
    }

    /**
     * Runs and records a seed.
     *
     * @param listener receives every step and every line of the trace, or null
     */
    static RecordedRun of(long seed, Traffic traffic, Components components, @Nullable Consumer<String> listener) {
        int[] size = SIZES[(int) Math.floorMod(seed, SIZES.length)];
        Set<NodeId> voters = IntStream.rangeClosed(1, size[0])
                .mapToObj(number -> new NodeId("node-" + number))
                .collect(Collectors.toSet());
        Steps steps = new Steps(voters, traffic.maxSteps, listener == null ? step -> {} : listener);
        Components recorded = RecordingComponents.of(components, new Recording(steps));
        Simulation.Outcome outcome = Simulation.run(
                seed, new Options(size[0], size[1], FAULTS_NANOS, traffic.thinkTimeFactor, recorded), listener);
        return new RecordedRun(
                seed,
                size[0],
                Quorums.of(size[0], size[1]).replication(),
                steps.highestEpoch(),
                steps.list(),
                steps.endReason(),
                outcome.rule() == null ? null : outcome.rule() + " " + outcome.message());
    }

    /** Seeds that differ by a multiple of this number have the same N and W. */
    static int sizes() {
        return SIZES.length;
    }

    /** The number of steps of each kind. */
    Map<String, Long> kinds() {
        return steps.stream().collect(Collectors.groupingBy(Steps::name, TreeMap::new, Collectors.counting()));
    }

    /** The run up to some steps after the first of a kind. TLC needs more time for each step as the logs grow. */
    RecordedRun endingAfter(String kind, int further) {
        int count = steps.stream().map(Steps::name).toList().indexOf(kind) + 1 + further;
        return count >= steps.size()
                ? this
                : new RecordedRun(
                        seed, nodes, quorum, highestEpoch, steps.subList(0, count), "the step limit", violation);
    }
}
