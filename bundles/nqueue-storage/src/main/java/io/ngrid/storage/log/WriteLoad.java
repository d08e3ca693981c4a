package io.ngrid.storage.log;

/**
 * Tracks whether the log is under bulk load. Zero-filling a segment saves each fsync a metadata update, but writes the
 * segment twice, which costs more once the average flush is large. Log thread only.
 */
final class WriteLoad {
    /** A flush of this many large bodies takes about as long to write as the metadata update. */
    private static final int BODIES_PER_LARGE_FLUSH = 128;

    /** The average covers roughly this many flushes. */
    private static final int FLUSHES = 16;

    private final int largeBodyBytes;
    private long averageBytes;

    WriteLoad(int largeBodyBytes) {
        this.largeBodyBytes = largeBodyBytes;
    }

    void flushed(long bytes) {
        averageBytes += (bytes - averageBytes) / FLUSHES;
    }

    boolean isBulk() {
        return averageBytes >= (long) BODIES_PER_LARGE_FLUSH * largeBodyBytes;
    }

    boolean mayHoldLargeBody(byte[] payload) {
        return payload.length >= largeBodyBytes;
    }
}
