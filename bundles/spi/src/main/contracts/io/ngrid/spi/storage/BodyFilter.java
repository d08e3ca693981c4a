package io.ngrid.spi.storage;

/**
 * Selects bodies by their content, before they are copied or verified.
 *
 * @since 1.5
 */
@FunctionalInterface
public interface BodyFilter {
    /** Selects every body. */
    BodyFilter ALL = (data, from, to) -> true;

    /**
     * Tests a body. Must not throw, even if its bytes are damaged.
     *
     * @param data the array that contains it; must not be modified or retained
     * @param from its start offset
     * @param to its end offset, exclusive
     * @return whether it is selected
     */
    boolean selects(byte[] data, int from, int to);
}
