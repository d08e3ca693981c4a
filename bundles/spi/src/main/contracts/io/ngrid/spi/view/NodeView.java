package io.ngrid.spi.view;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.Versioned;
import io.ngrid.spi.storage.StorageReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The administrative interface of a running node, used by the shell, JMX and the HTTP API. Registered as an OSGi
 * service alongside the {@link NGridNode}.
 *
 * <p>Operations that change the leader, the feature level, the members or the quorum can be called on any node, which
 * forwards them to the leader. They throw {@link IllegalStateException} if there is no leader, or if its reply is lost.
 */
public interface NodeView {
    /**
     * The node's latest published status, at most a second old. Never blocks or performs I/O.
     *
     * @return the status
     */
    NodeStatus status();

    /**
     * Returns a status that reflects every write acknowledged on any node before the call. Waits up to about a second
     * for that; on timeout, or without a leader, returns the local status.
     *
     * @return the status
     */
    default NodeStatus statusNow() {
        return status();
    }

    /**
     * The figures that were measured together with the latest {@link #status}. Does not block.
     *
     * @return the values in the order of their declaration; a node that has no log has none
     * @since 1.11
     */
    default Map<Figure, Long> figures() {
        return Map.of();
    }

    /**
     * The queues in which a limit held ready elements back at the time of the latest {@link #status}. Does not block.
     *
     * @return {@code in.flight.max}, {@code delivery.rate}, {@code key.rate} or {@code release}, by the name of the queue
     * @since 1.11
     */
    default Map<String, String> reachedLimits() {
        return Map.of();
    }

    /**
     * Tells whether this node may stop now. It may if it does not vote, or if enough other voters are healthy, connected and up to date.
     *
     * @return why writes would stop or stall without this node; empty if it may stop
     * @since 1.11
     */
    default Optional<String> whyNeeded() {
        return Optional.of("this view cannot tell");
    }

    /**
     * Describes the voters and learners that keep the feature level below the highest that this node supports.
     *
     * @return the description; empty if there are none
     * @since 1.11
     */
    default String olderNodes() {
        return "";
    }

    /**
     * Verifies the written part of all of the node's files while the node keeps running. Read-only. Blocks until all
     * files have been read.
     *
     * @return the report
     * @throws IllegalStateException if there is nothing to verify yet, a verification is already running, or the caller
     *     is interrupted
     * @throws io.ngrid.api.NodeClosedException if the node is closed meanwhile
     * @throws io.ngrid.spi.storage.StorageException if a directory cannot be read, or files were closed meanwhile
     */
    StorageReport verify();

    /**
     * Transfers leadership [E6], and returns once a new leader is elected. Calls wait during the transfer and do not
     * fail. Leadership is not transferred back for ten minutes, unless the former leader restarts or the new leader
     * fails.
     *
     * @param to the target, or null for the ready voter with the highest ID
     * @return the new leader, which may be the previous one if that was requested
     * @throws IllegalStateException if the transfer fails or the caller is interrupted
     * @throws io.ngrid.api.NodeClosedException if the node is closed meanwhile
     */
    Transferred transferLeadership(@Nullable NodeId to);

    /**
     * Immediately raises the feature level to the highest that all nodes support, without waiting for
     * {@code upgrade.settle} [U1]. No node can be downgraded afterwards.
     *
     * @param withoutAbsent whether to ignore disconnected voters, such as one that has lost its disk; if they return
     *     with an older version, they are rejected until they are upgraded
     * @return a description of the result
     * @throws IllegalStateException if a node still runs an older version
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String upgrade(boolean withoutAbsent);

    /**
     * Takes the lock {@link LockView#INSTALLATION} for an hour. It outlasts a restart of the node, and the feature level does not rise
     * while it is held. A raise that has already started is committed when this method returns.
     *
     * @param version the release that this node is going to install
     * @return the token; 0 if the lock is held
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     * @since 1.6
     */
    long beginInstallation(String version);

    /**
     * Releases the lock of {@link #beginInstallation}, if this token holds it.
     *
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     * @since 1.6
     */
    void endInstallation(long token);

    /**
     * Files that the running node has refused to reload, such as an expired certificate. Does not block.
     *
     * @return the reason for each
     */
    default List<String> refusedFiles() {
        return List.of();
    }

    /**
     * Promotes a learner to a voter [M2], replacing the node's previous storage if it had one [M4]. Blocks until the
     * change is complete.
     *
     * @param node the learner
     * @return a description of the result
     * @throws IllegalStateException if the change is not possible now
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String promote(NodeId node);

    /**
     * Removes a node from the cluster [M5]. Blocks until the change is complete. The leader can be removed too.
     *
     * @param node a voter or a learner
     * @return a description of the result
     * @throws IllegalStateException if the change is not possible now
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String remove(NodeId node);

    /**
     * Sets the number of disks that must hold a write before it is acknowledged [M3]. Blocks until the change is
     * complete.
     *
     * @param value 1 to the number of voters, or 0 for a majority
     * @return a description of the result
     * @throws IllegalStateException if the change is not possible now
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String replicationQuorum(int value);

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
     * Lists the leased elements of a queue. Waits for the cluster.
     *
     * @param queue name of the queue
     * @return up to 100 in-flight elements, those whose leases expire first
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the queue does not exist
     */
    List<HeldElement> held(String queue);

    /**
     * Reads the stack trace of the failure that made a dead letter. Waits for the cluster.
     *
     * @param queue the source queue or the dead-letter queue
     * @param sequence the dead letter's sequence
     * @return untrusted lines of text; empty if the element has no stack trace or does not exist
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the queue does not exist
     * @since 1.11
     */
    default String stackTrace(String queue, long sequence) {
        return "";
    }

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
     * The node, for queue and map operations.
     *
     * @return the node
     */
    NGridNode node();

    /**
     * The node for the management service, which audits its own changes. Calls on it are neither audited nor counted as
     * consumers.
     *
     * @return the node
     */
    default NGridNode managedNode() {
        return node();
    }

    /**
     * The latest measurements of this node and of each peer that has sent some. Does not block.
     *
     * @return one report per node
     */
    default List<NodeReport> reports() {
        return List.of();
    }

    /**
     * Sets the function that completes this node's consumers with those behind its gateways, before it reports them.
     *
     * @param completion is called once a second on a thread of the node, and must neither block nor throw
     * @since 1.5
     */
    default void completeConsumers(UnaryOperator<List<ConsumerReport>> completion) {}

    /**
     * Sets the source of this node's {@link NodeReport#policies}.
     *
     * @param digest is called once a second on a thread of the node, and must neither block nor throw
     * @since 1.6
     */
    default void reportPolicies(Supplier<String> digest) {}

    /**
     * This node's latency distributions since it started. Does not block.
     *
     * @return the histograms
     */
    default List<LatencyHistogram> histograms() {
        return List.of();
    }

    /**
     * The cluster's retained administrative changes, elections and membership changes. Does not block.
     *
     * @return the events, newest first
     */
    default List<ClusterEvent> events() {
        return List.of();
    }

    /**
     * Logs an administrative change and adds it to the {@link #events} of all nodes. Works without a quorum.
     *
     * @param actor the initiator
     * @param action the name of the change
     * @param target the queue, map, element or node
     * @param succeeded whether the change is known to have been made
     * @param result the outcome or the error, without any user data
     */
    default void audit(Actor actor, String action, String target, boolean succeeded, String result) {}

    /**
     * Shows an element by its fields, using a codec with which an application on this node has opened the queue.
     *
     * @param queue the queue or its dead-letter queue
     * @param body the encoded element
     * @return JSON; empty if no such codec is open, or none can decode the element
     */
    default Optional<String> describeElement(String queue, byte[] body) {
        return Optional.empty();
    }

    /**
     * Shows a map's value by its fields, like {@link #describeElement}.
     *
     * @param map the map
     * @param value the encoded value
     * @return JSON, or empty
     */
    default Optional<String> describeValue(String map, byte[] value) {
        return Optional.empty();
    }

    /**
     * The held locks, including those of singletons, in this node's replica. Does not wait for the cluster.
     *
     * @return the locks by name
     */
    default List<LockView> locks() {
        return List.of();
    }

    /**
     * Makes all later fencing tokens greater than a floor, as is necessary after restoring an old backup.
     *
     * @param floor 0 to 2^62
     * @return the highest token so far, which is at least the floor
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     */
    long raiseTokens(long floor);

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

    /**
     * Asks a node which of its consumers hold some elements. Blocks for at most a second.
     *
     * @param node the node that holds their leases, which may be this one
     * @return the holders by sequence; empty if the node does not answer
     * @since 1.5
     */
    default Map<Long, Holder> holders(String node, String queue, List<Long> sequences) {
        return Map.of();
    }

    /**
     * Sends a question to the function that a peer has passed to {@link #answerPeers}. Needs no quorum.
     *
     * @return the answer, which is empty if the peer has no such function. It fails within three seconds, with a {@link
     *     io.ngrid.api.NotExecutedException} if the question was not sent
     * @since 1.6
     */
    default CompletableFuture<String> askPeer(NodeId peer, String question) {
        return CompletableFuture.completedFuture("");
    }

    /**
     * Sets the function that answers {@link #askPeer}.
     *
     * @param answers is called on a thread of the node, and must neither block nor throw
     * @since 1.6
     */
    default void answerPeers(UnaryOperator<String> answers) {}

    /**
     * Opens a queue for a search, once this node has applied every acknowledged write.
     *
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the queue does not exist
     * @since 1.5
     */
    ElementStore elements(String queue);

    /**
     * The keys in this node's replica of a map, once it has applied every acknowledged write. Reads no values.
     *
     * @param from the lowest key to return
     * @return a lazy stream of encoded keys, in the order of their unsigned bytes
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the map does not exist
     * @since 1.5
     */
    Stream<byte[]> mapKeys(String map, byte[] from);

    /**
     * Looks a key of {@link #mapKeys} up in this node's replica, without contacting the cluster.
     *
     * @param map the name of the map
     * @param key the encoded key
     * @return the encoded value and its version; the value is null if the entry no longer exists
     * @since 1.10
     */
    Versioned<byte[]> mapValue(String map, byte[] key);

    /**
     * Deletes files that this node has kept, for example from before a refill, although they may have the last copy of some data [D2]. Blocks until they are gone.
     *
     * @param directory a {@link KeptFiles#directory} of this node, or another that its finding {@code files-kept} names
     * @return a description of the result
     * @throws IllegalArgumentException if this node keeps no such files
     * @throws IllegalStateException if a deletion is in progress
     * @throws io.ngrid.spi.storage.StorageException if a file cannot be deleted
     * @since 1.10
     */
    String deleteKeptFiles(String directory);

    /**
     * The elements and dead letters of a queue that are set aside in this node's replica, because no intact copy was found. Does not wait
     * for the cluster.
     *
     * @return the elements in ascending order, as {@link ElementStore#change} takes them; empty for an unknown queue
     * @since 1.10
     */
    default List<ElementStore.Stamped> damagedElements(String queue) {
        return List.of();
    }
}
