package io.ngrid.metrics;

import io.ngrid.runtime.Outboxes;
import java.util.List;

/** The metrics of the outboxes in this process, over all of their tables. */
final class OutboxMetrics {
    private OutboxMetrics() {}

    static void collect(Families out) {
        List<Outboxes.Status> all = Outboxes.statuses();
        if (all.isEmpty()) {
            return;
        }
        out.gauge(
                "outbox_rows",
                "Committed rows in the outbox.",
                all.stream().mapToLong(Outboxes.Status::rows).sum());
        out.gauge(
                "outbox_oldest_age_seconds",
                "The age of the oldest row in the outbox; 0 if there is none.",
                all.stream().mapToLong(Outboxes.Status::oldestMillis).max().orElse(0) / 1e3);
        out.gauge(
                "outbox_refused_rows",
                "Rows that the cluster has refused, and that delay their ordering keys.",
                all.stream().mapToLong(Outboxes.Status::refusedRows).sum());
        out.gauge(
                "outbox_blocked_destinations",
                "Queues and topics that accept no rows, for example because they are full.",
                all.stream()
                        .mapToLong(status -> status.blockedDestinations().size())
                        .sum());
        out.flag(
                "outbox_problem",
                "Whether the relay cannot use the database or the cluster, or hangs in a call to them.",
                Outboxes.statusesOf(_ -> true).stream().anyMatch(status -> status.failing() || status.stalled()));
    }
}
