package io.ngrid.spi.view;

/**
 * A singleton that has not stopped within its grace period.
 *
 * @param stoppingMillis the time since that period began
 */
public record OverdueSingleton(String name, long stoppingMillis) {}
