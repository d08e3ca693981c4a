package io.ngrid.amqp.checker;

import static io.ngrid.amqp.AmqpCluster.PASSWORD;
import static io.ngrid.amqp.AmqpCluster.USER;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.qpid.jms.JmsConnectionFactory;

/** The JMS clients, and how each may depart from the rules. */
enum Client {
    NGRID,
    STOCK,
    /** The client library for {@code javax.jms}. */
    JAVAX,
    /** The pooled factory of the bundle for Karaf. */
    KARAF;

    enum Difference {
        /** A send that a failover repeats may be stored twice. */
        DOUBLED_SEND,
        /** A commit whose connection is lost may fail although it has taken effect. */
        UNCERTAIN_COMMIT,
        /** The commit of a transaction that a failover has interrupted reaches the server as a rollback, which counts an attempt. */
        COUNTED_FAILOVER,
        /** {@code recover} redelivers from the client's memory, without a backoff or an end. */
        LOCAL_RECOVER,
        /** A listener that throws only releases its message. The first release is free, and later messages may overtake it. */
        RELEASING_LISTENER,
        /** After a failover, the server may end the connection once more to repair the buffers of a transacted session. */
        REPAIR,
        /** Before a repair, or after the server has refused a commit, a transaction that does not commit may get messages out of order. */
        STALE_PREFETCH,
        /** After a cut during a recovery, a request times out. That can leave consumers stopped, so the application must restart. */
        HUNG_RECOVERY,
        /** A consumer that does not acknowledge gets more and more of a backlog, which a consumer that starts later cannot take over. */
        GROWING_PREFETCH,
        /** An interrupt, an {@code Error} or a close from another thread can lose messages, which no server can prevent. */
        FRAGILE_CALLS,
        /** If a subscriber closes before its commit, the session's next one may get the closing link, and then fails or hangs. */
        REUSED_LINK,
        /** It connects only to the server of its own process, so it expects no silence, and soon gives up a new connection. */
        LOCAL_SERVER
    }

    /** Without these, Qpid JMS waits forever after a cut during a recovery, and for a minute at a frozen node or a cut close. */
    private static final Map<String, String> STOCK_OPTIONS = Map.of(
            "failover.maxReconnectDelay", "500",
            "jms.requestTimeout", "10000",
            "jms.connectTimeout", "5000",
            "jms.closeTimeout", "5000",
            "amqp.idleTimeout", "8000");

    private static final int SHORT_CLOSE_MILLIS = 2000;

    /** The rounds are so fast that a new connection needs more of them to outlast an outage. */
    private static final Map<String, String> SHORT_TIMEOUTS = Map.of(
            "amqp.idleTimeout", "1000",
            "transport.connectTimeout", "500",
            "jms.connectTimeout", "2000",
            "jms.closeTimeout", String.valueOf(SHORT_CLOSE_MILLIS),
            "failover.maxReconnectDelay", "20",
            "failover.startupMaxReconnectAttempts", "1000");

    /** The client libraries have none of the differences. The argument names the one that a check relies on. */
    boolean has(Difference difference) {
        return this == (difference == Difference.LOCAL_SERVER ? KARAF : STOCK);
    }

    /** The time that its timeouts of a request and a close can add to a standstill. */
    Duration timeouts() {
        return Duration.ofSeconds(has(Difference.HUNG_RECOVERY) ? 15 : 0);
    }

    /** How long NGrid's factories let a close wait for a server. */
    static Duration closeTimeout(Scenario scenario) {
        return Duration.ofMillis(scenario.mishaps().shortTimeouts() ? SHORT_CLOSE_MILLIS : 15_000);
    }

    /** The caller must close a factory that is {@link AutoCloseable}. */
    ConnectionFactory factory(String addresses, Scenario scenario) {
        Map<String, String> options = options(scenario);
        String query = options.entrySet().stream().map(Object::toString).collect(Collectors.joining("&", "?", ""));
        return switch (this) {
            case NGRID -> new NGridConnectionFactory(addresses + query, USER, PASSWORD);
            case STOCK ->
                new JmsConnectionFactory(
                        USER,
                        PASSWORD,
                        "failover:(" + addresses + ")"
                                + query.replaceAll("amqp\\.|transport\\.", "failover.nested.$0"));
            case JAVAX -> JavaxBridge.factory(addresses + query, USER, PASSWORD);
            case KARAF ->
                BundleHost.factory(
                        URI.create(addresses.split(",", 2)[0].replace("//", "//" + USER + ":" + PASSWORD + "@")),
                        options);
        };
    }

    private Map<String, String> options(Scenario scenario) {
        Map<String, String> options = new TreeMap<>();
        options.put(
                "jms.prefetchPolicy.all", String.valueOf(scenario.consuming().prefetch()));
        options.put("jms.deserializationPolicy.allowList", UnreadableBody.class.getPackageName());
        options.putAll(this == STOCK ? STOCK_OPTIONS : Map.of());
        options.putAll(scenario.mishaps().shortTimeouts() ? SHORT_TIMEOUTS : Map.of());
        return options;
    }
}
