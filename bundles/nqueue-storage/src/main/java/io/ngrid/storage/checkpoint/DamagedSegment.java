package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.IntactRecords;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.SegmentCompactor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The bodies that remain of a queue segment that is damaged or has gaps, and those that peers have supplied for it [D6]. Thread-safe. */
final class DamagedSegment {

    static final long NOT_SCHEDULED = -1;

    final long queue;
    final CheckpointedStore store;
    final QueueSegment segment;

    /** The number of gaps that its scheduled rewrite may have. */
    volatile long allowedGaps = NOT_SCHEDULED;

    private final Disk disk;
    private final NavigableMap<Long, byte[]> supplied = new ConcurrentSkipListMap<>();
    private final AtomicLong suppliedBytes = new AtomicLong();
    private final Consumer<DamagedSegment> onScan;
    private volatile @Nullable Scan scan;

    /** A read of this element from the open file has failed. So would those of later ones that seek from the same offset. */
    private volatile long unreadable = Long.MAX_VALUE;

    /** The intact records of the file up to a length, and of its originals. */
    private record Scan(long length, List<IntactRecords> files) {}

    DamagedSegment(
            Disk disk, long queue, CheckpointedStore store, QueueSegment segment, Consumer<DamagedSegment> onScan) {
        this.disk = disk;
        this.queue = queue;
        this.store = store;
        this.segment = segment;
        this.onScan = onScan;
    }

    /** Whether readers still use the segment. */
    boolean isCurrent() {
        return store.find(segment.first()) == segment;
    }

    boolean supply(long sequence, byte[] body) {
        boolean added = supplied.putIfAbsent(sequence, body) == null;
        suppliedBytes.addAndGet(added ? body.length : 0);
        return added;
    }

    void release(long first, long last) {
        NavigableMap<Long, byte[]> released = supplied.subMap(first, true, last, true);
        for (var next = released.pollFirstEntry(); next != null; next = released.pollFirstEntry()) {
            suppliedBytes.addAndGet(-next.getValue().length);
        }
    }

    long suppliedBytes() {
        return suppliedBytes.get();
    }

    /** Frees the index of the intact records. The next access reads the files again. */
    void forgetScan() {
        scan = null;
        unreadable = Long.MAX_VALUE;
    }

    private List<IntactRecords> intact() throws IOException {
        Scan known = scan;
        long length = segment.length();
        if (known == null || known.length != length) {
            List<IntactRecords> files =
                    new ArrayList<>(List.of(scan(segment.path(), length, (sequence, time, body) -> {})));
            for (String original : segment.originals()) {
                if (disk.exists(original)) {
                    files.add(scan(original, Long.MAX_VALUE, (sequence, time, body) -> {}));
                }
            }
            known = new Scan(length, files);
            scan = known;
            onScan.accept(this);
        }
        return known.files;
    }

    private IntactRecords scan(String path, long length, QueueSegment.ElementVisitor visitor) throws IOException {
        return IntactRecords.scan(disk, path, queue, segment.first(), length, visitor);
    }

    boolean lacks(long sequence) throws IOException {
        return !supplied.containsKey(sequence)
                && intact().stream().noneMatch(file -> file.contains(sequence))
                && readOpenFile(sequence) == null;
    }

    /** Returns null if this node has no intact copy. */
    byte @Nullable [] read(long sequence) throws IOException {
        byte[] body = supplied.get(sequence);
        if (body != null) {
            return body;
        }
        for (IntactRecords file : intact()) {
            body = file.read(sequence);
            if (body != null) {
                return body;
            }
            if (file.contains(sequence)) { // the damage has grown
                forgetScan();
            }
        }
        return readOpenFile(sequence);
    }

    /** A file that another program has deleted or replaced stays readable while it is open. */
    private byte @Nullable [] readOpenFile(long sequence) throws ShortageException {
        long failed = unreadable;
        if (segment.damage() == null
                || (sequence >= failed && segment.seekOffset(sequence) == segment.seekOffset(failed))) {
            return null;
        }
        try {
            return segment.read(sequence);
        } catch (ShortageException e) {
            throw e;
        } catch (IOException | CorruptionException e) {
            unreadable = sequence;
            return null;
        }
    }

    /** Writes the live elements into a new file, in one pass over the old one. Checkpoint thread only. */
    SegmentCompactor.Compaction rewrite(Checkpoints.LiveBodies live, long now) throws IOException {
        Deque<Long> remaining = live.between(queue, segment.first(), segment.last())
                .boxed()
                .collect(Collectors.toCollection(ArrayDeque::new));
        return store.compactor().rewrite(segment, sink -> {
            scan(segment.path(), segment.length(), (intact, time, body) -> {
                while (!remaining.isEmpty() && remaining.element() <= intact) {
                    long sequence = remaining.remove();
                    sink.add(sequence, time, sequence == intact ? body : read(sequence));
                }
            });
            for (long sequence : remaining) {
                sink.add(sequence, now, read(sequence));
            }
        });
    }
}
