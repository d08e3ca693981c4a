package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Snapshot;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A checkpoint and its queue segments, protected from deletion until closed. */
public final class PinnedSnapshot implements Snapshot {
    private final Disk disk;
    private final PinnedFiles pins;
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
    PinnedSnapshot(Disk disk, PinnedFiles pins, CheckpointFile checkpoint, String bodies) throws IOException {
        this.disk = disk;
        this.pins = pins;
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
        return lengths.get(0);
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
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + path, e);
        }
    }

    @Override
    public void verify(Consumer<String> onFile) {
        try {
            verify(disk, paths.get(0), bodies, onFile);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "verify " + paths.get(0) + " and its segments", e);
        }
    }

    /** Verifies a checkpoint and all its segments, and returns the checkpoint. */
    public static CheckpointFile verify(Disk disk, String path, String bodies, Consumer<String> onFile)
            throws IOException {
        onFile.accept(path);
        CheckpointFile checkpoint = CheckpointFile.open(disk, path);
        for (Map.Entry<Long, List<ListedSegment>> queue : checkpoint.queues().entrySet()) {
            for (ListedSegment segment : queue.getValue()) {
                onFile.accept(path(bodies, queue.getKey(), segment));
                QueueSegment.verify(
                        disk, Segments.path(bodies, String.valueOf(queue.getKey())), queue.getKey(), segment);
            }
        }
        return checkpoint;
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
