package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.qpid.jms.JmsAcknowledgeCallback;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A message that a {@link ServerSessionConsumer} has assigned to a session of the application's pool. The message counts as prefetched until
 * that session runs, so the assignment can be cancelled until then. Thread-safe.
 */
final class Assignment {
    private static final Logger LOG = LoggerFactory.getLogger(Assignment.class);
    private static final ThreadLocal<Assignment> CURRENT = new ThreadLocal<>();

    final ServerSessionConsumer consumer;
    final Prefetched message;
    final JmsSessionId sessionId;

    /** Completes with true when the listener starts, and with false when the assignment is cancelled. */
    final CompletableFuture<Boolean> started = new CompletableFuture<>();

    /** Completes when the listener has returned, or on a cancellation. */
    final CompletableFuture<?> returned = new CompletableFuture<>();

    /** Completes when the message has an outcome, or on a cancellation. */
    final CompletableFuture<?> settled = new CompletableFuture<>();

    private final JmsMessage copy;
    private final JmsSession session;
    private final AtomicBoolean needsOutcome = new AtomicBoolean();

    /** @param copy the message as the listener gets it */
    Assignment(ServerSessionConsumer consumer, Prefetched message, JmsMessage copy, JmsSession session) {
        this.consumer = consumer;
        this.message = message;
        this.copy = copy;
        this.session = session;
        this.sessionId = QpidSessionAccess.id(session);
    }

    /** Returns the assignment whose listener runs on the current thread, or null. */
    static @Nullable Assignment current() {
        return CURRENT.get();
    }

    /** Whether a session runs the listener, or has received the message for it. */
    boolean involves(JmsSessionId other) {
        return sessionId.equals(other) || message.getConsumerId().getParentId().equals(other);
    }

    /** Has no effect once the listener has started. */
    synchronized void cancel() {
        if (started.complete(false)) {
            returned.complete(null);
            settled.complete(null);
        }
    }

    private synchronized boolean start() {
        if (!consumer.mayDeliver(message) || !hasListener()) {
            cancel();
        }
        return started.complete(true);
    }

    private boolean hasListener() {
        try {
            return session.getMessageListener() != null;
        } catch (JMSException closed) {
            return false;
        }
    }

    /** Calls the session's listener, unless that has happened or the assignment is cancelled. */
    void run() {
        if (!start()) {
            return;
        }
        CURRENT.set(this);
        boolean succeeded = false;
        try {
            message.buffer.take(message);
            needsOutcome.set(true);
            int mode = session.getAcknowledgeMode();
            copy.setAcknowledgeCallback(
                    mode == Session.CLIENT_ACKNOWLEDGE ? new JmsAcknowledgeCallback(session) : null);
            session.getMessageListener().onMessage(copy);
            succeeded = true;
            if (mode != Session.CLIENT_ACKNOWLEDGE) {
                settle(true);
            }
        } catch (JMSException | RuntimeException e) {
            LOG.warn(
                    "The listener of a server session has failed for a message of {}, which counts as a failed attempt",
                    message.getConsumerInfo().getDestination(),
                    e);
        } finally {
            if (!succeeded) {
                settle(false);
            }
            CURRENT.remove();
            returned.complete(null);
        }
    }

    /** Acknowledges the message, or counts a failed attempt. Only the first call after the listener's start has an effect. */
    void settle(boolean succeeded) {
        if (!needsOutcome.getAndSet(false)) {
            return;
        }
        if (succeeded) {
            message.buffer.settle(message, ACK_TYPE.ACCEPTED);
        } else {
            message.buffer.failOne(message);
        }
        settled.complete(null);
    }
}
