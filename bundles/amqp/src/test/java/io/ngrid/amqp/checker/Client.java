package io.ngrid.amqp.checker;

import static io.ngrid.amqp.AmqpCluster.PASSWORD;
import static io.ngrid.amqp.AmqpCluster.USER;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import org.apache.qpid.jms.JmsConnectionFactory;

/** The JMS clients, and how each may depart from the rules. */
enum Client {
    NGRID,
    STOCK;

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
        GROWING_PREFETCH
    }

    /** Without these, Qpid JMS waits forever after a cut during a recovery, and for a minute at a frozen node or a cut close. */
    private static final String STOCK_OPTIONS = "&failover.maxReconnectDelay=500&jms.requestTimeout=10000"
            + "&jms.connectTimeout=5000&jms.closeTimeout=5000&failover.nested.amqp.idleTimeout=8000";

    /** NGrid's factory has none of the differences, and the stock client has all. The argument names the one that a check relies on. */
    boolean has(Difference difference) {
        return this == STOCK;
    }

    /** The time that its timeouts of a request and a close can add to a standstill. */
    Duration timeouts() {
        return Duration.ofSeconds(has(Difference.HUNG_RECOVERY) ? 15 : 0);
    }

    ConnectionFactory factory(String addresses, int prefetch) {
        String options = "?jms.prefetchPolicy.all=" + prefetch;
        return this == NGRID
                ? new NGridConnectionFactory(addresses + options, USER, PASSWORD)
                : new JmsConnectionFactory(USER, PASSWORD, "failover:(" + addresses + ")" + options + STOCK_OPTIONS);
    }
}
