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
    public static final int OLDEST_SERVED = 15;

    /** The release that has introduced {@link #OLDEST_SERVED}. */
    public static final String OLDEST_SERVED_RELEASE = "1.12.0";

    /** The level for which the keys of a new map are encoded. It does not rise with the cluster's, so that old backups fit new maps. */
    public static final int KEYS = 4;

    /** Neither an election nor the conversion of another queue postpones a delay or time to live. */
    public static final int PROMPT_TIMERS = 16;

    /** A declaration drops no stored data, waits key by key, and resets the limits that a program no longer declares. */
    public static final int SAFE_DECLARATIONS = 16;

    /** An online restore or import raises the sequences above those of its source. */
    public static final int RAISED_SEQUENCES = 16;

    /** A node that supports this level reads a LEARNER_NOTICE, whatever the level of its cluster. */
    public static final int LEARNER_NOTICES = 16;

    /** A repeated configuration ends a provisional cluster, so that a single node without data can admit a learner. */
    public static final int CONFIRMED_CLUSTERS = 16;

    /** Clients that hold no data have sessions, which they reach through a relay. */
    public static final int CLIENTS = 16;

    /** Elements have job IDs, and the keys of a fair queue have a capacity. */
    public static final int JOBS = 16;

    /** In a fair queue, an element that is offered with a delay joins its ordering key only when it is due. */
    public static final int DETACHED_DELAYS = 16;

    /** The highest level that this version supports. */
    public static final int LATEST = 16;

    private FeatureLevel() {}
}
