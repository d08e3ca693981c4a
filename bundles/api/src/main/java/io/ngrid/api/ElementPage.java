package io.ngrid.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * A page of elements in order of sequence.
 *
 * @param elements the elements; fewer than requested if they are large
 * @param next the sequence at which the next page starts; empty on the last page
 * @param <E> type of the elements
 * @since 1.4
 */
public record ElementPage<E>(List<QueueElement<E>> elements, OptionalLong next) {
    /** Copies the list. */
    public ElementPage {
        elements = List.copyOf(elements);
    }
}
