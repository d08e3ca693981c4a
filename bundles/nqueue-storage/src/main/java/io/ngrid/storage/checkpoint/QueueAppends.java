package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.ParallelTasks;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.SplicedSegment;
import io.ngrid.storage.segment.StoreMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends the new bodies of one checkpoint to the segments of their queues. */
final class QueueAppends {
    private static final Logger LOG = LoggerFactory.getLogger(QueueAppends.class);

    /** A larger fsync would delay those of the log. */
    private static final long FSYNC_INTERVAL_BYTES = 1 << 20;

    private final Disk disk;
    private final String directory;
    private final long time;
    private final Map<CheckpointedStore, Append> appends = new LinkedHashMap<>();

    /** Work that must not wait until all queues are written. */
    interface BetweenRounds {
        void run() throws IOException;
    }

    /**
     * @param directory the parent of the queues' directories
     * @param time the log time of the checkpoint
     */
    QueueAppends(Disk disk, String directory, long time) {
        this.disk = disk;
        this.directory = directory;
        this.time = time;
    }

    /** @param sealUpTo a segment that starts at or before this sequence receives none of the bodies */
    void add(CheckpointedStore store, List<LogSharing.Run> runs, long sealUpTo) {
        if (!runs.isEmpty()) {
            appends.put(store, new Append(store, runs, sealUpTo));
        }
    }

    /** Makes all bodies durable. An {@code IOException} rolls back every queue that is not {@link #commit committed}. */
    void write(BetweenRounds betweenRounds) throws IOException {
        try {
            List<List<Append>> rounds = ParallelTasks.rounds(appends.values(), append -> append.bytes);
            for (int round = 0; round < rounds.size(); round++) {
                if (round > 0) {
                    betweenRounds.run();
                }
                writeUnstarted(rounds.get(round));
            }
            forceNewDirectories(appends.values());
        } catch (IOException e) {
            List<Append> started =
                    appends.values().stream().filter(append -> append.started).toList();
            ParallelTasks.run(disk, started, append -> append.undo(e));
            throw e;
        }
    }

    /** Makes the bodies of some queues durable now, and exempts them from a rollback. Only between rounds. */
    void commit(List<CheckpointedStore> stores) throws IOException {
        List<Append> early =
                stores.stream().map(appends::get).filter(Objects::nonNull).toList();
        writeUnstarted(early);
        forceNewDirectories(early);
        stores.forEach(appends::remove);
    }

    private void writeUnstarted(List<Append> some) throws IOException {
        ParallelTasks.run(
                disk, some.stream().filter(append -> !append.started).toList(), append -> append.bytes, Append::write);
    }

    private void forceNewDirectories(Collection<Append> written) throws IOException {
        if (written.stream().anyMatch(append -> append.before.segments() == 0)) {
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    private final class Append {
        private final CheckpointedStore store;
        private final StoreMark before;
        private final List<LogSharing.Run> runs;
        private final long sealUpTo;
        private final long bytes;
        private boolean started;
        private long unsyncedBytes;

        Append(CheckpointedStore store, List<LogSharing.Run> runs, long sealUpTo) {
            this.sealUpTo = sealUpTo;
            this.store = store;
            this.before = store.mark();
            this.runs = runs;
            this.bytes = runs.stream().mapToLong(LogSharing.Run::bytes).sum();
        }

        void write() throws IOException {
            started = true;
            store.resizeBuffer((int) Math.min(RecordWriter.BUFFER_BYTES, bytes));
            try {
                if (before.segments() > 0
                        && store.segments().get(before.segments() - 1).first() <= sealUpTo) {
                    store.finishSegment();
                }
                for (LogSharing.Run run : runs) {
                    SplicedSegment.Source source = run.source();
                    if (source == null || !store.appendSpliced(run.first(), time, source, run::writeTo)) {
                        run.writeTo((sequence, body, logOffset) -> copy(sequence, body));
                    }
                }
                store.force();
                store.forceNames();
            } finally {
                store.resizeBuffer(0);
            }
        }

        private void copy(long sequence, ByteBuffer body) throws IOException {
            unsyncedBytes += Records.size(body.remaining());
            store.append(sequence, time, body);
            if (unsyncedBytes >= FSYNC_INTERVAL_BYTES) {
                store.force();
                unsyncedBytes = 0;
            }
        }

        void undo(IOException cause) {
            try {
                store.rollBack(before);
            } catch (
                    ShortageException e) { // the next checkpoint overwrites the remains, or the next start removes them
                LOG.debug("a half-written checkpoint stays on disk: {}", e.getMessage());
            } catch (IOException e) {
                cause.addSuppressed(e);
                throw new StorageException("cannot roll back a half-written checkpoint: " + e.getMessage(), cause);
            }
        }
    }
}
