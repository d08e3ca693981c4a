package io.ngrid.api;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An element with the codec {@code ngrid.amqp}: a whole AMQP 1.0 message, as JMS and other clients send it. This class
 * gives access to its body. Its properties are the {@linkplain Delivery#headers headers} of the element. Immutable.
 *
 * <pre>{@code
 * DistributedQueue<AmqpMessage> orders = node.queue("orders", AmqpMessage.codec());
 * orders.offer(AmqpMessage.ofText("tea"));
 * String order = orders.take().text().orElseThrow();
 * }</pre>
 *
 * @since 1.5
 */
public final class AmqpMessage {
    private static final Codec<AmqpMessage> CODEC = new WholeMessage();
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*+charset=\"?([\\w.:+-]++)");

    private final byte[] encoded;

    private AmqpMessage(byte[] encoded) {
        this.encoded = encoded;
    }

    /**
     * Returns the codec {@code ngrid.amqp}. It needs no AMQP server or library.
     *
     * @return the codec, which is thread-safe
     */
    public static Codec<AmqpMessage> codec() {
        return CODEC;
    }

    /**
     * Creates a message that a JMS client receives as a {@code TextMessage}.
     *
     * @param text the body
     * @return the message
     * @throws CodecException if the text contains an unpaired surrogate
     */
    public static AmqpMessage ofText(String text) {
        return of(AmqpReader.VALUE, AmqpReader.STRING, Codecs.string().encode(text));
    }

    /**
     * Creates a message that a JMS client receives as a {@code BytesMessage}.
     *
     * @param bytes the body, which is copied
     * @return the message
     */
    public static AmqpMessage ofBytes(byte[] bytes) {
        return of(AmqpReader.DATA, AmqpReader.BINARY, bytes);
    }

    private static AmqpMessage of(int section, int type, byte[] content) {
        return new AmqpMessage(ByteBuffer.allocate(8 + content.length)
                .put(new byte[] {0, 0x53, (byte) section, (byte) type})
                .putInt(content.length)
                .put(content)
                .array());
    }

    /**
     * Decodes the body. Each call decodes it again.
     *
     * @return a {@code String} for a {@code TextMessage}, a {@code Map} for a {@code MapMessage}, a {@code List} for a
     *     {@code StreamMessage}, and a {@code byte[]} for a {@code BytesMessage} or an {@code ObjectMessage}, which is
     *     never deserialized; null if there is no body. Other values are boxed primitives, {@code Instant} and
     *     {@code UUID}. An unsigned number has the next larger type, up to {@code BigInteger}
     * @throws CodecException if the body is malformed
     */
    public @Nullable Object body() {
        return new AmqpReader(encoded).body();
    }

    /**
     * Returns the body as text.
     *
     * @return the text of a {@code TextMessage}, or bytes that are valid in the character set of the content type, by
     *     default UTF-8; otherwise empty
     * @throws CodecException if the body is malformed
     */
    public Optional<String> text() {
        Object body = body();
        if (!(body instanceof byte[] bytes)) {
            return body instanceof String text ? Optional.of(text) : Optional.empty();
        }
        Matcher named = CHARSET.matcher(contentType().orElse(""));
        try {
            Charset charset = named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the MIME type of the body. That of an {@code ObjectMessage} is
     * {@code application/x-java-serialized-object}.
     *
     * @return the type, if the sender has set one
     */
    public Optional<String> contentType() {
        return Optional.ofNullable(new AmqpReader(encoded).contentType());
    }

    /** Compares the encoded messages, including their properties. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AmqpMessage that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        return "an AMQP message of " + encoded.length + " bytes";
    }

    private static final class WholeMessage implements Codec<AmqpMessage> {
        @Override
        public String name() {
            return "ngrid.amqp";
        }

        @Override
        public byte[] encode(AmqpMessage message) {
            return message.encoded.clone();
        }

        @Override
        public AmqpMessage decode(byte[] bytes) {
            new AmqpReader(bytes).checkSections();
            return new AmqpMessage(bytes.clone());
        }
    }
}
