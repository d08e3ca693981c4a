package io.ngrid.amqp.destination;

import io.ngrid.api.Codec;

/** Passes bytes through. The API takes the codec of a new temporary queue from the name of such an object. */
final class RawCodec implements Codec<byte[]> {
    private final String name;

    RawCodec(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public byte[] encode(byte[] bytes) {
        return bytes;
    }

    @Override
    public byte[] decode(byte[] bytes) {
        return bytes;
    }
}
