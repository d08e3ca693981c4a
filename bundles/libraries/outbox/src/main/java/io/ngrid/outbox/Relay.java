package io.ngrid.outbox;

import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the batches, so that a refusal delays as few rows as possible. Confined to the relay's thread. */
final class Relay {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private static final long MIN_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 60_000;

    /** More than an element needs in a queue in addition to its row's content. */
    private static final int ELEMENT_OVERHEAD_BYTES = 64;

    /** When the next pass is useful, in the order of urgency. */
    enum Next {
        /** After the next commit or poll. */
        WHEN_NEEDED,
        /** After a short pause, in which more rows can join the batch, or another relay can finish. */
        SOON,
        AT_ONCE;

        Next or(Next other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private final NGridNode node;
    private final OutboxTable table;
    private final Handover handover;
    private final Map<String, Lane> lanes = new HashMap<>();
    private boolean retriesMayBeDue;

    Relay(NGridNode node, OutboxTable table, Handover handover) {
        this.node = node;
        this.table = table;
        this.handover = handover;
    }

    /** Sends at most three batches: the ordinary rows, those of one lane, and one refused row. */
    Next pass() throws SQLException {
        Next next = sendOrdinary();
        Lane lane = nextLane().orElse(null);
        if (lane != null && lane.dueNanos() - System.nanoTime() <= 0) {
            next = next.or(send(lane));
        }
        return retriesMayBeDue ? next.or(retry()) : next;
    }

    /** Makes the next passes look for refused rows, until none is due. */
    void checkRetries() {
        retriesMayBeDue = true;
    }

    Optional<Lane> nextLane() {
        long now = System.nanoTime();
        return lanes.values().stream().min(Comparator.comparingLong(lane -> lane.dueNanos() - now));
    }

    long blockedDestinations() {
        return lanes.values().stream().filter(Lane::isBlocked).count();
    }

    private Next sendOrdinary() throws SQLException {
        Handover.Result result = handover.send(Selection.readyExcept(List.copyOf(lanes.keySet())));
        if (result instanceof Handover.Refused refused) {
            return isolate(refused);
        } else if (result instanceof Handover.Sent sent && sent.rows().isEmpty()) {
            return Next.WHEN_NEEDED;
        }
        return result instanceof Handover.Sent sent && sent.rows().size() == Selection.MAX_ROWS
                ? Next.AT_ONCE
                : Next.SOON;
    }

    private Next send(Lane lane) throws SQLException {
        Handover.Result result = handover.send(lane.selection());
        if (result instanceof Handover.Refused refused) {
            return isolate(refused);
        } else if (result instanceof Handover.Sent sent) {
            if (lane.sent(sent.rows().size(), System.nanoTime())) {
                lanes.remove(lane.destination());
            }
            return Next.AT_ONCE;
        }
        return Next.SOON;
    }

    private Next retry() throws SQLException {
        long now = System.currentTimeMillis();
        Handover.Result result = handover.send(Selection.dueRetry(now, now + 2 * MAX_RETRY_MILLIS));
        if (result instanceof Handover.Refused refused) {
            markRefused(refused.suspects().get(0), refused.reason());
        } else if (result instanceof Handover.Sent sent) {
            retriesMayBeDue = !sent.rows().isEmpty();
            sent.rows()
                    .forEach(row -> LOG.info(
                            "{} row={}: the outbox has sent the row", Lane.describe(row.destination()), row.id()));
        }
        return retriesMayBeDue ? Next.SOON : Next.WHEN_NEEDED;
    }

    private Next isolate(Handover.Refused refused) throws SQLException {
        long now = System.nanoTime();
        Row first = refused.suspects().get(0);
        if (!refused.alone()) {
            refused.suspects().stream()
                    .collect(Collectors.groupingBy(Row::destination))
                    .forEach((destination, rows) -> lane(destination, now).shrink(rows.size(), now));
        } else if (refused.cause() == Handover.Cause.ROW) {
            markRefused(first, refused.reason());
        } else if (refused.cause() == Handover.Cause.CAPACITY && mayNeverFit(first)) {
            markRefused(first, "its " + first.content().length + " bytes do not fit into capacity.bytes");
        } else if (lane(first.destination(), now).pause(refused.reason(), now)) {
            table.describe(first, refused.reason());
        }
        return Next.AT_ONCE;
    }

    private Lane lane(String destination, long nowNanos) {
        return lanes.computeIfAbsent(destination, name -> new Lane(name, nowNanos));
    }

    /** Such a row would block its destination for good. A wrong guess only delays the row and its ordering key. */
    private boolean mayNeverFit(Row row) {
        String name = row.destination();
        return node.queues().stream()
                .filter(queue -> Names.isTopic(name)
                        ? Names.unqualified(name).equals(queue.deliveries().topic())
                        : name.equals(queue.name()))
                .map(QueueSettings::deliveries)
                .anyMatch(queue -> queue.capacityBytes() != null
                        && queue.capacityBytes() < (long) row.content().length + ELEMENT_OVERHEAD_BYTES);
    }

    private void markRefused(Row row, String reason) throws SQLException {
        long pause = Math.min(MIN_RETRY_MILLIS << Math.min(row.attempts(), 10), MAX_RETRY_MILLIS);
        table.markRefused(row, reason, System.currentTimeMillis() + pause);
        if (row.attempts() == 0) {
            LOG.warn(
                    "{} row={}: the outbox cannot send the row: {}. It is retried, and the rows with its ordering key wait."
                            + " To discard it, run: DELETE FROM ngrid_outbox WHERE id = {}",
                    Lane.describe(row.destination()),
                    row.id(),
                    reason,
                    row.id());
        }
    }
}
