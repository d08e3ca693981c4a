package io.ngrid.node.command;

import java.util.List;

/** Binary encoding of a {@link Result}. The codes are stored and sent, so never reuse one. */
public final class ResultCodec {
    private static final int DONE = 1;
    private static final int FLAG = 2;
    private static final int POLLED = 3;
    private static final int PREVIOUS = 4;
    private static final int FAILED = 5;
    private static final int MAP_CREATED = 6;
    private static final int RECEIVED = 7;
    private static final int COUNT = 8;
    private static final int STEP = 9;
    private static final int REDRIVEN = 10;
    private static final int OFFERED = 11;
    private static final int LOCKED = 12;
    private static final int OFFERED_EACH = 13;
    private static final int TOUCHED = 14;
    private static final int POLLED_WITH_KEYS = 15;
    private static final int POLLED_WITH_OPTIONS = 16;
    private static final int DECLARED = 17;
    private static final int PARTLY_DECLARED = 18;

    // How the queue's TTL applies to a polled element, unless it counts from the offer.
    private static final int TTL_EXEMPT = 1;
    private static final int TTL_FROM_DUE_TIME = 2;

    /** A flag beside those. */
    private static final int HAS_JOB = 4;

    private ResultCodec() {}

    private static void writePolled(ByteWriter out, Result.Polled polled) {
        boolean hasKeys = !polled.orderingKeys().isEmpty();
        boolean hasOptions = !polled.options().isEmpty();
        out.u8(hasOptions ? POLLED_WITH_OPTIONS : hasKeys ? POLLED_WITH_KEYS : POLLED);
        out.varint(polled.queue());
        out.longs(polled.sequences());
        if (hasOptions) {
            out.bool(hasKeys);
        }
        polled.orderingKeys().forEach(out::fixed);
        for (Result.Polled.Options options : polled.options()) {
            out.u8(options.priority());
            out.varint(options.expires() == Long.MAX_VALUE ? 0 : options.expires());
            int ttl = options.due() != 0 ? TTL_FROM_DUE_TIME : options.ttlExempt() ? TTL_EXEMPT : 0;
            out.u8(ttl | (options.job() == null ? 0 : HAS_JOB));
            if (options.due() != 0) {
                out.varint(options.due());
            }
            out.varint(options.attempts());
            out.varint(options.size());
            if (options.job() != null) {
                out.uuid(options.job());
            }
        }
    }

    private static Result.Polled polled(ByteReader in, boolean hasOptions) {
        long queue = in.varint();
        List<Long> sequences = in.longs();
        List<Long> keys = !hasOptions || in.bool() ? in.list(sequences.size(), ByteReader::fixed) : List.of();
        return new Result.Polled(
                queue, sequences, keys, hasOptions ? in.list(sequences.size(), ResultCodec::options) : List.of());
    }

    private static Result.Polled.Options options(ByteReader in) {
        int priority = in.u8();
        long expires = in.varint();
        int flags = in.u8();
        int ttl = flags & ~HAS_JOB;
        if (ttl > TTL_FROM_DUE_TIME) {
            throw new IllegalArgumentException("unknown kind of TTL " + ttl);
        }
        return new Result.Polled.Options(
                priority,
                expires == 0 ? Long.MAX_VALUE : expires,
                ttl == TTL_FROM_DUE_TIME ? in.varint() : 0,
                ttl == TTL_EXEMPT,
                in.integer(),
                in.integer(),
                (flags & HAS_JOB) == 0 ? null : in.uuid());
    }

    public static void write(ByteWriter out, Result result) {
        switch (result) {
            case Result.Flag flag -> {
                out.u8(FLAG);
                out.bool(flag.value());
            }
            case Result.Received received -> {
                out.u8(RECEIVED);
                out.varint(received.queue());
                out.varint(received.receipt());
                out.longs(received.sequences());
                out.longs(received.attempts());
            }
            case Result.Offered offered -> {
                out.u8(OFFERED);
                writeOffered(out, offered);
            }
            case Result.Step step -> {
                out.u8(STEP);
                out.u8(step.verdict().code());
                out.varint(step.position());
            }
            case Result.Polled polled -> writePolled(out, polled);
            case Result.Previous previous -> {
                out.u8(PREVIOUS);
                out.bool(previous.done());
                out.optionalBytes(previous.value());
                out.varint(previous.version());
            }
            case Result.Failed failed -> {
                out.u8(FAILED);
                out.u8(failed.reason().code());
                out.message(failed.message());
            }
            case Result.MapCreated created -> {
                out.u8(MAP_CREATED);
                out.varint(created.keyLevel());
            }
            case Result.Redriven page -> {
                out.u8(REDRIVEN);
                out.varint(page.count());
                out.varint(page.next());
                out.varint(page.cutoff());
            }
            case Result.Count count -> {
                out.u8(COUNT);
                out.varint(count.value());
            }
            case Result.OfferedEach each -> {
                out.u8(OFFERED_EACH);
                out.varint(each.offers().size());
                each.offers().forEach(offered -> writeOffered(out, offered));
            }
            case Result.Locked locked -> {
                out.u8(LOCKED);
                out.varint(locked.token());
                out.varint(locked.remainingNanos());
            }
            case Result.Touched touched -> {
                out.u8(TOUCHED);
                out.varint(touched.missed().size());
                touched.missed().forEach(out::varint);
            }
            case Result.Declared declared -> {
                out.u8(declared.isPartial() ? PARTLY_DECLARED : DECLARED);
                out.varint(declared.index());
                out.message(declared.changes());
                if (declared.isPartial()) {
                    out.message(declared.refused());
                    out.message(declared.deferred());
                }
            }
            case Result.Done _ -> out.u8(DONE);
        }
    }

    /**
     * Reads a result.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Result read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case DONE -> new Result.Done();
            case FLAG -> new Result.Flag(in.bool());
            case POLLED -> new Result.Polled(in.varint(), in.longs());
            case POLLED_WITH_KEYS, POLLED_WITH_OPTIONS -> polled(in, code == POLLED_WITH_OPTIONS);
            case PREVIOUS -> new Result.Previous(in.bool(), in.optionalBytes(), in.varint());
            case MAP_CREATED -> new Result.MapCreated(in.integer());
            case RECEIVED -> received(in);
            case REDRIVEN -> new Result.Redriven(in.integer(), in.varint(), in.varint());
            case COUNT -> new Result.Count(in.varint());
            case STEP -> new Result.Step(verdict(in), in.integer());
            case OFFERED -> offered(in);
            case OFFERED_EACH -> new Result.OfferedEach(in.list(in.integer(), ResultCodec::offered));
            case LOCKED -> new Result.Locked(in.varint(), in.varint());
            case TOUCHED -> new Result.Touched(in.list(in.varint(), ByteReader::integer));
            case DECLARED -> new Result.Declared(in.varint(), in.string());
            case PARTLY_DECLARED -> new Result.Declared(in.varint(), in.string(), in.string(), in.string());
            case FAILED -> new Result.Failed(reason(in), in.string());
            default -> throw new IllegalArgumentException("unknown result code " + code);
        };
    }

    /** The length of a result's encoding. */
    public static int size(Result result) {
        return ByteWriter.size(out -> write(out, result));
    }

    private static void writeOffered(ByteWriter out, Result.Offered offered) {
        out.u8(offered.verdict().code());
        out.varint(offered.sequence());
    }

    private static Result.Offered offered(ByteReader in) {
        return new Result.Offered(verdict(in), in.varint());
    }

    private static Result received(ByteReader in) {
        Result.Received read = new Result.Received(in.varint(), in.varint(), in.longs(), in.longs());
        if (read.sequences().size() != read.attempts().size()) {
            throw new IllegalArgumentException(read.sequences().size() + " elements were received with "
                    + read.attempts().size() + " attempt counts");
        }
        return read;
    }

    static Result.Reason reason(ByteReader in) {
        return in.constant("reason", Result.Reason.values(), Result.Reason::code);
    }

    private static Result.Verdict verdict(ByteReader in) {
        return in.constant("verdict", Result.Verdict.values(), Result.Verdict::code);
    }
}
