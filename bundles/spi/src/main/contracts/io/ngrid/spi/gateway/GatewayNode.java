package io.ngrid.spi.gateway;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.EntryHolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A node as a gateway uses it. Thread-safe.
 *
 * <p>Its futures, and those of its queues and maps, complete on threads that no application shares, or on the {@link io.ngrid.spi.callback.LoopThread} that made the call. They fail with the
 * exceptions of the public API. Lookups read the local replica without blocking, so call {@link #catchUp} first if they
 * must see every acknowledged change.
 */
public interface GatewayNode extends NGridNode {
    /**
     * The map in which gateways record the client IDs and subscriptions in use. Consumers cannot attach without it, so
     * it accepts small entries even if the disk or the memory for maps is full. Exports and online restores omit it.
     */
    String CLAIMS = "ngrid.amqp.claims";

    /** The leader's invitation to propose one step to a queue that was full [S5]. It expires if it is not used. */
    interface Turn {
        /**
         * Estimates how many elements fit.
         *
         * @return at least 1
         */
        long room();
    }

    /**
     * Looks up the queue whose dead letters a queue holds.
     *
     * @param queue the name of any queue
     * @return empty unless it is a dead-letter queue
     */
    Optional<QueueSettings> origin(String queue);

    /**
     * Lists the subscriptions of all topics, without visiting other queues.
     *
     * @return them in no particular order
     */
    List<Subscription> subscriptions();

    /**
     * Lists the subscriptions of a topic that have a selector, without visiting those with conditions on headers.
     *
     * @param topic the name of the topic, without its prefix
     * @return their settings
     */
    List<QueueSettings> subscriptionsWithSelectors(String topic);

    /**
     * Looks up a subscription.
     *
     * @param queue the name of any queue
     * @return empty unless it subscribes to a topic
     */
    Optional<Subscription> subscription(String queue);

    /**
     * Creates a client's subscription, and records it in the audit trail. Blocks.
     *
     * @param settings with a topic, and a name that is not in use
     * @param provenance who creates it
     */
    void subscribe(QueueSettings settings, Provenance provenance);

    /**
     * Deletes a client's subscription with its elements, and records it in the audit trail. Blocks. From feature level
     * 11, it fails if the subscription was declared or replaced since the lookup, or has elements in flight [Q44].
     *
     * @param subscription the result of a lookup
     * @param user the client's login
     */
    void unsubscribe(Subscription subscription, String user);

    /**
     * Looks up who deleted a queue.
     *
     * @param queue the name of any queue
     * @return whether it was a subscription that an operator or a program has deleted from feature level 11 on, other than with its topic
     */
    boolean wasDeletedByOperator(String queue);

    /**
     * Looks for consumers of a queue or its dead letters, other than idle ones of gateways. Those on other nodes are known
     * from the nodes' reports, which lag by about a second.
     *
     * @param queue the name of any queue
     * @return whether elements are in flight, or an application counts as a consumer
     */
    boolean isConsumed(String queue);

    /**
     * Records in the audit trail that a client has created a queue or topic by using it.
     *
     * @param name the name of the queue, or the qualified name of the topic
     * @param user the client's login
     */
    void auditCreation(String name, String user);

    /**
     * Looks up what {@link io.ngrid.api.TemporaryQueue#missed} reports a little later.
     *
     * @param queue the name of a temporary queue
     * @return the number of elements that it has discarded; 0 if it does not exist
     */
    long discarded(String queue);

    /**
     * Counts the elements that a new {@code element.ttl} would end immediately. It visits every element that has options.
     *
     * @param queue the name of any queue
     * @param age counted back from the latest write
     * @return the number of older elements that can expire
     */
    long countOlderThan(String queue, Duration age);

    /**
     * Looks up a map.
     *
     * @param name its name
     * @return whether it exists
     */
    boolean hasMap(String name);

    /**
     * Looks up when an entry of a map expires. Blocks until this node has applied the write of that entry.
     *
     * @param map the name of any map
     * @param key the encoded key
     * @param version the version that a read has returned
     * @return the remaining time, which is zero if the entry has ended since; empty if it never expires
     */
    Optional<Duration> timeToLive(String map, byte[] key, long version);

    /**
     * Looks up the holder of an entry in this node's replica. Call it after {@link #timeToLive}, which waits for that replica.
     *
     * @param map the name of any map
     * @param key the encoded key
     * @return empty if the entry is absent or has no owner
     */
    Optional<EntryHolder> holder(String map, byte[] key);

    /**
     * Executes offers and acknowledgements as one atomic step. It blocks while too many calls are pending [R7].
     *
     * @param parts as for {@link #atomicallyAsync}, but without conditions, and with duplicates omitted. From feature level 11,
     *     an offer may name a dead-letter queue, and then has no delay, expiry or deduplication key [Q49]
     * @param codecs the codec with which the offers to each queue or topic were encoded; checked from feature level 11 [Q47]
     * @param marks recorded with the parts [Q46]; they need feature level 11
     * @param turn the result of {@link #awaitRoom}, if the step has waited for one
     * @return the result
     */
    CompletableFuture<StepResult> step(
            List<? extends AtomicPart> parts, Map<String, String> codecs, List<Mark> marks, @Nullable Turn turn);

    /**
     * Tells whether a {@link io.ngrid.spi.callback.LoopThread} can start a few small calls.
     *
     * @return false if they may have to wait for capacity [R7]
     */
    boolean hasCapacity();

    /**
     * Tells whether lookups see the state of a queue in which an element was received.
     *
     * @param queue the name of the queue
     * @param delivery the ID of a delivery from it
     * @return false if the replica is older than the receive, or the queue has been deleted since
     */
    boolean hasApplied(String queue, DeliveryId delivery);

    /**
     * Looks up how many elements a receive could lease.
     *
     * @param queue the name of any queue
     * @return the number; {@link Long#MAX_VALUE} if the queue does not exist, because a receive would report that at once
     */
    long readyCount(String queue);

    /**
     * Looks up the receipt of a queue's latest receive. Receipts are consecutive.
     *
     * @param queue the name of any queue
     * @return 0 if there is none
     */
    long lastReceipt(String queue);

    /**
     * Starts a scan.
     *
     * @param queue a handle of this node
     * @param wanted whether an element with a label may be of interest; must be quick
     * @return the scan
     */
    LabelledScan scan(DistributedQueue<byte[]> queue, IntPredicate wanted);

    /**
     * Finds out whether a step was committed, and otherwise ensures that it never is [Q46]. Blocks, and is safe to repeat.
     *
     * @param mark that of the step, which must have begun within the last five minutes
     * @return the outcome
     */
    Mark.Outcome fence(Mark mark);

    /**
     * Waits for room in a queue, in the same rotation as blocking offers, and writes nothing to the log [S5].
     * Cancelling the result ends the wait.
     *
     * @param queue see {@link StepResult.Full#queue}
     * @param first whether to precede this node's other callers, to get the room that the leader gathers after a failed turn
     * @return the turn
     */
    CompletableFuture<Turn> awaitRoom(String queue, boolean first);

    /**
     * Waits until an element can follow one of some deliveries [Q41], and writes nothing to the log.
     *
     * @param queue the name of their queue
     * @param held the deliveries
     * @param stop ends the wait
     * @return false if no such element had been acknowledged before this call, and none has appeared until {@code stop}
     */
    CompletableFuture<Boolean> awaitFollowing(String queue, List<DeliveryId> held, CompletionStage<?> stop);

    /**
     * Ends deliveries in few log entries. They succeed or fail independently. Returns are executed last, because they
     * end the later leases of their ordering keys [Q41].
     *
     * @param queue the name of their queue
     * @param settlements at most {@value NGridNode#MAX_PARTS}, for different deliveries of this or an earlier node
     * @param mayWait whether acknowledgements that unblock nothing may wait up to 1 ms for this node's next call, to share its fsync
     * @return a result for each settlement, in the same order
     */
    CompletableFuture<List<Settlement.Result>> settle(String queue, List<Settlement> settlements, boolean mayWait);

    /** Sends the settlements that wait for the next call. */
    void flush();

    /**
     * Writes this node's ID to an entry of {@link #CLAIMS}, as an automatic renewal [R8]. Never blocks, and has no effect if the map is missing.
     *
     * @param key the key of the gateway's heartbeat
     * @param lease its time to live
     * @return completes on a thread that must not block
     */
    CompletableFuture<?> renewClaims(String key, Duration lease);

    /**
     * Makes this node the relay of a client that has logged in [K3]. It does not block. The node closes the socket when it closes itself.
     *
     * @param user the user of the login
     * @param rights its current permissions
     * @param socket carries the client's frames
     * @return the receiver of the socket's events
     */
    RelayConnection relay(String user, ClientRights rights, RelaySocket socket);
}
