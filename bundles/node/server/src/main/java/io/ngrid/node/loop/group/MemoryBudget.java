package io.ngrid.node.loop.group;

import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.Member;
import io.ngrid.spi.Units;
import io.ngrid.spi.message.StateSize;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the memory budget of queues, which is the lowest limit of the connected voters, and reports when this node's heap
 * or limit is too small [Q33]. Event loop only.
 */
public final class MemoryBudget {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryBudget.class);
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    /** Kept for the node's buffers and the container, whatever the size of the heap. */
    private static final long FIXED_BYTES = 64L << 20;

    private final Member self;
    private final Options options;
    private final Map<Member, Long> peers = new HashMap<>();
    private List<Member> voters;
    private long limit;
    private QueueBudget budget = QueueBudget.UNLIMITED;
    private String problem = "";
    private long nextNanos;

    /**
     * What determines this node's limit.
     *
     * @param configured the value of {@code queues.memory.max}, or null to derive the limit from the heap
     * @param mapsMax the value of {@code maps.memory.max}
     */
    public record Options(long heapBytes, @Nullable Long configured, long mapsMax) {
        /** This node's limit for queues, beside maps of this size. */
        long limit(long mapsBytes) {
            return configured == null ? defaultLimit(heapBytes, mapsBytes) : configured;
        }

        /**
         * Why a learner with these limits must not hold a state, and the remedy [M12].
         *
         * @param percent how much of its limits the state may take
         */
        public Optional<String> shortfall(StateSize size, int percent) {
            long mapsLimit = Math.max(planned(heapBytes), Math.min(heapBytes / 4 * 3, mapsMax + mapsMax / 4));
            if (size.mapsBytes() > mapsLimit / 100 * percent) {
                return Optional.of("its heap leaves " + Units.bytes(mapsLimit) + " for maps, but they take "
                        + Units.bytes(size.mapsBytes()) + ". Restart it with a larger heap (-Xmx), or remove data");
            }
            return queuesShortfall(limit(size.mapsBytes()), size, percent);
        }
    }

    MemoryBudget(Member self, Options options, List<Member> voters, GridState state, long now) {
        this.self = self;
        this.voters = voters;
        this.options = options;
        this.nextNanos = now;
        tick(state, now);
    }

    /** For maps and queues together. The rest is for element bodies, the state of a checkpoint in progress, garbage and the application. */
    private static long planned(long heapBytes) {
        return Math.max(heapBytes / 4, (heapBytes - FIXED_BYTES) / 5 * 3);
    }

    static long defaultLimit(long heapBytes, long mapsBytes) {
        long both = planned(heapBytes);
        return Math.max(both / 4, both - mapsBytes);
    }

    /**
     * Why a learner's limit is too low for the queues, and the remedy [M12]. Queues can exceed their budget, and heaps of the same nominal size
     * differ slightly, so a limit near the budget always suffices.
     *
     * @param percent how much of the limit the queues may take
     */
    public static Optional<String> queuesShortfall(long limit, StateSize size, int percent) {
        return size.queuesBytes() > limit / 100 * percent && limit < size.budgetBytes() / 8 * 7
                ? Optional.of("its limit for queues is " + Units.bytes(limit) + ", but they take "
                        + Units.bytes(size.queuesBytes())
                        + ". Restart it with a larger heap (-Xmx) or queues.memory.max, or remove data")
                : Optional.empty();
    }

    public StateSize size(GridState state) {
        return new StateSize(state.queuesMemory().bytes(), state.mapsMemory(), budget.bytes());
    }

    /** This node's limit, which it reports to its peers. */
    long limit() {
        return limit;
    }

    /** Whether the heap may not hold two copies of a state. */
    public boolean isLarge(GridState state) {
        long queues = state.queuesMemory().bytes();
        return queues > limit / 3 || queues + state.mapsMemory() > options.heapBytes / 3;
    }

    public QueueBudget budget() {
        return budget;
    }

    /** Why this node's heap or limit is too small; empty if it is not. */
    public String problem() {
        return problem;
    }

    /** @param peerLimit 0 if the heartbeat reports none */
    void reported(Member peer, long peerLimit) {
        if (peerLimit > 0 && !Long.valueOf(peerLimit).equals(peers.put(peer, peerLimit))) {
            update();
        }
    }

    /** @param all the voters, which are those of both sets in a joint configuration */
    void configured(List<Member> all) {
        voters = all;
        update();
    }

    void disconnected(Member peer) {
        peers.remove(peer);
        update();
    }

    void tick(GridState state, long now) {
        if (now - nextNanos < 0) {
            return;
        }
        nextNanos = now + INTERVAL_NANOS;
        long maps = state.mapsMemory();
        limit = options.limit(maps);
        update();
        String found = findProblem(state.queuesMemory().bytes(), maps);
        if (problem.isEmpty() && !found.isEmpty()) {
            LOG.warn(
                    "node={} state=memory_too_small reason=\"{}\"; check -Xmx and queues.memory.max, or remove data",
                    self.node(),
                    found);
        } else if (!problem.isEmpty() && found.isEmpty()) {
            LOG.info("node={} state=memory_sufficient", self.node());
        }
        problem = found;
    }

    private String findProblem(long stored, long maps) {
        long heapBytes = options.heapBytes;
        Long configured = options.configured;
        long room = configured == null ? limit : Math.max(0, heapBytes / 4 * 3 - maps);
        long needed = configured == null ? stored : Math.max(stored, configured);
        if (needed > room) {
            return "a heap of " + (heapBytes >> 20) + " MiB leaves " + (room >> 20) + " MiB for queues, but "
                    + (needed == stored ? "they take " : "queues.memory.max is ") + (((needed - 1) >> 20) + 1)
                    + " MiB";
        }
        if (stored > limit) {
            return "queues.memory.max is " + limit + " bytes, but queues take " + stored;
        }
        // Heaps of the same nominal size differ slightly, and a somewhat smaller node can be intended.
        long others = voters.stream()
                .filter(peers::containsKey)
                .mapToLong(peers::get)
                .min()
                .orElse(0);
        return voters.contains(self) && limit < others / 2
                ? "its limit lowers the budget of all queues from " + others + " to " + limit + " bytes"
                : "";
    }

    private void update() {
        // A learner that hears no voter cannot write, and only shows its own limit.
        Member lowest = voters.stream()
                .filter(voter -> voter.equals(self) || peers.containsKey(voter))
                .min(Comparator.comparingLong(this::limitOf).thenComparing(Member::node))
                .orElse(self);
        budget = new QueueBudget(
                Math.min(limitOf(lowest), QueueBudget.UNLIMITED.bytes()),
                lowest.node().value());
    }

    private long limitOf(Member member) {
        return peers.getOrDefault(member, limit);
    }
}
