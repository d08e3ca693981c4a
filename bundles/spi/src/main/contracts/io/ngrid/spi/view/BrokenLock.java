package io.ngrid.spi.view;

/**
 * The result of breaking a lock.
 *
 * @param token the token of the holder that can no longer renew it
 * @param remainingMillis the time until its lease expires
 */
public record BrokenLock(long token, long remainingMillis) {}
