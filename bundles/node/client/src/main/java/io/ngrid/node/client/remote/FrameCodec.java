package io.ngrid.node.client.remote;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Encodes a {@link ClientFrame}: u32 length of the rest, u8 code, fields. Bytes after the last known field are ignored. The codes are part of the
 * wire format; never reuse one.
 */
public final class FrameCodec {
    private static final int HELLO = 1;
    private static final int CALLS = 2;
    private static final int FOLLOW = 3;
    private static final int UNFOLLOW = 4;
    private static final int PING = 5;

    private static final int STATUS = 65;
    private static final int RESULTS = 66;
    private static final int VIEW = 67;
    private static final int CLOSING = 68;

    private FrameCodec() {}

    /** Returns a frame with its length. */
    public static byte[] encode(ClientFrame frame) {
        byte[] bytes = ByteWriter.encode(out -> {
            for (int i = 0; i < Integer.BYTES; i++) {
                out.u8(0);
            }
            write(out, frame);
        });
        ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES);
        return bytes;
    }

    private static void write(ByteWriter out, ClientFrame frame) {
        switch (frame) {
            case ClientFrame.Calls(long link, byte[] body) -> {
                out.u8(CALLS);
                out.varint(link);
                out.bytes(body);
            }
            case ClientFrame.Results(byte[] body) -> {
                out.u8(RESULTS);
                out.bytes(body);
            }
            case ClientFrame.Hello hello -> {
                out.u8(HELLO);
                out.varint(hello.release().major());
                out.varint(hello.release().minor());
                out.varint(hello.level());
                out.uuid(hello.secret());
                out.varint(hello.connection());
            }
            case ClientFrame.Follow(ObjectName object, long index) -> {
                write(out, FOLLOW, object);
                out.varint(index);
            }
            case ClientFrame.Unfollow(ObjectName object) -> write(out, UNFOLLOW, object);
            case ClientFrame.Ping _ -> out.u8(PING);
            case ClientFrame.Status status -> write(out, status);
            case ClientFrame.View(ObjectName object, long index, ObjectView view) -> {
                write(out, VIEW, object);
                out.varint(index);
                ViewCodec.write(out, view);
            }
            case ClientFrame.Closing(String reason, boolean isFinal) -> {
                out.u8(CLOSING);
                out.message(reason);
                out.bool(isFinal);
            }
        }
    }

    private static void write(ByteWriter out, int code, ObjectName object) {
        out.u8(code);
        out.u8(object.kind().ordinal());
        out.string(object.name());
    }

    private static void write(ByteWriter out, ClientFrame.Status status) {
        NodeId leader = status.leader();
        UUID cluster = status.cluster();
        out.u8(STATUS);
        out.varint(status.link());
        out.optionalString(leader == null ? null : leader.value());
        out.bool(status.canServe());
        out.message(status.reason());
        out.varint(status.level());
        out.bool(cluster != null);
        if (cluster != null) {
            out.uuid(cluster);
        }
        out.bool(status.isProvisional());
    }

    /**
     * Decodes a client's frame without its length.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ClientFrame.Up decodeUp(byte[] frame) {
        ByteReader in = new ByteReader(frame);
        int code = in.u8();
        return switch (code) {
            case CALLS -> new ClientFrame.Calls(in.varint(), in.bytes());
            case PING -> new ClientFrame.Ping();
            case HELLO ->
                new ClientFrame.Hello(new Release(in.integer(), in.integer()), in.integer(), in.uuid(), in.varint());
            case FOLLOW -> new ClientFrame.Follow(readName(in), in.varint());
            case UNFOLLOW -> new ClientFrame.Unfollow(readName(in));
            default -> throw new IllegalArgumentException("unknown code " + code + " of a client's frame");
        };
    }

    /**
     * Decodes a relay's frame without its length.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ClientFrame.Down decodeDown(byte[] frame) {
        ByteReader in = new ByteReader(frame);
        int code = in.u8();
        return switch (code) {
            case RESULTS -> new ClientFrame.Results(in.bytes());
            case STATUS ->
                new ClientFrame.Status(
                        in.varint(),
                        in.bool() ? readNode(in) : null,
                        in.bool(),
                        in.string(),
                        in.integer(),
                        in.bool() ? in.uuid() : null,
                        in.bool());
            case VIEW -> new ClientFrame.View(readName(in), in.varint(), ViewCodec.read(in));
            case CLOSING -> new ClientFrame.Closing(in.string(), in.bool());
            default -> throw new IllegalArgumentException("unknown code " + code + " of a relay's frame");
        };
    }

    private static NodeId readNode(ByteReader in) {
        try {
            return new NodeId(in.string());
        } catch (ConfigurationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static ObjectName readName(ByteReader in) {
        ObjectName object =
                new ObjectName(in.constant("kind of object", ObjectName.Kind.values(), Enum::ordinal), in.string());
        if (object.name().length() > Names.MAX_LOCK_NAME) {
            throw new IllegalArgumentException("a name of " + object.name().length() + " characters");
        }
        return object;
    }
}
