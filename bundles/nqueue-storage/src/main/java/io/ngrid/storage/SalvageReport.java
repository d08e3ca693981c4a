package io.ngrid.storage;

import java.util.List;

/**
 * The result of {@link NQueue#salvage}.
 *
 * @param elements the number of elements that were read
 * @param lost the sequence numbers of the unconsumed elements that could not be read, in ascending order. A range includes any
 *     numbers that the application had skipped. It ends at {@link NQueue#MAX_SEQUENCE} if the files do not show where the queue
 *     ended, as after a truncation or a crash
 * @param cursorLost whether the record of consumption is lost, so that consumed elements may have been read too
 * @since 1.10
 */
public record SalvageReport(long elements, List<Range> lost, boolean cursorLost) {
    /** Makes a defensive copy of the ranges. */
    public SalvageReport {
        lost = List.copyOf(lost);
    }

    /**
     * Returns whether exactly the unconsumed elements were read.
     *
     * @return false if an element or the cursor may be lost
     */
    public boolean isComplete() {
        return lost.isEmpty() && !cursorLost;
    }

    /**
     * Consecutive sequence numbers.
     *
     * @param first the lowest
     * @param last the highest, inclusive
     */
    public record Range(long first, long last) {}
}
