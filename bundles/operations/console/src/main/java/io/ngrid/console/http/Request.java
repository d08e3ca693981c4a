package io.ngrid.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request.
 *
 * @param path the decoded path after {@code /ngrid}; empty or starting with a slash
 * @param query the query as it was sent; empty if there is none
 * @param secure whether the connection uses TLS
 * @param address the IP address of the client
 * @param headers looks up a header, ignoring the case of its name
 */
public record Request(
        String method, String path, String query, boolean secure, String address, Headers headers, Body body) {

    /** The headers of a request. */
    public interface Headers {
        /** Returns the first value of a header, or null. The values of {@code Cookie} are joined. */
        @Nullable
        String get(String name);
    }

    /** The body, which is opened only after the request has been authorized. */
    public interface Body {
        /** Opens the body. The server closes the stream. */
        InputStream open() throws IOException;
    }

    /** Returns the value of a header; empty if it is absent. */
    public String header(String name) {
        return Objects.requireNonNullElse(headers.get(name), "");
    }

    /** Reads a body of at most {@code maxBytes}. */
    public byte[] read(int maxBytes) {
        try {
            byte[] bytes = body.open().readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw Failure.TOO_LARGE.exception("the request body exceeds " + maxBytes + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw Failure.INVALID.exception("the request body is incomplete: " + e.getMessage());
        }
    }
}
