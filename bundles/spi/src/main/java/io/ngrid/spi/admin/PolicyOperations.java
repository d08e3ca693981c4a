package io.ngrid.spi.admin;

import io.ngrid.api.QueueSettings;
import java.util.List;

/**
 * Applies the policies of this node's AMQP server to the queues and subscriptions that clients have created.
 *
 * @since 1.6
 */
public interface PolicyOperations {
    /**
     * What a policy would do to a queue.
     *
     * @param policy its pattern
     * @param differences the settings that would change, with both values; empty if only the policy is new
     * @param expiring the number of elements that would expire immediately
     * @param effects what the change would discard, or why it is not made; empty if neither applies
     * @param skipped whether the change is not made
     */
    record Change(
            QueueSettings before,
            QueueSettings after,
            String policy,
            String differences,
            long expiring,
            String effects,
            boolean skipped) {
        /** The name of the queue. */
        public String queue() {
            return before.name();
        }
    }

    /** Lists the policies with their settings, in the order of their precedence. */
    List<String> list();

    /**
     * Lists the queues whose settings differ from those of their policy, and changes nothing.
     *
     * @param queues the name of a queue, with {@code *} for any text
     */
    List<Change> preview(String queues);

    /** Makes a change of a {@link #preview}. Fails if the queue's settings have changed since. */
    void apply(Change change);
}
