package io.ngrid.management;

import java.util.Map;
import java.util.Objects;
import javax.management.ConstructorParameters;

/**
 * An element of a queue. Its content, reason, ordering key, job ID and headers are untrusted text.
 *
 * @param sequence identifies it within its queue
 * @param state READY, DELAYED, IN_FLIGHT or DEAD
 * @param attempts the number of deliveries
 * @param ageMillis the time since it was offered or became a dead letter; -1 if unknown
 * @param remainingMillis the remaining delay or lease; -1 if it has neither
 * @param node the node that holds it or last held it; may be empty
 * @param reason why it became a dead letter, or else why its last delivery failed; otherwise empty
 * @param format TEXT, JSON or HEX
 * @param content the element in that format
 * @param sizeBytes the size of its encoded form
 * @param truncated whether the content is incomplete
 * @param note why the content is in hexadecimal; otherwise empty
 * @param orderingKey its ordering key, or empty; a delayed element without a remaining delay waits for this key
 * @param headers its headers by name
 * @param priority 0 to 9; the highest is delivered first
 * @param ttlMillis the time to live with which it was offered; -1 if it has none
 * @param blockedBy the sequence of the element that it waits for because of its ordering key; -1 if there is none
 * @param holder the bundle or remote client that holds it; empty if there is none, or it is unknown
 * @param heldMillis the time since its holder received it; -1 if unknown
 * @param jobId its job ID without the ordering key, or empty; since 1.13
 */
public record ElementInfo(
        long sequence,
        String state,
        int attempts,
        long ageMillis,
        long remainingMillis,
        String node,
        String reason,
        String format,
        String content,
        int sizeBytes,
        boolean truncated,
        String note,
        String orderingKey,
        Map<String, String> headers,
        int priority,
        long ttlMillis,
        long blockedBy,
        String holder,
        long heldMillis,
        String jobId) {
    /** Treats the missing job ID of an older stored value as empty. */
    @ConstructorParameters({
        "sequence",
        "state",
        "attempts",
        "ageMillis",
        "remainingMillis",
        "node",
        "reason",
        "format",
        "content",
        "sizeBytes",
        "truncated",
        "note",
        "orderingKey",
        "headers",
        "priority",
        "ttlMillis",
        "blockedBy",
        "holder",
        "heldMillis",
        "jobId"
    })
    public ElementInfo {
        jobId = Objects.requireNonNullElse(jobId, "");
    }

    /** Lets a JMX proxy read the elements of a node before release 1.13. */
    @ConstructorParameters({
        "sequence",
        "state",
        "attempts",
        "ageMillis",
        "remainingMillis",
        "node",
        "reason",
        "format",
        "content",
        "sizeBytes",
        "truncated",
        "note",
        "orderingKey",
        "headers",
        "priority",
        "ttlMillis",
        "blockedBy",
        "holder",
        "heldMillis"
    })
    public ElementInfo(
            long sequence,
            String state,
            int attempts,
            long ageMillis,
            long remainingMillis,
            String node,
            String reason,
            String format,
            String content,
            int sizeBytes,
            boolean truncated,
            String note,
            String orderingKey,
            Map<String, String> headers,
            int priority,
            long ttlMillis,
            long blockedBy,
            String holder,
            long heldMillis) {
        this(
                sequence,
                state,
                attempts,
                ageMillis,
                remainingMillis,
                node,
                reason,
                format,
                content,
                sizeBytes,
                truncated,
                note,
                orderingKey,
                headers,
                priority,
                ttlMillis,
                blockedBy,
                holder,
                heldMillis,
                "");
    }
}
