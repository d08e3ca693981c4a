package io.ngrid.amqp.server;

import io.ngrid.api.Printable;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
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

    synchronized Optional<NodeCondition> warning() {
        if (count == 0 || System.nanoTime() - latestNanos >= WINDOW.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(NodeCondition.of(
                FindingType.MESSAGES_MISSED,
                "Non-durable subscribers have missed messages within " + WINDOW.toMinutes()
                        + " minutes, most recently that of " + latest + "."));
    }
}
