package io.ngrid.node.command;

import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ordering key and headers of an element, stored in front of its payload [Q25]. They therefore follow the body to disk, dead letters, snapshots and backups, and an element without them costs nothing.
 *
 * <p>A wrapped body is a 16-byte magic number, an optional key, a count of headers, their names and values, and the payload. A payload that itself starts with the magic number is always wrapped, so that it cannot imitate headers.
 *
 * @param payloadOffset where the payload starts in the body
 */
public record Envelope(@Nullable String orderingKey, Map<String, String> headers, int payloadOffset) {
    /** The envelope of a body that is not wrapped. */
    public static final Envelope NONE = new Envelope(null, Collections.emptyMap(), 0);

    /** Random bytes, except that the first cannot start UTF-8 text. */
    private static final byte[] MAGIC = HexFormat.of().parseHex("f84e9c1d6b27e3a5508fd2c47a39b60e");

    public static byte[] wrap(byte[] payload, @Nullable String orderingKey, Map<String, String> headers) {
        if (orderingKey == null && headers.isEmpty() && !hasMagic(Slice.of(payload))) {
            return payload;
        }
        byte[] fields = ByteWriter.encode(out -> {
            out.optionalString(orderingKey);
            out.varint(headers.size());
            headers.forEach((name, value) -> {
                out.string(name);
                out.string(value);
            });
        });
        byte[] body = Arrays.copyOf(MAGIC, MAGIC.length + fields.length + payload.length);
        System.arraycopy(fields, 0, body, MAGIC.length, fields.length);
        System.arraycopy(payload, 0, body, MAGIC.length + fields.length, payload.length);
        return body;
    }

    /** The body of an element without options. */
    public static byte[] plain(byte[] payload) {
        return wrap(payload, null, Collections.emptyMap());
    }

    /** Reads the envelope of a body. A malformed one counts as payload. */
    public static Envelope of(byte[] body) {
        return of(Slice.of(body));
    }

    public static Envelope of(Slice body) {
        if (!hasMagic(body)) {
            return NONE;
        }
        try {
            ByteReader in = new ByteReader(body);
            in.uuid(); // the magic number
            String orderingKey = in.optionalString();
            long count = in.varint();
            Map<String, String> headers = count > 0 ? new LinkedHashMap<>() : NONE.headers;
            for (long left = count; left > 0; left--) {
                headers.put(in.string(), in.string());
            }
            return new Envelope(orderingKey, Collections.unmodifiableMap(headers), body.length() - in.remaining());
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    /** Whether a body may have an ordering key. Cheaper than parsing it. */
    static boolean announcesOrderingKey(Slice body) {
        return hasMagic(body) && body.length() > MAGIC.length && (body.data()[body.from() + MAGIC.length] & 1) != 0;
    }

    /** The payload of a body; the same array if it is not wrapped. */
    public static byte[] payload(byte[] body) {
        int offset = of(body).payloadOffset;
        return offset == 0 ? body : Arrays.copyOfRange(body, offset, body.length);
    }

    /** The 64-bit FNV-1a hash of the ordering key, or 0 if there is none. Keys that collide are merely ordered together. The state stores this number, so it must not change. */
    public long orderingHash() {
        if (orderingKey == null) {
            return 0;
        }
        long hash = 0xCBF2_9CE4_8422_2325L;
        for (int i = 0; i < orderingKey.length(); i++) {
            hash = (hash ^ orderingKey.charAt(i)) * 0x100_0000_01B3L;
        }
        return hash == 0 ? 1 : hash;
    }

    private static boolean hasMagic(Slice body) {
        return body.length() >= MAGIC.length
                && body.data()[body.from()] == MAGIC[0]
                && Arrays.equals(body.data(), body.from(), body.from() + MAGIC.length, MAGIC, 0, MAGIC.length);
    }
}
