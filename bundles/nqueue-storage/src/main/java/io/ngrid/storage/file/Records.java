package io.ngrid.storage.file;

/**
 * The record layout. Fields are big-endian, and records are aligned to {@value #ALIGNMENT} bytes:
 *
 * <pre>
 *  0 u32 seeded CRC32C of the rest of the record, including padding
 *  4 u32 payload length
 *  8 u64 position of this record in its log
 * 16 u64 flushed: position up to which the log was known to be synced when this record was written
 * 24 u64 epoch
 * 32 u64 index
 * 40 u64 time
 * 48 u32 CRC of the previous record
 * 52 u32 kind
 * 56 payload, zero-padded to a multiple of 8
 * </pre>
 */
public final class Records {
    public static final int HEADER = 56;
    static final int ALIGNMENT = 8;

    /** The first record of a segment, which identifies the preceding entry. Lower kinds are log entries. */
    public static final int START = 100;

    /** The last record of a log segment; the log continues in the next one. */
    public static final int ROLL = 101;

    /** Proves that the preceding records were synced. */
    public static final int SEAL = 102;

    /** The index of a sealed queue segment. */
    public static final int FOOTER = 103;

    /** A queue element. */
    public static final int ELEMENT = 110;

    /** Stands for a queue element whose body was lost. It has no payload, and needs feature level 13 [D6]. */
    public static final int GAP = 111;

    private Records() {}

    /** Returns the on-disk size of a record with the given payload length. */
    public static long size(int payload) {
        return ((long) HEADER + payload + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}
