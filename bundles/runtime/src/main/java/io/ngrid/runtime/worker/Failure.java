package io.ngrid.runtime.worker;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.runtime.CapacityReachedException;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.StackTraceText;
import org.jspecify.annotations.Nullable;

/**
 * Why an attempt has failed. Describing an exception runs application code, which can itself fail or hang.
 *
 * @param subject what has failed, for the log
 * @param reason null if the listener has exceeded its time, which the supervisor has logged
 * @param refusal the exception or cause with which NGrid has refused a call for a reason that passes: a full disk, heap or queue,
 *     overload, or a missing quorum. The element is not at fault then
 */
record Failure(
        String subject,
        @Nullable FailureReason reason,
        StackTraceText trace,
        @Nullable Throwable refusal) {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    static Failure ofListener(Throwable thrown) {
        return of("its listener", thrown);
    }

    static Failure ofStep(Throwable thrown) {
        return of("the step with its parts from addToAck", thrown);
    }

    static Failure ofTimeout(StackTraceElement[] interruptedAt) {
        StackTraceText trace =
                StackTraceText.of("The listener exceeded handling.max, and was interrupted", interruptedAt);
        return new Failure("its listener", null, trace, null);
    }

    private static Failure of(String subject, Throwable thrown) {
        FailureReason reason = FailureReason.of(thrown);
        try {
            return new Failure(subject, reason, reason.stackTrace(), refusalIn(thrown));
        } catch (Throwable e) {
            return new Failure(subject, reason, reason.stackTrace(), null);
        }
    }

    /** Returns the refusal that an exception is or wraps, or null. */
    static @Nullable Throwable refusalIn(Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++, cause = cause.getCause()) {
            if (cause instanceof StorageFullException
                    || cause instanceof OverloadedException
                    || cause instanceof NoQuorumException
                    || cause instanceof PermissionDeniedException
                    || cause instanceof CapacityReachedException) {
                return cause;
            }
        }
        return null;
    }
}
