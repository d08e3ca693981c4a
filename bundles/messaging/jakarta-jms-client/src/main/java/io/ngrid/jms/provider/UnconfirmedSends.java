package io.ngrid.jms.provider;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sends that have returned to the application before their confirmation. Each gets one outcome. Thread-safe.
 *
 * <p>The outcome goes to the send's completion listener. It is queued for that listener under the lock, so it is in the queue when a
 * wait for the send ends. A <em>pipelined</em> send has no listener, and a later call of its session throws its failure.
 */
final class UnconfirmedSends {
    private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedSends.class);

    /** Whether each send has a completion listener, in the order of the sends. */
    private final Map<JmsOutboundMessageDispatch, Boolean> unconfirmed = new LinkedHashMap<>();

    /** The first failure of each session that its application has not been told. */
    private final Map<JmsSessionId, ProviderException> failures = new HashMap<>();

    /** Makes Qpid JMS report the outcome, and returns the request to use. */
    AsyncResult track(JmsOutboundMessageDispatch envelope, AsyncResult request) {
        boolean hasListener = envelope.isCompletionRequired();
        envelope.setCompletionRequired(true);
        return new WrappedAsyncResult(request) {
            @Override
            public void onSuccess() {
                // The request registers the listener with its session, which must precede any outcome.
                synchronized (UnconfirmedSends.this) {
                    unconfirmed.put(envelope, hasListener);
                    super.onSuccess();
                }
            }
        };
    }

    /**
     * Notes the outcome of a send, unless it already has one.
     *
     * @param toListener runs if the send has a completion listener, and must not wait for it
     */
    synchronized void completed(
            JmsOutboundMessageDispatch envelope, @Nullable ProviderException failure, Runnable toListener) {
        Boolean hasListener = unconfirmed.remove(envelope);
        notifyAll();
        if (Boolean.TRUE.equals(hasListener)) {
            toListener.run();
        } else if (hasListener != null && failure != null) {
            fail(envelope, "has failed: " + failure.getMessage());
        }
    }

    /** Fails the pipelined sends. */
    synchronized void connectionLost() {
        abandon(
                false,
                envelope -> true,
                0,
                envelope -> fail(envelope, "has an unknown outcome, because its connection was lost"));
    }

    private void fail(JmsOutboundMessageDispatch envelope, String result) {
        failures.computeIfAbsent(sessionOf(envelope), session -> {
            String text = "An earlier asynchronous send to " + envelope.getDestination() + " " + result;
            LOG.warn("{}", text); // a pooled session may never be used or closed again
            return new ProviderException(text);
        });
    }

    static JmsSessionId sessionOf(JmsOutboundMessageDispatch envelope) {
        return envelope.getProducerId().getParentId();
    }

    /** Blocks until the pipelined sends of some sessions have an outcome. Those that have none in time count as failed. */
    void awaitPipelined(Predicate<JmsSessionId> sessions, long timeoutMillis) {
        abandon(
                false,
                envelope -> sessions.test(sessionOf(envelope)),
                timeoutMillis,
                envelope -> fail(envelope, "has an unknown outcome, because it was not confirmed before the close"));
    }

    /**
     * Blocks until some sends have an outcome, and abandons those that have none in time. The thread keeps its interrupt flag.
     *
     * @param withListener whether to select from the sends with a completion listener, or from the pipelined ones
     * @param timeoutMillis negative for none
     * @param report gives an abandoned send its outcome
     */
    synchronized void abandon(
            boolean withListener,
            Predicate<JmsOutboundMessageDispatch> selected,
            long timeoutMillis,
            Consumer<JmsOutboundMessageDispatch> report) {
        long deadline = System.nanoTime()
                + (timeoutMillis < 0 ? Long.MAX_VALUE / 2 : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        Predicate<Map.Entry<JmsOutboundMessageDispatch, Boolean>> awaited =
                send -> send.getValue() == withListener && selected.test(send.getKey());
        boolean interrupted = false;
        while (unconfirmed.entrySet().stream().anyMatch(awaited) && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        List<JmsOutboundMessageDispatch> late = unconfirmed.entrySet().stream()
                .filter(awaited)
                .map(Map.Entry::getKey)
                .toList();
        late.forEach(unconfirmed::remove);
        notifyAll();
        late.forEach(report);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a failure of some sessions, or null, and forgets all of theirs. */
    synchronized @Nullable ProviderException takeFailure(Predicate<JmsSessionId> sessions) {
        if (failures.isEmpty()) {
            return null;
        }
        ProviderException first = failures.keySet().stream()
                .filter(sessions)
                .findFirst()
                .map(failures::get)
                .orElse(null);
        failures.keySet().removeIf(sessions);
        return first;
    }
}
