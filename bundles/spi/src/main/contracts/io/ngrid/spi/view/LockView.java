package io.ngrid.spi.view;

/**
 * A held lock.
 *
 * @param node the holder's node
 * @param owner the holder's bundle and purpose
 * @param remainingMillis the time until the lease expires, unless it is renewed
 * @param broken whether an operator has forbidden further renewals
 */
public record LockView(
        String name, long token, String node, String owner, long leaseMillis, long remainingMillis, boolean broken) {
    /** The lock that a node holds while it installs a release. */
    public static final String INSTALLATION = "ngrid.release-install";

    /**
     * The lock that a node holds while it takes a scheduled backup.
     *
     * @since 1.10
     */
    public static final String BACKUP = "ngrid.backup";
}
