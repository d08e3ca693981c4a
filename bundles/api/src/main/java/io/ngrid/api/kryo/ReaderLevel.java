package io.ngrid.api.kryo;

import java.util.function.Supplier;

/**
 * A thread-local holder of the feature level for which the current thread is encoding. A codec that wraps the Kryo
 * codec is unaware of levels and calls {@code encode(object)}, so the level cannot be passed as an argument.
 */
public final class ReaderLevel {
    /** The level of the newest format. */
    static final int LATEST = 1;

    private static final ThreadLocal<Integer> CURRENT = new ThreadLocal<>();

    private ReaderLevel() {}

    /**
     * Runs an encoding for the given feature level.
     *
     * @param level the feature level of the readers
     * @param encoding the encoding to run
     * @return the encoded bytes
     */
    public static byte[] at(int level, Supplier<byte[]> encoding) {
        Integer previous = CURRENT.get();
        CURRENT.set(level);
        try {
            return encoding.get();
        } finally {
            if (previous == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(previous);
            }
        }
    }

    /** Returns the level set for this thread, or the latest level if none is set. */
    static int current() {
        Integer level = CURRENT.get();
        return level == null ? LATEST : level;
    }
}
