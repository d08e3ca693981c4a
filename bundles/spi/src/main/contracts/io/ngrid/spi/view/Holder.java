package io.ngrid.spi.view;

/**
 * The consumer that holds an element.
 *
 * @param consumer its bundle or remote client; empty in plain Java
 * @param heldMillis the time since it received the element
 */
public record Holder(String consumer, long heldMillis) {}
