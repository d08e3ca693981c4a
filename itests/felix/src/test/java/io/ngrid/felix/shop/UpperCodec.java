package io.ngrid.felix.shop;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import java.util.Locale;

/** A codec that an application registers as a service. */
public final class UpperCodec implements Codec<String> {
    @Override
    public String name() {
        return "upper";
    }

    @Override
    public byte[] encode(String text) {
        return Codecs.string().encode(text);
    }

    @Override
    public String decode(byte[] bytes) {
        return Codecs.string().decode(bytes).toUpperCase(Locale.ROOT);
    }
}
