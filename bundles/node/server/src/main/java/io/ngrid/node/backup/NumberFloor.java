package io.ngrid.node.backup;

import io.ngrid.node.state.GridState;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Chooses where the sequences, versions and fencing tokens of a restored or recovered cluster begin [M11]. The saved state
 * does not show how far the old cluster has counted since, but no cluster issues more than one number per microsecond for long.
 */
final class NumberFloor {
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    /** A clock that is further ahead is wrong, and would leave too few numbers below 2^53, which JSON readers need. */
    private static final long MAX_MICROS = 1L << 51;

    /** The jump if the clock is of no use. */
    static final long FALLBACK_JUMP = 1L << 40;

    private NumberFloor() {}

    /** @param highest see {@link GridState#highestNumber} */
    static long choose(long highest, Instant now) {
        long micros = TimeUnit.MICROSECONDS.convert(Duration.between(ORIGIN, now));
        return micros > highest && micros <= MAX_MICROS ? micros : highest + FALLBACK_JUMP;
    }
}
