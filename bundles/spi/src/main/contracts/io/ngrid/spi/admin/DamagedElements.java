package io.ngrid.spi.admin;

import io.ngrid.spi.Units;
import java.util.List;

/**
 * Elements of which no reachable member has an intact copy.
 *
 * @param unasked the members that could not be asked for them
 * @since 1.10
 */
public record DamagedElements(long count, List<String> unasked) {

    /** Tells an operator whether a copy may still exist. */
    public String remark() {
        return unasked.isEmpty()
                ? "all members were asked for an intact copy"
                : String.join(", ", unasked) + " could not be asked, and may have an intact copy";
    }

    /** Counts the elements in words. */
    public String countText() {
        return Units.count(count, "damaged element");
    }
}
