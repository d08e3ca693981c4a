package io.ngrid.simulation;

import java.util.SplittableRandom;

/**
 * The parameters of a {@link LoadSimulation}.
 *
 * @param callingNodes how many nodes make calls, counted from the lowest ID; 0 if only the highest ID does
 * @param portRate bytes per second in each direction of each node's port
 * @param diskRate bytes per second of each disk
 * @param factor the offered load, as a multiple of what callers that limit themselves complete
 * @param blocks whether the callers can be blocked, unlike callback threads
 */
record LoadPlan(
        long seed,
        int nodes,
        int callingNodes,
        Calls calls,
        int elementBytes,
        long portRate,
        long diskRate,
        long fsyncNanos,
        long delayNanos,
        double factor,
        boolean blocks,
        Disturbance disturbance) {
    static final long ELECTION_TIMEOUT = SimulatedCluster.SECOND;
    private static final long MILLI = 1_000_000;
    private static final long LAST_SEED_WITHOUT_LAGGING_NODES = 7_000_000;

    /** The fsyncs that a new log segment adds: for its header, its name, the end of its predecessor, and the removal of an old one. */
    private static final int FSYNCS_PER_SEGMENT = 4;

    enum Calls {
        OFFERS,
        GETS,
        POLLS
    }

    /** The fault that occurs while the load continues. */
    enum Disturbance {
        NONE,
        FOLLOWERS_PAUSE,
        CONNECTIONS_BREAK,
        LEADER_IS_KILLED,
        LEADER_HANGS,
        LEADER_CANNOT_SEND,
        LEADER_CANNOT_RECEIVE,
        ONE_LINK_BREAKS,
        VOTER_RESTARTS,
        SLOW_LEARNER_JOINS
    }

    static boolean isLoadSeed(long seed) {
        return seed > Plan.LAST_SEED_WITHOUT_BANDWIDTH && seed % 4 == 0;
    }

    /** Rates are low, because the cost of a run is proportional to the bytes that it transfers. For that reason, polls end before the fault. */
    static LoadPlan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed * 0x9e3779b97f4a7c15L + 2);
        int nodes = (int) Plan.pick(random, 3, 3, 3, 5, 7);
        Calls calls = Calls.values()[(int) Plan.pick(random, 0, 0, 0, 0, 0, 1, 1, 2)];
        boolean slowDisks = calls == Calls.OFFERS && random.nextInt(4) == 0;
        int callingNodes = (int) (calls == Calls.OFFERS ? Plan.pick(random, 0, 1, nodes) : Plan.pick(random, 1, 2));
        int elementBytes = (int) Plan.pick(random, 4 << 10, 20_000, 64 << 10, 64 << 10, 300_000, 1 << 20);
        // Writes do not wait for a disk that hangs [R7], as a slow one does with the largest elements.
        boolean mayLag = seed > LAST_SEED_WITHOUT_LAGGING_NODES
                && calls == Calls.OFFERS
                && !(slowDisks && elementBytes == 1 << 20);
        long portRate = slowDisks
                ? Bandwidth.UNLIMITED
                : (nodes == 3 || calls != Calls.OFFERS ? 10 : Plan.pick(random, 10, 20)) * Bandwidth.MEGABIT;
        long fsyncMillis = Plan.pick(random, 1, 1, 10, 40);
        long delayMillis = Plan.pick(random, 1, 1, 5, 30);
        double factor = Plan.pick(random, 6, 15, 30, 100, 100) / 10.0;
        boolean blocks = random.nextBoolean();
        Disturbance disturbance = calls == Calls.POLLS ? Disturbance.NONE : disturbance(mayLag, slowDisks, random);
        return new LoadPlan(
                seed,
                nodes,
                callingNodes,
                calls,
                elementBytes,
                portRate,
                slowDisks ? 2 << 20 : Bandwidth.UNLIMITED,
                fsyncMillis * MILLI,
                delayMillis * MILLI,
                factor,
                blocks,
                disturbance);
    }

    /** A learner needs small segments, whose checkpoints would take most of a slow disk's time. */
    private static Disturbance disturbance(boolean mayLag, boolean slowDisks, SplittableRandom random) {
        if (mayLag && random.nextInt(3) == 0) {
            return slowDisks || random.nextBoolean() ? Disturbance.VOTER_RESTARTS : Disturbance.SLOW_LEARNER_JOINS;
        }
        return Disturbance.values()[1 + random.nextInt(Disturbance.ONE_LINK_BREAKS.ordinal())];
    }

    /** A voter must catch up from the log instead of a small snapshot, and a learner must exceed the retained log soon. */
    long segmentBytes() {
        return switch (disturbance) {
            case VOTER_RESTARTS -> 32 << 20;
            case SLOW_LEARNER_JOINS -> Math.max(256 << 10, elementBytes);
            default -> 4 << 20;
        };
    }

    int callers() {
        return Math.max(1, callingNodes);
    }

    /** The time in which the leader stores and sends all copies of some bytes. A disk writes them to the log and to a checkpoint. */
    long transferNanos(long bytes) {
        return portNanos(bytes) + 2 * diskNanos(bytes);
    }

    private long portNanos(long bytes) {
        long copies = calls == Calls.OFFERS ? nodes - 1 : 1;
        return bytes * SimulatedCluster.SECOND * copies / portRate;
    }

    private long diskNanos(long bytes) {
        return bytes * SimulatedCluster.SECOND / diskRate;
    }

    /** Whether writing two elements together takes an election timeout. */
    boolean canHangDisk() {
        return diskNanos(2L * elementBytes) >= ELECTION_TIMEOUT;
    }

    /** The calls whose elements the leader's port or log can carry during a measurement. */
    long capacity() {
        return periodNanos() / (Math.max(portNanos(elementBytes), diskNanos(elementBytes)) + segmentNanos());
    }

    /** An element's part of the time for starting segments. It matters only with the small segments of a run with a learner. */
    private long segmentNanos() {
        return disturbance == Disturbance.SLOW_LEARNER_JOINS
                ? FSYNCS_PER_SEGMENT * fsyncNanos * elementBytes / segmentBytes()
                : 0;
    }

    /** The longest delay of a renewal that has reached the leader [R8]. The manual adds the time for one element on its way there. */
    long renewalDelayNanos() {
        return 2 * ELECTION_TIMEOUT + (callers() + 2) * transferNanos(Math.max(elementBytes, 64 << 10));
    }

    /** The time of a follower's write on an idle cluster: two round trips and two fsyncs. */
    long idleCommitNanos() {
        return 4 * delayNanos + 2 * fsyncNanos;
    }

    /** The shortest timeout that the manual allows. */
    long operationTimeoutNanos() {
        return 2 * (renewalDelayNanos() + transferNanos(Math.max(elementBytes, 64 << 10)));
    }

    /** The duration of a measurement. It covers many calls of each caller, so that rounding to whole calls has little effect on the rate. */
    long periodNanos() {
        return Math.max(5 * SimulatedCluster.SECOND, (15 + 5 * callers()) * transferNanos(elementBytes));
    }
}
