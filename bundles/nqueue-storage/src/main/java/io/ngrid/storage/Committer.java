package io.ngrid.storage;

import io.ngrid.storage.NQueueOptions.Durability;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.StandaloneStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Persists the changes to a queue according to its durability setting. Elements reach the disk before the cursor that
 * consumes them. When the queue goes idle, a trailing record is appended as proof that all elements were synced.
 */
final class Committer {
    private static final long SEAL_AFTER_NANOS = 1_000_000_000L;

    private final NQueueOptions options;
    private final StandaloneStore store;
    private final Cursor cursor;
    private final SlotFile cursorFile;
    private final SegmentReclaimer reclaiming;
    private boolean appended;
    private boolean consumed;
    private boolean cursorUnsynced;
    private boolean unsynced;
    private boolean unsealed;
    private boolean syncRequested;
    private long unsyncedSince;
    private long changedNanos;

    Committer(
            NQueueOptions options,
            StandaloneStore store,
            Cursor cursor,
            SlotFile cursorFile,
            SegmentReclaimer reclaiming) {
        this.options = options;
        this.store = store;
        this.cursor = cursor;
        this.cursorFile = cursorFile;
        this.reclaiming = reclaiming;
    }

    void appended() {
        appended = true;
    }

    void consumed() {
        consumed = true;
    }

    /**
     * Returns whether {@link #start} has no work scheduled. If so, it must be called after the next change to compute a
     * new deadline.
     */
    boolean isIdle() {
        boolean idle = options.durability() == Durability.INTERVAL
                ? !unsynced // a pending seal does not schedule the next fsync
                : nextTaskNanos() == Long.MAX_VALUE;
        return !appended && !consumed && idle;
    }

    /** Returns whether the queue thread should be woken now to preallocate, fsync or reclaim space. */
    boolean needsBackgroundWork() {
        return store.unsynced().hasSurplus()
                || store.needsPreallocation()
                || (reclaiming.isDue() && options.durability() == Durability.OS);
    }

    /**
     * A pending fsync. {@link #perform} may run concurrently with appends and polls, but not with another sync. With
     * durability OS, callers write the cursor file themselves, so {@link #writeCursor} must not run concurrently with
     * them.
     */
    final class Sync {
        private final QueueStore.@Nullable Fsync elements;
        private final byte @Nullable [] state;
        private final boolean seals;
        private final boolean reclaims;

        private Sync(QueueStore.@Nullable Fsync elements, byte @Nullable [] state, boolean seals) {
            this.elements = elements;
            this.state = state;
            this.seals = seals;
            this.reclaims = state != null && reclaiming.takeDue();
            unsealed &= !seals; // elements appended during the fsync need another seal
        }

        void perform() throws IOException {
            syncElements();
            writeCursor();
        }

        /** Must precede {@link #writeCursor}, because the cursor may refer to these elements. */
        void syncElements() {
            if (elements != null) {
                elements.perform();
            }
        }

        void writeCursor() throws IOException {
            if (state != null) {
                // Write the latest cursor, so that a killed process loses nothing.
                boolean newer = options.durability() == Durability.OS && cursorUnsynced;
                cursorFile.write(newer ? cursor.encode() : state);
            }
        }
    }

    /** Writes the pending changes and returns the fsync that is now due, or null if there is none. */
    @Nullable
    Sync start(long nowNanos) throws IOException {
        if (appended || consumed) {
            changedNanos = nowNanos;
            unsyncedSince = unsynced ? unsyncedSince : nowNanos;
            unsynced = true;
            unsealed |= appended;
            if (options.durability() != Durability.INTERVAL) {
                write();
            }
            cursorUnsynced |= consumed;
            appended = false;
            consumed = false;
            if (options.durability() == Durability.FSYNC) {
                return startSync(false);
            }
        }
        if (syncRequested) {
            syncRequested = false;
            return startSync(false);
        }
        long due = nextTaskNanos();
        if (reclaiming.isDue() && options.durability() == Durability.OS) {
            return startSync(false); // segments are deleted only once the cursor past them is durable
        }
        if (due != Long.MAX_VALUE && due - nowNanos <= 0) {
            // Sync one segment at a time, so that new activity can interrupt the work.
            QueueStore.Fsync oldest = store.unsynced().oldest();
            return oldest != null
                    ? new Sync(oldest, null, false)
                    : startSync(unsealed && nowNanos - changedNanos >= SEAL_AFTER_NANOS);
        }
        return null;
    }

    /** Hands pending changes to the operating system without an fsync. */
    void write() throws IOException {
        store.write();
        if (consumed && options.durability() == Durability.OS) {
            cursorFile.writeUnsynced(cursor.encode());
            cursorUnsynced = true;
            consumed = false;
        }
    }

    /** Returns when {@link #start} next has work without a new change, or {@link Long#MAX_VALUE} if never. */
    long nextTaskNanos() {
        long seal = unsealed ? changedNanos + SEAL_AFTER_NANOS : Long.MAX_VALUE;
        boolean intervalPending = unsynced && options.durability() == Durability.INTERVAL;
        return intervalPending
                ? Math.min(seal, unsyncedSince + options.interval().toNanos())
                : seal;
    }

    /** Makes the next {@link #start} sync everything. */
    void requestSync() {
        syncRequested = true;
    }

    /** Returns a background fsync of a full segment, or null if none is needed. */
    @Nullable
    Sync startWriteBack() {
        QueueStore.Fsync excess = store.unsynced().surplus();
        return excess == null ? null : new Sync(excess, null, false);
    }

    /** Writes all changes and returns the {@link Sync} that makes them durable. */
    Sync startSync() throws IOException {
        return startSync(false);
    }

    private Sync startSync(boolean seals) throws IOException {
        unsealed |= appended;
        cursorUnsynced |= consumed;
        byte[] state = cursorUnsynced ? cursor.encode() : null;
        appended = false;
        consumed = false;
        cursorUnsynced = false;
        unsynced = false;
        return new Sync(store.startFsync(), state, seals);
    }

    /** Completes a sync after {@link Sync#perform}. */
    void finish(Sync sync) throws IOException {
        if (sync.elements != null) {
            store.finish(sync.elements);
        }
        if (sync.seals) {
            store.seal();
        }
        if (sync.state != null && sync.reclaims) {
            reclaim(Cursor.decode(QueueCore.CURSOR, sync.state));
        }
    }

    /** Reclaims the space of the elements that a durable cursor has consumed. */
    void reclaim(Cursor durable) throws IOException {
        cursorUnsynced |= reclaiming.run(durable); // continue in the next sync
    }

    /** Appends the proof for the last elements if it is missing. All elements must already be durable. */
    void seal() throws IOException {
        if (unsealed) {
            store.seal();
            unsealed = false;
        }
    }
}
