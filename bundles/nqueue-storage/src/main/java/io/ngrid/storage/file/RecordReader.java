package io.ngrid.storage.file;

import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the records of one file through a buffered window. A record is valid, as data or as proof of an fsync, only if
 * its checksum matches and it is stored at the position given in its header.
 */
public final class RecordReader {
    private static final int STEP = Records.ALIGNMENT;

    /** Reads like {@link DiskFile#read}. */
    public interface Source {
        int read(ByteBuffer target, long position) throws IOException;
    }

    private final Source file;
    private final long base;
    private final long end;
    private final Checksum checksum;
    private byte[] window;
    private ByteBuffer view;
    private long windowStart;
    private int windowLength;
    private int recordStart; // offset of the current record in the window

    public RecordReader(DiskFile file, long base, long end, long seed, int windowBytes) {
        this(file::read, base, end, seed, windowBytes);
    }

    public RecordReader(Source file, long base, long end, long seed, int windowBytes) {
        this.file = file;
        this.base = base;
        this.end = end;
        this.checksum = new Checksum(seed);
        this.window = new byte[Math.max(windowBytes, 2 * Records.HEADER)];
        this.view = ByteBuffer.wrap(window);
    }

    /** Reads the record at an offset and returns whether it is valid. If so, the accessors describe it. */
    public boolean read(long offset) throws IOException {
        return readUnverified(offset) && hasValidChecksum();
    }

    /** Like {@link #read}, but checks only the position and length, which suffices to skip the record. */
    public boolean readUnverified(long offset) throws IOException {
        if (offset < 0 || !load(offset, Records.HEADER)) {
            return false;
        }
        int payload = view.getInt(recordStart + 4);
        if (view.getLong(recordStart + 8) != base + offset || payload < 0) {
            return false;
        }
        long size = Records.size(payload);
        return size <= end - offset && size <= Integer.MAX_VALUE && load(offset, (int) size);
    }

    public boolean hasValidChecksum() {
        return view.getInt(recordStart)
                == checksum.begin()
                        .add(window, recordStart + Integer.BYTES, (int) size() - Integer.BYTES)
                        .value();
    }

    public int crc() {
        return view.getInt(recordStart);
    }

    public long size() {
        return Records.size(view.getInt(recordStart + 4));
    }

    public int payloadLength() {
        return view.getInt(recordStart + 4);
    }

    public long flushed() {
        return view.getLong(recordStart + 16);
    }

    public long epoch() {
        return view.getLong(recordStart + 24);
    }

    public long index() {
        return view.getLong(recordStart + 32);
    }

    public long time() {
        return view.getLong(recordStart + 40);
    }

    public int previousCrc() {
        return view.getInt(recordStart + 48);
    }

    public int kind() {
        return view.getInt(recordStart + 52);
    }

    public boolean isSelectedBy(BodyFilter filter) {
        int from = recordStart + Records.HEADER;
        return filter.selects(window, from, from + payloadLength());
    }

    public byte[] payload() {
        return Arrays.copyOfRange(window, recordStart + Records.HEADER, recordStart + Records.HEADER + payloadLength());
    }

    /**
     * Searches from an offset for a record that proves that {@code badPosition} had been synced.
     *
     * @return the offset of that record, or -1 if there is none
     */
    public long findProof(long from, long badPosition) throws IOException {
        for (long offset = roundUp(from); offset + Records.HEADER <= end; offset += STEP) {
            if (!load(offset, Records.HEADER)) {
                return -1;
            }
            if (view.getLong(recordStart + 8) == base + offset
                    && view.getLong(recordStart + 16) > badPosition
                    && read(offset)) {
                return offset;
            }
        }
        return -1;
    }

    /** Returns the highest synced position reported by any record from the given offset onwards, or 0. */
    public long highestProof(long from) throws IOException {
        long highest = 0;
        for (long offset = roundUp(from);
                offset + Records.HEADER <= end && load(offset, Records.HEADER);
                offset += STEP) {
            long flushed = view.getLong(recordStart + 16);
            if (view.getLong(recordStart + 8) == base + offset && flushed > highest && read(offset)) {
                highest = flushed;
            }
        }
        return highest;
    }

    /**
     * Returns whether the rest of the file contains a complete or torn record, or is shorter than expected. Stale
     * records in a recycled file are ignored, because their positions do not match.
     */
    public boolean holdsRecord(long from) throws IOException {
        long offset = roundUp(from);
        while (offset + Records.HEADER <= end) {
            if (!load(offset, Records.HEADER)) {
                return true;
            }
            if (view.getLong(recordStart + 8) == base + offset) {
                return true;
            }
            offset += STEP;
        }
        return false;
    }

    /** Returns whether the file has its expected length and contains only zeros from the given offset. */
    public boolean onlyZeros(long from) throws IOException {
        long offset = from;
        while (offset < end) {
            int n = (int) Math.min(window.length, end - offset);
            if (!load(offset, n)) {
                return false;
            }
            for (int i = 0; i < n; i++) {
                if (window[recordStart + i] != 0) {
                    return false;
                }
            }
            offset += n;
        }
        return true;
    }

    private static long roundUp(long offset) {
        return (offset + STEP - 1) / STEP * STEP;
    }

    /** Loads a range into the window. Returns false if the file is too short. */
    private boolean load(long offset, int length) throws IOException {
        if (offset < windowStart || offset + length > windowStart + windowLength) {
            if (offset + length > end) {
                return false;
            }
            if (length > window.length) {
                window = new byte[length];
                view = ByteBuffer.wrap(window);
            }
            int wanted = (int) Math.min(window.length, end - offset);
            windowStart = offset;
            windowLength = file.read(ByteBuffer.wrap(window, 0, wanted), offset);
        }
        recordStart = (int) (offset - windowStart);
        return length <= windowLength - recordStart;
    }
}
