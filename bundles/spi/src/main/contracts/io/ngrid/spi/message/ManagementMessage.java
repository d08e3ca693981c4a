package io.ngrid.spi.message;

/**
 * MANAGEMENT: a report, events, or a forwarded administrative operation. The node bundle defines the body's layout. Sent only to peers that support feature level 7.
 *
 * @param body the content
 */
public record ManagementMessage(byte[] body) implements Message {}
