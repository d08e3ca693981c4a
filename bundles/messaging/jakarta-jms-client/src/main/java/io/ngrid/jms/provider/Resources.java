package io.ngrid.jms.provider;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.jspecify.annotations.Nullable;

/** The sessions and links of a connection, and which of them have not survived a failover. Thread-safe. */
final class Resources {
    /** The IDs of each session and its links. */
    private final Map<JmsSessionId, Set<JmsResourceId>> sessions = new ConcurrentHashMap<>();

    /** The latest drain of each consumer. */
    private final Map<JmsResourceId, AsyncResult> drains = new ConcurrentHashMap<>();

    /** Returns why a session or link was not restored, or null. */
    static @Nullable ProviderException loss(JmsResourceId id) {
        return id.getProviderHint() instanceof ProviderException loss ? loss : null;
    }

    /** Without its endpoint of the lost connection, a pending request fails, instead of hanging or causing another failover. */
    static void lose(JmsResourceId id, ProviderException reason) {
        id.setProviderHint(reason);
    }

    /** Whether a session or link was created, and has not been closed. */
    boolean isOpen(JmsResourceId id) {
        JmsSessionId session = sessionOf(id);
        return session != null && sessions.getOrDefault(session, Set.of()).contains(id);
    }

    /** Returns a limit that ends a call when another thread has closed its session or link. */
    Limit untilClosed(JmsResourceId id) {
        return interrupted -> isOpen(id) ? null : new Limit.Reached("its session, producer or consumer was closed");
    }

    static @Nullable JmsSessionId sessionOf(JmsResourceId id) {
        if (id instanceof JmsProducerId producer) {
            return producer.getParentId();
        }
        return id instanceof JmsConsumerId consumer
                ? consumer.getParentId()
                : id instanceof JmsSessionId session ? session : null;
    }

    /** Returns the request with which to create a resource. */
    AsyncResult creating(JmsResourceId id, AsyncResult request) {
        JmsSessionId session = sessionOf(id);
        return session == null
                ? request
                : new WrappedAsyncResult(request) {
                    @Override
                    public void onSuccess() {
                        sessions.computeIfAbsent(session, key -> ConcurrentHashMap.newKeySet())
                                .add(id);
                        super.onSuccess();
                    }
                };
    }

    /** Notes a drain, whose request Qpid JMS forgets if another thread closes the consumer. */
    AsyncResult draining(JmsResourceId consumer, AsyncResult request) {
        drains.put(consumer, request);
        return request;
    }

    void closed(JmsResourceId id) {
        JmsSessionId session = sessionOf(id);
        Set<JmsResourceId> all =
                session == null ? null : id.equals(session) ? sessions.remove(session) : sessions.get(session);
        if (all == null) {
            return;
        }
        for (JmsResourceId ended : id.equals(session) ? all : Set.of(id)) {
            all.remove(ended);
            AsyncResult drain = drains.remove(ended);
            if (drain != null) {
                drain.onSuccess();
            }
        }
    }

    /** A recovery skips what the application has begun to close, although its listeners and other threads may still use it. */
    void loseAllExcept(Set<JmsResourceId> restored) {
        sessions.values().stream()
                .flatMap(Set::stream)
                .filter(id -> !restored.contains(id) && loss(id) == null)
                .forEach(id -> lose(
                        id, new ProviderException("The session, producer or consumer was closed during a failover")));
    }
}
