package io.ngrid.console.api;

import io.ngrid.spi.view.LockView;

/**
 * A held lock as the API returns it.
 *
 * @param token in decimal digits, because JavaScript rounds large numbers and a token floor can have 18 digits
 */
record LockSummary(
        String name, String token, String node, String owner, long leaseMillis, long remainingMillis, boolean broken) {
    static LockSummary of(LockView lock) {
        return new LockSummary(
                lock.name(),
                Long.toString(lock.token()),
                lock.node(),
                lock.owner(),
                lock.leaseMillis(),
                lock.remainingMillis(),
                lock.broken());
    }
}
