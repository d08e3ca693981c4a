package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.segment.SplicedLayout.Splice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;

/**
 * Presents a {@linkplain SplicedLayout spliced segment file} as the ordinary segment that it stands for, so that readers,
 * snapshots and backups need only one format. The checksums of the records cover the bodies, and thereby detect damage to
 * either file. Read-only and thread-safe.
 */
public final class SplicedFile implements DiskFile {
    /** Bodies that are at most this far apart in the log are fetched with one read. */
    private static final int MAX_GAP_BYTES = 4 << 10;

    /** A search fetches this many splices with one read, which is cheaper than a read for each of its last steps. */
    private static final int SEARCH_BLOCK = 1_024;

    private static final int GUESS_MARGIN = 64;

    /** Bodies are fetched in pieces of about this size, so that they are still in the processor's cache when they are copied. */
    private static final int PIECE_BYTES = 64 << 10;

    private final String path;
    private final SplicedLayout layout;
    private final DiskFile file;
    private final DiskFile log;

    private SplicedFile(String path, SplicedLayout layout, DiskFile file, DiskFile log) {
        this.path = path;
        this.layout = layout;
        this.file = file;
        this.log = log;
    }

    /** Opens a file, with its bodies if it is spliced. */
    public static DiskFile open(Disk disk, String path) throws IOException {
        DiskFile file = disk.open(path, false);
        try {
            SplicedLayout layout = SplicedLayout.read(file);
            return layout == null ? file : of(disk, path, file, layout);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Takes ownership of the file, unless it throws. */
    static SplicedFile of(Disk disk, String path, DiskFile file, SplicedLayout layout) throws IOException {
        long size = file.size();
        long expected = layout.offsetOf(layout.splices());
        if (size < expected) {
            throw new CorruptionException(
                    path, size, "the file ends here, but its header lists " + expected + " bytes");
        }
        String link = SplicedLayout.linkPath(path);
        try {
            return new SplicedFile(path, layout, file, disk.open(link, false));
        } catch (NoSuchFileException e) {
            throw new CorruptionException(link, 0, "the file is missing");
        }
    }

    @Override
    public long size() {
        return layout.length();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        long end = Math.min(layout.length(), position + target.remaining());
        if (end <= position) {
            return 0;
        }
        List<Splice> splices = splices(position, end);
        long keptFrom = keptBefore(position, splices.getFirst());
        long keptTo = keptBefore(end, splices.getLast());
        if (keptFrom < 0 || keptTo < keptFrom || keptTo - keptFrom > end - position) {
            throw invalidSplice(position);
        }
        ByteBuffer kept = load(file, path, SplicedLayout.BYTES + keptFrom, (int) (keptTo - keptFrom));
        List<Splice> parts = splices.stream()
                .map(splice -> clip(splice, position, end))
                .filter(part -> part.length() > 0)
                .toList();
        long at = position;
        ByteBuffer bodies = ByteBuffer.allocate(0);
        for (int first = 0; first < parts.size(); ) {
            int last = lastAdjacent(parts, first);
            int source = parts.get(first).source();
            int length = parts.get(last).source() + parts.get(last).length() - source;
            bodies = length > bodies.capacity()
                    ? ByteBuffer.allocate(length)
                    : bodies.clear().limit(length);
            fill(bodies, log, SplicedLayout.linkPath(path), source);
            for (Splice part : parts.subList(first, last + 1)) {
                copyKept(kept, target, at, part.start());
                target.put(bodies.array(), part.source() - source, part.length());
                at = part.end();
            }
            first = last + 1;
        }
        copyKept(kept, target, at, end);
        return (int) (end - position);
    }

    /** The splices that begin in a range, and the one before them. There is always at least one. */
    private List<Splice> splices(long from, long to) throws IOException {
        long first = floor(from, 0);
        long count = floor(to - 1, first) - first + 1;
        if (count > to - from) {
            throw invalidSplice(from);
        }
        ByteBuffer table = load(file, path, layout.offsetOf(first), (int) count * Splice.BYTES);
        List<Splice> splices = new ArrayList<>((int) count);
        while (table.hasRemaining()) {
            Splice splice = Splice.read(table);
            Splice previous = splices.isEmpty() ? splice : splices.getLast();
            if (splice.kept() != keptBefore(splice.start(), previous)
                    || splice.start() < 0
                    || splice.length() < 1
                    || splice.source() < 0
                    || (long) splice.source() + splice.length() > layout.logBytes()) {
                throw invalidSplice(from);
            }
            splices.add(splice);
        }
        return splices;
    }

    /**
     * The last splice that begins at or before an offset, or {@code lowest}. The table stays on disk, because it would take
     * up to 4 MiB of heap for each open file.
     */
    private long floor(long offset, long lowest) throws IOException {
        long low = lowest;
        long high = layout.splices() - 1;
        // Bodies tend to have similar sizes, so two probes around the proportional position usually leave one small
        // block.
        long guess = offset * layout.splices() / layout.length();
        for (long probe : new long[] {guess - GUESS_MARGIN, guess + GUESS_MARGIN}) {
            if (probe > low && probe <= high) {
                if (startOf(probe) <= offset) {
                    low = probe;
                } else {
                    high = probe - 1;
                }
            }
        }
        ByteBuffer block = null;
        long blockStart = 0;
        while (low < high) {
            if (block == null && high - low < SEARCH_BLOCK) {
                blockStart = low;
                block = load(file, path, layout.offsetOf(low), (int) (high - low + 1) * Splice.BYTES);
            }
            long middle = (low + high + 1) >>> 1;
            int start = block == null ? startOf(middle) : block.getInt((int) (middle - blockStart) * Splice.BYTES);
            if (start <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private int startOf(long splice) throws IOException {
        return load(file, path, layout.offsetOf(splice), Integer.BYTES).getInt();
    }

    /** The number of stored bytes that precede an offset, given the nearest splice. */
    private static long keptBefore(long offset, Splice nearest) {
        return nearest.kept()
                + (offset < nearest.start() ? offset - nearest.start() : Math.max(0, offset - nearest.end()));
    }

    private static Splice clip(Splice splice, long from, long to) {
        int start = (int) Math.max(splice.start(), from);
        return new Splice(
                start,
                (int) (Math.min(splice.end(), to) - start),
                splice.source() + (start - splice.start()),
                splice.kept());
    }

    private static int lastAdjacent(List<Splice> parts, int first) {
        int last = first;
        while (last + 1 < parts.size()) {
            long gap = (long) parts.get(last + 1).source()
                    - parts.get(last).source()
                    - parts.get(last).length();
            if (gap < 0
                    || gap > MAX_GAP_BYTES
                    || parts.get(last + 1).source() - parts.get(first).source() > PIECE_BYTES) {
                break;
            }
            last++;
        }
        return last;
    }

    private void copyKept(ByteBuffer kept, ByteBuffer target, long from, long to) {
        if (to < from || to - from > kept.remaining()) {
            throw invalidSplice(from);
        }
        int count = (int) (to - from);
        target.put(kept.slice(kept.position(), count));
        kept.position(kept.position() + count);
    }

    private static ByteBuffer load(DiskFile from, String name, long offset, int length) throws IOException {
        return fill(ByteBuffer.allocate(length), from, name, offset);
    }

    private static ByteBuffer fill(ByteBuffer bytes, DiskFile from, String name, long offset) throws IOException {
        int length = bytes.remaining();
        if (from.read(bytes, offset) < length) {
            throw new CorruptionException(name, offset, "the file ends within the next " + length + " bytes");
        }
        return bytes.flip();
    }

    private CorruptionException invalidSplice(long offset) {
        return new CorruptionException(path, offset, "invalid reference to " + SplicedLayout.linkPath(path));
    }

    @Override
    public void write(ByteBuffer[] sources, long position) {
        throw new IllegalStateException(path + " is sealed");
    }

    @Override
    public void truncate(long size) {
        throw new IllegalStateException(path + " is sealed");
    }

    /** Both files were synced before any checkpoint listed the segment. */
    @Override
    public void force() {}

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            log.close();
        }
    }
}
