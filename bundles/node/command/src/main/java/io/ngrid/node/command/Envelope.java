package io.ngrid.node.command;

import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.Digests;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ordering key, job ID, priority, time to live, headers and attachment of an element, stored in front of its payload [Q25]. They therefore follow the body to disk, dead letters, snapshots and backups, and an element without them costs nothing.
 *
 * <p>A wrapped body is a 16-byte magic number, a byte of flags, the key, priority, time to live and job ID that they announce, a count of headers, their names and values, the attachment if it is announced, and the payload. A payload that itself starts with the magic number is always wrapped, so that it cannot imitate headers.
 *
 * @param job the text of its job ID, whose other part is the ordering key
 * @param headers includes those that describe the attachment
 * @param ttlNanos its own time to live, or 0
 * @param payloadOffset where the payload starts in the body
 */
public record Envelope(
        @Nullable String orderingKey,
        @Nullable String job,
        Map<String, String> headers,
        int priority,
        long ttlNanos,
        @Nullable Slice attachment,
        int payloadOffset) {
    /** The envelope of a body that is not wrapped. */
    public static final Envelope NONE =
            new Envelope(null, null, Collections.emptyMap(), OfferOptions.DEFAULT_PRIORITY, 0, null, 0);

    /** Random bytes, except that the first cannot start UTF-8 text. */
    private static final byte[] MAGIC = HexFormat.of().parseHex("f84e9c1d6b27e3a5508fd2c47a39b60e");

    private static final int HAS_KEY = 1;
    private static final int HAS_PRIORITY = 2;
    private static final int HAS_TTL = 4;
    private static final int HAS_ATTACHMENT = 8;
    private static final int HAS_JOB = 16;

    /** The body of an element with the options that are stored in it. */
    public static byte[] wrap(byte[] payload, OfferOptions options) {
        Map<String, String> headers = options.headers();
        if (!options.attachmentHeaders().isEmpty()) {
            headers = new LinkedHashMap<>(headers);
            options.attachmentHeaders().forEach(headers::putIfAbsent);
        }
        return wrap(
                payload,
                options.orderingKey().orElse(null),
                options.jobId().map(JobId::id).orElse(null),
                headers,
                options.priority(),
                options.timeToLive().map(Duration::toNanos).orElse(0L),
                options.attachment().orElse(null));
    }

    public static byte[] wrap(byte[] payload, @Nullable String orderingKey, Map<String, String> headers) {
        return wrap(payload, orderingKey, null, headers, OfferOptions.DEFAULT_PRIORITY, 0, null);
    }

    private static byte[] wrap(
            byte[] payload,
            @Nullable String orderingKey,
            @Nullable String job,
            Map<String, String> headers,
            int priority,
            long ttlNanos,
            byte @Nullable [] attachment) {
        int flags = (orderingKey == null ? 0 : HAS_KEY)
                | (priority == OfferOptions.DEFAULT_PRIORITY ? 0 : HAS_PRIORITY)
                | (ttlNanos == 0 ? 0 : HAS_TTL)
                | (attachment == null ? 0 : HAS_ATTACHMENT)
                | (job == null ? 0 : HAS_JOB);
        if (flags == 0 && headers.isEmpty() && !hasMagic(Slice.of(payload))) {
            return payload;
        }
        byte[] fields = ByteWriter.encode(out -> {
            out.u8(flags);
            if (orderingKey != null) {
                out.string(orderingKey);
            }
            if ((flags & HAS_PRIORITY) != 0) {
                out.u8(priority);
            }
            if (ttlNanos != 0) {
                out.varint(ttlNanos);
            }
            if (job != null) {
                out.string(job);
            }
            out.varint(headers.size());
            headers.forEach((name, value) -> {
                out.string(name);
                out.string(value);
            });
            if (attachment != null) {
                out.bytes(attachment);
            }
        });
        byte[] body = Arrays.copyOf(MAGIC, MAGIC.length + fields.length + payload.length);
        System.arraycopy(fields, 0, body, MAGIC.length, fields.length);
        System.arraycopy(payload, 0, body, MAGIC.length + fields.length, payload.length);
        return body;
    }

    /** A copy of the body that has this envelope, with other headers. */
    public byte[] replaceHeaders(Slice body, Map<String, String> replacement) {
        return wrap(
                new Slice(body.data(), body.from() + payloadOffset, body.to()).toArray(),
                orderingKey,
                job,
                replacement,
                priority,
                ttlNanos,
                attachment == null ? null : attachment.toArray());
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
            int flags = in.u8();
            String orderingKey = (flags & HAS_KEY) == 0 ? null : in.string();
            int priority = (flags & HAS_PRIORITY) == 0 ? OfferOptions.DEFAULT_PRIORITY : in.u8();
            long ttlNanos = (flags & HAS_TTL) == 0 ? 0 : in.varint();
            String job = (flags & HAS_JOB) == 0 ? null : in.string();
            if (flags > (HAS_KEY | HAS_PRIORITY | HAS_TTL | HAS_ATTACHMENT | HAS_JOB)
                    || priority > OfferOptions.MAX_PRIORITY
                    || ttlNanos < 0
                    || ttlNanos > RestoreAction.MAX_NANOS) {
                return NONE;
            }
            if (job != null) {
                var _ = new JobId(orderingKey, job); // validates it
            }
            long count = in.varint();
            Map<String, String> headers = count > 0 ? new LinkedHashMap<>() : NONE.headers;
            for (long left = count; left > 0; left--) {
                headers.put(in.string(), in.string());
            }
            Slice attachment = (flags & HAS_ATTACHMENT) == 0 ? null : in.slice();
            return new Envelope(
                    orderingKey,
                    job,
                    Collections.unmodifiableMap(headers),
                    priority,
                    ttlNanos,
                    attachment,
                    body.length() - in.remaining());
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    /** The priority of a body. Cheaper than parsing it, and only a hint, because it does not validate the rest of the envelope. */
    public static int priority(byte[] data, int from, int to) {
        int flags = from + MAGIC.length;
        if (to - flags < 2 || data[from] != MAGIC[0] || (data[flags] & HAS_PRIORITY) == 0) {
            return OfferOptions.DEFAULT_PRIORITY;
        }
        return (data[flags] & HAS_KEY) != 0
                ? of(new Slice(data, from, to)).priority
                : Math.min(data[flags + 1] & 0xFF, OfferOptions.MAX_PRIORITY);
    }

    /** Whether a body may have an ordering key. Cheaper than parsing it. */
    static boolean announcesOrderingKey(Slice body) {
        return (flags(body) & HAS_KEY) != 0;
    }

    /** Whether a body may have a priority or its own time to live. Cheaper than parsing it. */
    static boolean announcesPriorityOrTtl(Slice body) {
        return (flags(body) & (HAS_PRIORITY | HAS_TTL)) != 0;
    }

    /** Whether a body may have a job ID. Cheaper than parsing it. */
    public static boolean announcesJob(Slice body) {
        return (flags(body) & HAS_JOB) != 0;
    }

    private static int flags(Slice body) {
        return hasMagic(body) && body.length() > MAGIC.length ? body.data()[body.from() + MAGIC.length] : 0;
    }

    public Optional<JobId> jobId() {
        return job == null ? Optional.empty() : Optional.of(new JobId(orderingKey, job));
    }

    /** The {@linkplain #digest digest} of its job ID, if it has one. */
    public @Nullable UUID jobDigest() {
        return job == null ? null : digest(orderingKey, job);
    }

    /** The 128 bits by which the state knows a job [Q62]. The state stores them, so they must not change. */
    public static UUID digest(JobId job) {
        return digest(job.orderingKey(), job.id());
    }

    private static UUID digest(@Nullable String orderingKey, String job) {
        return Digests.of(orderingKey == null ? "0:" + job : orderingKey.length() + ":" + orderingKey + job);
    }

    /** A copy of the attachment, if any. */
    public Optional<byte[]> copyOfAttachment() {
        return Optional.ofNullable(attachment).map(bytes -> Arrays.copyOfRange(bytes.data(), bytes.from(), bytes.to()));
    }

    /** The same envelope without a reference to the body, which a long-lived delivery would otherwise retain. */
    public Envelope detached() {
        return copyOfAttachment()
                .map(copy -> new Envelope(orderingKey, job, headers, priority, ttlNanos, Slice.of(copy), payloadOffset))
                .orElse(this);
    }

    /** The feature level that a body needs in addition to that of its action. Does not parse it. */
    static int level(Slice body) {
        int flags = flags(body);
        return flags >= HAS_JOB ? FeatureLevel.JOBS : flags > HAS_KEY ? ReplayLevels.PRIORITIES : ReplayLevels.FIRST;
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
