package io.ngrid.spi;

/**
 * The running hash of the state at an index [R6].
 *
 * @param index the applied index, 0 for none
 * @param hash the hash of all entries up to that index and of their results
 */
public record StateHash(long index, long hash) {
    /** No hash is available. */
    public static final StateHash NONE = new StateHash(0, 0);

    /**
     * Formats the hash for display.
     *
     * @return 16 hexadecimal digits
     */
    public String text() {
        return String.format("%016x", hash);
    }
}
