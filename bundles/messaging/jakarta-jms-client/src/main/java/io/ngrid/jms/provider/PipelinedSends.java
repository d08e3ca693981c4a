package io.ngrid.jms.provider;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sends that have returned to the application before their confirmation, and have no completion listener. Thread-safe. */
final class PipelinedSends {
    private static final Logger LOG = LoggerFactory.getLogger(PipelinedSends.class);

    private final Set<JmsOutboundMessageDispatch> unconfirmed = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The first failure of each session that its application has not been told. */
    private final Map<JmsSessionId, ProviderException> failures = new HashMap<>();

    /** Makes Qpid JMS report the outcome, and returns the request to use. */
    AsyncResult track(JmsOutboundMessageDispatch envelope, AsyncResult request) {
        envelope.setCompletionRequired(true);
        return new WrappedAsyncResult(request) {
            @Override
            public void onSuccess() {
                sent(envelope);
                super.onSuccess();
            }
        };
    }

    private synchronized void sent(JmsOutboundMessageDispatch envelope) {
        unconfirmed.add(envelope);
    }

    /** Returns false if the send is not one of these. */
    synchronized boolean completed(JmsOutboundMessageDispatch envelope, @Nullable ProviderException failure) {
        if (!unconfirmed.remove(envelope)) {
            return false;
        }
        if (failure != null) {
            fail(envelope, "has failed: " + failure.getMessage());
        }
        notifyAll();
        return true;
    }

    synchronized void connectionLost() {
        unconfirmed.forEach(envelope -> fail(envelope, "has an unknown outcome, because its connection was lost"));
        unconfirmed.clear();
        notifyAll();
    }

    private void fail(JmsOutboundMessageDispatch envelope, String result) {
        failures.computeIfAbsent(sessionOf(envelope), session -> {
            String text = "An earlier asynchronous send to " + envelope.getDestination() + " " + result;
            LOG.warn("{}", text); // a pooled session may never be used or closed again
            return new ProviderException(text);
        });
    }

    private static JmsSessionId sessionOf(JmsOutboundMessageDispatch envelope) {
        return envelope.getProducerId().getParentId();
    }

    /** Blocks until the sends of some sessions have an outcome. Those that have none in time count as failed. */
    synchronized void await(Predicate<JmsSessionId> sessions, long timeoutMillis) {
        long deadline = System.nanoTime()
                + (timeoutMillis < 0 ? Long.MAX_VALUE / 2 : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        Predicate<JmsOutboundMessageDispatch> awaited = envelope -> sessions.test(sessionOf(envelope));
        try {
            while (unconfirmed.stream().anyMatch(awaited) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        unconfirmed.stream()
                .filter(awaited)
                .forEach(envelope ->
                        fail(envelope, "has an unknown outcome, because it was not confirmed before the close"));
        unconfirmed.removeIf(awaited);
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
