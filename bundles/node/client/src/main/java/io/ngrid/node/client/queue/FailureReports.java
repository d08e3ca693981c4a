package io.ngrid.node.client.queue;

import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.Passwords;
import io.ngrid.runtime.StackTraceText;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the failures that make a dead letter with their stack traces [Q32]. The leader refuses a trace for which its disk has no room. The failure
 * is then sent again without it, because consumers must be able to work on a full disk.
 */
final class FailureReports {
    private FailureReports() {}

    /** Prepares the reason that an application has given. */
    static String reason(@Nullable String given) {
        return DeliveryAction.truncateReason(given == null ? null : Passwords.mask(given));
    }

    /** Adds the stack trace to a failure, unless the cluster could not keep it. The reason then need not refer to a log. */
    private static DeliveryAction.Failing traced(
            GridClient client, DeliveryAction.Failing failure, @Nullable StackTraceText trace) {
        QueueProfile queue = client.catalog().queue(failure.delivery().queue());
        if (trace == null || queue == null || queue.deadLetters() == null) {
            return failure;
        }
        try {
            String reason = FailureReason.withoutNode(failure.reason());
            return failure instanceof DeliveryAction.Nack nack
                    ? new DeliveryAction.Nack(nack.delivery(), nack.delayNanos(), nack.counted(), reason, trace.text())
                    : new DeliveryAction.Reject(failure.delivery(), reason, trace.text());
        } catch (OutOfMemoryError e) { // which may be the failure that is being reported
            return failure;
        }
    }

    /** @param trace null unless the failure is expected to make a dead letter */
    static GridClient.WriteResult send(
            GridClient client, DeliveryAction.Failing failure, @Nullable StackTraceText trace, long timeoutNanos) {
        DeliveryAction.Failing report = traced(client, failure, trace);
        try {
            return ClusterCalls.write(client, report, timeoutNanos);
        } catch (StorageFullException e) {
            if (report.stackTrace().isEmpty()) {
                throw e;
            }
            return ClusterCalls.write(client, failure, timeoutNanos);
        }
    }

    /** Like {@link #send}, but does not wait. If the write fails, the element is redelivered when its lease expires. */
    static void start(
            GridClient client, DeliveryAction.Failing failure, @Nullable StackTraceText trace, long timeoutNanos) {
        DeliveryAction.Failing report = traced(client, failure, trace);
        var _ = ClusterCalls.writeInternal(client, report, timeoutNanos, response -> response)
                .whenComplete((response, error) -> {
                    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
                    if (cause instanceof StorageFullException
                            && !report.stackTrace().isEmpty()) {
                        start(client, failure, null, timeoutNanos);
                    }
                });
    }
}
