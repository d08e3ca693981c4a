package io.ngrid.spi.view;

/**
 * The owner of a held entry.
 *
 * @param node the node that renews it
 * @param application the name of the bundle; empty in plain Java
 */
public record EntryHolder(String node, String application) {}
