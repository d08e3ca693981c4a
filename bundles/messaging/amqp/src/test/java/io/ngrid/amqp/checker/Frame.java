package io.ngrid.amqp.checker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.codec.AMQPDefinedTypes;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.EncoderImpl;
import org.jspecify.annotations.Nullable;

/** An AMQP frame or protocol header on its way through a {@link Proxy}. */
final class Frame {
    private static final int HEADER_BYTES = 8;
    private static final int PROTOCOL =
            ByteBuffer.wrap("AMQP".getBytes(ISO_8859_1)).getInt();

    /** The start of an {@code amqp-value} section that holds a {@code discharge}. */
    private static final String DISCHARGE_SECTION = "\0Sw\0S2";

    private static final ThreadLocal<DecoderImpl> DECODER = ThreadLocal.withInitial(() -> {
        DecoderImpl decoder = new DecoderImpl();
        AMQPDefinedTypes.registerAllTypes(decoder, new EncoderImpl(decoder));
        return decoder;
    });

    /** The frames that a cut counts. */
    enum Filter {
        /** All but heartbeats. */
        ANY,
        CLIENT_TRANSFER,
        SERVER_TRANSFER,
        CLIENT_DISPOSITION,
        SERVER_DISPOSITION,
        DISCHARGE,
        ATTACH,
        FLOW;

        boolean matches(Frame frame) {
            return switch (this) {
                case ANY -> frame.body != null;
                case CLIENT_TRANSFER -> frame.toServer && frame.body instanceof Transfer;
                case SERVER_TRANSFER -> !frame.toServer && frame.body instanceof Transfer;
                case CLIENT_DISPOSITION -> frame.toServer && frame.body instanceof Disposition;
                case SERVER_DISPOSITION -> !frame.toServer && frame.body instanceof Disposition;
                case DISCHARGE -> frame.toServer && frame.text().contains(DISCHARGE_SECTION);
                case ATTACH -> frame.body instanceof Attach;
                case FLOW -> frame.toServer && frame.body instanceof Flow;
            };
        }
    }

    final boolean toServer;
    final byte[] bytes;

    /** The performative, or null for a protocol header or a heartbeat. */
    final @Nullable Object body;

    private Frame(boolean toServer, byte[] bytes, @Nullable Object body) {
        this.toServer = toServer;
        this.bytes = bytes;
        this.body = body;
    }

    static Frame read(DataInputStream in, boolean toServer) throws IOException {
        int start = in.readInt();
        byte[] bytes = ByteBuffer.allocate(start == PROTOCOL ? HEADER_BYTES : start)
                .putInt(start)
                .array();
        in.readFully(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
        if (bytes.length == HEADER_BYTES) {
            return new Frame(toServer, bytes, null);
        }
        DecoderImpl decoder = DECODER.get();
        decoder.setByteBuffer(ByteBuffer.wrap(bytes).position(4 * bytes[4]));
        return new Frame(toServer, bytes, decoder.readObject());
    }

    int channel() {
        return ByteBuffer.wrap(bytes).getShort(6);
    }

    /** Has one character for each byte. */
    String text() {
        return new String(bytes, ISO_8859_1);
    }

    /** Overwrites the first occurrence of a text, if any, with one of the same length. */
    void replace(String text, String replacement) {
        int index = text().indexOf(text);
        if (index >= 0) {
            System.arraycopy(replacement.getBytes(ISO_8859_1), 0, bytes, index, text.length());
        }
    }

    @Override
    public String toString() {
        String label = Label.find(text()).map(found -> " m" + found.message()).orElse("");
        String kind = Filter.DISCHARGE.matches(this) ? " discharge" : label;
        return (toServer ? "-> " : "<- ") + channel() + kind + " "
                + String.valueOf(body).replaceAll("\\w+=(null|false)(, )?", "");
    }
}
