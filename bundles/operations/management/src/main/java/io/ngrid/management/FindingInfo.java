package io.ngrid.management;

import javax.management.ConstructorParameters;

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
        String severity, String code, String subject, String name, String summary, String advice, long sequence) {
    /** JMX ignores the canonical constructor unless it is annotated like the others. */
    @ConstructorParameters({"severity", "code", "subject", "name", "summary", "advice", "sequence"})
    public FindingInfo {}

    /** Describes a finding that concerns no single element. A proxy uses this for the data of an older node. */
    @ConstructorParameters({"severity", "code", "subject", "name", "summary", "advice"})
    public FindingInfo(String severity, String code, String subject, String name, String summary, String advice) {
        this(severity, code, subject, name, summary, advice, -1);
    }
}
