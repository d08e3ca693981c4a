package io.ngrid.node.loop;

import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.Transport;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The view that a node's components have of the node. Event loop only. */
interface NodeContext {
    /** This node, with its current storage ID. */
    Member self();

    /** The transport, or null if it is not open. */
    @Nullable
    Transport transport();

    /** The replicated group, or null if none is open. */
    @Nullable
    ReplicatedGroup group();

    Connections connections();

    UUID newUuid();

    /** Monotonic time in nanoseconds. */
    long now();
}
