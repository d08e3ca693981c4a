package io.ngrid.spi.view;

import java.util.List;

/**
 * The damage that one node has found in its files, and its checks and repairs [D6].
 *
 * @param lastCheckMillis the end of the last complete background check, in epoch milliseconds; 0 if there was none
 * @param repairedElements the elements that the node has received from its peers since it started
 * @param repairedFiles the queue files that it has rewritten since it started
 * @param damagedFiles the number of queue files that still have to be rewritten
 * @param firstDamage describes the damage to one of those files; empty if there is none
 * @param missingElements the number of queued elements that this node cannot read
 * @param lostElements on the leader, the number of elements of which no reachable member has an intact copy. From feature level 13,
 *     they are set aside
 * @param lost the first {@value #MAX_LISTED} of those elements
 * @param unasked on the leader, the voters that could not be asked for them
 * @param unrepairable describes damage to the log, the vote or the checkpoint, with which the node keeps serving because the cluster
 *     needs it; empty if there is none
 * @since 1.10
 */
public record Integrity(
        long lastCheckMillis,
        long repairedElements,
        long repairedFiles,
        long damagedFiles,
        String firstDamage,
        long missingElements,
        long lostElements,
        List<Element> lost,
        List<String> unasked,
        String unrepairable) {

    /** Keeps a report small. */
    public static final int MAX_LISTED = 100;

    /** The node has found nothing, or does not report it. */
    public static final Integrity NONE = new Integrity(0, 0, 0, 0, "", 0, 0, List.of(), List.of(), "");

    /** An element of a queue or of a dead-letter queue. */
    public record Element(String queue, long sequence) {}

    /** Whether the node knows of no damage, and can read all its elements. */
    public boolean isIntact() {
        return damagedFiles == 0 && missingElements == 0 && unrepairable.isEmpty();
    }
}
