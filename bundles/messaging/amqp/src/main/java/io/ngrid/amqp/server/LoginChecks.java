package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Checks the passwords of open connections again, so that a removed user loses them and changed roles apply. Connections with the same
 * password share a check. Runs on one thread, and blocks for the authenticator.
 */
final class LoginChecks implements Runnable {
    private static final Duration MAX_TICK = Duration.ofSeconds(1);

    private final ServerContext server;
    private final UserRealm realm;
    private long lastRound = System.nanoTime();

    /** The users who were refused once. A file of users can be empty for a moment while it is saved, so the next tick decides. */
    private Set<Login> refused = Set.of();

    LoginChecks(ServerContext server, UserRealm realm) {
        this.server = server;
        this.realm = realm;
    }

    /** The time between two runs. */
    Duration tick() {
        Duration interval = server.config().get(AmqpSettings.LOGIN_CHECK_INTERVAL);
        return interval.compareTo(MAX_TICK) < 0 ? interval : MAX_TICK;
    }

    @Override
    public void run() {
        long now = System.nanoTime();
        boolean isRound = now - lastRound
                >= server.config().get(AmqpSettings.LOGIN_CHECK_INTERVAL).toNanos();
        lastRound = isRound ? now : lastRound;
        Set<Login> suspects = refused;
        refused = new HashSet<>();
        if (isRound || !suspects.isEmpty()) {
            server.connections().stream()
                    .collect(Collectors.groupingBy(AdmittedConnection::login))
                    .forEach((login, connections) -> {
                        if (isRound || suspects.contains(login)) {
                            check(login, connections, suspects.contains(login));
                        }
                    });
        }
    }

    private void check(Login login, List<AdmittedConnection> connections, boolean wasRefused) {
        String password = login.password();
        if (password == null || server.isClosing()) {
            return;
        }
        Optional<Login> current;
        try {
            current = realm.check(login.user(), password);
        } catch (ExecutionException | TimeoutException outage) {
            return; // the realm has recorded it for a finding
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (current.isPresent()) {
            if (!current.get().equals(login)) {
                connections.forEach(connection -> connection.changeLogin(current.get()));
            }
        } else if (wasRefused) {
            Refusal reason = new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "User " + Printable.value(login.user()) + " was removed, or its password has changed");
            connections.forEach(connection -> connection.expel(reason));
        } else {
            refused.add(login);
        }
    }
}
