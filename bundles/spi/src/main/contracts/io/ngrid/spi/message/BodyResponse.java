package io.ngrid.spi.message;

import java.util.List;

/**
 * BODY_RESPONSE: the response to a BODY_REQUEST [D6].
 *
 * @param appliedIndex the last entry that the sender had applied; it does not have the bodies of later ones yet
 * @param examined how many of the requested sequences, from the first, the sender has tried to read
 * @param bodies those that it could read
 * @since 1.10
 */
public record BodyResponse(long number, long queue, long appliedIndex, long examined, List<Body> bodies)
        implements Message {

    /** The body of a sequence. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Body(long sequence, byte[] bytes) {}
}
