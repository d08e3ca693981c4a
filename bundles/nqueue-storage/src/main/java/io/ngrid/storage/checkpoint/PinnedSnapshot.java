package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SplicedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A checkpoint and its queue segments, protected from deletion until closed. */
public final class PinnedSnapshot implements Snapshot {
    private final Disk disk;
    private final PinnedFiles pins;
    private final SegmentRepairs repairs;
    private final long index;
    private final long epoch;
    private final String bodies;
    private final List<String> paths = new ArrayList<>();
    private final List<Long> lengths = new ArrayList<>();
    private final long[] starts;
    private final long length;
    private @Nullable DiskFile open;
    private int openFile;
    private boolean closed;

    /** Pins a checkpoint and the segments that it lists. */
    PinnedSnapshot(Disk disk, PinnedFiles pins, CheckpointFile checkpoint, SegmentRepairs repairs, String bodies)
            throws IOException {
        this.disk = disk;
        this.pins = pins;
        this.repairs = repairs;
        this.index = checkpoint.index;
        this.epoch = checkpoint.epoch;
        this.bodies = bodies;
        paths.add(checkpoint.path);
        lengths.add(checkpoint.size());
        for (Map.Entry<Long, List<ListedSegment>> queue : checkpoint.queues().entrySet()) {
            for (ListedSegment segment : queue.getValue()) {
                paths.add(path(bodies, queue.getKey(), segment));
                lengths.add(segment.length());
            }
        }
        this.starts = new long[lengths.size()];
        long end = 0;
        for (int i = 0; i < starts.length; i++) {
            starts[i] = end;
            end += lengths.get(i);
        }
        this.length = end;
        pins.pin(paths);
    }

    /**
     * One file of the snapshot.
     *
     * @param name the path relative to the generation directory
     * @param length the number of leading bytes that belong to the snapshot
     */
    public record Part(String name, long length) {}

    /** Returns the files in the order in which {@link #read} concatenates them. */
    public List<Part> parts() {
        int generation = bodies.lastIndexOf('/') + 1;
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            parts.add(new Part(paths.get(i).substring(generation), lengths.get(i)));
        }
        return parts;
    }

    public static String path(String bodies, long queue, ListedSegment segment) {
        return Segments.path(Segments.path(bodies, String.valueOf(queue)), segment.name());
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public long checkpointLength() {
        return lengths.getFirst();
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public byte[] read(long position, int max) {
        Objects.checkIndex(position, length);
        int found = Arrays.binarySearch(starts, position);
        int file = found >= 0 ? found : -found - 2;
        long offset = position - starts[file];
        String path = paths.get(file);
        try {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(max, lengths.get(file) - offset));
            if (open(file).read(bytes, offset) < bytes.capacity()) {
                throw new IOException("the file ends before offset " + lengths.get(file));
            }
            return bytes.array();
        } catch (CorruptionException e) {
            throw startRepair(path, e);
        } catch (IOException e) {
            if (file == 0) {
                throw repairs.checkpointUnreadable(path, e);
            }
            throw StorageFailures.isDamage(e) ? startRepair(path, e) : StorageFailures.of(disk, "read " + path, e);
        }
    }

    private UnfinishedException startRepair(String path, Exception failure) {
        String damage = QueueSegment.describe(path, failure);
        repairs.report(path, damage);
        return new UnfinishedException(damage + "; the node is repairing that file", null);
    }

    @Override
    public void verify(Consumer<String> onFile) {
        try {
            onFile.accept(paths.getFirst());
            UnfinishedException damage = null;
            for (Map.Entry<Long, List<ListedSegment>> queue : verifyCheckpoint().entrySet()) {
                for (ListedSegment segment : queue.getValue()) {
                    try {
                        verify(disk, bodies, queue.getKey(), segment, onFile);
                    } catch (IOException | CorruptionException e) {
                        if (!StorageFailures.isDamage(e)) {
                            throw e;
                        }
                        damage = startRepair(path(bodies, queue.getKey(), segment), e);
                    }
                }
            }
            if (damage != null) {
                throw damage;
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "verify " + paths.getFirst() + " and its segments", e);
        }
    }

    private Map<Long, List<ListedSegment>> verifyCheckpoint() {
        try {
            return CheckpointFile.open(disk, paths.getFirst()).queues();
        } catch (IOException | CorruptionException e) {
            throw repairs.checkpointUnreadable(paths.getFirst(), e);
        }
    }

    /** Verifies the segments that a checkpoint lists, and returns their gaps by queue. */
    public static Map<Long, List<Long>> verify(
            Disk disk, CheckpointFile checkpoint, String bodies, Consumer<String> onFile) throws IOException {
        Map<Long, List<Long>> gaps = new TreeMap<>();
        for (Map.Entry<Long, List<ListedSegment>> queue : checkpoint.queues().entrySet()) {
            for (ListedSegment segment : queue.getValue()) {
                verify(disk, bodies, queue.getKey(), segment, onFile)
                        .gaps()
                        .forEach(sequence -> gaps.computeIfAbsent(queue.getKey(), key -> new ArrayList<>())
                                .add(sequence));
            }
        }
        return gaps;
    }

    private static QueueSegment.Content verify(
            Disk disk, String bodies, long queue, ListedSegment segment, Consumer<String> onFile) throws IOException {
        onFile.accept(path(bodies, queue, segment));
        return QueueSegment.verify(disk, Segments.path(bodies, String.valueOf(queue)), queue, segment);
    }

    private DiskFile open(int file) throws IOException {
        DiskFile current = open;
        if (current == null || openFile != file) {
            closeFile();
            current = file == 0 ? disk.open(paths.get(file), false) : SplicedFile.open(disk, paths.get(file));
            open = current;
            openFile = file;
        }
        return current;
    }

    private void closeFile() throws IOException {
        DiskFile current = open;
        open = null;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        pins.unpin(paths);
        try {
            closeFile();
        } catch (IOException e) {
            throw StorageFailures.of(disk, "close a file of a snapshot", e);
        }
    }
}
