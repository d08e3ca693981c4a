package io.ngrid.node.loop.repair;

import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves the bodies that a snapshot lacks before its installation deletes this node's files, which may hold their only intact copies [D6]. */
public final class SnapshotGaps {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotGaps.class);
    private static final int PAGE_BYTES = 1 << 20;

    private record Key(long queue, long sequence) {}

    private final IncomingSnapshot snapshot;
    private final Group store;
    private final Map<Long, List<Long>> gaps;
    private final Map<Key, byte[]> replayed = new HashMap<>();

    private SnapshotGaps(IncomingSnapshot snapshot, Group store) {
        this.snapshot = snapshot;
        this.store = store;
        gaps = snapshot.gaps();
    }

    /** The group's lanes must have stopped. */
    public static void fill(IncomingSnapshot snapshot, Group store, GridState applied, long commitIndex) {
        SnapshotGaps own = new SnapshotGaps(snapshot, store);
        if (!own.gaps.isEmpty()) {
            own.replay(applied, commitIndex);
            own.gaps.keySet().forEach(queue -> snapshot.fillGaps(queue, sequence -> own.read(queue, sequence)));
        }
    }

    /** A node that has restarted has not applied the entries after its checkpoint. */
    private void replay(GridState applied, long commitIndex) {
        ChangeLog log = store.log();
        long last = Math.min(log.last().index(), snapshot.index());
        // One leader has written both that entry and the snapshot's last one, so the logs match up to it.
        long committed = log.epochAt(last) == snapshot.epoch() ? last : commitIndex;
        GridState state = applied;
        while (state.appliedIndex() < last) {
            for (LogEntry entry : log.entries(state.appliedIndex() + 1, PAGE_BYTES)) {
                ApplyResult result = state.apply(entry);
                result.bodies()
                        .forEach(change -> change.forEachNew(
                                (queue, sequence, body) -> keep(queue, sequence, body, entry.index() <= committed)));
                state = result.state();
            }
        }
    }

    private void keep(long queue, long sequence, byte[] body, boolean committed) {
        if (Collections.binarySearch(gaps.getOrDefault(queue, List.of()), sequence) < 0) {
            return;
        }
        if (committed) {
            replayed.put(new Key(queue, sequence), body);
        } else { // a later leader may have given the sequence to another element
            String file = snapshot.keepUnconfirmed(queue, sequence, body);
            LOG.warn(
                    "event=unconfirmed_element_kept file={}: it probably holds the damaged element {}, but its entry is not known to be committed. Check its content, and offer it again",
                    file,
                    sequence);
        }
    }

    private byte @Nullable [] read(long queue, long sequence) {
        try {
            return store.bodies().read(queue, sequence);
        } catch (UnfinishedException shortage) {
            throw shortage;
        } catch (StorageException e) {
            return replayed.get(new Key(queue, sequence));
        }
    }
}
