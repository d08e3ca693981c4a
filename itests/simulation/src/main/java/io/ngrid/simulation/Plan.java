package io.ngrid.simulation;

import io.ngrid.api.Durability;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.simulation.check.History;
import io.ngrid.spi.Quorums;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that a seed selects for a run: cluster size and quorum, machines and network, fault frequencies, and
 * workload. Each run omits many kinds of fault, so that the remaining ones are also tested in isolation.
 *
 * @param seed the seed
 * @param nodes N
 * @param quorum W as configured, or 0 for a majority
 * @param electionTimeout the election timeout
 * @param handbackDelay how long a node with a higher ID must be ready before leadership is transferred to it
 * @param sessionTimeout how long a node may be absent before its session expires
 * @param faultNanos duration of the fault phase
 * @param meanIntervals mean time between two occurrences of each enabled fault
 * @param maxDelayNanos maximum network latency without faults
 * @param maxForceNanos maximum fsync latency without faults
 * @param maxWakeNanos maximum wake-up latency of a lane
 * @param drift maximum clock drift, in parts per million
 * @param segmentBytes size of log segments
 * @param maxOutboundBytes limit of the outbound buffer for each peer
 * @param callers clients per node
 * @param depth maximum calls in flight per client
 * @param thinkNanos mean time between two calls of a client
 * @param operationTimeoutNanos timeout of most calls
 * @param queues number of queues
 * @param capacity capacity of the first queue
 * @param dropsOldest whether the first queue drops its oldest elements when it is full
 * @param keys number of keys in the map
 * @param variations the variations enabled in this run
 */
record Plan(
        long seed,
        int nodes,
        int quorum,
        Duration electionTimeout,
        Duration handbackDelay,
        Duration sessionTimeout,
        long faultNanos,
        Map<Fault, Long> meanIntervals,
        long maxDelayNanos,
        long maxForceNanos,
        long maxWakeNanos,
        int drift,
        long segmentBytes,
        long maxOutboundBytes,
        int callers,
        int depth,
        long thinkNanos,
        long operationTimeoutNanos,
        int queues,
        long capacity,
        boolean dropsOldest,
        int keys,
        Set<Variation> variations) {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;

    /** Further calls change the timing of a run, and tests rely on the low seeds to detect mutants. */
    private static final long LAST_SEED_WITHOUT_OPERATORS = 100;

    private static final long LAST_SEED_WITHOUT_KEYS = 1_000;

    private static final long LAST_SEED_WITHOUT_BUDGETS = 25_000;

    private static final long LAST_SEED_WITHOUT_TOPICS = 26_000;

    static final long LAST_SEED_WITHOUT_SIZES = 700_000;

    static final long LAST_SEED_WITHOUT_COORDINATION = 800_000;
    static final long LAST_SEED_WITHOUT_BANDWIDTH = 900_000;
    static final long LAST_SEED_WITHOUT_HANDLES = 3_000_000;
    static final long LAST_SEED_WITHOUT_DELIVERY_LIMITS = 9_000_000;
    static final long LAST_SEED_WITHOUT_DECLARATIONS = 10_000_000;
    static final long LAST_SEED_WITHOUT_WORKERS = 11_000_000;
    static final long LAST_SEED_WITHOUT_FAIR_QUEUES = 12_000_000;
    static final long LAST_SEED_WITHOUT_CLIENTS = 14_000_000;
    static final long LAST_SEED_WITHOUT_JOBS = 15_000_000;

    /** Counts and names are not scaled, so a frame must stay large enough for the lists of sequences in a message. */
    private static final SizeLimits SCALED_LIMITS = new SizeLimits(128 << 10);

    private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7};

    /** Derives the plan from a seed and the options that override it. */
    static Plan of(long seed, Options options) {
        SplittableRandom random = new SplittableRandom(seed * 0x9e3779b97f4a7c15L + 1);
        int nodes = SIZES[random.nextInt(SIZES.length)];
        nodes = options.nodes() > 0 ? options.nodes() : nodes;
        int quorum = random.nextInt(3) > 0 ? 0 : 1 + random.nextInt(nodes);
        quorum = options.quorum() >= 0 ? options.quorum() : quorum;
        long timeoutMillis = pick(random, 300, 500, 1_000, 1_000);
        long faultNanos = options.faultNanos() > 0 ? options.faultNanos() : (8 + random.nextInt(20)) * SECOND;
        Map<Fault, Long> intervals = new EnumMap<>(Fault.class);
        // A separate stream, so that appending a fault keeps the rest of the plan for seeds that tests name.
        SplittableRandom appended = new SplittableRandom(~seed);
        for (Fault fault : Fault.values()) {
            SplittableRandom source = fault.compareTo(Fault.REMOVAL) > 0 ? appended : random;
            long interval = (1_000 + source.nextInt(8_000)) * MILLI;
            if (source.nextInt(100) < fault.percent) {
                intervals.put(fault, interval * fault.rarity);
            }
        }
        int callers = 1 + random.nextInt(3);
        int depth = (int) pick(random, 1, 1, 4, 16);
        return new Plan(
                seed,
                nodes,
                quorum,
                Duration.ofMillis(timeoutMillis),
                Duration.ofMillis(pick(random, 10, 200, 1_000, 5_000)),
                Duration.ofMillis(pick(random, 10 * timeoutMillis, 15_000, 3_600_000)),
                faultNanos,
                intervals,
                pick(random, 300_000, MILLI, 5 * MILLI, 30 * MILLI),
                pick(random, 100_000, MILLI, 10 * MILLI, 40 * MILLI),
                pick(random, 10_000, 20_000, 100_000, 5 * MILLI),
                (int) pick(random, 0, 200, 10_000, 50_000),
                pick(random, 16 << 10, 32 << 10, 64 << 10),
                pick(random, 16 << 10, 256 << 10, 32 << 20),
                callers,
                depth,
                options.thinkTimeFactor() * nodes * callers * pick(random, 5, 15, 40) * MILLI,
                pick(random, 500, 2_000, 5_000, 10_000) * MILLI,
                1 + random.nextInt(3),
                pick(random, 5, 50, Long.MAX_VALUE),
                random.nextInt(3) == 0,
                1 + random.nextInt(5),
                variations(seed, random, options.durability()));
    }

    private static Set<Variation> variations(long seed, SplittableRandom random, @Nullable Durability durability) {
        Set<Variation> variations = EnumSet.noneOf(Variation.class);
        for (Variation variation : Variation.values()) {
            if (random.nextInt(100) < variation.percent) {
                variations.add(variation);
            }
        }
        if (seed <= LAST_SEED_WITHOUT_OPERATORS) {
            variations.remove(Variation.OPERATORS);
        }
        if (durability == Durability.OS) {
            variations.add(Variation.OS_DURABILITY);
        } else if (durability == Durability.FSYNC) {
            variations.remove(Variation.OS_DURABILITY);
        }
        return variations;
    }

    /** Whether clients also use offer options and locks. Their checks assume that no committed entry is lost. */
    boolean hasKeysAndLocks() {
        return seed > LAST_SEED_WITHOUT_KEYS && (durability() == Durability.FSYNC || isPowerSteady());
    }

    /** Whether the memory budget is small, and one queue exhausts it. */
    boolean hasGreedyQueue() {
        return seed > LAST_SEED_WITHOUT_BUDGETS && seed % 3 == 0 && hasKeysAndLocks();
    }

    /**
     * Whether clients also use topics, priorities and the other options of level 10. Their model assumes that an entry processes all due
     * deadlines, and a greedy queue can have more than the 1,000 that it may process [Q7].
     */
    boolean hasMessaging() {
        return seed > LAST_SEED_WITHOUT_TOPICS && hasKeysAndLocks() && !hasGreedyQueue();
    }

    /** Whether the queues of that workload get limits on their dead letters. No seed that detects a mutant is among these. */
    boolean limitsDeadLetters() {
        return seed % 10 == 3;
    }

    /** Whether those queues get limits on their deliveries [Q56]. */
    boolean limitsDeliveries() {
        return seed > LAST_SEED_WITHOUT_DELIVERY_LIMITS;
    }

    /** Whether the size limits are scaled down, and clients use values near them. Two variations have their own limits and values. */
    boolean hasScaledLimits() {
        return seed > LAST_SEED_WITHOUT_SIZES
                && seed % 2 == 0
                && hasKeysAndLocks()
                && !variations.contains(Variation.SMALL_BOUNDS)
                && !variations.contains(Variation.LARGE_VALUES);
    }

    /** Whether clients also use counters, held entries, complete events and a schedule. */
    boolean hasCoordination() {
        return seed > LAST_SEED_WITHOUT_COORDINATION && hasKeysAndLocks();
    }

    /** Whether declarations and commands change the settings of a queue, and drains return elements. */
    boolean hasDeclarations() {
        return seed > LAST_SEED_WITHOUT_DECLARATIONS && hasKeysAndLocks();
    }

    /** Whether real worker cores run. */
    boolean hasWorkers() {
        return seed > LAST_SEED_WITHOUT_WORKERS && hasKeysAndLocks();
    }

    /** Whether clients use a fair queue once the cluster is at level 15. Its monitor makes the same assumption as that of the topics. */
    boolean hasFairQueue() {
        return seed > LAST_SEED_WITHOUT_FAIR_QUEUES && hasMessaging();
    }

    /** Whether applications run the state machine of held entries. */
    boolean hasHandles() {
        return seed > LAST_SEED_WITHOUT_HANDLES && hasCoordination();
    }

    /** Whether the ports are slow while faults are injected, so that messages arrive in parts. */
    boolean hasSlowPorts() {
        return seed > LAST_SEED_WITHOUT_BANDWIDTH && seed % 8 < 3;
    }

    SizeLimits limits() {
        return hasScaledLimits() ? SCALED_LIMITS : SizeLimits.DEFAULT;
    }

    Durability durability() {
        return variations.contains(Variation.OS_DURABILITY) ? Durability.OS : Durability.FSYNC;
    }

    /** Whether power cuts are replaced by kills. */
    boolean isPowerSteady() {
        return durability() == Durability.OS && variations.contains(Variation.STEADY_POWER);
    }

    /** Only the first queue is bounded. */
    History.Queue queue(int number) {
        String name = "orders-" + number;
        return number == 0
                ? new History.Queue(name, capacity, dropsOldest)
                : new History.Queue(name, Long.MAX_VALUE, false);
    }

    static long pick(SplittableRandom random, long... choices) {
        return choices[random.nextInt(choices.length)];
    }

    Quorums quorums() {
        return Quorums.of(nodes, quorum);
    }

    /** Number of nodes that can be lost permanently while the rest can still elect a leader and write. */
    int tolerableLosses() {
        return nodes - Math.max(quorums().election(), quorums().replication());
    }

    /** Whether values are large enough to fill the log, and checkpoints may leave them there. With small bounds, such values would only build up a backlog. */
    boolean sharesBodies() {
        return seed > LAST_SEED_WITHOUT_KEYS && seed % 2 == 1 && !variations.contains(Variation.SMALL_BOUNDS);
    }

    /** Whether the elements of the fair queue have job IDs, and its keys a capacity, once the cluster is at level 16. */
    boolean hasJobs() {
        return seed > LAST_SEED_WITHOUT_JOBS;
    }

    /** Whether a client runs beside each node, and makes the calls of several workloads. */
    boolean hasClients() {
        return seed > LAST_SEED_WITHOUT_CLIENTS && seed % 8 != 6;
    }
}
