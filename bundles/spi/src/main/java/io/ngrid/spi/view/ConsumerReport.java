package io.ngrid.spi.view;

/**
 * The consumers of one queue in one bundle on one node.
 *
 * @param bundle the bundle's symbolic name; empty in plain Java
 * @param workers the number of worker threads; 0 if the bundle only calls poll or receive
 * @param idleMillis the time since it last took an element or asked for one
 * @param handling the time from delivery to acknowledgement or rejection
 */
public record ConsumerReport(
        String queue, String node, String bundle, int workers, long idleMillis, Latency handling) {}
