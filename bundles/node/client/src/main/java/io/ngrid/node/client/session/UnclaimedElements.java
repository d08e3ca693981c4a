package io.ngrid.node.client.session;

import io.ngrid.api.Printable;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.QueueProfile;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores polled elements as dead letters when they arrive after their caller has stopped waiting. */
final class UnclaimedElements {
    static final String REASON = "it was polled, but arrived after its caller had stopped waiting";

    /** Much longer than {@code operation.timeout}: the cluster has just been slow, and this node has the only copy. */
    static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(UnclaimedElements.class);

    private UnclaimedElements() {}

    /** Starts the writes and logs their outcome. */
    static void store(GridClient client, QueueAction.Poll poll, GridClient.WriteResult response) {
        QueueProfile polled = client.catalog().queue(poll.queue());
        if (polled != null
                && polled.created()
                        > Failures.expect(Result.Polled.class, response).queue()) {
            return; // their queue was deleted; the new one of that name may have another codec
        }
        // A dead-letter queue accepts elements only through the queue that it belongs to.
        String origin = polled == null ? null : polled.origin();
        String queue = origin == null ? poll.queue() : origin;
        for (List<byte[]> bodies : Payloads.chunks(response.bodies(), Payloads::size)) {
            var _ = client.write(new DeliveryAction.AddDeadLetters(queue, bodies, REASON), TIMEOUT_NANOS)
                    .thenApply(GridClient.WriteResult::flag)
                    .whenComplete((kept, error) -> log(queue, bodies.size(), Boolean.TRUE.equals(kept), error));
        }
    }

    private static void log(String queue, int count, boolean kept, @Nullable Throwable error) {
        if (kept) {
            LOG.warn(
                    "queue={} dead_letters={} reason=\"{}\": use ngrid:queue-redrive to return them to the queue",
                    queue,
                    count,
                    REASON);
        } else {
            LOG.error(
                    "queue={} dead_letters={} kept=no reason=\"{}\": the elements may be lost: {}",
                    queue,
                    count,
                    REASON,
                    error == null ? "the dead-letter queue is full" : Printable.message(error.getMessage()));
        }
    }
}
