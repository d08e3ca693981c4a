package io.ngrid.spi.message;

import java.util.List;

/**
 * BODY_REQUEST: asks a peer for element bodies that the sender cannot read [D6].
 *
 * @param number identifies the request in its response
 * @param queue the key of the bodies
 * @since 1.10
 */
public record BodyRequest(long number, long queue, List<Long> sequences) implements Message {}
