package io.ngrid.spi;

/**
 * Feature levels [U1]. Nodes of different versions may run in one cluster. What an older version cannot read, or would apply
 * with another result, is written and sent only when the log says that every voter knows its level. A new command, result,
 * field of the configuration or format of a file therefore needs a new level here.
 *
 * <table>
 * <caption>What each level brings</caption>
 * <tr><td>0</td><td>format 1 of wire and disk</td></tr>
 * <tr><td>1</td><td>the second format of codec {@code kryo}, for keys in maps created from then on; the command that puts dead
 * letters back; those that delete queues and maps, create them again, and change their settings</td></tr>
 * <tr><td>2</td><td>learners, changes of voters and of W: joint configurations, removed nodes, votes that name a storage</td></tr>
 * <tr><td>3</td><td>batches: many operations of one session in one request, one entry and one response</td></tr>
 * <tr><td>4</td><td>deliveries: leases, dead letters that share their queue's elements, times, steps of several parts</td></tr>
 * <tr><td>5</td><td>many reads in one message, and many answers to reads</td></tr>
 * <tr><td>6</td><td>downtime counts as log time; online restore and import of all state; dead letters for elements that expire
 * during a retry wait; paged redrive</td></tr>
 * </table>
 */
public final class FeatureLevel {
    /** What every version knows; a node that shows no level knows this one. */
    public static final int FIRST = 0;

    /** From this level on nodes come and go: a node that the cluster does not name joins it as a learner [M2]. */
    public static final int MEMBERS = 2;

    /** From this level on operations that follow each other share an entry. */
    public static final int BATCHES = 3;

    /** From this level on elements are handed out for a time, and come back unless they are acknowledged. */
    public static final int DELIVERIES = 4;

    /** From this level on reads that follow each other share a message, and so do their answers. */
    public static final int JOINED_READS = 5;

    /** From this level on the time during which no voter was running counts toward delays and TTLs. */
    public static final int DOWNTIME = 6;

    /** From this level on an online restore or import preserves delays, TTLs, attempts, dead letters and producer IDs. */
    public static final int FULL_RESTORE = 6;

    /** From this level on an element that expires while it waits for a retry becomes a dead letter instead of being dropped. */
    public static final int RETRY_EXPIRY = 6;

    /** From this level on a redrive skips dead letters that were added after it began. */
    public static final int PAGED_REDRIVE = 6;

    /** The highest level that this version knows. */
    public static final int LATEST = 6;

    private FeatureLevel() {}

    /**
     * The level for which the keys of a new map are encoded. Later levels encode keys as level 4 does, so its backups fit
     * their maps.
     *
     * @param level the cluster's level
     * @return the level of the keys
     */
    public static int ofKeys(int level) {
        return Math.min(level, DELIVERIES);
    }
}
