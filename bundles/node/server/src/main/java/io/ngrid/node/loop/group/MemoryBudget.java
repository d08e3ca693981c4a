package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.Member;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the memory budget of queues, which is the lowest limit of this node and its connected peers, and reports when this node's heap
 * or limit is too small [Q33]. Event loop only.
 */
public final class MemoryBudget {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryBudget.class);
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    /** Kept for the node's buffers and the container, whatever the size of the heap. */
    private static final long FIXED_BYTES = 64L << 20;

    private final NodeId self;
    private final long heapBytes;
    private final @Nullable Long configured;
    private final Map<Member, Long> peers = new HashMap<>();
    private long limit;
    private QueueBudget budget = QueueBudget.UNLIMITED;
    private String problem = "";
    private long nextNanos;

    /**
     * What determines this node's limit.
     *
     * @param configured the value of {@code queues.memory.max}, or null to derive the limit from the heap
     */
    public record Options(long heapBytes, @Nullable Long configured) {}

    MemoryBudget(NodeId self, Options options, GridState state, long now) {
        this.self = self;
        this.heapBytes = options.heapBytes;
        this.configured = options.configured;
        this.nextNanos = now;
        tick(state, now);
    }

    /** The rest of the heap is for element bodies, the state of a checkpoint in progress, garbage and the application. */
    static long defaultLimit(long heapBytes, long mapsBytes) {
        long both = Math.max(heapBytes / 4, (heapBytes - FIXED_BYTES) / 5 * 3);
        return Math.max(both / 4, both - mapsBytes);
    }

    /** This node's limit, which it reports to its peers. */
    long limit() {
        return limit;
    }

    /** Whether the heap may not hold two copies of a state. */
    public boolean isLarge(GridState state) {
        long queues = state.queuesMemory().bytes();
        return queues > limit / 3 || queues + state.mapsMemory() > heapBytes / 3;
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
        limit = configured == null ? defaultLimit(heapBytes, maps) : configured;
        update();
        String found = findProblem(state.queuesMemory().bytes(), maps);
        if (problem.isEmpty() && !found.isEmpty()) {
            LOG.warn(
                    "node={} state=memory_too_small reason=\"{}\"; check -Xmx and queues.memory.max, or remove data",
                    self,
                    found);
        } else if (!problem.isEmpty() && found.isEmpty()) {
            LOG.info("node={} state=memory_sufficient", self);
        }
        problem = found;
    }

    private String findProblem(long stored, long maps) {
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
        long others = peers.values().stream().mapToLong(Long::longValue).min().orElse(0);
        return limit < others / 2
                ? "its limit lowers the budget of all queues from " + others + " to " + limit + " bytes"
                : "";
    }

    private void update() {
        NodeId node = self;
        long lowest = limit;
        for (Map.Entry<Member, Long> peer : peers.entrySet()) {
            if (peer.getValue() < lowest
                    || (peer.getValue() == lowest && peer.getKey().node().compareTo(node) < 0)) {
                node = peer.getKey().node();
                lowest = peer.getValue();
            }
        }
        budget = new QueueBudget(Math.min(lowest, QueueBudget.UNLIMITED.bytes()), node.value());
    }
}
