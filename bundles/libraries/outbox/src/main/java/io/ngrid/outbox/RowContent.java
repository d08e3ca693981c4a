package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The format of the column {@code content}: a version byte, tagged options, and the element. A cancellation has a job ID as its option, and an empty
 * element with another tag. Rows outlive an upgrade, so a tag never changes
 * its meaning. Strings are UTF-16 code units, because a deduplication key need not be well-formed.
 */
final class RowContent {
    /** Leaves room for the other parts in an atomic operation of 8 MiB. */
    static final int MAX_BYTES = 8_000_000;

    private static final int VERSION = 1;

    private static final int ELEMENT = 0;
    private static final int DEDUPLICATION_KEY = 1;
    private static final int ORDERING_KEY = 2;
    private static final int HEADER = 3;
    private static final int DELAY = 4;
    private static final int PRIORITY = 5;
    private static final int TIME_TO_LIVE = 6;
    private static final int ATTACHMENT = 7;
    private static final int UNMATCHED_SELECTORS = 8;
    private static final int KEEPING = 9;
    private static final int REPLACING = 10;
    private static final int CANCELLATION = 11;

    private RowContent() {}

    static byte[] encode(byte[] element, OfferOptions options) {
        return encode(options, ELEMENT, element);
    }

    static byte[] encode(JobId cancelled) {
        return encode(OfferOptions.NONE.keeping(cancelled), CANCELLATION, new byte[0]);
    }

    private static byte[] encode(OfferOptions options, int lastTag, byte[] element) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(element.length + 128);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            writeOptions(out, options);
            out.writeByte(lastTag);
            write(out, element);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (bytes.size() > MAX_BYTES) {
            throw new IllegalArgumentException("an element of " + bytes.size()
                    + " bytes with its options is not allowed" + " in the outbox: at most " + MAX_BYTES
                    + "; store the data in the database, and offer its key");
        }
        return bytes.toByteArray();
    }

    private static void writeOptions(DataOutputStream out, OfferOptions options) throws IOException {
        if (options.deduplicationKey().isPresent()) {
            out.writeByte(DEDUPLICATION_KEY);
            write(out, options.deduplicationKey().get());
        }
        if (options.orderingKey().isPresent()) {
            out.writeByte(ORDERING_KEY);
            write(out, options.orderingKey().get());
        }
        if (options.jobId().isPresent()) { // after the ordering key, which is its other part
            out.writeByte(options.isReplacing() ? REPLACING : KEEPING);
            write(out, options.jobId().get().id());
        }
        for (Map.Entry<String, String> header : options.headers().entrySet()) {
            out.writeByte(HEADER);
            write(out, header.getKey());
            write(out, header.getValue());
        }
        if (!options.delay().isZero()) {
            out.writeByte(DELAY);
            out.writeLong(options.delay().toNanos());
        }
        if (options.priority() != OfferOptions.DEFAULT_PRIORITY) {
            out.writeByte(PRIORITY);
            out.writeByte(options.priority());
        }
        if (options.timeToLive().isPresent()) {
            out.writeByte(TIME_TO_LIVE);
            out.writeLong(options.timeToLive().get().toNanos());
        }
        byte[] attachment = options.attachment().orElse(null);
        if (attachment != null) {
            out.writeByte(ATTACHMENT);
            write(out, attachment);
            out.writeInt(options.attachmentHeaders().size());
            for (Map.Entry<String, String> header : options.attachmentHeaders().entrySet()) {
                write(out, header.getKey());
                write(out, header.getValue());
            }
        }
        if (!options.unmatchedSelectors().isEmpty()) {
            out.writeByte(UNMATCHED_SELECTORS);
            out.writeInt(options.unmatchedSelectors().size());
            for (String selector : new TreeSet<>(options.unmatchedSelectors())) {
                write(out, selector);
            }
        }
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length() * Character.BYTES);
        out.writeChars(text);
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Returns a cancellation, or an offer that counts as applied if it is a duplicate.
     *
     * @throws IllegalArgumentException if the content is damaged, or of a later release
     */
    static AtomicPart decode(String destination, byte[] content) {
        ByteBuffer in = ByteBuffer.wrap(content);
        try {
            int version = in.get();
            if (version != VERSION) {
                throw unreadable("has format " + version);
            }
            OfferOptions options = OfferOptions.NONE.withDuplicateOmitted();
            int tag = in.get();
            for (; tag != ELEMENT && tag != CANCELLATION; tag = in.get()) {
                options = readOption(in, tag, options);
            }
            byte[] element = readBytes(in);
            if (in.hasRemaining()) {
                throw unreadable("continues after the element");
            }
            return tag == ELEMENT
                    ? new AtomicPart.OfferWithOptions(destination, element, options)
                    : new AtomicPart.Cancel(
                            destination, options.jobId().orElseThrow(() -> unreadable("cancels no job")));
        } catch (BufferUnderflowException e) {
            throw unreadable("ends too early");
        }
    }

    private static OfferOptions readOption(ByteBuffer in, int tag, OfferOptions options) {
        return switch (tag) {
            case DEDUPLICATION_KEY -> options.withDeduplicationKey(readString(in));
            case ORDERING_KEY -> options.withOrderingKey(readString(in));
            case KEEPING -> options.keeping(readJob(in, options));
            case REPLACING -> options.replacing(readJob(in, options));
            case HEADER -> options.withHeader(readString(in), readString(in));
            case DELAY -> options.withDelay(Duration.ofNanos(in.getLong()));
            case PRIORITY -> options.withPriority(in.get());
            case TIME_TO_LIVE -> options.withTimeToLive(Duration.ofNanos(in.getLong()));
            case ATTACHMENT -> options.withAttachment(readBytes(in), readMap(in));
            case UNMATCHED_SELECTORS -> options.withUnmatchedSelectors(readList(in));
            default -> throw unreadable("has the unknown option " + tag);
        };
    }

    private static JobId readJob(ByteBuffer in, OfferOptions options) {
        return new JobId(options.orderingKey().orElse(null), readString(in));
    }

    private static Map<String, String> readMap(ByteBuffer in) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int count = in.getInt(); count > 0; count--) {
            map.put(readString(in), readString(in));
        }
        return map;
    }

    private static List<String> readList(ByteBuffer in) {
        List<String> list = new ArrayList<>();
        for (int count = in.getInt(); count > 0; count--) {
            list.add(readString(in));
        }
        return list;
    }

    private static String readString(ByteBuffer in) {
        return ByteBuffer.wrap(readBytes(in)).asCharBuffer().toString();
    }

    private static byte[] readBytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static IllegalArgumentException unreadable(String detail) {
        return new IllegalArgumentException(
                "its content " + detail + ", so it is damaged, or a later release of NGrid has written it");
    }
}
