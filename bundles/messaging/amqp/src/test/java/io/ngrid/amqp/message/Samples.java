package io.ngrid.amqp.message;

import io.ngrid.api.OfferOptions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.codec.AMQPDefinedTypes;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.EncoderImpl;
import org.apache.qpid.proton.message.ProtonJMessage;
import org.apache.qpid.proton.message.impl.MessageImpl;

/** Writes and reads messages with Proton-J, the codec of Qpid JMS, which shares no code with the server. */
public final class Samples {
    static final long NOW = 1_800_000_000_000L;

    private Samples() {}

    public static Message message(Object... sections) {
        return Message.parse(encode(sections));
    }

    public static Properties fields(Consumer<Properties> setter) {
        Properties properties = new Properties();
        setter.accept(properties);
        return properties;
    }

    /** The first delivery of a text that an application has offered. */
    public static Message offered(OfferOptions options) {
        return stored(new Messages.Element(new byte[] {'x'}, options), "string", 0, false, NOW);
    }

    /** The first delivery of a message that a client has sent. */
    public static Message sentBy(String origin, Message message) {
        return stored(Messages.toElement(message, "ngrid.amqp", false, origin), "ngrid.amqp", 0, false, NOW);
    }

    static Message stored(Messages.Element element, String codec, int attempts, boolean dead, long now) {
        OfferOptions options = element.options();
        Map<String, String> headers = new HashMap<>(options.attachmentHeaders());
        headers.putAll(options.headers());
        Optional<byte[]> attachment = options.attachment();
        return new Stored(
                        "q",
                        7,
                        element.payload(),
                        attachment,
                        headers,
                        options.orderingKey(),
                        options.priority(),
                        options.timeToLive(),
                        attempts,
                        dead,
                        false)
                .toMessage(codec, now);
    }

    static byte[] encode(Object... sections) {
        DecoderImpl decoder = new DecoderImpl();
        EncoderImpl encoder = new EncoderImpl(decoder);
        AMQPDefinedTypes.registerAllTypes(decoder, encoder);
        ByteBuffer out = ByteBuffer.allocate(1 << 18);
        encoder.setByteBuffer(out);
        Arrays.stream(sections).forEach(encoder::writeObject);
        return Arrays.copyOf(out.array(), out.position());
    }

    static ProtonJMessage decode(Message message) {
        MessageImpl decoded = (MessageImpl) org.apache.qpid.proton.message.Message.Factory.create();
        decoded.decode(message.bytes(), 0, message.size());
        return decoded;
    }

    static Data data(byte... bytes) {
        return new Data(new Binary(bytes));
    }

    static MessageAnnotations annotation(String name, Object value) {
        return new MessageAnnotations(Map.of(Symbol.valueOf(name), value));
    }
}
