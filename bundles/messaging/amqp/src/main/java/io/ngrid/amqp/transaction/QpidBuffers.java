package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.Refusal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the server does because Qpid JMS, without NGrid's factory, mishandles its prefetch buffers. For other clients it does
 * nothing. Use it only on the connection's loop.
 *
 * <p>After a failover, a rollback can leave a buffer different from the unsettled messages of its link. The client then drops messages
 * without releasing them, or delivers some that it has released. Only a new connection repairs that, so this class ends the connection
 * once no session is within a transaction.
 */
public final class QpidBuffers {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration CHECK = Duration.ofMillis(50);

    private static final class Buffer {
        int size;
        boolean used;

        /** After a regular rollback, the next event is a flow of exactly the buffer's size. */
        boolean awaitsFlow;

        /** The message that the client settles next, unless it has dropped it. */
        @Nullable
        OutgoingDelivery expected;
    }

    private final Client client;
    private final boolean enabled;
    private final Map<Sender, Buffer> buffers = new HashMap<>();
    private final Map<Session, BooleanSupplier> transacted = new HashMap<>();
    private final Set<Session> parked = new HashSet<>();
    private boolean resetting;

    QpidBuffers(Client client) {
        this.client = client;
        this.enabled = client.dialect() == Dialect.QPID_JMS;
    }

    /** Whether the client releases a message of this link if its listener throws. */
    public boolean releasesOnException(Sender link) {
        return enabled && !transacted.containsKey(link.getSession());
    }

    /** Notes a change of a consumer's credit. */
    public void flowed(Sender link) {
        if (enabled) {
            Buffer buffer = buffers.computeIfAbsent(link, _ -> new Buffer());
            buffer.size = buffer.size == 0 ? link.getCredit() : buffer.size;
            if (buffer.awaitsFlow && link.getCredit() > buffer.size) {
                reset("has received a message that it had released");
            }
            buffer.awaitsFlow &= link.getCredit() <= 0;
        }
    }

    /** Notes that the client has decided on a message. */
    public void decided(Sender link, OutgoingDelivery delivery, boolean inTransaction) {
        Buffer buffer = buffers.get(link);
        if (buffer != null) {
            buffer.used |= inTransaction;
            if (buffer.expected != null && !buffer.expected.equals(delivery)) {
                reset("has skipped prefetched messages");
            }
            buffer.expected = null;
        }
    }

    /** Forgets a consumer. */
    public void closed(Sender link) {
        buffers.remove(link);
    }

    /** A failover can restore a session's consumers before its coordinator, and the client never settles what it takes meanwhile. */
    void coordinated(Session session, BooleanSupplier hasWork) {
        if (enabled) {
            transacted.put(session, hasWork);
            buffersOf(session).forEach(this::expectOldest);
        }
    }

    void ended(Session session) {
        transacted.remove(session);
    }

    /** The first transaction of a coordinator may continue one that a failover has interrupted. */
    void firstRolledBack(Session session) {
        buffersOf(session).forEach((link, buffer) -> {
            if (!buffer.used) {
                expectOldest(link, buffer);
            } else if (link.getCredit() > 0) {
                reset("has rolled back without stopping its consumer");
            } else {
                buffer.awaitsFlow = link.hasUnsettled();
            }
        });
    }

    void discharging(Session session) {
        if (buffersOf(session).values().stream().anyMatch(buffer -> buffer.awaitsFlow)) {
            reset("has kept the messages that it had released");
        }
    }

    /** Returns whether a request of the session must stay unanswered, so that its application takes no further message. */
    boolean parks(Session session) {
        if (resetting) {
            parked.add(session);
        }
        return resetting;
    }

    private Map<Sender, Buffer> buffersOf(Session session) {
        return buffers.entrySet().stream()
                .filter(each -> each.getKey().getSession().equals(session))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private void expectOldest(Sender link, Buffer buffer) {
        link.unsettled().stream().findFirst().ifPresent(oldest -> {
            buffer.expected = oldest;
            var _ = client.loop().schedule(PATIENCE, () -> {
                if (buffers.containsKey(link) && oldest.equals(buffer.expected)) {
                    parked.add(link.getSession());
                    reset("seems to have dropped its prefetched messages");
                }
            });
        });
    }

    /** Ends the connection soon. The reason continues the sentence "A transacted session". */
    public void reset(String reason) {
        if (!resetting) {
            resetting = true;
            endWhenQuiet(reason, System.nanoTime() + PATIENCE.toNanos());
        }
    }

    /** Ending the connection within another session's transaction would make that session need the same repair. */
    private void endWhenQuiet(String reason, long deadline) {
        var _ = client.loop().schedule(CHECK, () -> {
            if (deadline - System.nanoTime() > 0
                    && transacted.entrySet().stream().anyMatch(this::isBusy)) {
                endWhenQuiet(reason, deadline);
            } else {
                client.dismiss(new Refusal(
                        ConnectionError.CONNECTION_FORCED, "A transacted session " + reason + ". Connect again."));
            }
        });
    }

    private boolean isBusy(Map.Entry<Session, BooleanSupplier> session) {
        return !parked.contains(session.getKey())
                && (session.getValue().getAsBoolean()
                        || buffersOf(session.getKey()).keySet().stream().anyMatch(Sender::hasUnsettled));
    }
}
