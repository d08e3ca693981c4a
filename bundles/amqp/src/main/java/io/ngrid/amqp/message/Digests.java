package io.ngrid.amqp.message;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/** Gives texts of any length an identity of a fixed size. The digests are stored, so the function must never change. */
public final class Digests {
    private Digests() {}

    /** The first 128 bits of the SHA-256 hash of the text in UTF-16, which unlike UTF-8 can encode every string. */
    public static UUID of(String text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text);
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(units.array()));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Cuts a text to at most {@code max} characters, of which the last 33 are a hyphen and the digest of the original. */
    static String shorten(String text, int max, String original) {
        String suffix = "-" + of(original).toString().replace("-", "");
        int end = max - suffix.length();
        return text.substring(0, end > 0 && Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + suffix;
    }
}
