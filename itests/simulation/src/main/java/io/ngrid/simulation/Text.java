package io.ngrid.simulation;

import io.ngrid.api.Codecs;
import org.jspecify.annotations.Nullable;

/** Converts keys and values that are never empty. */
final class Text {
    static final String ABSENT = "";

    private Text() {}

    static byte[] bytes(String text) {
        return Codecs.string().encode(text);
    }

    static String text(byte @Nullable [] bytes) {
        return bytes == null ? ABSENT : Codecs.string().decode(bytes);
    }
}
