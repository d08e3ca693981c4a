package io.ngrid.node.command;

import io.ngrid.api.ElementState;

/** Binary encoding of a {@link Query}. The codes are part of the wire format, so never reuse one. */
public final class QueryCodec {
    private static final int QUEUE_SIZE = 1;
    private static final int BROWSE = 2;
    private static final int BROWSE_FROM = 3;
    private static final int QUEUE_INFO = 4;
    private static final int GET = 5;
    private static final int MAP_SIZE = 6;
    private static final int MAP_PAGE = 7;
    private static final int DELIVERIES = 8;
    private static final int LETTERS = 9;
    private static final int LISTING = 10;
    private static final int PAUSED = 11;
    private static final int DRAINABLE = 12;
    private static final int BROWSE_AFTER = 13;
    private static final int CHOSEN = 14;
    private static final int DELAYED = 15;
    private static final int STACK_TRACE = 16;
    private static final int SMALL_MAP = 17;
    private static final int HEAD = 18;
    private static final int REMEMBERS = 19;
    private static final int SEQUENCES = 20;
    private static final int JOB = 21;

    private QueryCodec() {}

    public static void write(ByteWriter out, Query query) {
        switch (query) {
            case Query.Get get -> {
                out.u8(GET);
                out.string(get.map());
                out.bytes(get.key());
            }
            case Query.QueueSize size -> {
                out.u8(QUEUE_SIZE);
                out.string(size.queue());
            }
            case Query.Browse browse -> {
                out.u8(BROWSE);
                out.string(browse.queue());
                out.varint(browse.offset());
                out.varint(browse.max());
            }
            case Query.BrowseFrom browse -> {
                out.u8(BROWSE_FROM);
                out.string(browse.queue());
                out.varint(browse.sequence());
                out.varint(browse.max());
            }
            case Query.BrowseAfter browse -> {
                out.u8(BROWSE_AFTER);
                out.string(browse.queue());
                out.varint(browse.priority());
                out.varint(browse.sequence());
                out.varint(browse.max());
            }
            case Query.Chosen chosen -> {
                out.u8(CHOSEN);
                out.string(chosen.queue());
                out.varint(chosen.created());
                out.varint(chosen.sequences().size());
                chosen.sequences().forEach(out::varint);
            }
            case Query.QueueInfo info -> {
                out.u8(QUEUE_INFO);
                out.string(info.queue());
            }
            case Query.MapSize size -> {
                out.u8(MAP_SIZE);
                out.string(size.map());
            }
            case Query.SmallMap small -> {
                out.u8(SMALL_MAP);
                out.string(small.map());
            }
            case Query.MapPage page -> {
                out.u8(MAP_PAGE);
                out.string(page.map());
                out.optionalBytes(page.after());
                out.varint(page.max());
            }
            case Query.Deliveries deliveries -> {
                out.u8(DELIVERIES);
                out.string(deliveries.queue());
            }
            case Query.DeadLetters letters -> {
                out.u8(LETTERS);
                out.string(letters.queue());
                out.varint(letters.sequence());
                out.varint(letters.max());
            }
            case Query.StackTrace trace -> {
                out.u8(STACK_TRACE);
                out.string(trace.queue());
                out.varint(trace.sequence());
            }
            case Query.Remembers remembers -> {
                out.u8(REMEMBERS);
                out.string(remembers.queue());
                out.uuid(remembers.key());
            }
            case Query.Job job -> {
                out.u8(JOB);
                out.string(job.queue());
                out.uuid(job.job());
            }
            case Query.Sequences sequences -> {
                out.u8(SEQUENCES);
                out.string(sequences.queue());
                out.varint(sequences.offset());
            }
            case Query.Head head -> {
                out.u8(HEAD);
                out.string(head.queue());
            }
            case Query.Paused paused -> {
                out.u8(PAUSED);
                out.string(paused.queue());
            }
            case Query.Drainable drainable -> {
                out.u8(DRAINABLE);
                out.string(drainable.queue());
            }
            case Query.Delayed delayed -> {
                out.u8(DELAYED);
                out.string(delayed.queue());
                out.bool(delayed.blocked());
                out.varint(delayed.sequence());
                out.varint(delayed.max());
            }
            case Query.Listing listing -> {
                out.u8(LISTING);
                out.string(listing.queue());
                ElementState state = listing.state();
                out.bool(state != null);
                if (state != null) {
                    out.u8(code(state));
                }
                out.varint(listing.sequence());
                out.varint(listing.max());
            }
        }
    }

    /**
     * Reads a query.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Query read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case QUEUE_SIZE -> new Query.QueueSize(in.string());
            case BROWSE -> new Query.Browse(in.string(), in.varint(), in.integer());
            case BROWSE_FROM -> new Query.BrowseFrom(in.string(), in.varint(), in.integer());
            case BROWSE_AFTER -> new Query.BrowseAfter(in.string(), in.integer(), in.varint(), in.integer());
            case CHOSEN -> new Query.Chosen(in.string(), in.varint(), in.list(in.varint(), ByteReader::varint));
            case QUEUE_INFO -> new Query.QueueInfo(in.string());
            case GET -> new Query.Get(in.string(), in.bytes());
            case MAP_SIZE -> new Query.MapSize(in.string());
            case SMALL_MAP -> new Query.SmallMap(in.string());
            case MAP_PAGE -> new Query.MapPage(in.string(), in.optionalBytes(), in.integer());
            case DELIVERIES -> new Query.Deliveries(in.string());
            case LETTERS -> new Query.DeadLetters(in.string(), in.varint(), in.integer());
            case STACK_TRACE -> new Query.StackTrace(in.string(), in.varint());
            case HEAD -> new Query.Head(in.string());
            case SEQUENCES -> new Query.Sequences(in.string(), in.varint());
            case REMEMBERS -> new Query.Remembers(in.string(), in.uuid());
            case JOB -> new Query.Job(in.string(), in.uuid());
            case PAUSED -> new Query.Paused(in.string());
            case DRAINABLE -> new Query.Drainable(in.string());
            case DELAYED -> new Query.Delayed(in.string(), in.bool(), in.varint(), in.integer());
            case LISTING -> new Query.Listing(in.string(), in.bool() ? state(in) : null, in.varint(), in.integer());
            default -> throw new IllegalArgumentException("unknown query code " + code);
        };
    }

    static int code(ElementState state) {
        return switch (state) {
            case READY -> 1;
            case DELAYED -> 2;
            case IN_FLIGHT -> 3;
            case DEAD -> 4;
        };
    }

    static ElementState state(ByteReader in) {
        return in.constant("element state", ElementState.values(), QueryCodec::code);
    }
}
