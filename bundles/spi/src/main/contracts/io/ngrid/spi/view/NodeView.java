package io.ngrid.spi.view;

import io.ngrid.api.NGridNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The administrative operations that an application can call on a running node. Registered as an OSGi service alongside the
 * {@link NGridNode}. Only NGrid implements it.
 */
public interface NodeView {
    /**
     * Writes a point-in-time backup of all queues, topics and maps while the cluster is running. It contains every
     * write acknowledged before the call, and a gap-free prefix of each producer's elements. Works on any node.
     *
     * @param directory the target directory; must not exist, but its parent must
     * @param progress receives periodic progress messages on the calling thread
     * @return a description of the backup
     * @throws IllegalArgumentException if the directory exists or its parent does not
     * @throws IllegalStateException if the node cannot take a backup now, or the caller is interrupted
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     * @throws io.ngrid.spi.storage.StorageException if the backup cannot be written or a file of the node is corrupt.
     *     After any exception the partial backup is deleted
     */
    String backup(Path directory, Consumer<String> progress);

    /**
     * Restores queues and maps from a backup into the running cluster, preserving their order. Changes nothing if the
     * backup is corrupt or the cluster cannot accept them.
     *
     * @param backup the backup, or the data directory of a stopped node
     * @param selection the queues and maps to restore
     * @param append whether to allow adding to non-empty queues and maps
     * @param progress receives periodic progress messages on the calling thread
     * @return a description of the result
     * @throws IllegalArgumentException if the backup or selection is invalid or conflicts with existing data; nothing
     *     was changed
     * @throws IllegalStateException if the restore stopped partway; the message has the details
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     * @throws io.ngrid.spi.storage.StorageException if a file is corrupt or unreadable
     */
    String restore(Path backup, Selection selection, boolean append, Consumer<String> progress);

    /**
     * Imports queues and maps from a JSON Lines file into the running cluster, like {@link #restore}.
     *
     * @param file the file, as {@code bin/ngrid-export} writes it
     * @param append as for {@link #restore}
     * @param progress receives periodic progress messages on the calling thread
     * @return a description of the result
     * @throws IllegalArgumentException if a line is invalid or conflicts with existing data; nothing was changed
     * @throws IllegalStateException if the import stopped partway; the message has the details
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     */
    String importLines(Path file, boolean append, Consumer<String> progress);

    /**
     * Turns this node into a new single-node cluster after a permanent loss of quorum [M7]. Takes effect at its next
     * start.
     *
     * @param really false for a dry run, which reports where each node's log ends and what may be lost
     * @return the report, or the next steps
     * @throws IllegalStateException if there is a leader, one can be elected, or a reachable node has a more up-to-date
     *     log
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     * @throws io.ngrid.spi.storage.StorageException if the request cannot be persisted
     */
    String forceRecover(boolean really);

    /**
     * Immediately raises the feature level to the highest that all nodes support, without waiting for
     * {@code upgrade.settle} [U1]. No node can be downgraded afterwards. Any node forwards the call to the leader.
     *
     * @param withoutAbsent whether to ignore disconnected voters, such as one that has lost its disk; if they return
     *     with an older version, they are rejected until they are upgraded
     * @return a description of the result
     * @throws IllegalStateException if a node still runs an older version, there is no leader, or its reply is lost
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String upgrade(boolean withoutAbsent);

    /**
     * The latest figures of this node, at most a second old. Does not block.
     *
     * @return the values in the order of their declaration; a node that has no log has none
     * @since 1.11
     */
    Map<Figure, Long> figures();

    /**
     * The queues in which a limit holds ready elements back. The result is at most a second old. Does not block.
     *
     * @return {@code in.flight.max}, {@code delivery.rate}, {@code key.rate} or {@code release}, by the name of the queue
     * @since 1.11
     */
    Map<String, String> reachedLimits();

    /**
     * Breaks a lock: the cluster refuses its renewals, so that it is free when its lease ends, or when its holder
     * closes it. Breaking it again has no effect.
     *
     * @param name the name of the lock or singleton
     * @param token the holder's token, or 0 for any holder
     * @return empty if the lock is free or is held with another token; nothing was changed then
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     * @since 1.5
     */
    Optional<BrokenLock> breakLock(String name, long token);
}
