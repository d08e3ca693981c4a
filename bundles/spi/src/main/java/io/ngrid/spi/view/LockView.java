package io.ngrid.spi.view;

/**
 * A held lock.
 *
 * @param node the holder's node
 * @param owner the holder's bundle and purpose
 * @param remainingMillis the time until the lease expires, unless it is renewed
 */
public record LockView(String name, long token, String node, String owner, long leaseMillis, long remainingMillis) {}
