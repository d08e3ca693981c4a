package io.ngrid.amqp.server;

import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.GatewayHealth.Warning;
import java.time.Duration;
import java.util.Optional;

/** The messages that this server's non-durable subscribers have missed. Thread-safe. */
final class MissedMessages {
    private static final Duration WINDOW = Duration.ofMinutes(5);

    private long count;
    private long latestNanos;
    private String latest = "";

    synchronized void add(String connection, String address, long missed) {
        count += missed;
        latestNanos = System.nanoTime();
        latest = Printable.value(address) + " on " + connection;
    }

    synchronized long count() {
        return count;
    }

    synchronized Optional<Warning> warning() {
        if (count == 0 || System.nanoTime() - latestNanos >= WINDOW.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(new Warning(
                "messages-missed",
                "Non-durable subscribers have missed messages within " + WINDOW.toMinutes()
                        + " minutes, most recently that of " + latest + ".",
                "If it lags, make it faster or durable, or raise subscriber.backlog.max and check the free memory and disk space."
                        + " Messages that it has rejected or failed too often count too."));
    }
}
