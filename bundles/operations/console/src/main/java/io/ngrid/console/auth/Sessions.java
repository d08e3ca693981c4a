package io.ngrid.console.auth;

import io.ngrid.spi.login.ShippedLogin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The browser sessions of this node, in memory. */
final class Sessions {
    static final int MAX = 1_000;
    static final int MAX_PER_USER = 20;
    static final long IDLE_MILLIS = Duration.ofMinutes(30).toMillis();
    static final long LIFETIME_MILLIS = Duration.ofHours(12).toMillis();
    static final long RECHECK_MILLIS = Duration.ofSeconds(10).toMillis();

    /** Least recently used first. */
    private final SequencedMap<String, Session> byDigest = new LinkedHashMap<>(16, 0.75f, true);

    private final LongSupplier millis;

    Sessions(LongSupplier millis) {
        this.millis = millis;
    }

    /** Starts a session. At a limit, it replaces the least recently used one. */
    synchronized SessionToken open(User user, String password) {
        long now = millis.getAsLong();
        byDigest.values().removeIf(session -> session.isExpired(now));
        List<Session> own = byDigest.values().stream()
                .filter(session -> session.user.name().equals(user.name()))
                .toList();
        if (own.size() >= MAX_PER_USER) {
            byDigest.values().remove(own.getFirst());
        } else if (byDigest.size() >= MAX) {
            byDigest.pollFirstEntry();
        }
        SessionToken token = SessionToken.random();
        byDigest.put(token.digest(), new Session(user, token.encrypt(password), now));
        return token;
    }

    /**
     * Returns the user of a session.
     *
     * @param client the address of the client, which may differ from the one that has logged in
     * @param recheck logs in again with name and password, so that changes in the realm take effect; called without a lock
     */
    Optional<User> user(SessionToken token, String client, BiFunction<String, String, Optional<User>> recheck) {
        long now = millis.getAsLong();
        Session session = use(token, now);
        if (session == null) {
            return Optional.empty();
        }
        String password = token.decrypt(session.password);
        if (ShippedLogin.isRefused(session.user.name(), password, client)) {
            return Optional.empty();
        }
        if (now - session.checked >= RECHECK_MILLIS) {
            Optional<User> current = recheck.apply(session.user.name(), password);
            if (current.isEmpty()) {
                close(token);
                return current;
            }
            session.user = current.get();
            session.checked = now;
        }
        return Optional.of(session.user);
    }

    synchronized void close(SessionToken token) {
        byDigest.remove(token.digest());
    }

    private synchronized @Nullable Session use(SessionToken token, long now) {
        Session session = byDigest.get(token.digest());
        if (session == null || session.isExpired(now)) {
            close(token);
            return null;
        }
        session.used = now;
        return session;
    }

    private static final class Session {
        final byte[] password;
        final long opened;
        long used;
        volatile User user;
        volatile long checked;

        Session(User user, byte[] password, long now) {
            this.user = user;
            this.password = password;
            opened = now;
            used = now;
            checked = now;
        }

        boolean isExpired(long now) {
            return now - used >= IDLE_MILLIS || now - opened >= LIFETIME_MILLIS;
        }
    }
}
