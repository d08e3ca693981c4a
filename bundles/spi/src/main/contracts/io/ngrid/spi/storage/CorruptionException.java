package io.ngrid.spi.storage;

/** The content of a file differs from what was written to it [D2]. */
public class CorruptionException extends StorageException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final long offset;
    private final String detail;

    /**
     * Creates the exception.
     *
     * @param file the file
     * @param offset the byte offset of the corruption
     * @param detail describes the corruption
     */
    public CorruptionException(String file, long offset, String detail) {
        super(file + " is corrupt at offset " + offset + ": " + detail, null);
        this.file = file;
        this.offset = offset;
        this.detail = detail;
    }

    /**
     * The corrupt file.
     *
     * @return its path
     */
    public String file() {
        return file;
    }

    /**
     * The location of the corruption.
     *
     * @return the offset, in bytes
     */
    public long offset() {
        return offset;
    }

    /**
     * Describes the corruption.
     *
     * @return the description
     */
    public String detail() {
        return detail;
    }
}
