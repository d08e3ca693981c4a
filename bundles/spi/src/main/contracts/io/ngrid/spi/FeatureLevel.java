package io.ngrid.spi;

/**
 * Feature levels [U1]. A cluster may run nodes of different versions. Anything that an older version cannot read, or
 * would apply differently, is written and sent only once the log records that every voter supports its level. A new
 * command, result, configuration field or file format therefore needs a new level here.
 *
 * <table> <caption>Features by level</caption>
 * <tr><td>0</td><td>wire and disk format 1</td></tr>
 * <tr><td>1</td><td>format 2 of the {@code kryo} codec, for the keys of new maps; commands to redrive dead letters and
 * to delete, recreate and reconfigure queues and maps</td></tr>
 * <tr><td>2</td><td>learners, changes of voters and W: joint configurations, removed nodes, votes that include a
 * storage ID</td></tr>
 * <tr><td>3</td><td>batches: many operations of one session in one request, entry and response</td></tr>
 * <tr><td>4</td><td>deliveries: leases, dead letters that share their queue's elements, delays and TTLs, atomic
 * multi-step operations</td></tr>
 * <tr><td>5</td><td>batched reads and read responses</td></tr>
 * <tr><td>6</td><td>downtime counts as log time; online restore and import of all state; dead letters for elements that
 * expire during a retry wait; paged redrive</td></tr>
 *   <tr><td>7</td><td>operations on single elements; pausing</td></tr>
 *   <tr><td>8</td><td>offer options, conditional writes with a TTL, locks</td></tr>
 *   <tr><td>9</td><td>queue segments that share element bodies with the log</td></tr>
 *   <tr><td>10</td><td>topics, temporary queues, priorities and attachments; shared batches;
 * breaking a lock; blocked elements in drop-oldest and redrive; sequences that continue in a
 * recreated queue; delays and TTLs that run through a leadership transfer; the memory budget; last errors; actions on all matches of a
 * search</td></tr>
 *   <tr><td>11</td><td>the provenance of subscriptions; lost deliveries that cost no attempt; the outcomes of
 * the sends and commits of clients; policies, and dead letters that are sent or have expired</td></tr>
 *   <tr><td>12</td><td>atomic steps that have only expectations; pauses that cost no attempt; a limit on dead letters, and a delay for the first retry; counters, held entries and schedules; reads that carry an epoch; queues of the nodes that wait for a lock</td></tr>
 *   <tr><td>13</td><td>damaged elements that are set aside; any text as the name of a lock</td></tr>
 * </table>
 */
public final class FeatureLevel {
    /** Supported by every version, and assumed for a node that reports no level. */
    public static final int FIRST = 0;

    /** Enables membership changes: a node that is not in the configuration joins as a learner [M2]. */
    public static final int MEMBERS = 2;

    /** Consecutive operations share an entry. */
    public static final int BATCHES = 3;

    /** Elements are leased to consumers, and redelivered unless acknowledged. */
    public static final int DELIVERIES = 4;

    /** Consecutive reads share a message, and so do their responses. */
    public static final int JOINED_READS = 5;

    /** Time during which no voter was running counts toward delays and TTLs. */
    public static final int DOWNTIME = 6;

    /** An online restore or import preserves delays, TTLs, attempts, dead letters and producer IDs. */
    public static final int FULL_RESTORE = 6;

    /** An element that expires while it waits for a retry becomes a dead letter instead of being dropped. */
    public static final int RETRY_EXPIRY = 6;

    /** A redrive skips dead letters that were added after it began. */
    public static final int PAGED_REDRIVE = 6;

    /** Single elements can be listed and changed, and queues paused. */
    public static final int ELEMENTS = 7;

    /**
     * Nodes exchange reports and events, and forward administrative operations to the leader. Unlike the other
     * features, this needs only the two nodes concerned to support the level, since it never reaches the log.
     */
    public static final int MANAGEMENT = 7;

    /** Offers can have deduplication keys, ordering keys and headers, and waiting elements can be cancelled. */
    public static final int OFFER_OPTIONS = 8;

    /** Conditional and atomic map writes can set or keep a time to live. */
    public static final int MAP_EXPIRY = 8;

    /** Named locks with fencing tokens. */
    public static final int LOCKS = 8;

    /** Queue segments can refer to element bodies in a log segment. Snapshots and backups keep their format. */
    public static final int SHARED_BODIES = 9;

    /** Nodes report their problems, and ask each other for the holders of elements. */
    public static final int REPORT_DETAILS = 10;

    /** An operator can break a lock. */
    public static final int LOCK_BREAKING = 10;

    /** {@code drop-oldest} drops elements that wait for their ordering key, and a redriven dead letter precedes them. */
    public static final int BLOCKED_ELEMENTS = 10;

    /** A recreated queue continues the sequences of the deleted one. */
    public static final int CONTINUED_SEQUENCES = 10;

    /** Delays and TTLs keep running during a planned leadership transfer. */
    public static final int PLANNED_TRANSFERS = 10;

    /** Nodes report their memory limit, and one budget in bytes replaces the limits on the numbers of elements and keys. */
    public static final int MEMORY_BUDGET = 10;

    /** Checkpoints store the state of elements in packed form, and the reasons of new dead letters are in the body store. */
    public static final int COMPACT_STATE = 10;

    /** Topics, subscriptions and temporary queues. */
    public static final int TOPICS = 10;

    /** An element can have a priority and its own time to live. */
    public static final int PRIORITIES = 10;

    /** A consumer can lease chosen elements, and several elements of one ordering key. */
    public static final int CHOSEN_RECEIVES = 10;

    /** Batches with options per element, offers with options that wait, and atomic steps of more than 1,000 parts. */
    public static final int LARGE_STEPS = 10;

    /** Elements keep their last error and the time at which they became due, and listings name their blockers. */
    public static final int DIAGNOSIS = 10;

    /** A large batch is both a request and an entry's payload, and is not sent back to the node that proposed it. */
    public static final int SHARED_BATCHES = 10;

    /** Subscriptions record who created them, tombstones whether an operator caused them, and events can come from AMQP clients. */
    public static final int PROVENANCE = 11;

    /** The lost deliveries of a gateway cost no attempt, and its steps can record a sequence that is executed at most once. */
    public static final int CLIENT_FAILOVER = 11;

    /** Queues can have a backoff for clients, a policy and dead letters for expired elements, and clients can send dead letters. */
    public static final int CONVENTIONS = 11;

    /** Topics count the publications that reach no subscription. */
    public static final int UNROUTED_COUNT = 11;

    /** The management services of the nodes can ask each other, as for their connections. */
    public static final int PEER_QUESTIONS = 11;

    /** A retry that was blocked by its ordering key stops a strict queue again when it is activated. */
    public static final int STRICT_RETRIES = 11;

    /** An atomic step can consist only of expectations. */
    public static final int EXPECTING_STEPS = 12;

    /** The expired lease of a gateway that was only paused or cut off costs no attempt. */
    public static final int SURVIVED_EXPIRIES = 12;

    /** Queues can have settings by key: a limit on dead letters, and a delay for the first retry of a client. */
    public static final int QUEUE_OPTIONS = 12;

    /** Counters, held entries, and new deadlines for unchanged entries. */
    public static final int COORDINATION = 12;

    /** Elements are offered on a schedule, and nodes report their wall clocks to each other. */
    public static final int SCHEDULES = 12;

    /** Schedules can have macros, large steps and other dialects, and their files can set options of the offer. */
    public static final int CRON_DIALECTS = 13;

    /** A schedule's state has its superseded definitions and its last dropped occurrence, and nodes report which schedules they run. */
    public static final int SCHEDULE_HISTORY = 13;

    /** A voter's read carries its epoch, which can replace a heartbeat round. */
    public static final int READ_EPOCHS = 12;

    /** The nodes that wait for a lock get it in turn. */
    public static final int LOCK_QUEUES = 12;

    /** An element without an intact copy is set aside, and a queue segment can have a gap in its place. */
    public static final int DAMAGED_ELEMENTS = 13;

    /** The name of a lock can be any printable text. Earlier releases store such a name, but their operators cannot break its lock. */
    public static final int LOCK_NAMES = 13;

    /** Nodes ask each other for the bodies of elements. Like {@link #MANAGEMENT}, this needs only the two nodes to support the level. */
    public static final int PEER_REPAIR = 13;

    /** Held entries have a replicated owner, which one action renews. */
    public static final int ENTRY_OWNERS = 13;

    /** A dead letter keeps the stack trace of its last failure. */
    public static final int STACK_TRACES = 14;

    /** A polled batch that is too large for its caller returns to its queue, and the result of a poll has the options of its elements. */
    public static final int RETURNED_POLLS = 14;

    /** An atomic step or another large write can be the only step of a batch, which the leader does not send back. */
    public static final int SHARED_WRITES = 14;

    /** A node reads the bodies of its receives from its own replica. */
    public static final int REPLICA_BODIES = 14;

    /** The queue settings {@code in.flight.max} and {@code delivery.rate}. */
    public static final int DELIVERY_LIMITS = 14;

    /** The cluster records what files and programs declare, and applies a declaration only if it is an edit. */
    public static final int DECLARATIONS = 15;

    /** A conditional put keeps the deadline of the entry that it replaces, unless the map has a time to live. */
    public static final int KEPT_EXPIRY = 15;

    /** The elements that the target of a drain has not accepted return to their queue, and a move keeps the remaining delay. */
    public static final int KEPT_PLACES = 15;

    /** A subscription's {@code element.ttl} counts from the time at which a delayed publication is due. */
    public static final int TTL_FROM_DUE_TIME = 15;

    /** A scheduled backup records where its node ran, so that a copy of the cluster leaves it alone. */
    public static final int BACKUP_SITES = 15;

    /** A map records that entries were loaded into it, so that a listener's plain index may be of another cluster. */
    public static final int LOADED_MAPS = 15;

    /** The highest level that this version supports. */
    public static final int LATEST = 15;

    private FeatureLevel() {}

    /**
     * The level used to encode the keys of a new map. Later levels encode keys like level 4, so level 4 backups remain
     * compatible with their maps.
     *
     * @param level the cluster's level
     * @return the level of the keys
     */
    public static int ofKeys(int level) {
        return Math.min(level, DELIVERIES);
    }
}
