package io.ngrid.spi;

/**
 * The feature levels up to {@link FeatureLevel#OLDEST_SERVED}. Every call can rely on these features. Only two kinds of code may name them: that
 * which replays old entries and files, because they must give their original results, and that which elects the leader that raises an old log [U2].
 */
public final class ReplayLevels {
    /** Supported by every version, and assumed for a node that reports no level. */
    public static final int FIRST = 0;

    /** Enables membership changes: a node that is not in the configuration joins as a learner [M2]. */
    public static final int MEMBERS = 2;

    /** Consecutive operations share an entry. */
    public static final int BATCHES = 3;

    /** Elements are leased to consumers, and redelivered unless acknowledged. */
    public static final int DELIVERIES = 4;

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

    /** Offers can have deduplication keys, ordering keys and headers, and waiting elements can be cancelled. */
    public static final int OFFER_OPTIONS = 8;

    /** Conditional and atomic map writes can set or keep a time to live. */
    public static final int MAP_EXPIRY = 8;

    /** Named locks with fencing tokens. */
    public static final int LOCKS = 8;

    /** Queue segments can refer to element bodies in a log segment. Snapshots and backups keep their format. */
    public static final int SHARED_BODIES = 9;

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

    /** The nodes that wait for a lock get it in turn. */
    public static final int LOCK_QUEUES = 12;

    /** An element without an intact copy is set aside, and a queue segment can have a gap in its place. */
    public static final int DAMAGED_ELEMENTS = 13;

    /** Held entries have a replicated owner, which one action renews. */
    public static final int ENTRY_OWNERS = 13;

    /** A dead letter keeps the stack trace of its last failure. */
    public static final int STACK_TRACES = 14;

    /** A polled batch that is too large for its caller returns to its queue, and the result of a poll has the options of its elements. */
    public static final int RETURNED_POLLS = 14;

    /** An atomic step or another large write can be the only step of a batch, which the leader does not send back. */
    public static final int SHARED_WRITES = 14;

    /** The cluster records what files and programs declare, and applies a declaration only if it is an edit. */
    public static final int DECLARATIONS = 15;

    /** A conditional put keeps the deadline of the entry that it replaces, unless the map has a time to live. */
    public static final int KEPT_EXPIRY = 15;

    /** The elements that the target of a drain has not accepted return to their queue, and a move keeps the remaining delay. */
    public static final int KEPT_PLACES = 15;

    /** A subscription's {@code element.ttl} counts from the time at which a delayed publication is due. */
    public static final int TTL_FROM_DUE_TIME = 15;

    /** A map records that entries were loaded into it, so that a listener's plain index may be of another cluster. */
    public static final int LOADED_MAPS = 15;

    /** Deleting a queue also deletes the dead letters of its dead-letter queue from below level 4, and any that remain can be deleted. */
    public static final int ORPHANED_DEAD_LETTERS = 15;

    /** A queue can let its ordering keys take turns, and limit each of them. */
    public static final int FAIR_QUEUES = 15;

    /** A rate makes up for grants that are late by more than its tolerance. */
    public static final int LATE_GRANTS = 15;

    private ReplayLevels() {}
}
