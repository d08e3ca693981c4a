package io.ngrid.console.auth;

import io.ngrid.console.http.Request;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the session cookie. */
final class SessionCookie {
    private SessionCookie() {}

    static Optional<SessionToken> read(Request request) {
        String prefix = name(request) + "=";
        return Stream.of(request.header("Cookie").split(";"))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(prefix))
                .map(cookie -> new SessionToken(cookie.substring(prefix.length())))
                .findFirst();
    }

    /** Without a path, the cookie applies to the directory of the login route, even if a proxy has moved it. */
    static String set(Request request, String value) {
        // The origin reveals TLS that ends at a proxy.
        boolean secure = request.secure() || request.header("Origin").startsWith("https://");
        return name(request) + "=" + value + "; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : "");
    }

    static String clear(Request request) {
        return set(request, "") + "; Max-Age=0";
    }

    /** Cookies ignore ports, so the name depends on host and port. Otherwise nodes on one machine would share it. */
    private static String name(Request request) {
        return "ngrid-" + Integer.toHexString(request.header("Host").hashCode());
    }
}
