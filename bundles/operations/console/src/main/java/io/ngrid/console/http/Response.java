package io.ngrid.console.http;

import io.ngrid.api.Printable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An HTTP response. All responses have the same security headers, and none may be cached. */
public final class Response {
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'",
            "X-Content-Type-Options",
            "nosniff",
            "X-Frame-Options",
            "DENY",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private final int status;
    private final byte[] body;
    private final Map<String, String> headers = new LinkedHashMap<>(SECURITY_HEADERS);

    /** Creates a response that owns the given array. */
    public Response(int status, String contentType, byte[] body) {
        this.status = status;
        this.body = body;
        headers.put("Content-Type", contentType);
    }

    /** A response with a JSON document. */
    public static Response json(int status, String json) {
        return new Response(status, "application/json", (json + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** A response with an object of strings and lists. It does not need the node's JSON writer, which may be absent. */
    public static Response fields(int status, Map<String, ? extends @Nullable Object> fields) {
        List<String> members = new ArrayList<>();
        new TreeSet<>(fields.keySet()).forEach(name -> members.add(quote(name) + ":" + value(fields.get(name))));
        return json(status, "{" + String.join(",", members) + "}");
    }

    private static String value(@Nullable Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(Response::value).collect(Collectors.joining(",", "[", "]"));
        }
        return value == null ? "null" : quote(value.toString());
    }

    private static String quote(String text) {
        return '"' + Printable.of(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Sets a header. The value must not come from the client. */
    public Response with(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** The status code. */
    public int status() {
        return status;
    }

    /** The headers, except for the content length. */
    public Map<String, String> headers() {
        return headers;
    }

    /** The body; not a copy. */
    public byte[] body() {
        return body;
    }
}
