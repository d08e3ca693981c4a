package io.ngrid.spi.view;

/**
 * The consumers of one queue in one bundle on one node.
 *
 * @param bundle the bundle's symbolic name and ID; empty in plain Java
 *
 * @param idleMillis the time since it last took an element or asked for one
 * @param handling the time from the call of a listener, or else from the receive, until the delivery is settled
 */
public record ConsumerReport(String queue, String node, String bundle, long idleMillis, Latency handling) {}
