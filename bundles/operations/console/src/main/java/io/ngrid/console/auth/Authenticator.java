package io.ngrid.console.auth;

import io.ngrid.api.Printable;
import io.ngrid.console.http.ConcurrencyLimit;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Request;
import io.ngrid.spi.admin.Role;
import io.ngrid.spi.login.ShippedLogin;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Identifies the user of a request, by HTTP Basic or by a session cookie. */
public final class Authenticator {
    /** Marks the requests of the page. Browsers let no other origin set it without a preflight, which always fails. */
    private static final String PAGE_HEADER = "X-NGrid-Console";

    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final String BASIC = "Basic ";
    private static final List<String> PROXY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    private final ConcurrencyLimit checks = new ConcurrencyLimit(16, "password checks");
    private final Realm realm;
    private final LoginThrottle throttle;
    private final Sessions sessions;

    /**
     * A new session.
     *
     * @param cookie the value of the header {@code Set-Cookie}
     */
    public record Login(User user, String cookie) {}

    /**
     * Creates an authenticator without sessions.
     *
     * @param millis a monotonic clock
     */
    public Authenticator(Realm realm, LongSupplier millis) {
        this.realm = realm;
        throttle = new LoginThrottle(millis);
        sessions = new Sessions(millis);
    }

    /** Returns the user, or throws. The page uses only its cookie, so that a password that the browser has cached does not undo a logout. */
    public User authenticate(Request request) {
        if (!isFromPage(request)) {
            return basic(request);
        }
        return SessionCookie.read(request)
                .flatMap(token -> sessions.user(
                        token,
                        client(request),
                        (name, password) -> roles(request, name, password, () -> {})
                                .flatMap(Role::highest)
                                .map(role -> new User(name, role))))
                .orElseThrow(() -> unauthenticated(request, "there is no session, or it has ended; log in"));
    }

    /** Checks a password, and replaces the browser's session by a new one. */
    public Login logIn(Request request, String name, String password) {
        requirePage(request);
        User user = verify(request, name, password);
        SessionCookie.read(request).ifPresent(sessions::close);
        LOG.info("console login: user={} role={} address={}", Printable.value(name), user.role(), request.address());
        return new Login(
                user, SessionCookie.set(request, sessions.open(user, password).text()));
    }

    /** Ends the session, if there is one, and returns the {@code Set-Cookie} value that removes its cookie. */
    public String logOut(Request request) {
        requirePage(request);
        SessionCookie.read(request).ifPresent(sessions::close);
        return SessionCookie.clear(request);
    }

    private User basic(Request request) {
        String header = request.header("Authorization");
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            throw unauthenticated(request, "log in as a Karaf user, as in curl -u USER");
        }
        String[] parts;
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException e) {
            throw unauthenticated(request, "the Authorization header is not valid Base64");
        }
        return verify(request, parts[0], parts.length == 2 ? parts[1] : "");
    }

    private User verify(Request request, String name, String password) {
        long waitMillis = throttle.waitMillis(request.address(), name);
        if (waitMillis > 0) {
            long seconds = (waitMillis + 999) / 1_000;
            throw Failure.TOO_MANY_LOGINS
                    .exception("too many failed logins; try again in " + seconds + " s")
                    .with("Retry-After", Long.toString(seconds));
        }
        boolean refused = ShippedLogin.isRefused(name, password, client(request));
        // During an outage, the realm's other login modules still check passwords, so guesses must remain limited.
        Optional<Set<String>> roles = refused
                ? Optional.empty()
                : roles(request, name, password, () -> throttle.failed(request.address(), name));
        if (roles.isEmpty()) {
            throttle.failed(request.address(), name);
            LOG.warn(
                    "console login failed: user={} address={}{}",
                    Printable.value(name),
                    request.address(),
                    refused ? ": " + ShippedLogin.REASON : "");
            throw unauthenticated(request, "the user name or password is wrong");
        }
        return new User(
                name,
                Role.highest(roles.get())
                        .orElseThrow(() -> Failure.FORBIDDEN.exception(
                                "user " + Printable.value(name) + " has none of the roles viewer, manager and admin")));
    }

    private Optional<Set<String>> roles(Request request, String name, String password, Runnable onOutage) {
        // LDAP servers may accept an empty password as an anonymous login.
        if (name.isEmpty() || password.isEmpty()) {
            return Optional.empty();
        }
        try {
            return checks.run(() -> realm.logIn(name, password, request.address()));
        } catch (Realm.OutageException e) {
            onOutage.run();
            throw Failure.UNAVAILABLE.exception(
                    "the password cannot be checked, because Karaf's realm cannot reach its users; see the node's log");
        }
    }

    /** Returns the client's address, or nothing behind a proxy. The content of these headers is ignored, because a client can forge it. */
    private static String client(Request request) {
        return PROXY_HEADERS.stream().allMatch(name -> request.header(name).isEmpty()) ? request.address() : "";
    }

    private static boolean isFromPage(Request request) {
        return !request.header(PAGE_HEADER).isEmpty();
    }

    private static void requirePage(Request request) {
        if (!isFromPage(request)) {
            throw Failure.CROSS_ORIGIN.exception(
                    "sessions need the header " + PAGE_HEADER + ": 1; scripts can use Basic authentication instead");
        }
    }

    /** A Basic challenge would open the browser's password dialog over the page. */
    private static HttpException unauthenticated(Request request, String message) {
        return Failure.UNAUTHENTICATED
                .exception(message)
                .with(
                        "WWW-Authenticate",
                        isFromPage(request) ? "Cookie realm=\"NGrid\"" : "Basic realm=\"NGrid\", charset=\"UTF-8\"");
    }
}
