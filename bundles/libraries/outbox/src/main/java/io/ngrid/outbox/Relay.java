package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Grid;
import io.ngrid.api.QueueSettings;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the batches, so that a refusal delays as few rows as possible. Confined to the relay's thread. */
final class Relay {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private static final long MIN_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 60_000;

    /** The pauses of a row whose ordering key is full double up to a second. It is ordinary backpressure until then. */
    private static final long MIN_KEY_RETRY_MILLIS = 8;

    private static final int KEY_RETRY_DOUBLINGS = 7;

    /** More than an element needs in a queue in addition to its row's content. */
    private static final int ELEMENT_OVERHEAD_BYTES = 64;

    /** The rows that share batches wait at most this long for the lanes and retries, and for one more batch. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The table shows each refused row, so the log need not name thousands. */
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** When to look for ordinary rows again. */
    enum Next {
        /** After the next commit or poll. */
        WHEN_NEEDED,
        /** After a short pause, in which more rows can join the batch, or another relay can finish. */
        SOON,
        AT_ONCE
    }

    private final Grid grid;
    private final OutboxTable table;
    private final Handover handover;
    private final Map<String, Lane> lanes = new HashMap<>();
    private boolean retriesMayBeDue;
    private long retriesResumeNanos = System.nanoTime();

    /** The earliest retry of a full key that this relay has scheduled. {@link #checkRetries} finds the others. */
    private @Nullable Long keyRetryNanos;

    /** Each search for a due row continues after this ID, so that retrying all reads the table once. */
    private long retriedId = Long.MIN_VALUE;

    private long nextWarningNanos = System.nanoTime();

    Relay(Grid grid, OutboxTable table, Handover handover) {
        this.grid = grid;
        this.table = table;
        this.handover = handover;
    }

    /** Sends a batch of the rows that have no lane and are not refused. */
    Next sendOrdinary() throws SQLException {
        return switch (handover.send(Selection.readyExcept(lanes.keySet()))) {
            case Handover.Refused refused -> {
                isolate(refused);
                yield Next.AT_ONCE;
            }
            case Handover.Sent(List<Row> rows) when rows.isEmpty() -> Next.WHEN_NEEDED;
            case Handover.Sent(List<Row> rows) when rows.size() == Selection.MAX_ROWS -> Next.AT_ONCE;
            case Handover.Sent _, Handover.Conflict _ -> Next.SOON;
        };
    }

    /** The time until {@link #sendDelayed} has work; {@link Long#MAX_VALUE} if none is known. */
    long nanosUntilDelayed() {
        long now = System.nanoTime();
        long lane = nextLane().map(next -> next.dueNanos() - now).orElse(Long.MAX_VALUE);
        return retriesMayBeDue ? 0 : keyRetryNanos == null ? lane : Math.min(lane, keyRetryNanos - now);
    }

    /** Serves the lanes and the refused rows that are due, for one turn. Returns whether rows may have become ordinary. */
    boolean sendDelayed() throws SQLException {
        boolean released = false;
        for (long end = System.nanoTime() + TURN_NANOS; end - System.nanoTime() > 0 && nanosUntilDelayed() <= 0; ) {
            Lane lane = nextLane().orElse(null);
            if (lane != null && lane.dueNanos() - System.nanoTime() <= 0) {
                released |= send(lane);
            }
            if (keyRetryNanos != null && keyRetryNanos - System.nanoTime() <= 0) {
                keyRetryNanos = null;
                checkRetries();
            }
            if (retriesMayBeDue) {
                released |= retry();
            }
        }
        return released;
    }

    /** Makes the next turns look for refused rows, until none is due. */
    void checkRetries() {
        retriesMayBeDue = System.nanoTime() - retriesResumeNanos >= 0;
    }

    private Optional<Lane> nextLane() {
        long now = System.nanoTime();
        return lanes.values().stream().min(Comparator.comparingLong(lane -> lane.dueNanos() - now));
    }

    List<String> blockedDestinations() {
        return lanes.values().stream()
                .filter(Lane::isBlocked)
                .map(Lane::problem)
                .sorted()
                .toList();
    }

    private boolean send(Lane lane) throws SQLException {
        switch (handover.send(lane.selection())) {
            case Handover.Refused refused -> isolate(refused);
            case Handover.Sent(List<Row> rows) -> {
                if (lane.sent(rows.size(), System.nanoTime())) {
                    lanes.remove(lane.destination());
                    return true;
                }
            }
            case Handover.Conflict _ -> {} // the lane is still due
        }
        return false;
    }

    private boolean retry() throws SQLException {
        long now = System.currentTimeMillis();
        return switch (handover.send(Selection.dueRetry(retriedId, now, now + 2 * MAX_RETRY_MILLIS))) {
            case Handover.Refused refused -> {
                retriedId = refused.suspects().getFirst().id();
                if (!markRefused(refused)) {
                    retriesMayBeDue = false; // each locked row delays the others by a second
                    retriesResumeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MAX_RETRY_MILLIS);
                }
                yield false;
            }
            case Handover.Sent(List<Row> rows) -> {
                retriesMayBeDue = !rows.isEmpty();
                retriedId = retriesMayBeDue ? rows.getFirst().id() : Long.MIN_VALUE;
                for (Row row : rows) {
                    if (row.attempts() > KEY_RETRY_DOUBLINGS || !hasLimitedKey(row)) {
                        LOG.info("{} row={}: the outbox has sent the row", Lane.describe(row.destination()), row.id());
                    }
                }
                yield retriesMayBeDue;
            }
            case Handover.Conflict _ -> false;
        };
    }

    private void isolate(Handover.Refused refused) throws SQLException {
        long now = System.nanoTime();
        if (!refused.alone()) {
            refused.suspects().stream()
                    .collect(Collectors.groupingBy(Row::destination))
                    .forEach((destination, rows) -> lane(destination, now)
                            .shrink(refused.fitting() > 0 ? refused.fitting() : rows.size() / 2, now));
            return;
        }
        Row row = refused.suspects().getFirst();
        String reason = reasonOf(refused);
        if ((isTooLarge(refused) || awaitsKey(refused) || refused.cause() == Handover.Cause.ROW)
                && markRefused(refused)) {
            return;
        }
        var _ = Selection.literal(row.destination()); // a lane would break every query
        if (lane(row.destination(), now).pause(reason, lanes.size(), System.nanoTime())) {
            table.describe(row, reason);
        }
    }

    private boolean isTooLarge(Handover.Refused single) {
        return single.cause() == Handover.Cause.CAPACITY
                && mayNeverFit(single.suspects().getFirst());
    }

    /** Whether the row may only exceed {@code key.capacity}, so that the other keys must not wait for it. A wrong guess costs each key an attempt. */
    private boolean awaitsKey(Handover.Refused single) {
        return single.cause() == Handover.Cause.CAPACITY
                && !isTooLarge(single)
                && hasLimitedKey(single.suspects().getFirst());
    }

    private boolean hasLimitedKey(Row row) {
        return LocalNode.receiversOf(grid, row.destination())
                        .anyMatch(queue -> queue.deliveries().options().containsKey("key.capacity"))
                && RowContent.decode(row.destination(), row.content()) instanceof AtomicPart.OfferWithOptions offer
                && offer.options().orderingKey().isPresent();
    }

    private String reasonOf(Handover.Refused single) {
        if (awaitsKey(single)) {
            return "its ordering key has reached key.capacity, or its queue is full";
        }
        return isTooLarge(single)
                ? "its " + single.suspects().getFirst().content().length + " bytes do not fit into capacity.bytes"
                : single.reason();
    }

    private Lane lane(String destination, long nowNanos) {
        return lanes.computeIfAbsent(destination, name -> new Lane(name, nowNanos));
    }

    /** Such a row would block its destination for good. A wrong guess only delays the row and its ordering key. */
    private boolean mayNeverFit(Row row) {
        return LocalNode.receiversOf(grid, row.destination())
                .map(QueueSettings::deliveries)
                .anyMatch(queue -> queue.capacityBytes() != null
                        && queue.capacityBytes() < (long) row.content().length + ELEMENT_OVERHEAD_BYTES);
    }

    /** Returns false if the row is locked. */
    private boolean markRefused(Handover.Refused single) throws SQLException {
        Row row = single.suspects().getFirst();
        String reason = reasonOf(single);
        boolean awaitsKey = awaitsKey(single);
        long pause = awaitsKey
                ? MIN_KEY_RETRY_MILLIS << Math.min(row.attempts(), KEY_RETRY_DOUBLINGS)
                : Math.min(MIN_RETRY_MILLIS << Math.min(row.attempts(), 10), MAX_RETRY_MILLIS);
        if (!table.markRefused(row, reason, System.currentTimeMillis() + pause)) {
            return false;
        }
        long due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause + 1);
        if (awaitsKey && (keyRetryNanos == null || due - keyRetryNanos < 0)) {
            keyRetryNanos = due;
        }
        if (row.attempts() == (awaitsKey ? KEY_RETRY_DOUBLINGS : 0) && System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_INTERVAL_NANOS;
            LOG.warn(
                    "{} row={}: the outbox cannot send the row: {}. It is retried, and the rows with its ordering key wait."
                            + " To discard it, run: DELETE FROM ngrid_outbox WHERE id = {}",
                    Lane.describe(row.destination()),
                    row.id(),
                    reason,
                    row.id());
        }
        return true;
    }
}
