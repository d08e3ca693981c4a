package io.ngrid.jms.provider;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;

/** The {@link ConsumerBuffer}s of one physical connection. Thread-safe. */
final class Buffers {
    final Lifetime connection = new Lifetime();
    private final Closes closes;
    private final Map<JmsSessionId, Map<JmsConsumerId, ConsumerBuffer>> sessions = new ConcurrentHashMap<>();

    /** The subscription's consumer that each session has closed last. */
    private final Map<JmsSessionId, ConsumerBuffer> detaching = new ConcurrentHashMap<>();

    Buffers(Closes closes) {
        this.closes = closes;
    }

    /** Whether a consumer's messages can return to the server. */
    static boolean tracks(JmsConsumerInfo consumer) {
        return !consumer.isBrowser() && !consumer.isPresettle();
    }

    /** Call this on the I/O thread. */
    Prefetched add(JmsInboundMessageDispatch envelope) {
        return sessions.computeIfAbsent(envelope.getConsumerId().getParentId(), session -> new ConcurrentHashMap<>())
                .computeIfAbsent(
                        envelope.getConsumerId(),
                        id -> new ConsumerBuffer((AmqpConsumer) id.getProviderHint(), connection, closes))
                .add(envelope);
    }

    /** Returns those of a session that are still needed, and forgets the others. */
    List<ConsumerBuffer> of(JmsSessionId session) {
        Map<JmsConsumerId, ConsumerBuffer> buffers = sessions.get(session);
        if (buffers == null) {
            return List.of();
        }
        buffers.values().removeIf(ConsumerBuffer::isFinished);
        return List.copyOf(buffers.values());
    }

    /** Returns those of some consumers of a session. */
    List<ConsumerBuffer> of(JmsSessionId session, Set<JmsConsumerId> consumers) {
        return of(session).stream()
                .filter(buffer -> consumers.contains(buffer.id()))
                .toList();
    }

    /**
     * Blocks until a new consumer's link name is free. Qpid JMS detaches a consumer that was closed within a transaction only after that,
     * and would give the next one of the subscription the same link.
     */
    void awaitName(JmsConsumerInfo consumer) {
        ConsumerBuffer earlier =
                consumer.getSubscriptionName() == null ? null : detaching.remove(consumer.getParentId());
        if (earlier != null) {
            earlier.awaitDetach();
        }
    }

    boolean hasUntaken(JmsConsumerId consumer) {
        return of(consumer.getParentId(), Set.of(consumer)).stream().anyMatch(ConsumerBuffer::hasUntaken);
    }

    /** Blocks until the server can know of every message that a session's application has seen. Its listeners must have ended. */
    void finishDeliveries(JmsSessionId session) {
        awaitHandovers(session);
        of(session).forEach(ConsumerBuffer::afterLastListener);
    }

    /** Blocks while a consumer of a session is about to pass a message to the application. */
    void awaitHandovers(JmsSessionId session) {
        sessions.getOrDefault(session, Map.of()).values().forEach(ConsumerBuffer::awaitHandover);
    }

    /** Forgets what a closed session or consumer no longer needs. */
    void closed(JmsResource resource) {
        if (resource instanceof JmsSessionInfo session) {
            sessions.getOrDefault(session.getId(), Map.of()).values().forEach(ConsumerBuffer::closed);
            sessions.remove(session.getId());
            detaching.remove(session.getId());
        } else if (resource instanceof JmsConsumerInfo consumer) {
            ConsumerBuffer buffer =
                    sessions.getOrDefault(consumer.getParentId(), Map.of()).get(consumer.getId());
            if (buffer != null) {
                buffer.closed();
                if (consumer.getSubscriptionName() != null) {
                    detaching.put(consumer.getParentId(), buffer);
                }
            }
            var _ = of(consumer.getParentId());
        }
    }

    /**
     * Returns all messages of some consumers, so that the server delivers them again in their order.
     *
     * @param meanwhile runs while the consumers are stopped
     */
    static void reset(List<ConsumerBuffer> buffers, ACK_TYPE ifTaken, Runnable meanwhile) {
        buffers.forEach(ConsumerBuffer::stop);
        try {
            buffers.forEach(buffer -> buffer.giveBack(message -> true, ifTaken));
            meanwhile.run();
        } finally {
            buffers.forEach(ConsumerBuffer::start);
        }
    }
}
