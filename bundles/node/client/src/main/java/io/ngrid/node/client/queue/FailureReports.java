package io.ngrid.node.client.queue;

import io.ngrid.api.StorageFullException;
import io.ngrid.api.consumer.StackTraceText;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import java.util.concurrent.CompletionException;

/**
 * Sends the failures that make a dead letter with their stack traces [Q32]. The leader refuses a trace for which its disk has no room. The failure
 * is then sent again without it, because consumers must be able to work on a full disk.
 */
final class FailureReports {
    private FailureReports() {}

    /** Adds the stack trace to a failure that is expected to make a dead letter, unless the cluster could not keep it. */
    static DeliveryAction.Failing traced(GridClient client, DeliveryAction.Failing failure, StackTraceText trace) {
        GridState state = client.state();
        QueueState queue = state == null ? null : state.queue(failure.delivery().queue());
        if (queue == null || queue.deadLetters() == null) {
            return failure;
        }
        try {
            return failure.withStackTrace(trace.text());
        } catch (OutOfMemoryError e) { // which may be the failure that is being reported
            return failure;
        }
    }

    static GridClient.WriteResult send(GridClient client, DeliveryAction.Failing failure, long timeoutNanos) {
        try {
            return ClusterCalls.write(client, failure, timeoutNanos);
        } catch (StorageFullException e) {
            if (failure.stackTrace().isEmpty()) {
                throw e;
            }
            return ClusterCalls.write(client, failure.withStackTrace(""), timeoutNanos);
        }
    }

    /** Does not wait. If the write fails, the element is redelivered when its lease expires. */
    static void start(GridClient client, DeliveryAction.Failing failure, long timeoutNanos) {
        var unused = ClusterCalls.writeInternal(client, failure, timeoutNanos, response -> response)
                .whenComplete((response, error) -> {
                    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
                    if (cause instanceof StorageFullException
                            && !failure.stackTrace().isEmpty()) {
                        start(client, failure.withStackTrace(""), timeoutNanos);
                    }
                });
    }
}
