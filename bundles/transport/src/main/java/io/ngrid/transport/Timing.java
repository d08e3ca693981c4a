package io.ngrid.transport;

import java.util.concurrent.TimeUnit;

/**
 * The transport's timeouts and intervals, derived from the election timeout.
 *
 * @param handshakeNanos the connect timeout, and separately the handshake timeout
 * @param updateNanos the write idle time after which a PEER_UPDATE is sent
 * @param silenceNanos the read idle time after which a connection is closed
 * @param voterBackoffNanos the maximum reconnect backoff for voters
 * @param otherBackoffNanos the maximum reconnect backoff for other nodes
 */
record Timing(
        long handshakeNanos, long updateNanos, long silenceNanos, long voterBackoffNanos, long otherBackoffNanos) {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    static Timing of(long electionTimeoutNanos) {
        return new Timing(
                Math.max(electionTimeoutNanos, SECOND),
                Math.min(electionTimeoutNanos, SECOND),
                4 * electionTimeoutNanos,
                Math.max(electionTimeoutNanos / 2, 1),
                10 * SECOND);
    }

    /** The read idle time after which a snapshot connection is closed. */
    long bulkIdleNanos() {
        return otherBackoffNanos;
    }

    /**
     * The TLS handshake timeout. It is longer because TLS is CPU-intensive, and a timed-out handshake must start over.
     */
    long tlsHandshakeNanos() {
        return 5 * handshakeNanos;
    }

    /** The interval between checks of the certificate files; 10 s by default. */
    long certificateNanos() {
        return 10 * updateNanos;
    }

    /** The interval between checks of the connections. */
    long tickNanos() {
        return Math.max(updateNanos / 4, TimeUnit.MILLISECONDS.toNanos(1));
    }
}
