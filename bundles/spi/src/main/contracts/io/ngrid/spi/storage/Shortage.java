package io.ngrid.spi.storage;

import org.jspecify.annotations.Nullable;

/** A resource that the operating system has run out of. Unlike damage, a shortage can end without a restart [D3]. */
public enum Shortage {
    /** {@code ENOSPC}. */
    SPACE("No space left on device", "free disk space or enlarge the disk"),
    /** {@code EDQUOT}. */
    QUOTA("Disk quota exceeded", "delete files or raise the quota"),
    /** {@code ENOSPC} when a file is created although blocks are free. */
    INODES("No space left on device", "blocks are free, so check the inodes with df -i and delete unneeded files"),
    /** {@code EMFILE}. */
    PROCESS_FILES("Too many open files", "raise ulimit -n or close files in this process"),
    /** {@code ENFILE}. */
    SYSTEM_FILES("Too many open files in system", "raise fs.file-max or close files on this machine"),
    /** {@code ENOMEM}. */
    MEMORY("Cannot allocate memory", "free memory or raise the memory limit"),
    /** Windows refuses to delete, rename or replace a file that is open. */
    FILE_IN_USE(
            "The file is in use or protected",
            "close the program that has it open, such as a backup tool or virus scanner, or check its permissions");

    private final String text;
    private final String remedy;

    Shortage(String text, String remedy) {
        this.text = text;
        this.remedy = remedy;
    }

    /**
     * Finds the shortage that caused a failure.
     *
     * @param failure any failure
     * @return the shortage, or null if there is none or a fatal {@link StorageException} wraps it
     */
    public static @Nullable Shortage of(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ShortageException found) {
                return found.shortage();
            }
            if (cause instanceof StorageException && !(cause instanceof UnfinishedException)) {
                return null;
            }
        }
        return null;
    }

    /**
     * Whether deleting files can end this shortage.
     *
     * @return true for space, quota and inodes
     */
    public boolean isDiskFull() {
        return this == SPACE || this == QUOTA || this == INODES;
    }

    /**
     * The error text of the C library.
     *
     * @return the text, in English
     */
    public String text() {
        return text;
    }

    /**
     * The cause and its remedy, for messages.
     *
     * @return the description, in English
     */
    public String description() {
        return text + " (" + remedy + ")";
    }
}
