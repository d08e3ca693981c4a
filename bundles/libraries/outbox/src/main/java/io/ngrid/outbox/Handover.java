package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Grid;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.api.Versioned;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Moves one batch from the table to the cluster exactly once, with any number of concurrent relays and without locks.
 *
 * <p>A map entry names the rows of the last batch. A relay reads it, deletes those rows, and selects others. It then offers these and replaces
 * the entry in one atomic operation, on the condition that the entry is unchanged. So every row that has been sent is either deleted or named by
 * the entry, however long a process, the database or the cluster was away. Before that operation, the deletion and the selected rows are made
 * durable, because the database could otherwise lose them in a crash or a failover.
 */
final class Handover {
    /** What became of a selection. */
    sealed interface Result {}

    /** The cluster has these rows, of which there may be none. */
    record Sent(List<Row> rows) implements Result {}

    /** Another relay or an operator has interfered, and nothing was sent. */
    record Conflict() implements Result {}

    /**
     * Nothing was sent.
     *
     * @param suspects the rows among which the cause is. If the batch had several rows, they can all be valid by themselves
     * @param alone whether the only suspect is the first row, and is refused by itself
     * @param fitting the number of leading suspects that fit; 0 if that is unknown
     */
    record Refused(List<Row> suspects, boolean alone, int fitting, Cause cause, String reason) implements Result {}

    /** What a refusal of a single row is due to. */
    enum Cause {
        ROW,
        CAPACITY,
        DESTINATION
    }

    private final Grid grid;
    private final OutboxTable table;
    private final Admission admission;
    private final PendingCreations creations;

    private @Nullable SharedMap<String, byte[]> batches;
    private @Nullable Table admitted;
    private @Nullable ClusterRows ownRows;

    Handover(Grid grid, OutboxTable table, Admission admission, PendingCreations creations) {
        this.grid = grid;
        this.table = table;
        this.admission = admission;
        this.creations = creations;
    }

    /** Returns the table, and throws unless it serves the cluster. */
    Table admit() throws SQLException {
        if (admitted == null
                || !admitted.equals(admission.servingTable(grid.clusterId().orElse(null)))) {
            admitted = admission.check();
            var _ = ownRows(); // a backup from now on has the ID that the rows get
        }
        return admitted;
    }

    /** Null until the relay has reached the cluster. */
    @Nullable
    ClusterRows knownRows() {
        return ownRows;
    }

    private ClusterRows ownRows() {
        UUID current = grid.clusterId().orElse(null);
        if (ownRows == null || !Objects.equals(ownRows.current(), current)) {
            ownRows = ClusterRows.read(batches(), current);
        }
        return ownRows;
    }

    /** Must follow each exception, because the map may have been deleted, or the database may have lost a deletion. */
    void reset() {
        batches = null;
        ownRows = null;
        admitted = null;
        table.reset();
    }

    /** Throws if the database or the cluster is unavailable, in which case the batch may have been sent. */
    Result send(Selection selection) throws SQLException {
        Table expected = admit();
        String key = OutboxMap.key(expected);
        Selection own = selection.within(ownRows());
        Versioned<byte[]> last = batches().getVersioned(key);
        List<Row> rows = table.deleteAndSelect(SentBatch.decode(last.value()), own, expected);
        if (rows == null) {
            reset();
            return new Conflict();
        }
        return rows.isEmpty() ? new Sent(rows) : offer(rows, key, last.version());
    }

    /** Only keeps the table tidy, since the next relay would delete these rows too. */
    void deleteSent() throws SQLException {
        table.delete(SentBatch.decode(batches().get(OutboxMap.key(admit()))));
    }

    private Result offer(List<Row> selected, String key, long version) throws SQLException {
        List<AtomicPart> parts = new ArrayList<>(selected.size() + 2);
        List<Row> rows = new ArrayList<>(selected.size());
        for (Row row : selected) {
            if (row.isGrant()) { // one that the cluster did not need
                table.delete(SentBatch.of(List.of(row)));
                continue;
            }
            try {
                var _ = Selection.literal(row.destination()); // a refusal may put it into a query
                creations.complete(row.destination(), () -> batches().expecting(key, Long.MAX_VALUE));
                parts.add(RowContent.decode(row.destination(), row.content()));
                rows.add(row);
            } catch (RuntimeException e) {
                if (rows.isEmpty()) {
                    return refused(List.of(row), e);
                }
                break; // the next batch starts with this row
            }
        }
        if (rows.isEmpty() || !table.makeDurable()) {
            return new Conflict();
        }
        parts.add(batches().expecting(key, version));
        parts.add(batches().putting(key, SentBatch.encode(rows)));
        AtomicResult result;
        try {
            result = grid.atomically(parts);
        } catch (RuntimeException e) {
            return refused(rows, e);
        }
        return switch (result.status()) {
            case DONE -> new Sent(rows);
            case CHANGED -> new Conflict();
            case FULL -> full(rows, result.part());
            case DUPLICATE, LOCK_LOST -> throw new IllegalStateException("unexpected result " + result);
        };
    }

    /** The parts apply in order, so those before the position have fitted. */
    private static Refused full(List<Row> rows, int position) {
        String destination = rows.get(position).destination();
        List<Row> suspects = rows.subList(0, position + 1).stream()
                .filter(row -> row.destination().equals(destination))
                .toList();
        return new Refused(suspects, position == 0, suspects.size() - 1, Cause.CAPACITY, "it is full");
    }

    /** Rethrows an exception that is not due to the rows. */
    private static Refused refused(List<Row> rows, RuntimeException e) {
        Cause cause;
        if (e instanceof SubscriptionFullException) {
            cause = Cause.CAPACITY;
        } else if (e instanceof NoQuorumException
                || e instanceof OutcomeUnknownException
                || e instanceof OverloadedException
                || e instanceof NodeClosedException) {
            throw e;
        } else { // includes full storage: a smaller batch needs no more map memory than the previous one
            cause = e instanceof IllegalArgumentException ? Cause.ROW : Cause.DESTINATION;
        }
        String reason = Printable.message(Objects.requireNonNullElseGet(e.getMessage(), e::toString));
        return new Refused(rows, rows.size() == 1, 0, cause, reason);
    }

    private SharedMap<String, byte[]> batches() {
        if (batches == null) {
            batches = OutboxMap.open(grid);
        }
        return batches;
    }
}
