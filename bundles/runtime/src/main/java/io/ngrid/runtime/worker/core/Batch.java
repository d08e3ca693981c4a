package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.worker.core.Element.Stage;
import java.util.ArrayList;
import java.util.List;

/** The elements for one call of a listener, in the order of delivery. Only a batch listener gets more than one. */
final class Batch {
    /** Includes elements that were dropped since the last {@link #prune}. */
    final List<Element> elements = new ArrayList<>(1);

    final long sinceNanos;
    long bytes;
    long lastArrivalNanos;

    /** The longest wait of its next receive. */
    long sliceNanos;

    /** Whether its latest receive asked for fewer elements than it lacked. */
    boolean mayLackReadyElements;

    boolean isInspected;
    boolean isWaitOver;

    /** Whether the standing of its elements was read immediately before. */
    boolean isChecked;

    Batch(long now) {
        this.sinceNanos = now;
    }

    /** Removes the elements that no longer wait, and returns whether any remains. */
    boolean prune() {
        elements.removeIf(element -> element.stage != Stage.WAITING);
        return !elements.isEmpty();
    }
}
