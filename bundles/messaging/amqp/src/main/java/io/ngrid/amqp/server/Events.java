package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Printable;
import io.ngrid.spi.callback.LogLimiter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server's counters, and its log of what clients have done wrong. Thread-safe. */
final class Events {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);

    static final int LINES_PER_MINUTE = 10;

    private final Map<Counter, LongAdder> counters = new ConcurrentHashMap<>();
    private final LoginFailures loginFailures = new LoginFailures(System::nanoTime);
    private final MissedMessages missed = new MissedMessages();
    private final LongAdder failureCount = new LongAdder();
    private final LogLimiter logins = new LogLimiter(LINES_PER_MINUTE);
    private final LogLimiter handshakes = new LogLimiter(LINES_PER_MINUTE);
    private final LogLimiter refusals = new LogLimiter(LINES_PER_MINUTE);
    private final LogLimiter failures = new LogLimiter(LINES_PER_MINUTE);

    LoginFailures loginFailures() {
        return loginFailures;
    }

    MissedMessages missed() {
        return missed;
    }

    void add(Counter counter, long amount) {
        counters.computeIfAbsent(counter, key -> new LongAdder()).add(amount);
    }

    long count(Counter counter) {
        LongAdder count = counters.get(counter);
        return count == null ? 0 : count.sum();
    }

    void loginFailed(String user, String address, String reason, @Nullable Throwable cause) {
        add(Counter.LOGINS_FAILED, 1);
        if (cause == null) {
            loginFailures.refused(user, address, reason);
        }
        logins.warn(
                LOG, "The AMQP login of " + Printable.value(user) + " from " + address + " failed: " + reason, cause);
    }

    void handshakeRefused(String address, String reason) {
        add(Counter.CONNECTIONS_REFUSED, 1);
        handshakes.warn(LOG, "Refused the AMQP connection from " + address + ": " + reason, null);
    }

    /** Logs that the server has ended a link or connection. Only the server's own failures need a stack trace. */
    void ended(String what, Refusal reason) {
        String line = "Ended " + what + " with " + reason.condition() + ": " + reason.getMessage();
        if (reason.condition().equals(AmqpError.INTERNAL_ERROR)) {
            failed(line, reason.getCause());
        } else {
            refusals.warn(LOG, line, null);
        }
    }

    void failed(String message, @Nullable Throwable cause) {
        failureCount.increment();
        failures.warn(LOG, message, cause);
    }

    /** The number of the server's own failures. */
    long failures() {
        return failureCount.sum();
    }
}
