package io.ngrid.spi;

/**
 * The feature levels at which this release serves [U1]. A cluster may run nodes of this release and of the previous one. Anything that the
 * previous release cannot read, or would apply differently, is written and sent only once the log records that every voter supports its level. A
 * new command, result, configuration field or file format therefore needs a new level here. {@link ReplayLevels} has the earlier levels.
 *
 * <p>The installer of the previous release loads this class alone, to read {@link #LATEST}.
 */
public final class FeatureLevel {
    /** The level of the previous release. A log below it is replayed and raised, and serves no call until then [U2]. */
    public static final int OLDEST_SERVED = 14;

    /** The release that has introduced {@link #OLDEST_SERVED}. */
    public static final String OLDEST_SERVED_RELEASE = "1.11.0";

    /** The level for which the keys of a new map are encoded. It does not rise with the cluster's, so that old backups fit new maps. */
    public static final int KEYS = 4;

    /** The cluster records what files and programs declare, and applies a declaration only if it is an edit. */
    public static final int DECLARATIONS = 15;

    /** An iteration gets only a small map from the leader, and reads any other from its node's replica. */
    public static final int SMALL_MAP_READS = 15;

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

    /** Deleting a queue also deletes the dead letters of its dead-letter queue from below level 4, and any that remain can be deleted. */
    public static final int ORPHANED_DEAD_LETTERS = 15;

    /** A queue can let its ordering keys take turns, and limit each of them. */
    public static final int FAIR_QUEUES = 15;

    /** A rate makes up for grants that are late by more than its tolerance. */
    public static final int LATE_GRANTS = 15;

    /** The highest level that this version supports. */
    public static final int LATEST = 15;

    private FeatureLevel() {}
}
