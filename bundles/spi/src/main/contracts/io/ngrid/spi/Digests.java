package io.ngrid.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/** SHA-256 digests. Logs, backups and the names of queues store them, so no function may change. */
public final class Digests {
    /** The length of a {@link #shortHex} digest. */
    public static final int SHORT_LENGTH = 16;

    private Digests() {}

    /** Starts a digest of data that arrives in parts. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK provides SHA-256", e);
        }
    }

    /** Completes a digest, and returns it in hexadecimal. */
    public static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The digest of a text in UTF-8, as {@code sha256sum} prints it. */
    public static String hex(String text) {
        return HexFormat.of().formatHex(sha256().digest(text.getBytes(UTF_8)));
    }

    /** {@value #SHORT_LENGTH} hexadecimal digits that depend on the texts and on where each of them ends. */
    public static String shortHex(String... texts) {
        MessageDigest digest = sha256();
        for (String text : texts) {
            digest.update((text.length() + ":" + text).getBytes(UTF_8));
        }
        return hex(digest).substring(0, SHORT_LENGTH);
    }

    /**
     * The first 128 bits of the digest of a text in UTF-16, which unlike UTF-8 can encode every string. Equals {@link
     * io.ngrid.api.HeaderFilter#selectorDigest} for a selector.
     */
    public static UUID of(String text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text);
        ByteBuffer hash = ByteBuffer.wrap(sha256().digest(units.array()));
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** Cuts a text to at most {@code max} characters, of which the last 33 are a hyphen and the digest of the original. */
    public static String shorten(String text, int max, String original) {
        String suffix = "-" + of(original).toString().replace("-", "");
        int end = max - suffix.length();
        return text.substring(0, end > 0 && Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + suffix;
    }
}
