package io.ngrid.spi.admin;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.Versioned;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Transferred;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the management service needs from a running node. Every {@link NodeView} that NGrid provides implements it. It is not for
 * applications, and can change in any minor release.
 *
 * <p>Operations that change the leader, the members or the quorum can be called on any node, which forwards them to the leader. They throw
 * {@link IllegalStateException} if there is no leader, or if its reply is lost.
 */
public interface NodeAdmin extends NodeView {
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
    NodeStatus statusNow();

    /**
     * Tells whether this node may stop now. It may if it does not vote, or if enough other voters are healthy, connected and up to date.
     *
     * @return why writes would stop or stall without this node; empty if it may stop
     */
    Optional<String> whyNeeded();

    /**
     * Describes the voters and learners that keep the feature level below the highest that this node supports.
     *
     * @return the description; empty if there are none
     */
    String olderNodes();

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
     * Takes the lock {@link LockView#INSTALLATION} for an hour. It outlasts a restart of the node, and the feature level does not rise
     * while it is held. A raise that has already started is committed when this method returns.
     *
     * @param version the release that this node is going to install
     * @return the token; 0 if the lock is held
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     */
    long beginInstallation(String version);

    /**
     * Releases the lock of {@link #beginInstallation}, if this token holds it.
     *
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     */
    void endInstallation(long token);

    /**
     * Files that the running node has refused to reload, such as an expired certificate. Does not block.
     *
     * @return the reason for each
     */
    List<String> refusedFiles();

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
     */
    String stackTrace(String queue, long sequence);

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
    NGridNode managedNode();

    /**
     * The latest measurements of this node and of each peer that has sent some. Does not block.
     *
     * @return one report per node
     */
    List<NodeReport> reports();

    /**
     * Sets the function that completes this node's consumers with those behind its gateways, before it reports them.
     *
     * @param completion is called once a second on a thread of the node, and must neither block nor throw
     */
    void completeConsumers(UnaryOperator<List<ConsumerReport>> completion);

    /**
     * Sets the source of this node's {@link NodeReport#policies}.
     *
     * @param digest is called once a second on a thread of the node, and must neither block nor throw
     */
    void reportPolicies(Supplier<String> digest);

    /**
     * This node's latency distributions since it started. Does not block.
     *
     * @return the histograms
     */
    List<LatencyHistogram> histograms();

    /**
     * The cluster's retained administrative changes, elections and membership changes. Does not block.
     *
     * @return the events, newest first
     */
    List<ClusterEvent> events();

    /**
     * Logs an administrative change and adds it to the {@link #events} of all nodes. Works without a quorum.
     *
     * @param actor the initiator
     * @param action the name of the change
     * @param target the queue, map, element or node
     * @param succeeded whether the change is known to have been made
     * @param result the outcome or the error, without any user data
     */
    void audit(Actor actor, String action, String target, boolean succeeded, String result);

    /**
     * Shows an element by its fields, using a codec with which an application on this node has opened the queue.
     *
     * @param queue the queue or its dead-letter queue
     * @param body the encoded element
     * @return JSON; empty if no such codec is open, or none can decode the element
     */
    Optional<String> describeElement(String queue, byte[] body);

    /**
     * Shows a map's value by its fields, like {@link #describeElement}.
     *
     * @param map the map
     * @param value the encoded value
     * @return JSON, or empty
     */
    Optional<String> describeValue(String map, byte[] value);

    /**
     * The held locks, including those of singletons, in this node's replica. Does not wait for the cluster.
     *
     * @return the locks by name
     */
    List<LockView> locks();

    /**
     * Makes all later fencing tokens greater than a floor, as is necessary after restoring an old backup.
     *
     * @param floor 0 to 2^62
     * @return the highest token so far, which is at least the floor
     * @throws io.ngrid.api.NGridException if the cluster does not respond
     */
    long raiseTokens(long floor);

    /**
     * Asks a node which of its consumers hold some elements. Blocks for at most a second.
     *
     * @param node the node that holds their leases, which may be this one
     * @return the holders by sequence; empty if the node does not answer
     */
    Map<Long, Holder> holders(String node, String queue, List<Long> sequences);

    /**
     * Sends a question to the function that a peer has passed to {@link #answerPeers}. Needs no quorum.
     *
     * @return the answer, which is empty if the peer has no such function. It fails within three seconds, with a {@link
     *     io.ngrid.api.NotExecutedException} if the question was not sent
     */
    CompletableFuture<String> askPeer(NodeId peer, String question);

    /**
     * Sets the function that answers {@link #askPeer}.
     *
     * @param answers is called on a thread of the node, and must neither block nor throw
     */
    void answerPeers(UnaryOperator<String> answers);

    /**
     * Opens a queue for a search, once this node has applied every acknowledged write.
     *
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the queue does not exist
     */
    ElementStore elements(String queue);

    /**
     * The keys in this node's replica of a map, once it has applied every acknowledged write. Reads no values.
     *
     * @param from the lowest key to return
     * @return a lazy stream of encoded keys, in the order of their unsigned bytes
     * @throws io.ngrid.api.NGridException if the cluster does not respond, or the map does not exist
     */
    Stream<byte[]> mapKeys(String map, byte[] from);

    /**
     * Looks a key of {@link #mapKeys} up in this node's replica, without contacting the cluster.
     *
     * @param map the name of the map
     * @param key the encoded key
     * @return the encoded value and its version; the value is null if the entry no longer exists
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
     */
    String deleteKeptFiles(String directory);

    /**
     * The elements and dead letters of a queue that are set aside in this node's replica, because no intact copy was found. Does not wait
     * for the cluster.
     *
     * @return the elements in ascending order, as {@link ElementStore#change} takes them; empty for an unknown queue
     */
    List<ElementStore.Stamped> damagedElements(String queue);

    /**
     * Ranks the keys of a queue on the calling thread, in a time that is proportional to their number. Reads from disk, but needs no quorum.
     *
     * @param max the maximum number of keys in the list
     * @throws io.ngrid.api.NotExecutedException if the queue does not exist, or the replica must not be read
     */
    KeyBacklogs keyBacklogs(String queue, int max);

    /** The waits at the time of the latest {@link #status}, by queue. It omits {@link KeyWaits#NONE}, and does not block. */
    Map<String, KeyWaits> keyWaits();

    /**
     * Sets the source of the conditions that the management service observes, which the node sends together with its own.
     *
     * @param source is called once a second on a thread of the node, and must neither block nor throw
     */
    void reportConditions(Supplier<List<NodeCondition>> source);

    /**
     * Returns the conditions in the latest report of each node, by node ID. Does not block.
     *
     * <p>This node's list omits those of the source, because the caller has more recent ones.
     */
    Map<String, List<NodeCondition>> conditions();

    /** Returns the schedules of the cluster. Does not block. */
    Schedules schedules();

    /** Returns whether this node can decode a value of {@link Schedules#MAP}. */
    boolean canReadSchedule(String name, byte[] state);

    /**
     * Reserves a node in plain Java for one management service. In OSGi, Declarative Services ties that service to the node.
     *
     * @param onClose runs on the thread that closes the node, after its workers have been drained
     * @return false if another service is attached
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    boolean attach(Runnable onClose);

    /** Ends the reservation of {@link #attach}. */
    void detach();
}
