package io.ngrid.api;

import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * A page of elements in order of sequence, from {@link QueueAdmin#list}. Only {@link #next} shows whether it is the
 * last one.
 *
 * @param elements the elements; fewer than requested if they are large or far apart. Empty only on the last page
 * @param next the sequence at which the next page starts; empty on the last page
 * @param <E> type of the elements
 * @since 1.4
 */
public record ElementPage<E>(List<QueueElement<E>> elements, OptionalLong next) {
    /**
     * Copies the list.
     *
     * @param elements the elements
     * @param next the sequence at which the next page starts, if any
     * @throws NullPointerException if an argument or an element is null
     */
    public ElementPage {
        elements = List.copyOf(elements);
        Objects.requireNonNull(next, "next");
    }
}
