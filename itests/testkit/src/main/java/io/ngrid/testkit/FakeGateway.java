package io.ngrid.testkit;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ClientLink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A gateway without sockets. Its counters are 101, 102 and so on, in the order of their constants. Thread-safe. */
public class FakeGateway implements ClientGateway {
    private final Map<Long, ClientConnection> connections = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private volatile String problem = "";

    /** Adds a connection of the user alice with one open transaction, and returns its ID as operators see it. */
    public final String connect(String clientId, ClientLink... links) {
        long id = ids.incrementAndGet();
        connections.put(id, new Connection(id, clientId, List.of(links), connections));
        return protocol() + "-" + id;
    }

    /** Describes a consumer of a queue, with a credit of 997 and 3 unsettled messages. */
    public static ClientLink consumer(String queue) {
        return ClientLink.of(ClientLink.Role.CONSUMER, queue).withQueue(queue).withFlow(997, 3);
    }

    /** Describes a producer that waits for a full queue, with 5 unsettled messages. */
    public static ClientLink blockedProducer(String queue) {
        return ClientLink.of(ClientLink.Role.PRODUCER, queue)
                .withQueue(queue)
                .withFlow(0, 5)
                .withBlocked("queue " + queue + " is full");
    }

    /** Sets the problem, or clears it if the text is empty. */
    public final void problem(String text) {
        problem = text;
    }

    @Override
    public Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    @Override
    public String protocol() {
        return "fake";
    }

    @Override
    public String endpoint() {
        return "127.0.0.1:5672";
    }

    @Override
    public boolean isTls() {
        return true;
    }

    @Override
    public long count(Counter counter) {
        return 101L + List.of(Counter.values()).indexOf(counter);
    }

    @Override
    public List<ClientConnection> connections() {
        return List.copyOf(connections.values());
    }

    private static final class Connection implements ClientConnection {
        private final long id;
        private final String clientId;
        private final List<ClientLink> links;
        private final Map<Long, ClientConnection> open;

        Connection(long id, String clientId, List<ClientLink> links, Map<Long, ClientConnection> open) {
            this.id = id;
            this.clientId = clientId;
            this.links = links;
            this.open = open;
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public String clientId() {
            return clientId;
        }

        @Override
        public String user() {
            return "alice";
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1:" + (40_000 + id);
        }

        @Override
        public String product() {
            return "QpidJMS 2.7.0";
        }

        @Override
        public Duration age() {
            return Duration.ofMinutes(5);
        }

        @Override
        public int openTransactions() {
            return 1;
        }

        @Override
        public List<ClientLink> links() {
            return links;
        }

        @Override
        public void close(String reason) {
            open.remove(id);
        }
    }
}
