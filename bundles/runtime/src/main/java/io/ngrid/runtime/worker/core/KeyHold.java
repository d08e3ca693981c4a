package io.ngrid.runtime.worker.core;

/**
 * The delay with which a listener has released an element. No other element of its ordering key may start meanwhile [W9].
 *
 * @param key the ordering key
 * @param endNanos the earliest time at which the cluster ends the hold
 */
public record KeyHold(String key, long endNanos) {}
