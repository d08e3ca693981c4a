package io.ngrid.node.rpc;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.spi.Member;
import java.util.List;

/** Encodes the bodies of RELAYED like those of {@link ClientCodec}, which also joins them. Never reuse a code. */
public final class RelayCodec {
    private static final int VERSION = 1;

    private static final int RESET = 1;
    private static final int ATTACH = 2;
    private static final int REQUESTS = 3;
    private static final int TAKEN = 4;
    private static final int DETACH = 5;
    private static final int RESPONSES = 6;
    private static final int PROGRESS = 7;
    private static final int DISMISS = 8;

    private RelayCodec() {}

    public static byte[] encode(RelayMessage message) {
        return ByteWriter.encode(out -> write(out, message));
    }

    private static void write(ByteWriter out, RelayMessage message) {
        out.u8(VERSION);
        switch (message) {
            case RelayMessage.Requests(long route, byte[] body) -> {
                writeHeader(out, REQUESTS, route);
                out.bytes(body);
            }
            case RelayMessage.Responses(long route, byte[] body) -> {
                writeHeader(out, RESPONSES, route);
                out.bytes(body);
            }
            case RelayMessage.Progress(long route, long finished, long heldBytes) -> {
                writeHeader(out, PROGRESS, route);
                out.varint(finished);
                out.varint(heldBytes);
            }
            case RelayMessage.Taken(long route, long bytes) -> {
                writeHeader(out, TAKEN, route);
                out.varint(bytes);
            }
            case RelayMessage.Attach(long route, Member client, long connection, int level) -> {
                writeHeader(out, ATTACH, route);
                SettingsCodec.write(out, client);
                out.varint(connection);
                out.varint(level);
            }
            case RelayMessage.Detach(long route) -> writeHeader(out, DETACH, route);
            case RelayMessage.Dismiss(long route, String reason) -> {
                writeHeader(out, DISMISS, route);
                out.message(reason);
            }
            case RelayMessage.Reset _ -> out.u8(RESET);
        }
    }

    private static void writeHeader(ByteWriter out, int code, long route) {
        out.u8(code);
        out.varint(route);
    }

    /**
     * Decodes a single or joined body into its messages, in order.
     *
     * @throws IllegalArgumentException if any of them is malformed
     */
    public static List<RelayMessage> decode(byte[] body) {
        return ClientCodec.split(body, RelayCodec::read);
    }

    private static RelayMessage read(byte[] body) {
        ByteReader in = new ByteReader(body);
        in.version("relayed message", VERSION);
        int code = in.u8();
        return switch (code) {
            case RESET -> new RelayMessage.Reset();
            case ATTACH ->
                new RelayMessage.Attach(in.varint(), SettingsCodec.readMember(in), in.varint(), in.integer());
            case REQUESTS -> new RelayMessage.Requests(in.varint(), in.bytes());
            case TAKEN -> new RelayMessage.Taken(in.varint(), in.varint());
            case DETACH -> new RelayMessage.Detach(in.varint());
            case RESPONSES -> new RelayMessage.Responses(in.varint(), in.bytes());
            case PROGRESS -> new RelayMessage.Progress(in.varint(), in.varint(), in.varint());
            case DISMISS -> new RelayMessage.Dismiss(in.varint(), in.string());
            default -> throw new IllegalArgumentException("unknown code " + code + " of a relayed message");
        };
    }
}
