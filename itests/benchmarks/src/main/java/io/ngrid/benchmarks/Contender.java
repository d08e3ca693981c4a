package io.ngrid.benchmarks;

import java.nio.file.Path;

/**
 * A store under test, in one configuration.
 *
 * @param name its name in the tables
 * @param guarantee how durable an append is when it returns
 * @param opener opens the store in a directory, creating it if necessary
 * @param syncingWrites whether every write is synchronous without a separate fsync
 */
public record Contender(String name, Guarantee guarantee, Opener opener, boolean syncingWrites) {
    /** How durable an append is when it returns. */
    public enum Guarantee {
        /** It is on disk. */
        DISK,
        /** It is in the page cache: it survives a killed process, but may be lost in a power cut. */
        SYSTEM,
        /** It is buffered in the process, and is written or fsynced later. */
        PROCESS
    }

    /** Opens a store. */
    @FunctionalInterface
    public interface Opener {
        /**
         * Opens a store.
         *
         * @param directory its directory
         * @return the store
         * @throws Exception if it fails
         */
        Store open(Path directory) throws Exception;
    }

    /**
     * Creates a contender that either calls fsync explicitly or does not sync.
     *
     * @param name its name in the tables
     * @param guarantee how durable an append is when it returns
     * @param opener opens the store
     */
    public Contender(String name, Guarantee guarantee, Opener opener) {
        this(name, guarantee, opener, false);
    }

    @Override
    public String toString() {
        return name;
    }
}
