package io.ngrid.management;

/**
 * A held lock or a running singleton.
 *
 * @param name the name of the lock or singleton
 * @param token the holder's fencing token
 * @param node the holder's node
 * @param owner the holder's bundle and purpose
 * @param leaseMillis the length of the lease
 * @param remainingMillis the time until the lease expires, unless it is renewed
 * @param broken whether an operator has forbidden further renewals
 */
public record LockInfo(
        String name, long token, String node, String owner, long leaseMillis, long remainingMillis, boolean broken) {}
