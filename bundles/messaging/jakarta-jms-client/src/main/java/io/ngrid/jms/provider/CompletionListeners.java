package io.ngrid.jms.provider;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Predicate;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderListener;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;
import org.apache.qpid.jms.provider.exceptions.ProviderIllegalStateException;

/** Lets closes wait for completion listeners, and tells a listener when the outcome of its send stays unknown. Thread-safe. */
final class CompletionListeners {
    private final UnconfirmedSends unconfirmed;
    private final Sends sends;

    /** The dispatch ID of the last send with a listener, for each open session and producer that has made one. Later IDs are lower. */
    private final Map<JmsResourceId, Long> lastSends = new ConcurrentHashMap<>();

    private final Set<JmsResourceId> closingSessions = ConcurrentHashMap.newKeySet();

    CompletionListeners(UnconfirmedSends unconfirmed, Sends sends) {
        this.unconfirmed = unconfirmed;
        this.sends = sends;
    }

    /** Returns the request to use for a send. */
    AsyncResult track(JmsOutboundMessageDispatch envelope, AsyncResult request) throws ProviderException {
        JmsSessionId session = UnconfirmedSends.sessionOf(envelope);
        if (closingSessions.contains(session)) {
            throw new ProviderIllegalStateException("The message was not sent, because its session is closing.");
        }
        lastSends.put(session, envelope.getDispatchId());
        lastSends.put(envelope.getProducerId(), envelope.getDispatchId());
        return unconfirmed.track(envelope, request);
    }

    /** Whether a session or producer has ever sent a message with a listener. */
    boolean isUsedBy(JmsResourceId sender) {
        return lastSends.containsKey(sender);
    }

    void forget(JmsResourceId closed) {
        if (lastSends.remove(closed) != null && closed instanceof JmsSessionId) {
            lastSends.keySet().removeIf(sender -> closed.equals(Resources.sessionOf(sender)));
            closingSessions.remove(closed);
        }
    }

    /**
     * Refuses further sends of closing sessions, and blocks until their listeners have returned. Qpid JMS would limit that wait, and
     * fail the late sends without saying that their messages may be stored.
     */
    void closeSessions(List<JmsSession> sessions, long timeoutMillis, Limit limit) {
        List<JmsSession> used = sessions.stream()
                .filter(session -> isUsedBy(QpidSessionAccess.id(session)))
                .toList();
        if (!used.isEmpty()) {
            List<JmsSessionId> ids = used.stream().map(QpidSessionAccess::id).toList();
            closingSessions.addAll(ids);
            awaitOutcomes(used.getFirst(), send -> ids.contains(UnconfirmedSends.sessionOf(send)), timeoutMillis);
            used.forEach(session -> awaitQueued(session, limit));
        }
    }

    /**
     * Blocks until the listeners of a session or of one of its producers have returned, unless one of them is the caller. Listeners are
     * called in the order of their session's sends, so this includes the earlier sends of other producers.
     *
     * @param timeoutMillis limits the wait for the outcomes
     * @param limit limits the wait for the listeners
     */
    void await(JmsSession session, JmsResourceId sender, long timeoutMillis, Limit limit) {
        Long last = lastSends.get(sender);
        if (last != null && !QpidSessionAccess.isCompletionThread(session)) {
            JmsSessionId id = QpidSessionAccess.id(session);
            awaitOutcomes(
                    session,
                    send -> id.equals(UnconfirmedSends.sessionOf(send)) && send.getDispatchId() >= last,
                    timeoutMillis);
            awaitQueued(session, limit);
        }
    }

    private void awaitOutcomes(JmsSession any, Predicate<JmsOutboundMessageDispatch> selected, long timeoutMillis) {
        ProviderException cause = new ProviderException("NGrid has not answered in time");
        abandon(any.getConnection(), selected, timeoutMillis, cause);
    }

    private void abandon(
            ProviderListener connection,
            Predicate<JmsOutboundMessageDispatch> selected,
            long timeoutMillis,
            ProviderException cause) {
        unconfirmed.abandon(
                true,
                selected,
                timeoutMillis,
                send -> connection.onFailedMessageSend(send, sends.unconfirmed(send, cause)));
    }

    /** Blocks until the listeners whose outcomes are in a session's queue have returned, or the session is closed. */
    private static void awaitQueued(JmsSession session, Limit limit) {
        ExecutorService completions = QpidSessionAccess.completions(session);
        if (completions != null) {
            Limit untilClosed =
                    Limit.after(interrupted -> completions.isShutdown(), Duration.ZERO, "its session was closed");
            var _ = new Lifetime().await(untilClosed.or(limit), done -> completions.execute(done::onSuccess));
        }
    }

    /**
     * Notifies a connection of a failover, and fails the sends that were in flight.
     *
     * <p>Qpid JMS would queue a task that fails every send that it finds. That includes those on the next physical connection, so a
     * listener that repeats a failed send would store it endlessly. The task is removed while its executor is blocked.
     */
    void interrupt(JmsConnection connection, URI server) {
        List<ThreadPoolExecutor> executors = QpidSessionAccess.sessions(connection).stream()
                .map(QpidSessionAccess::startCompletions)
                .toList();
        CompletableFuture<Boolean> removed = new CompletableFuture<>();
        try {
            executors.forEach(executor -> executor.execute(removed::join));
            connection.onConnectionInterrupted(server);
            executors.forEach(QpidSessionAccess::removeTaskThatFailsAllSends);
            failAll(connection);
        } finally {
            removed.complete(true);
        }
    }

    /** Reports the sends in flight as unconfirmed, because their physical connection has ended. */
    void failAll(ProviderListener connection) {
        abandon(connection, send -> true, 0, new ProviderIOException("The connection was lost"));
    }
}
