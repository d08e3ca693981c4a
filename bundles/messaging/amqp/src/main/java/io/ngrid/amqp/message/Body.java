package io.ngrid.amqp.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Attachment.Gap;
import io.ngrid.api.Printable;
import io.ngrid.spi.selector.Cursor;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** The body of a message as the payload of an element, for a codec other than {@code ngrid.amqp}. */
final class Body {
    private static final String JAVA_OBJECT = "application/x-java-serialized-object";
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*+charset=\"?([\\w.:+-]++)\"?");

    final byte[] payload;

    /** Where the message has the payload. Empty if it has no content, or if the payload was converted. */
    final List<Gap> gaps;

    private Body(byte[] payload, List<Gap> gaps) {
        this.payload = payload;
        this.gaps = gaps;
    }

    /** Throws a {@link Refusal} if the codec cannot hold the body. */
    static Body of(Message message, String codec) {
        List<Gap> gaps = contents(message.sections(), codec);
        Body body = new Body(Attachment.payload(message.bytes(), gaps), gaps);
        if (codec.equals("bytes")) {
            return body;
        }
        String contentType = String.valueOf(message.text(Section.CONTENT_TYPE));
        if (contentType.equals(JAVA_OBJECT)) {
            throw refusal(codec, "a serialized Java object");
        }
        boolean text = isText(message.sections());
        if (isTextCodec(codec)) {
            return (text ? body : body.inUtf8(contentType, codec)).checkedAsText(codec);
        }
        if (codec.equals("kryo") && (text || body.payload.length == 0)) {
            throw refusal(codec, text ? "text" : "an empty body");
        }
        // Only applications have the other codecs. They treat what they cannot decode like any undecodable element.
        return body;
    }

    static boolean isTextCodec(String codec) {
        return codec.equals("string") || codec.equals("json");
    }

    /** See {@link Message#withTextAsData}. A content type of the sender stays, because it can be more specific. */
    static Sections textAsData(Sections sections, String codec) {
        boolean text = isText(sections);
        if (!text && !isTextCodec(codec)) {
            return sections;
        }
        byte[] content;
        try {
            content = Attachment.payload(sections.bytes(), contents(sections, codec));
        } catch (Refusal e) { // an application can attach any message to an element
            return sections;
        }
        String type = codec.equals("json") ? "application/json" : "text/plain; charset=utf-8";
        if (sections.fields(Section.PROPERTIES)[Section.CONTENT_TYPE] instanceof String sent && !sent.isBlank()) {
            // An AMQP string is in UTF-8, whatever its sender has declared.
            type = text ? CHARSET.matcher(sent).replaceAll("; charset=utf-8") : sent;
        }
        List<byte[]> fields = sections.encodedFields(Section.PROPERTIES, Section.CONTENT_TYPE + 1);
        fields.set(Section.CONTENT_TYPE, Encoded.symbol(type));
        if (text && fields.size() > Section.CONTENT_ENCODING) { // some clients read it as the character set
            fields.set(Section.CONTENT_ENCODING, Encoded.none());
        }
        return sections.withData(content).with(Section.PROPERTIES, fields);
    }

    private static List<Gap> contents(Sections sections, String codec) {
        List<Gap> gaps = new ArrayList<>(1);
        Cursor in = sections.open(Section.DATA);
        while (in.hasMore()) {
            in.descriptor();
            int format = in.peek();
            if (format == Cursor.NULL) {
                in.skip();
            } else if (Cursor.isText(format) || Cursor.isBinary(format)) {
                int length = in.content();
                if (length > 0) {
                    gaps.add(new Gap(in.position() - length, length));
                }
            } else if (Cursor.isMap(format)) {
                throw refusal(codec, "a map");
            } else {
                throw refusal(
                        codec, Cursor.isList(format) ? "a list or stream" : "a value that is neither text nor bytes");
            }
        }
        return gaps;
    }

    private static boolean isText(Sections sections) {
        if (sections.body() != Section.VALUE) {
            return false;
        }
        Cursor in = sections.open(Section.VALUE);
        in.descriptor();
        return Cursor.isText(in.peek());
    }

    private Body inUtf8(String contentType, String codec) {
        Matcher parameter = CHARSET.matcher(contentType);
        if (!parameter.find()) {
            return this;
        }
        try {
            Charset charset = Charset.forName(parameter.group(1));
            if (charset.equals(UTF_8)) {
                return this;
            }
            String text = charset.newDecoder().decode(ByteBuffer.wrap(payload)).toString();
            return new Body(text.getBytes(UTF_8), List.of());
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw refusal(
                    codec, "bytes that cannot be read in the character set " + Printable.value(parameter.group(1)));
        }
    }

    private Body checkedAsText(String codec) {
        if (!isUtf8(payload)) {
            throw refusal(codec, "bytes that are not UTF-8 text");
        }
        int error = codec.equals("json") ? JsonBodies.firstError(payload) : -1;
        if (error >= 0) {
            throw new Refusal(
                    AmqpError.PRECONDITION_FAILED,
                    "The destination has the codec json, but the body is not JSON, at byte " + error
                            + ". Send one JSON value other than null, as text.");
        }
        return this;
    }

    static boolean isUtf8(byte[] bytes) {
        int ascii = 0;
        while (ascii < bytes.length && bytes[ascii] >= 0) {
            ascii++;
        }
        if (ascii == bytes.length) {
            return true;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, ascii, bytes.length - ascii);
        CharBuffer discarded = CharBuffer.allocate(512);
        CharsetDecoder decoder = UTF_8.newDecoder();
        CoderResult result;
        do {
            result = decoder.decode(in, discarded.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    private static Refusal refusal(String codec, String body) {
        return new Refusal(
                AmqpError.PRECONDITION_FAILED,
                "The destination has the codec " + codec + ", which cannot hold " + body + ". Send "
                        + (isTextCodec(codec) ? "text" : "bytes in the format of the codec")
                        + ". To accept all types of messages, declare the destination with codec = ngrid.amqp, and run ngrid:queue-set"
                        + " or ngrid:topic-set with --codec ngrid.amqp while it is empty. A policy gives a queue settings without declaring it.");
    }
}
