package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Ends a connection whose client is silent, and sends the heartbeats that the client asks for. */
final class IdleWatch {
    /** The shortest idle timeout that a client may ask for. */
    static final int MIN_REMOTE_MILLIS = 100;

    private final Client client;
    private final FrameReader reader;
    private final Output output;
    private final long heartbeatNanos;
    private @Nullable Future<?> timer;

    /** A remote timeout of 0 asks for no heartbeats. */
    IdleWatch(Client client, FrameReader reader, Output output, long remoteTimeoutMillis) {
        this.client = client;
        this.reader = reader;
        this.output = output;
        heartbeatNanos =
                remoteTimeoutMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(remoteTimeoutMillis) / 2;
    }

    void check() {
        Duration limit = client.config().get(AmqpSettings.IDLE_TIMEOUT);
        long untilTimeout = limit.toNanos() - reader.silentNanos();
        if (untilTimeout <= 0 && client.isOpen()) {
            client.abort(new Refusal(
                    AmqpError.RESOURCE_LIMIT_EXCEEDED,
                    "The client has sent nothing for idle.timeout (" + limit.toMillis() + " ms)"));
            return;
        }
        if (output.silentNanos() >= heartbeatNanos) {
            output.heartbeat();
        }
        long delay = Math.min(client.isOpen() ? untilTimeout : limit.toNanos(), heartbeatNanos - output.silentNanos());
        timer = client.loop().schedule(Duration.ofNanos(Math.max(delay, 1_000_000)), this::check);
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
