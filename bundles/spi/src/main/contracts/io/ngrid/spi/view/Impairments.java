package io.ngrid.spi.view;

import java.util.List;

/**
 * The effects of broken or slow links that one node currently observes. The lists hold node IDs in their natural order.
 *
 * @param brokenLinks the voters that are unreachable from the node, although one of its peers reaches them
 * @param throttlingVoters on the leader, the voters that writes wait for [R7]
 * @param votersBehind the voters that are too far behind to add fault tolerance [M9]
 * @param renewalDelayMillis the longest time that an automatic renewal of a lease has recently taken or been waiting; 0 if there was none
 * @since 1.10
 */
public record Impairments(
        List<String> brokenLinks, List<String> throttlingVoters, List<String> votersBehind, long renewalDelayMillis) {
    /** There are none, or the node does not report them. */
    public static final Impairments NONE = new Impairments(List.of(), List.of(), List.of(), 0);
}
