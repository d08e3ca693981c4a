package io.ngrid.amqp.server;

import io.ngrid.api.Printable;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The recent failed logins, and whether the authenticator is failing. Thread-safe. */
final class LoginFailures {
    static final int REPEATED = 5;
    static final Duration WINDOW = Duration.ofMinutes(5);

    private record Failure(long nanos, String description) {}

    private final LongSupplier clock;
    private final Deque<Failure> latest = new ArrayDeque<>();
    private @Nullable Failure outage;

    LoginFailures(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void refused(String user, String address, String reason) {
        latest.addLast(
                new Failure(clock.getAsLong(), Printable.value(user) + " from " + address + ", because " + reason));
        if (latest.size() > REPEATED) {
            latest.removeFirst();
        }
    }

    /** @param failure null if the authenticator has answered */
    synchronized void checked(@Nullable Throwable failure) {
        outage = failure == null ? null : new Failure(clock.getAsLong(), Printable.value(failure));
    }

    synchronized List<NodeCondition> warnings() {
        List<NodeCondition> found = new ArrayList<>();
        if (latest.size() == REPEATED && isRecent(latest.getFirst())) {
            found.add(NodeCondition.of(
                    FindingType.LOGINS_FAILING,
                    "At least " + REPEATED + " AMQP logins have failed within " + WINDOW.toMinutes()
                            + " minutes, the last for "
                            + latest.getLast().description() + "."));
        }
        if (outage != null && isRecent(outage)) {
            found.add(NodeCondition.of(
                    FindingType.REALM_UNAVAILABLE, "The AMQP server cannot check passwords: " + outage.description()));
        }
        return found;
    }

    private boolean isRecent(Failure failure) {
        return clock.getAsLong() - failure.nanos() < WINDOW.toNanos();
    }
}
