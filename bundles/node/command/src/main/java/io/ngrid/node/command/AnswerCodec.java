package io.ngrid.node.command;

import java.util.List;

/** Binary encoding of an {@link Answer}. The codes are part of the wire format, so never reuse one. */
public final class AnswerCodec {
    private static final int COUNT = 1;
    private static final int ELEMENTS = 2;
    private static final int QUEUE = 3;
    private static final int VALUE = 4;
    private static final int PAGE = 5;
    private static final int FAILED = 6;
    private static final int QUEUE_WITH_DELIVERIES = 7;
    private static final int DELIVERIES = 8;
    private static final int LETTERS = 9;
    private static final int LISTING = 10;
    private static final int DETAILED_LISTING = 11;

    private AnswerCodec() {}

    public static void write(ByteWriter out, Answer answer) {
        switch (answer) {
            case Answer.Count count -> {
                out.u8(COUNT);
                out.varint(count.value());
            }
            case Answer.Elements elements -> {
                out.u8(ELEMENTS);
                out.varint(elements.queue());
                out.longs(elements.sequences());
            }
            case Answer.Queue queue -> {
                out.u8(SettingsCodec.isExtended(queue.settings()) ? QUEUE_WITH_DELIVERIES : QUEUE);
                SettingsCodec.writeCompact(out, queue.settings());
                out.varint(queue.size());
            }
            case Answer.Value value -> {
                out.u8(VALUE);
                out.optionalBytes(value.value());
                out.varint(value.version());
            }
            case Answer.Page page -> {
                out.u8(PAGE);
                out.arrays(page.keys());
                out.arrays(page.values());
                out.longs(page.versions());
            }
            case Answer.Deliveries deliveries -> {
                out.u8(DELIVERIES);
                write(out, deliveries);
            }
            case Answer.DeadLetters letters -> {
                out.u8(LETTERS);
                write(out, letters);
            }
            case Answer.Listing listing -> {
                boolean detailed = listing.items().stream()
                        .anyMatch(item -> !item.lastError().isEmpty() || item.blockedBy() != 0);
                out.u8(detailed ? DETAILED_LISTING : LISTING);
                write(out, listing, detailed);
            }
            case Answer.Failed failed -> {
                out.u8(FAILED);
                out.u8(failed.reason().code());
                out.message(failed.message());
            }
        }
    }

    private static void write(ByteWriter out, Answer.Deliveries deliveries) {
        out.string(deliveries.deadLetters());
        deliveries.counts().write(out);
        out.varint(deliveries.oldestNanos());
        out.varint(deliveries.leases().size());
        for (Answer.Lease lease : deliveries.leases()) {
            out.varint(lease.sequence());
            out.string(lease.node());
            out.varint(lease.attempts());
            out.varint(lease.remainingNanos());
        }
    }

    private static void write(ByteWriter out, Answer.Listing listing, boolean detailed) {
        out.varint(listing.queue());
        out.varint(listing.items().size());
        for (Answer.Item item : listing.items()) {
            out.varint(item.sequence());
            out.u8(QueryCodec.code(item.state()));
            out.varint(item.attempts());
            out.varint(item.ageNanos());
            out.varint(item.remainingNanos());
            out.optionalString(item.node());
            out.optionalString(item.reason());
            if (detailed) {
                out.string(item.lastError());
                out.varint(item.blockedBy());
            }
        }
        out.varint(listing.next());
    }

    private static void write(ByteWriter out, Answer.DeadLetters letters) {
        out.varint(letters.letters().size());
        for (Answer.DeadLetter letter : letters.letters()) {
            out.varint(letter.sequence());
            out.varint(letter.attempts());
            out.string(letter.reason());
            out.string(letter.node());
            out.varint(letter.ageNanos());
        }
    }

    /**
     * Reads an answer.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Answer read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case COUNT -> new Answer.Count(in.varint());
            case ELEMENTS -> new Answer.Elements(in.varint(), in.longs());
            case QUEUE -> new Answer.Queue(SettingsCodec.readQueue(in), in.varint());
            case QUEUE_WITH_DELIVERIES -> new Answer.Queue(SettingsCodec.readExtendedQueue(in), in.varint());
            case DELIVERIES ->
                new Answer.Deliveries(
                        in.string(), QueueCounts.read(in), in.varint(), in.list(in.varint(), AnswerCodec::lease));
            case LETTERS -> new Answer.DeadLetters(in.list(in.varint(), AnswerCodec::deadLetter));
            case LISTING, DETAILED_LISTING ->
                new Answer.Listing(
                        in.varint(), in.list(in.varint(), each -> item(each, code == DETAILED_LISTING)), in.varint());
            case VALUE -> new Answer.Value(in.optionalBytes(), in.varint());
            case PAGE -> page(in.arrays(), in.arrays(), in.longs());
            case FAILED -> new Answer.Failed(ResultCodec.reason(in), in.string());
            default -> throw new IllegalArgumentException("unknown answer code " + code);
        };
    }

    private static Answer.Lease lease(ByteReader in) {
        return new Answer.Lease(in.varint(), in.string(), in.integer(), in.varint());
    }

    private static Answer.DeadLetter deadLetter(ByteReader in) {
        return new Answer.DeadLetter(in.varint(), in.integer(), in.string(), in.string(), in.varint());
    }

    private static Answer.Page page(List<byte[]> keys, List<byte[]> values, List<Long> versions) {
        if (keys.size() != values.size() || keys.size() != versions.size()) {
            throw new IllegalArgumentException("a page has " + keys.size() + " keys, " + values.size() + " values and "
                    + versions.size() + " versions");
        }
        return new Answer.Page(keys, values, versions);
    }

    private static Answer.Item item(ByteReader in, boolean detailed) {
        return new Answer.Item(
                in.varint(),
                QueryCodec.state(in),
                in.integer(),
                in.varint(),
                in.varint(),
                in.optionalString(),
                in.optionalString(),
                detailed ? in.string() : "",
                detailed ? in.varint() : 0);
    }
}
