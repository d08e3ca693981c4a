package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.SoftReferences;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server as a whole, with real nodes and clients. */
@Tag("jms")
class ServerTest {
    @TempDir
    Path directory;

    @Test
    void aThousandIdleConnectionsNeedNoThreadsAndClosingLeavesNone() throws Exception {
        try (AmqpCluster cluster = AmqpCluster.start(directory, 1)) {
            cluster.server(1).close();
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            cluster.restartServer(1);
            List<RawClient> clients = new ArrayList<>();
            try {
                for (int i = 0; i < 1_000; i++) {
                    clients.add(new RawClient(cluster.port(1)));
                    clients.get(i).login().open();
                }
                assertThat(cluster.server(1).connections()).hasSize(1_000);
                assertThat(threadsSince(before)).hasSizeLessThan(25);
                clients.get(0).producer(0, "orders");
                clients.get(999).ping();
            } finally {
                for (RawClient client : clients) {
                    client.close();
                }
            }

            cluster.server(1).close();

            assertThat(threadsSince(before)).noneMatch(name -> name.contains("amqp") || name.contains("globalEvent"));
        }
    }

    private static List<String> threadsSince(Set<Thread> before) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                .toList();
    }

    @Test
    void aClosedServerDoesNotKeepItsClassLoader() throws Exception {
        try (AmqpCluster cluster = AmqpCluster.start(directory, 1)) {
            WeakReference<ClassLoader> loader = serveInOwnLoader(cluster);
            // The JDK keeps the last record class for which it has linked each of these methods.
            record Other(Object value) {}
            assertThat(new Other("a"))
                    .isEqualTo(new Other("a"))
                    .hasSameHashCodeAs(new Other("a"))
                    .hasToString("Other[value=a]");
            SoftReferences.clear();
            await().atMost(Timeouts.HANG).until(() -> {
                System.gc();
                return loader.get() == null;
            });
        }
    }

    /** Like its bundle, the server has its own copy of protonj2, and shares only the API with the node. */
    private static WeakReference<ClassLoader> serveInOwnLoader(AmqpCluster cluster) throws Exception {
        ClassLoader parent = ServerTest.class.getClassLoader();
        ClassLoader loader = new ClassLoader(parent) {
            @Override
            protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (!name.startsWith("io.ngrid.amqp.") && !name.startsWith("org.apache.qpid.protonj2.")) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                try (var in = parent.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (loaded != null) {
                        return loaded;
                    }
                    byte[] code = Objects.requireNonNull(in).readAllBytes();
                    return defineClass(name, code, 0, code.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        };
        Object builder = loader.loadClass(AmqpCluster.class.getName())
                .getMethod("config")
                .invoke(null);
        Object config = builder.getClass().getMethod("build").invoke(builder);
        Object started = loader.loadClass(AmqpServers.class.getName())
                .getMethod("start", NGridNode.class, config.getClass())
                .invoke(null, cluster.node(1), config);
        try (AutoCloseable server = (AutoCloseable) started) {
            String uri = "amqp://" + ((ClientGateway) server).endpoint() + "?jms.clientID=loader";
            roundTrip(cluster.jms(uri, AmqpCluster.USER).createSession(), "orders");
            cluster.closeClients();
        }
        return new WeakReference<>(loader);
    }

    @Test
    void failoverClientsLeaveAServerThatClosesOrWhoseNodeIsAway() throws Exception {
        try (AmqpCluster cluster =
                AmqpCluster.start(directory, 3, server -> server.settings(Map.of("outage.timeout", "2s")))) {
            Session session =
                    cluster.jms(cluster.failoverUri(1, 2, 3), AmqpCluster.USER).createSession();
            roundTrip(session, "orders");
            cluster.server(1).close();
            await().atMost(Timeouts.HANG)
                    .until(() -> cluster.server(2).connections().size() == 1);
            roundTrip(session, "orders");
            LocalLogin login = cluster.server(2).issueLogin("local", Set.of("admin"));
            try (RawClient local = new RawClient(URI.create(login.uri()).getPort())) {
                local.login("local", login.password()).open();

                cluster.server(2).unbind(cluster.node(2));

                await().atMost(Timeouts.HANG)
                        .until(() -> cluster.server(3).connections().size() == 1);
                roundTrip(session, "orders");
                local.ping();
            }
            assertThat(cluster.server(2).problem().orElseThrow()).contains("outage.timeout");
            assertThatThrownBy(() -> cluster.jms(2)).hasMessageContaining("outage.timeout");

            cluster.server(2).bind(cluster.node(2));
            await().atMost(Timeouts.HANG)
                    .until(() -> cluster.server(2).problem().isEmpty());
            roundTrip(cluster.jms(2).createSession(), "orders");
        }
    }

    static void roundTrip(Session session, String name) throws JMSException {
        Queue queue = session.createQueue(name);
        String text = UUID.randomUUID().toString();
        try (var producer = session.createProducer(queue);
                var consumer = session.createConsumer(queue)) {
            producer.send(session.createTextMessage(text));
            assertThat(consumer.receive(Timeouts.HANG.toMillis()).getBody(String.class))
                    .isEqualTo(text);
        }
    }
}
