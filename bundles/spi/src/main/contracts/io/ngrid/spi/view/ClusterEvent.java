package io.ngrid.spi.view;

/**
 * An entry of the audit trail.
 *
 * @param timeMillis wall-clock time on the node that recorded it
 * @param node the node that recorded it
 * @param action the name of the shell command, such as {@code queue-purge}, or of a cluster event, such as {@code leader-elected}
 * @param target the queue, map, element or node
 * @param result the outcome, or the error
 */
public record ClusterEvent(
        long timeMillis,
        String node,
        String user,
        Actor.Channel channel,
        String action,
        String target,
        boolean succeeded,
        String result) {}
