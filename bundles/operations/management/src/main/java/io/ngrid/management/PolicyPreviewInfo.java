package io.ngrid.management;

import java.util.List;

/**
 * What the policies would do to existing queues.
 *
 * @param confirmation the code with which {@link ClusterMXBean#applyPolicies} makes exactly these changes
 * @param changes one entry for each queue that differs from its policy
 * @since 1.9
 */
public record PolicyPreviewInfo(String confirmation, List<PolicyChangeInfo> changes) {}
