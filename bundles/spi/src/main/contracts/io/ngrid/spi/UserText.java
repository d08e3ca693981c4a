package io.ngrid.spi;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Turns a user's file into text. The encoding is always UTF-8. A caller passes the parts that it uses to {@link #checked}, so another
 * encoding does no harm in a part that it ignores, such as a remark above a PEM block. Only {@code .cfg} files have another reader, that of Karaf.
 */
public final class UserText {
    /** Stands for bytes that are not UTF-8. No text contains it, whereas a file in UTF-16 has it in each ASCII character. */
    private static final String UNREADABLE = "\0";

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private UserText() {}

    /** Decodes a file of any size. */
    public static Reader reader(InputStream file) {
        return new InputStreamReader(
                file,
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(UNREADABLE));
    }

    /** Decodes a small file. */
    public static String of(byte[] file) {
        StringWriter text = new StringWriter();
        try {
            reader(new ByteArrayInputStream(file)).transferTo(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /**
     * Returns a decoded file, or one of its lines, without a byte order mark.
     *
     * @throws IllegalArgumentException if it has another encoding; the message calls the file "it"
     */
    public static String checked(String text) {
        if (text.contains(UNREADABLE)) {
            throw new IllegalArgumentException(
                    "it is not encoded in UTF-8 (Windows tools often write UTF-16 or Latin-1); save it in UTF-8, without compression");
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
