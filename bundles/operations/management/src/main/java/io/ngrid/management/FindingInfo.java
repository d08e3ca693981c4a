package io.ngrid.management;

/**
 * A condition that needs an operator's attention.
 *
 * @param severity CRITICAL or WARNING
 * @param code a stable name for the condition
 * @param subject CLUSTER, NODE, QUEUE or MAP
 * @param name the node, queue or map; empty for the cluster
 * @param summary what is wrong
 * @param advice what to do
 * @param sequence the element of the queue that causes the condition; -1 if there is none
 */
public record FindingInfo(
        String severity, String code, String subject, String name, String summary, String advice, long sequence) {}
