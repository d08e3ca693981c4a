package io.ngrid.node.rpc;

import io.ngrid.node.command.ActionCodec;
import io.ngrid.node.command.AnswerCodec;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueryCodec;
import io.ngrid.node.command.ResultCodec;
import io.ngrid.node.rpc.Response.RejectReason;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Encodes the bodies of CLIENT_REQUEST and CLIENT_RESPONSE: u8 version (1), u8 code, fields. Bytes after the last known
 * field are ignored. The codes are part of the wire format; never reuse one.
 */
public final class ClientCodec {
    /** Maximum number of requests or responses in one body. */
    public static final int MAX_JOINED = 1_024;

    private static final int VERSION = 1;

    /** Used by both requests and responses. */
    private static final int JOINED = 13;

    private static final int OPEN = 1;
    private static final int WRITE = 2;
    private static final int READ = 3;
    private static final int INTEREST = 4;
    private static final int DECLINE = 5;
    private static final int BATCH = 6;
    private static final int READ_IN_EPOCH = 15;
    private static final int RESUME = 16;
    private static final int CLOSE = 17;

    private static final int OPENED = 1;
    private static final int EXECUTED = 2;
    private static final int READ_EMPTY = 3;
    private static final int SETTLED = 4;
    private static final int GAP = 5;
    private static final int SESSION_UNKNOWN = 6;
    private static final int NOT_EXECUTED = 7;
    private static final int ANSWERED = 8;
    private static final int NOT_ANSWERED = 9;
    private static final int WAKE = 10;
    private static final int PART = 11;
    private static final int RESULTS = 12;
    private static final int UNREADABLE = 14;
    private static final int ABRIDGED = 15;

    private ClientCodec() {}

    /** Joins up to {@link #MAX_JOINED} encoded requests or responses into one body. Requires feature level 5. */
    public static byte[] join(List<byte[]> bodies) {
        return ByteWriter.encode(out -> {
            out.u8(VERSION);
            out.u8(JOINED);
            out.varint(bodies.size());
            bodies.forEach(out::bytes);
        });
    }

    /**
     * Decodes a single or joined body into its requests, in order.
     *
     * @throws IllegalArgumentException if any of them is malformed
     */
    public static List<Request> decodeRequests(byte[] body) {
        return decodeRequests(body, Long.MAX_VALUE);
    }

    /** Like {@link #decodeRequests(byte[])}, with a limit on the items in all their lists. */
    public static List<Request> decodeRequests(byte[] body, long maxItems) {
        ByteReader message = new ByteReader(body, maxItems);
        return split(body, part -> decodeRequest(part, message.nested(part)));
    }

    /**
     * Decodes a single or joined body into its responses, in order.
     *
     * @throws IllegalArgumentException if any of them is malformed
     */
    public static List<Response> decodeResponses(byte[] body) {
        return split(body, ClientCodec::decodeResponse);
    }

    static <T> List<T> split(byte[] body, Function<byte[], T> decoder) {
        ByteReader in = new ByteReader(body);
        if (in.u8() != VERSION || in.u8() != JOINED) {
            return List.of(decoder.apply(body));
        }
        int count = in.integer();
        if (count < 1 || count > MAX_JOINED) {
            throw new IllegalArgumentException("a message joins " + count + " bodies; allowed: 1 to " + MAX_JOINED);
        }
        return in.list(count, joined -> decoder.apply(joined.bytes()));
    }

    public static byte[] encode(Request request) {
        if (request instanceof Request.Batch batch && CommandCodec.isShared(batch.payload())) {
            return batch.payload();
        }
        return ByteWriter.encode(out -> write(out, request));
    }

    /**
     * Decodes one request.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Request decodeRequest(byte[] body) {
        return decodeRequest(body, new ByteReader(body));
    }

    private static Request decodeRequest(byte[] body, ByteReader in) {
        in.version("client request", VERSION);
        int code = in.u8();
        return switch (code) {
            case OPEN -> new Request.Open(in.uuid(), in.varint());
            case WRITE ->
                new Request.Write(
                        in.uuid(),
                        in.sequence(),
                        in.sequence(),
                        in.sequences(),
                        in.bool(),
                        in.varint(),
                        ActionCodec.read(in));
            case READ -> new Request.Read(in.uuid(), in.varint(), in.varint(), in.varint(), QueryCodec.read(in));
            case READ_IN_EPOCH ->
                new Request.Read(in.uuid(), in.varint(), in.varint(), in.varint(), QueryCodec.read(in), in.varint());
            case INTEREST -> new Request.Interest(in.string(), in.bool(), in.integer());
            case DECLINE -> new Request.Decline(in.string(), in.bool(), in.varint());
            case BATCH -> Request.Batch.of(in.bytes(), in);
            case CommandCodec.SHARED_BATCH -> Request.Batch.of(body, in);
            case RESUME -> new Request.Resume(in.uuid());
            case CLOSE -> new Request.Close(in.uuid());
            default -> throw new IllegalArgumentException("unknown client request code " + code);
        };
    }

    private static void write(ByteWriter out, Request request) {
        out.u8(VERSION);
        switch (request) {
            case Request.Write write -> {
                writeHeader(out, WRITE, write.session(), write.sequence());
                out.varint(write.floor());
                out.longs(write.closed());
                out.bool(write.resent());
                out.varint(write.wake());
                write.action().encode(out);
            }
            case Request.Batch batch -> {
                out.u8(BATCH);
                out.bytes(batch.payload());
            }
            case Request.Read read -> {
                boolean hasEpoch = read.epoch() != Request.Read.NO_EPOCH;
                writeHeader(out, hasEpoch ? READ_IN_EPOCH : READ, read.session(), read.read());
                out.varint(read.after());
                out.varint(read.timeoutMillis());
                QueryCodec.write(out, read.query());
                if (hasEpoch) {
                    out.varint(read.epoch());
                }
            }
            case Request.Open open -> writeHeader(out, OPEN, open.session(), open.start());
            case Request.Resume resume -> {
                out.u8(RESUME);
                out.uuid(resume.session());
            }
            case Request.Close close -> {
                out.u8(CLOSE);
                out.uuid(close.session());
            }
            case Request.Interest interest -> {
                out.u8(INTEREST);
                out.string(interest.queue());
                out.bool(interest.room());
                out.varint(interest.waiters());
            }
            case Request.Decline decline -> {
                out.u8(DECLINE);
                out.string(decline.queue());
                out.bool(decline.room());
                out.varint(decline.wake());
            }
        }
    }

    public static byte[] encode(Response response) {
        return ByteWriter.encode(out -> write(out, response));
    }

    /**
     * Decodes one response.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Response decodeResponse(byte[] body) {
        ByteReader in = new ByteReader(body);
        in.version("client response", VERSION);
        return readResponse(in, in.u8());
    }

    private static Response readResponse(ByteReader in, int code) {
        return switch (code) {
            case OPENED -> new Response.Opened(in.uuid());
            case EXECUTED -> new Response.Executed(in.uuid(), in.varint(), ResultCodec.read(in), in.arrays());
            case READ_EMPTY -> new Response.ReadEmpty(in.uuid(), in.varint());
            case SETTLED -> new Response.Settled(in.uuid(), in.varint());
            case GAP -> new Response.Gap(in.uuid(), in.varint(), in.varint());
            case SESSION_UNKNOWN -> new Response.SessionUnknown(in.uuid(), in.varint());
            case NOT_EXECUTED -> new Response.NotExecuted(in.uuid(), in.varint(), rejectReason(in), in.string());
            case ANSWERED ->
                new Response.Answered(
                        in.varint(), AnswerCodec.read(in), in.arrays(), in.remaining() > 0 ? in.varint() : 0);
            case NOT_ANSWERED -> new Response.NotAnswered(in.varint(), rejectReason(in), in.string());
            case UNREADABLE -> new Response.Unreadable(in.uuid(), in.varint(), in.sequences());
            case PART -> new Response.Part(in.uuid(), in.varint(), in.integer(), in.arrays());
            case ABRIDGED -> readAbridged(in);
            case WAKE -> new Response.Wake(in.string(), in.bool(), in.varint());
            case RESULTS -> new Response.Results(in.uuid(), in.varint(), in.list(in.varint(), ClientCodec::resultRun));
            default -> throw new IllegalArgumentException("unknown client response code " + code);
        };
    }

    private static Response readAbridged(ByteReader in) {
        int code = in.u8();
        if (code != EXECUTED && code != PART) {
            throw new IllegalArgumentException("client response code " + code + " cannot be abridged");
        }
        return new Response.Abridged(
                (Response.OfElements) readResponse(in, code), in.varint(), in.longs(), in.varint(), in.varint());
    }

    private static void write(ByteWriter out, Response response) {
        out.u8(VERSION);
        writeResponse(out, response);
    }

    private static void writeResponse(ByteWriter out, Response response) {
        switch (response) {
            case Response.Abridged abridged -> {
                out.u8(ABRIDGED);
                writeResponse(out, abridged.response());
                out.varint(abridged.queue());
                out.longs(abridged.elements());
                out.varint(abridged.index());
                out.varint(abridged.checksum());
            }
            case Response.Executed executed -> {
                writeHeader(out, EXECUTED, executed.session(), executed.sequence());
                ResultCodec.write(out, executed.result());
                out.arrays(executed.bodies());
            }
            case Response.Results results -> {
                writeHeader(out, RESULTS, results.session(), results.first());
                out.varint(results.results().size());
                for (Outcome.Part part : results.results()) {
                    out.varint(part.count());
                    ResultCodec.write(out, ((Outcome.Executed) part.outcome()).result());
                }
            }
            case Response.Answered answered -> {
                out.u8(ANSWERED);
                out.varint(answered.read());
                AnswerCodec.write(out, answered.answer());
                out.arrays(answered.bodies());
                out.varint(answered.index());
            }
            case Response.Part part -> {
                writeHeader(out, PART, part.session(), part.sequence());
                out.varint(part.from());
                out.arrays(part.bodies());
            }
            case Response.Unreadable unreadable -> {
                writeHeader(out, UNREADABLE, unreadable.session(), unreadable.sequence());
                out.longs(unreadable.elements());
            }
            case Response.Wake wake -> {
                out.u8(WAKE);
                out.string(wake.queue());
                out.bool(wake.room());
                out.varint(wake.wake());
            }
            case Response.Opened opened -> {
                out.u8(OPENED);
                out.uuid(opened.session());
            }
            case Response.ReadEmpty empty -> writeHeader(out, READ_EMPTY, empty.session(), empty.sequence());
            case Response.Settled settled -> writeHeader(out, SETTLED, settled.session(), settled.sequence());
            case Response.Gap gap -> {
                writeHeader(out, GAP, gap.session(), gap.sequence());
                out.varint(gap.from());
            }
            case Response.SessionUnknown unknown ->
                writeHeader(out, SESSION_UNKNOWN, unknown.session(), unknown.sequence());
            case Response.NotExecuted rejected -> {
                writeHeader(out, NOT_EXECUTED, rejected.session(), rejected.sequence());
                out.u8(rejected.reason().code());
                out.message(rejected.message());
            }
            case Response.NotAnswered rejected -> {
                out.u8(NOT_ANSWERED);
                out.varint(rejected.read());
                out.u8(rejected.reason().code());
                out.message(rejected.message());
            }
        }
    }

    private static Outcome.Part resultRun(ByteReader in) {
        int count = in.integer();
        if (count < 1 || count > Request.MAX_WRITES_IN_FLIGHT) {
            throw new IllegalArgumentException("invalid length of a run of results: " + count);
        }
        return new Outcome.Part(count, new Outcome.Executed(ResultCodec.read(in)));
    }

    /** Most messages begin with a session and a number in it, such as a sequence. */
    private static void writeHeader(ByteWriter out, int code, UUID session, long number) {
        out.u8(code);
        out.uuid(session);
        out.varint(number);
    }

    private static RejectReason rejectReason(ByteReader in) {
        return in.constant("rejection", RejectReason.values(), RejectReason::code);
    }
}
