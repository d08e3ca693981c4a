package io.ngrid.spi.storage;

/**
 * The result of verifying one file.
 *
 * @param file the path relative to the data directory
 * @param content the file's type
 * @param records the number of records, blocks, slots or elements read
 * @param bytes the number of bytes read
 * @param verdict the result
 * @param note the reason and offset; empty if the file is intact
 */
public record FileCheck(String file, String content, long records, long bytes, Verdict verdict, String note) {
    /** The condition of a file. */
    public enum Verdict {
        /** Intact. */
        OK,
        /** Obsolete: the next startup deletes or truncates it. */
        LEFT_OVER,
        /** Ends in a torn write that was never acknowledged. The next startup truncates or repairs it. */
        TORN,
        /** Not read, because it follows corrupt data. */
        UNREAD,
        /** The content differs from what was written [D2]. */
        CORRUPT
    }
}
