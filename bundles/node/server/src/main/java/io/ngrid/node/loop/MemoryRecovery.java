package io.ngrid.node.loop;

import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.GuardedLanes;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.storage.Group;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards whatever an {@link OutOfMemoryError} may have left half changed: the group, the transport, and the indexes of
 * the proxy [D5]. It keeps its own references, because the error may interrupt the opening or closing of a group. Event
 * loop only.
 */
final class MemoryRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryRecovery.class);

    /**
     * A class whose initialization runs out of memory can never be used again, so recovery prefers to wait. The wait is
     * limited because the group itself may hold the memory.
     */
    private static final long MAX_WAIT_NANOS = 5_000_000_000L;

    private final NodeContext node;
    private @Nullable Group store;
    private @Nullable GuardedLanes lanes;
    private @Nullable ReplicatedGroup group;

    MemoryRecovery(NodeContext node) {
        this.node = node;
    }

    /** Registers a store that no group owns yet. */
    void opened(Group opened) {
        store = opened;
    }

    /** Registers the store of a new group, and returns the source of its lanes. */
    GuardedLanes opening(Group opened) {
        store = opened;
        lanes = new GuardedLanes(node.dependencies.lanes(), node.loop);
        return lanes;
    }

    /** Forgets a group that was closed in the ordinary way. Its lanes refer to its state. */
    void closed() {
        store = null;
        lanes = null;
    }

    /** Halts the group immediately, and then waits for the heap. Allocates nothing that it needs. */
    void halt(Throwable cause) {
        if (lanes != null) {
            lanes.halt(cause);
        }
        if (node.group() != null) {
            group = node.group();
            node.setGroup(null);
        }
        OutOfMemory.awaitHeap(MAX_WAIT_NANOS);
    }

    /**
     * Closes the halted group and the transport, and repairs the proxy. Must be repeated if it runs out of memory.
     *
     * @param fatal receives a failure that must degrade the node
     */
    void discard(Consumer<Throwable> fatal) {
        node.abortTransport(); // first, so that the group sends nothing while it closes
        ReplicatedGroup halted = group;
        if (halted != null) {
            close(halted::discard, fatal);
            group = null;
        }
        if (lanes != null) {
            lanes.stop();
            lanes = null;
        }
        Group open = store;
        if (open != null) {
            close(open::close, fatal);
            store = null;
        }
        node.link().recover();
        node.relays.recover();
    }

    private static void close(Runnable step, Consumer<Throwable> fatal) {
        try {
            step.run();
        } catch (RuntimeException e) {
            if (GuardedLanes.isFatal(e)) {
                fatal.accept(e);
            } else {
                LOG.debug("a half-changed group failed to close", e);
            }
        }
    }
}
