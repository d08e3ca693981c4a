package io.ngrid.replication.core;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.ReplicationRequest;
import java.util.List;

/** Validates entries from a peer: indexes must be consecutive, and epochs and times must not decrease. */
final class RequestValidator {
    private RequestValidator() {}

    static void check(ReplicationRequest request) {
        check(request.epoch(), request.previous(), request.entries());
    }

    static void check(long epoch, LogPosition previous, List<LogEntry> entries) {
        String fault = LogEntry.findViolation(epoch, previous, entries);
        if (fault != null) {
            throw new IllegalStateException("malformed replication request: " + fault);
        }
    }
}
