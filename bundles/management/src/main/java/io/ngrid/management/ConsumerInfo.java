package io.ngrid.management;

/**
 * The consumers of one queue in one bundle on one node.
 *
 * @param queue the queue
 * @param node the node
 * @param bundle the bundle's symbolic name and ID; empty in plain Java
 * @param idleMillis the time since it last took an element or asked for one
 * @param handling the time that it takes to settle a delivery
 */
public record ConsumerInfo(String queue, String node, String bundle, long idleMillis, LatencyInfo handling) {}
