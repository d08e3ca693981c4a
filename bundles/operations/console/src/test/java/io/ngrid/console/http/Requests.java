package io.ngrid.console.http;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** Builds requests for tests. Headers are names and values in turn. */
public final class Requests {
    private Requests() {}

    /** A plain request from loopback to localhost:8181. */
    public static Request of(String method, String path, String query, String body, String... headers) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("Host", "localhost:8181");
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        return new Request(
                method,
                path,
                query,
                false,
                "127.0.0.1",
                all::get,
                () -> new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)));
    }

    /** A GET with the given headers. */
    public static Request with(String... headers) {
        return of("GET", "/api/session", "", "", headers);
    }

    /** The same request on another connection. */
    public static Request via(String address, boolean secure, Request request) {
        return new Request(
                request.method(), request.path(), request.query(), secure, address, request.headers(), request.body());
    }

    /** The value of an Authorization header. */
    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** The status that an action results in. */
    public static int status(Runnable action) {
        try {
            action.run();
            return 200;
        } catch (HttpException e) {
            return e.response().status();
        }
    }
}
