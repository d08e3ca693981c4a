package io.ngrid.node.client;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.WeakHashMap;

/** The digests by which actions refer to deduplication keys and selectors. They are stored, so they must not change. */
final class Digests {
    /** Every publication needs the digests of the same few selectors, which can be long. */
    private static final Map<String, UUID> SELECTORS = Collections.synchronizedMap(new WeakHashMap<>());

    private Digests() {}

    /** The first 128 bits of the SHA-256 of the text's UTF-16 code units, which represent any string. */
    static UUID of(String text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text);
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(units.array()));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK provides SHA-256", e);
        }
    }

    /** The same as {@link io.ngrid.api.HeaderFilter#selectorDigest}, for any text. */
    static UUID ofSelector(String text) {
        return SELECTORS.computeIfAbsent(text, Digests::of);
    }
}
