package io.ngrid.management;

/**
 * What a policy would do to an existing queue.
 *
 * @param queue the name of the queue
 * @param policy the pattern of the policy
 * @param differences the settings that would change, with both values; empty if only the policy is new
 * @param expiring the number of elements that are older than the new time to live
 * @param effects what the change would discard, or why it is skipped; empty if neither applies
 * @param skipped whether the queue keeps its settings
 * @since 1.9
 */
public record PolicyChangeInfo(
        String queue, String policy, String differences, long expiring, String effects, boolean skipped) {}
