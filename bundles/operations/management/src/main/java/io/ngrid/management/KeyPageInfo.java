package io.ngrid.management;

import java.util.List;

/**
 * A page of the keys of a map.
 *
 * @param keys the keys, which are untrusted text
 * @param next the position at which the next page starts; empty on the last page
 * @since 1.5
 */
public record KeyPageInfo(List<String> keys, String next) {}
