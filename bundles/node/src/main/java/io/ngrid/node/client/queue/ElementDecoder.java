package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;

/** Decodes the body of a queue element. */
@FunctionalInterface
interface ElementDecoder<E> {

    /**
     * Returns the element.
     *
     * @param disposition what happened to the element, for the error message
     * @throws CodecException if this node cannot decode it
     */
    E decode(byte[] body, long sequence, String disposition);
}
