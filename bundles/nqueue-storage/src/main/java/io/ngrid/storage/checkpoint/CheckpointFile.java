package io.ngrid.storage.checkpoint;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Checkpoints.StateWriter;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.BlockInput;
import io.ngrid.storage.file.BlockOutput;
import io.ngrid.storage.file.Checksum;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueStore;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * A checkpoint file: a header, checksummed blocks with the list of queue segments and the state, and a footer with the
 * block count and file length. The whole file is verified before any of it is used.
 */
public final class CheckpointFile {
    private static final long MAGIC = 0x4e47_4348_4543_4b32L; // NGCHECK2
    private static final long FOOTER_MAGIC = 0x4e47_4348_454e_4431L; // NGCHEND1
    private static final int HEADER = 48;
    private static final int FOOTER = 32;

    final String path;
    public final long index;
    public final long epoch;
    public final long time;
    private final Disk disk;
    private final long end;
    private long blocks;

    private CheckpointFile(Disk disk, String path, long index, long epoch, long time, long end) {
        this.disk = disk;
        this.end = end;
        this.path = path;
        this.index = index;
        this.epoch = epoch;
        this.time = time;
    }

    /** Writes and syncs a checkpoint file and returns its length. The caller must sync the directory. */
    static long write(
            Disk disk,
            String path,
            FrozenBounds at,
            Map<Long, List<QueueStore.ListedSegment>> queues,
            StateWriter state)
            throws IOException {
        return write(disk, path, at, queues, 0, state);
    }

    /**
     * Copies this checkpoint with a new list of as many segments. The copy is longer, because the receiver of a snapshot identifies it by its
     * index and length.
     */
    long writeRelisted(String target, FrozenBounds at, Map<Long, List<QueueStore.ListedSegment>> queues)
            throws IOException {
        int padding;
        try (DataInputStream in = input()) {
            padding = in.readInt() - queues.size() + 1;
        }
        try (DataInputStream in = state()) {
            return write(disk, target, at, queues, padding, out -> {
                byte[] buffer = new byte[64 << 10];
                for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                    out.write(buffer, 0, length);
                }
            });
        }
    }

    private static long write(
            Disk disk,
            String path,
            FrozenBounds at,
            Map<Long, List<QueueStore.ListedSegment>> queues,
            int padding,
            StateWriter state)
            throws IOException {
        disk.delete(path);
        try (DiskFile file = disk.open(path, true)) {
            ByteBuffer header = ByteBuffer.allocate(HEADER);
            header.putLong(MAGIC).putLong(at.index()).putLong(at.epoch()).putLong(at.time());
            header.putInt(HEADER - Integer.BYTES, Checksum.of(header.array(), 0, HEADER - Integer.BYTES));
            file.write(new ByteBuffer[] {header.clear()}, 0);
            BlockOutput blocks = new BlockOutput(file, HEADER, at.index());
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new FilterOutputStream(blocks) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    state.checkDeadline();
                    blocks.write(bytes, offset, length);
                }
            }));
            writeQueues(out, queues, padding);
            state.write(out);
            out.flush();
            long end = blocks.finish();
            ByteBuffer footer = ByteBuffer.allocate(FOOTER);
            footer.putLong(FOOTER_MAGIC).putLong(blocks.blocks()).putLong(end + FOOTER);
            footer.putInt(FOOTER - Integer.BYTES, Checksum.of(footer.array(), 0, FOOTER - Integer.BYTES));
            file.write(new ByteBuffer[] {footer.clear()}, end);
            StorageFailures.force(file, path);
            return end + FOOTER;
        }
    }

    /** Opens a checkpoint and verifies all its checksums. */
    public static CheckpointFile open(Disk disk, String path) throws IOException {
        if (!disk.exists(path)) {
            throw new CorruptionException(path, 0, "the file is missing although CURRENT refers to it");
        }
        try (DiskFile file = disk.open(path, false)) {
            ByteBuffer header = read(file, path, 0, HEADER, MAGIC);
            long end = file.size() - FOOTER;
            CheckpointFile checkpoint =
                    new CheckpointFile(disk, path, header.getLong(), header.getLong(), header.getLong(), end);
            ByteBuffer footer = read(file, path, end, FOOTER, FOOTER_MAGIC);
            long blocks = footer.getLong();
            if (footer.getLong() != file.size()
                    || new BlockInput(path, file, HEADER, end, checkpoint.index).verify() != blocks) {
                throw new CorruptionException(path, end, "the file length does not match the footer");
            }
            checkpoint.blocks = blocks;
            return checkpoint;
        }
    }

    private static ByteBuffer read(DiskFile file, String path, long offset, int length, long magic) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        boolean complete = offset >= 0 && file.read(bytes, offset) == length;
        int covered = length - Integer.BYTES;
        if (!complete || bytes.getInt(covered) != Checksum.of(bytes.array(), 0, covered) || bytes.getLong(0) != magic) {
            throw new CorruptionException(path, Math.max(0, offset), "invalid header or footer");
        }
        return bytes.position(Long.BYTES);
    }

    /** The same checkpoint after its file was renamed. */
    CheckpointFile at(String renamed) {
        CheckpointFile file = new CheckpointFile(disk, renamed, index, epoch, time, end);
        file.blocks = blocks;
        return file;
    }

    /** The last entry that the state includes. */
    public LogPosition position() {
        return new LogPosition(epoch, index);
    }

    public long blocks() {
        return blocks;
    }

    /** Checks that the log continues from this checkpoint [D2]. */
    public void checkLog(String directory, long firstIndex, long lastIndex, LongUnaryOperator epochAt) {
        if (lastIndex < index || firstIndex > index + 1) {
            throw new CorruptionException(
                    directory,
                    0,
                    "the log holds entries " + firstIndex + ".." + lastIndex + ", but the checkpoint is at " + index);
        }
        long found = epochAt.applyAsLong(index);
        if (found != epoch) {
            throw new CorruptionException(
                    directory, 0, "entry " + index + " has epoch " + found + ", but the checkpoint has epoch " + epoch);
        }
    }

    public long size() {
        return end + FOOTER;
    }

    /** Returns the segments that the state refers to, by queue. */
    public Map<Long, List<QueueStore.ListedSegment>> queues() throws IOException {
        try (DataInputStream in = input()) {
            return readQueues(in);
        }
    }

    /** Returns a stream of the serialized state. It closes automatically at the end. */
    public DataInputStream state() throws IOException {
        DataInputStream in = input();
        try {
            readQueues(in);
            return in;
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private DataInputStream input() throws IOException {
        return new DataInputStream(new BlockInput(path, disk.open(path, false), HEADER, end, index));
    }

    /** @param padding the number of empty entries for the first queue, which every release replaces with the real one */
    private static void writeQueues(DataOutputStream out, Map<Long, List<QueueStore.ListedSegment>> queues, int padding)
            throws IOException {
        out.writeInt(padding + queues.size());
        for (int i = 0; i < padding; i++) {
            out.writeLong(queues.keySet().iterator().next());
            out.writeInt(0);
        }
        for (Map.Entry<Long, List<QueueStore.ListedSegment>> queue : queues.entrySet()) {
            out.writeLong(queue.getKey());
            out.writeInt(queue.getValue().size());
            for (QueueStore.ListedSegment segment : queue.getValue()) {
                out.writeLong(segment.first());
                out.writeInt(segment.copy());
                out.writeLong(segment.length());
                out.writeBoolean(segment.sealed());
                out.writeLong(segment.live());
            }
        }
    }

    private static Map<Long, List<QueueStore.ListedSegment>> readQueues(DataInputStream in) throws IOException {
        Map<Long, List<QueueStore.ListedSegment>> queues = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            long queue = in.readLong();
            List<QueueStore.ListedSegment> segments = new ArrayList<>();
            for (int more = in.readInt(); more > 0; more--) {
                segments.add(new QueueStore.ListedSegment(
                        in.readLong(), in.readInt(), in.readLong(), in.readBoolean(), in.readLong()));
            }
            queues.put(queue, segments);
        }
        return queues;
    }
}
