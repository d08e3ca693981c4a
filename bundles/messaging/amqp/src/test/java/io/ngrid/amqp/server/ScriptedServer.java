package io.ngrid.amqp.server;

import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** The base of tests that need a listener but no node. */
abstract class ScriptedServer {
    final ScriptedBackend backend = new ScriptedBackend();
    private final List<RawClient> clients = new CopyOnWriteArrayList<>();
    private @Nullable RunningServer server;

    RunningServer start(Consumer<AmqpConfig.Builder> settings) {
        AmqpConfig.Builder config = AmqpCluster.config();
        settings.accept(config);
        server = RunningServer.start(config.build(), backend);
        return server;
    }

    RunningServer server() {
        return server == null ? start(config -> {}) : server;
    }

    RawClient socket() throws IOException {
        return track(new RawClient(server().port()));
    }

    RawClient track(RawClient client) {
        clients.add(client);
        return client;
    }

    /** A connection with a session. */
    RawClient connect() throws IOException {
        return socket().login().open();
    }

    long memory() {
        return server().context().memory().used();
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Timeouts.HANG)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    /** Every test also shows that its connections leave nothing behind. */
    @AfterEach
    void stop() throws IOException {
        backend.slowClose.complete(null);
        backend.hold.complete(null);
        backend.claim.complete(null);
        for (RawClient client : clients) {
            client.close();
        }
        try {
            eventually(() -> server().context().connections().isEmpty() && memory() == 0);
        } finally {
            server().close();
        }
    }
}
