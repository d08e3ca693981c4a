package io.ngrid.management;

import java.util.List;

/**
 * A page of elements.
 *
 * @param elements the elements, each with the beginning of its content
 * @param next the sequence at which the next page starts; -1 on the last page
 */
public record ElementPageInfo(List<ElementInfo> elements, long next) {}
