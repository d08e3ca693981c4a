package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a peer's checkpoint and queue segments into a new generation. An interrupted transfer of the same snapshot
 * can be resumed: a file is created only after the previous one is complete, verified and durable, so only the last
 * existing file can be partial.
 */
public final class ReceivedSnapshot implements IncomingSnapshot {
    /** Name of the file that identifies the sender and the snapshot until it is installed. */
    static final String SOURCE = "source";

    private static final String UNCONFIRMED = KeptCopy.Origin.UNCONFIRMED.prefix();

    private static final Logger LOG = LoggerFactory.getLogger(ReceivedSnapshot.class);

    /** An expected file. {@code segment} is null for the checkpoint. */
    private record Part(
            String path, long length, long queue, @Nullable ListedSegment segment) {}

    private final Disk disk;
    private final String group;
    private final int generation;
    private final long index;
    private final long epoch;
    private final List<Part> parts = new ArrayList<>();
    private final Map<Part, List<Long>> gaps = new LinkedHashMap<>();
    private @Nullable DiskFile open;
    private int file;
    private long offset;
    private long position;
    private long length;

    private ReceivedSnapshot(Disk disk, String group, int generation, long index, long epoch) {
        this.disk = disk;
        this.group = group;
        this.generation = generation;
        this.index = index;
        this.epoch = epoch;
    }

    /**
     * @param source the sender's storage ID; a storage has at most one checkpoint per index
     */
    static ReceivedSnapshot begin(
            Disk disk, String group, int generation, long index, long epoch, long length, StorageId source)
            throws IOException {
        byte[] name = (source + " " + epoch + ":" + index + " " + length).getBytes(StandardCharsets.UTF_8);
        ReceivedSnapshot previous = new ReceivedSnapshot(disk, group, generation, index, epoch);
        if (previous.tryResume(name, length)) {
            previous.checkSpace();
            return previous;
        }
        ReceivedSnapshot fresh = new ReceivedSnapshot(disk, group, generation, index, epoch);
        fresh.parts.add(new Part(fresh.current(false).path(group), length, 0, null));
        Segments.deleteTree(disk, fresh.directory());
        fresh.checkSpace();
        CheckpointStore.createDirectories(disk, group, generation);
        fresh.writeFile(fresh.directory(), Segments.path(fresh.directory(), SOURCE), name);
        return fresh;
    }

    /**
     * Fails fast if the files known so far will not fit on the disk. The current state is kept until the new one is
     * complete, because a restart needs one of the two.
     */
    private void checkSpace() throws IOException {
        long needed = parts.subList(file, parts.size()).stream()
                        .mapToLong(Part::length)
                        .sum()
                - offset;
        long free = disk.usableBytes();
        if (needed > free) {
            throw new UnfinishedException(
                    "the snapshot at entry " + index + " needs " + ((needed >> 20) + 1)
                            + " MiB in addition to the current state, but the disk of " + disk.root() + " has "
                            + (free >> 20) + " MiB free: free up space or enlarge the disk",
                    new ShortageException(Shortage.SPACE, directory(), null));
        }
    }

    private void writeFile(String directory, String path, byte[] content) throws IOException {
        disk.delete(path);
        try (DiskFile file = disk.open(path, true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(content)}, 0);
            StorageFailures.force(file, path);
        }
        StorageFailures.forceDirectory(disk, directory);
    }

    /** Resumes an earlier transfer. Returns false if none of its files can be reused. */
    private boolean tryResume(byte[] name, long length) throws IOException {
        Part checkpoint = new Part(current(false).path(group), length, 0, null);
        if (!hasContent(Segments.path(directory(), SOURCE), name) || !disk.exists(checkpoint.path)) {
            return false;
        }
        parts.add(checkpoint);
        try {
            verify(checkpoint);
            int existing = 1;
            while (existing < parts.size() && disk.exists(parts.get(existing).path)) {
                existing++;
            }
            for (int next = 1; next < existing - 1; next++) {
                verify(parts.get(next));
            }
            if (existing < 2) {
                return false;
            }
            file = existing - 1;
        } catch (CorruptionException e) {
            LOG.warn("event=unfinished_snapshot_damaged reason=\"{}\"; restarting the transfer", e.getMessage());
            return false;
        }
        disk.delete(parts.get(file).path);
        position = parts.subList(0, file).stream().mapToLong(Part::length).sum();
        LOG.info("state=snapshot_resumed index={} position={} files={}", index, position, file);
        return true;
    }

    private boolean hasContent(String path, byte[] expected) throws IOException {
        if (!disk.exists(path)) {
            return false;
        }
        try (DiskFile file = disk.open(path, false)) {
            ByteBuffer found = ByteBuffer.allocate(expected.length);
            return file.size() == expected.length
                    && file.read(found, 0) == expected.length
                    && Arrays.equals(found.array(), expected);
        }
    }

    /** Returns the content that {@code CURRENT} must have to install this snapshot. */
    public CurrentFile current(boolean restartsLog) {
        return new CurrentFile(generation, index, restartsLog);
    }

    public boolean isComplete() {
        return file == parts.size();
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
    public long position() {
        return position;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public boolean write(byte[] bytes) {
        if (isComplete()) {
            throw new IllegalArgumentException(bytes.length + " bytes past the end of the snapshot");
        }
        Part part = parts.get(file);
        if (bytes.length > part.length - offset) {
            throw new IllegalArgumentException(
                    bytes.length + " bytes at offset " + offset + " of " + part.path + ", which has " + part.length);
        }
        try {
            DiskFile target = open == null ? disk.open(part.path, true) : open;
            open = target;
            target.write(new ByteBuffer[] {ByteBuffer.wrap(bytes)}, offset);
            offset += bytes.length;
            position += bytes.length;
            if (offset == part.length) {
                StorageFailures.force(target, part.path);
                open = null;
                target.close();
                finish(part);
                file++;
                offset = 0;
                if (part.segment == null) {
                    checkSpace();
                }
            }
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "write " + part.path + " of a snapshot", e);
        }
        return isComplete();
    }

    /** Verifies a completed file and syncs its directory. */
    private void finish(Part part) throws IOException {
        verify(part);
        StorageFailures.forceDirectory(disk, part.segment == null ? directory() : queueDirectory(part.queue));
    }

    /** Verifies a completed file. For the checkpoint, also registers the segments it lists. */
    private void verify(Part part) throws IOException {
        if (part.segment == null) {
            CheckpointFile checkpoint = CheckpointFile.open(disk, part.path);
            if (checkpoint.index != index || checkpoint.epoch != epoch || checkpoint.size() != part.length) {
                throw new CorruptionException(
                        part.path,
                        0,
                        "unexpected checkpoint: it is at entry " + checkpoint.epoch + ":" + checkpoint.index
                                + " and has " + checkpoint.size() + " bytes");
            }
            expect(checkpoint.queues());
        } else {
            List<Long> missing = QueueSegment.verify(disk, queueDirectory(part.queue), part.queue, part.segment)
                    .gaps();
            if (!missing.isEmpty()) {
                gaps.put(part, missing);
            }
        }
    }

    private void expect(Map<Long, List<ListedSegment>> queues) throws IOException {
        for (Map.Entry<Long, List<ListedSegment>> queue : queues.entrySet()) {
            disk.createDirectory(queueDirectory(queue.getKey()));
            for (ListedSegment segment : queue.getValue()) {
                String path = PinnedSnapshot.path(bodies(), queue.getKey(), segment);
                parts.add(new Part(path, segment.length(), queue.getKey(), segment));
            }
        }
        StorageFailures.forceDirectory(disk, bodies());
        length = parts.stream().mapToLong(Part::length).sum();
    }

    @Override
    public Map<Long, List<Long>> gaps() {
        Map<Long, List<Long>> byQueue = new TreeMap<>();
        gaps.forEach((part, sequences) ->
                byQueue.computeIfAbsent(part.queue, queue -> new ArrayList<>()).addAll(sequences));
        return byQueue;
    }

    /** A segment with gaps is always a copy, so the bodies can take the name of its original, where the repair looks for them. */
    @Override
    public void fillGaps(long queue, LongFunction<byte @Nullable []> own) {
        gaps.forEach((part, sequences) -> {
            if (part.queue == queue && part.segment != null) {
                try {
                    writeOriginal(queue, part.segment, sequences, own);
                } catch (IOException e) {
                    throw StorageFailures.unfinished(disk, "save the elements that snapshot " + index + " lacks", e);
                }
            }
        });
    }

    private void writeOriginal(
            long queue, ListedSegment copy, List<Long> sequences, LongFunction<byte @Nullable []> own)
            throws IOException {
        CheckpointedStore original =
                new CheckpointedStore(new SegmentFiles(disk, 1), queueDirectory(queue), queue, index, Long.MAX_VALUE);
        try {
            for (long sequence : sequences) {
                byte[] body = own.apply(sequence);
                if (body != null) {
                    if (original.segments().isEmpty()) {
                        original.roll(copy.first());
                    }
                    original.append(sequence, 0, body);
                }
            }
            original.force();
            original.forceNames();
        } finally {
            original.close();
        }
    }

    @Override
    public String keepUnconfirmed(long queue, long sequence, byte[] body) {
        String path = Segments.path(UNCONFIRMED, queue + "-" + sequence);
        try {
            disk.createDirectory(UNCONFIRMED);
            StorageFailures.forceDirectory(disk, "");
            writeFile(UNCONFIRMED, path, body);
            return path;
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "write " + path, e);
        }
    }

    @Override
    public void discard() {
        try {
            closeFile();
            Segments.deleteTree(disk, directory());
        } catch (IOException e) { // deleted by the next transfer or at the next startup
            LOG.warn("event=cleanup_failed directory={} reason=\"{}\"", directory(), Printable.message(e.getMessage()));
        }
    }

    void closeFile() throws IOException {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    private String directory() {
        return Segments.path(group, CurrentFile.directory(generation));
    }

    private String bodies() {
        return CurrentFile.bodies(group, generation);
    }

    private String queueDirectory(long queue) {
        return Segments.path(bodies(), String.valueOf(queue));
    }
}
