package io.ngrid.management;

/**
 * An administrative change, an election or a membership change.
 *
 * @param time an ISO 8601 time, by the clock of the recording node
 * @param node the node that recorded it
 * @param user the login name or bundle; empty for an event of the cluster itself
 * @param channel SHELL, JMX, HTTP, JAVA or CLUSTER
 * @param action the name of the change
 * @param target the queue, map, element or node
 * @param succeeded whether the change is known to have been made
 * @param result the outcome or the error
 */
public record EventInfo(
        String time,
        String node,
        String user,
        String channel,
        String action,
        String target,
        boolean succeeded,
        String result) {}
