package io.ngrid.node.client.map;

import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The removals of one bulk operation. Several are in flight, so that they share commits. Not thread-safe. */
final class BulkRemoval implements AutoCloseable {
    static final int MAX_REMOVALS = 256;

    /** Includes the values, because each response carries one. A larger entry is removed alone. */
    static final long MAX_BYTES = 4 << 20;

    /** The assumed size of an entry that this node does not have. */
    static final long UNKNOWN_BYTES = MAX_BYTES / 16;

    private record Removal(MapAction.Remove action, BooleanSupplier onConflict) {}

    private final GridClient client;
    private final long timeoutNanos;
    private final List<Removal> removals = new ArrayList<>();

    /** One for each removal that has been sent. */
    private final List<Supplier<GridClient.WriteResult>> responses = new ArrayList<>();

    private long bytes;
    private boolean removedAny;

    BulkRemoval(GridClient client, long timeoutNanos) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Adds a removal without sending it. At a limit, it first completes the earlier ones.
     *
     * @param onConflict runs if the entry has another version, and returns whether it has removed the entry
     */
    void add(MapAction.Remove action, long entryBytes, BooleanSupplier onConflict) {
        if (removals.size() == MAX_REMOVALS || bytes + entryBytes > MAX_BYTES) {
            complete();
        }
        removals.add(new Removal(action, onConflict));
        bytes += entryBytes;
    }

    void send() {
        while (responses.size() < removals.size()) {
            responses.add(ClusterCalls.startWrite(
                    client, removals.get(responses.size()).action, List.of(), timeoutNanos, false));
        }
    }

    /** Completes all removals, and returns whether this operation has removed an entry so far. */
    boolean complete() {
        try {
            send();
            for (Removal conflict : awaitResponses()) {
                removedAny |= conflict.onConflict.getAsBoolean();
            }
            return removedAny;
        } finally {
            removals.clear();
            responses.clear();
            bytes = 0;
        }
    }

    /** Returns the conflicts. It continues after a failure, so that no removal takes effect unreported after the call. */
    private List<Removal> awaitResponses() {
        List<Removal> conflicts = new ArrayList<>();
        RuntimeException failure = null;
        for (int i = 0; i < responses.size(); i++) {
            try {
                Result.Previous result =
                        Failures.expect(Result.Previous.class, responses.get(i).get());
                if (result.done()) {
                    removedAny = true;
                } else if (result.value() != null) {
                    conflicts.add(removals.get(i));
                }
            } catch (OutcomeUnknownException e) {
                throw e; // it is reported, and further waits could each last a timeout
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return conflicts;
    }

    /** Completes the removals that were chosen before a filter or a codec failed. */
    @Override
    public void close() {
        complete();
    }
}
