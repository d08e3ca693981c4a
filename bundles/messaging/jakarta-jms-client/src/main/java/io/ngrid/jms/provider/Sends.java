package io.ngrid.jms.provider;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.amqp.AmqpFixedProducer;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;
import org.apache.qpid.jms.provider.exceptions.ProviderInvalidDestinationException;
import org.apache.qpid.jms.provider.exceptions.ProviderSendTimedOutException;
import org.jspecify.annotations.Nullable;

/** Sends the messages of one connection, and reports truthfully whether a failed send may be stored. Thread-safe. */
final class Sends {
    final TransactedSends transacted = new TransactedSends();

    private final NGridProvider provider;
    private final Lifetime lifetime;
    private final Resources resources;
    private final Acknowledgements acknowledgements;
    private final UnconfirmedSends unconfirmedSends;

    /** The producers whose links the server has closed or refused. They stay open, because frameworks cache them. */
    private final Map<JmsResourceId, JmsProducerInfo> detached = new ConcurrentHashMap<>();

    Sends(
            NGridProvider provider,
            Lifetime lifetime,
            Resources resources,
            Acknowledgements acknowledgements,
            UnconfirmedSends unconfirmedSends) {
        this.provider = provider;
        this.lifetime = lifetime;
        this.resources = resources;
        this.acknowledgements = acknowledgements;
        this.unconfirmedSends = unconfirmedSends;
    }

    /** Notes that the server has ended a session or link. Returns true if it is a producer that its next send attaches again. */
    boolean detach(JmsResource resource, ProviderException cause) {
        // Only the end of its link tells a producer of settled messages that one was refused.
        if (!(resource instanceof JmsProducerInfo producer) || producer.isPresettle()) {
            return false;
        }
        transacted.detached(producer, cause);
        Resources.lose(producer.getId(), cause);
        detached.put(producer.getId(), producer);
        return true;
    }

    /** Forgets the producers that the application has closed. */
    void forgetClosed() {
        detached.keySet().removeIf(id -> !resources.isOpen(id));
    }

    /** Blocks until the request is complete. That of an asynchronous send completes when the send is in flight. */
    void send(NumberedSend envelope, AsyncResult request, Lifetime.Call transmission) throws ProviderException {
        JmsProducerId producer = envelope.getProducerId();
        JmsSessionId session = producer.getParentId();
        if (Thread.currentThread().isInterrupted()) {
            throw notSent("its thread was interrupted");
        }
        ProviderException earlier = unconfirmedSends.takeFailure(session::equals);
        if (earlier != null) {
            throw new ProviderException(earlier.getMessage() + ". This message was not sent.");
        }
        Limit limit = provider.closes()
                .limit(session)
                .or(resources.untilClosed(producer))
                .orInterrupt(Limit.INTERRUPT_GRACE);
        attachIfDetached(producer, limit);

        AsyncResult result = request;
        boolean isTransacted = acknowledgements.isTransacted(session);
        if (!envelope.isCompletionRequired() && !envelope.isPresettle()) {
            if (isTransacted) {
                result = transacted.prepare(envelope, request);
            } else if (envelope.isSendAsync()) {
                result = unconfirmedSends.track(envelope, request);
            } else {
                result = new MarkedSend(envelope, request);
            }
        }
        boolean mayQueue = envelope.isCompletionRequired() && !envelope.isPresettle() && !isTransacted;
        if (producer.getProviderHint() instanceof AmqpFixedProducer link) {
            if (mayQueue && queueOf(link).offer(link, envelope, result)) {
                return;
            }
            queueOf(link).forgetCredit(link);
        }
        transmit(envelope, result, limit, mayQueue, transmission);
    }

    private static SendQueue queueOf(AmqpFixedProducer link) {
        return ((PhysicalConnection) link.getSession().getProvider()).sendQueue;
    }

    /** @param readsCredit whether the producer's next sends may be queued */
    private void transmit(
            JmsOutboundMessageDispatch envelope,
            AsyncResult result,
            Limit limit,
            boolean readsCredit,
            Lifetime.Call transmission)
            throws ProviderException {
        Runnable onSuccess = () -> {
            if (readsCredit && envelope.getProducerId().getProviderHint() instanceof AmqpFixedProducer link) {
                queueOf(link).readCredit(link);
            }
            result.onSuccess();
        };
        Request send = new Request(onSuccess, () -> {});
        ProviderException failure = send.await(lifetime, limit, transmission);
        if (failure != null) {
            failure = explained(envelope, send.transmissions(), failure);
            result.onFailure(failure);
            throw failure; // a failed connection has completed the request with its own error
        }
    }

    private void attachIfDetached(JmsProducerId id, Limit limit) throws ProviderException {
        JmsProducerInfo producer = detached.get(id);
        if (producer == null) {
            return;
        }
        Runnable attached = () -> detached.remove(id);
        ProviderException failure = new Request(attached, attached)
                .await(lifetime, limit, result -> provider.startCreating(producer, result));
        if (failure instanceof Limit.Reached) {
            throw notSent(failure.getMessage());
        } else if (failure != null) {
            Resources.lose(id, failure);
            throw failure;
        }
    }

    private ProviderException explained(
            JmsOutboundMessageDispatch envelope, int transmissions, ProviderException symptom) {
        JmsProducerId producer = envelope.getProducerId();
        ProviderException loss = Resources.loss(producer);
        ProviderException failure = loss == null || symptom instanceof Limit.Reached ? symptom : loss;
        // The last transmission has not reached a server if it waited for credit, or found no link.
        boolean lastWasWithheld = symptom instanceof Limit.Reached
                ? cancel(envelope, symptom)
                : symptom.getCause() instanceof ClassCastException;
        int unanswered = lastWasWithheld || isRefusal(symptom) ? transmissions - 1 : transmissions;
        if (unanswered <= 0 && failure instanceof ProviderSendTimedOutException) {
            return notSent("it had no connection within jms.sendTimeout");
        }
        if (unanswered <= 0 || failure instanceof ProviderInvalidDestinationException) {
            return failure instanceof Limit.Reached ? notSent(failure.getMessage()) : failure;
        }

        return unconfirmed(envelope, failure);
    }

    /** Explains the failure of a send that the server has not answered, and prevents the commit of its transaction. */
    ProviderException unconfirmed(JmsOutboundMessageDispatch envelope, ProviderException failure) {
        String summary = "The send to " + envelope.getDestination() + " is unconfirmed: " + failure.getMessage();
        if (acknowledgements.preventCommit(envelope.getProducerId().getParentId())) {
            return new ProviderException(summary + ". Its transaction can only be rolled back.", failure);
        }
        return Failures.unknown(
                summary + ". The message may be stored, so repeat it only with the property NGRID_DEDUP_KEY.", failure);
    }

    /** Returns whether the server has answered the send with an error. The error of a whole connection is no such answer. */
    static boolean isRefusal(ProviderException failure) {
        return !(failure instanceof ProviderIOException) && QpidErrorTexts.condition(failure) != null;
    }

    /**
     * Removes an abandoned send from its link, which would otherwise transmit it with the next credit, even in a later transaction.
     *
     * @return whether it was still waiting for credit
     */
    private boolean cancel(JmsOutboundMessageDispatch envelope, ProviderException reason) {
        if (!(envelope.getProducerId().getProviderHint() instanceof AmqpFixedProducer link)
                || link.getSession().getProvider().isFailed()) {
            return false;
        }
        Object messageId = envelope.getMessageId();
        AtomicBoolean wasBlocked = new AtomicBoolean();
        var _ = lifetime.await(
                Limit.after(Limit.INTERRUPT_GRACE),
                done -> link.getSession().getProvider().scheduleExecuteAndPump(() -> {
                    AsyncResult blocked = QpidSessionAccess.blockedSend(link, messageId);
                    AsyncResult send = blocked != null ? blocked : QpidSessionAccess.unansweredSend(link, messageId);
                    if (send != null && !send.isComplete()) {
                        send.onFailure(reason);
                    }
                    wasBlocked.set(blocked != null);
                    done.onSuccess();
                }));
        return wasBlocked.get();
    }

    private static ProviderException notSent(@Nullable String reason) {
        return new ProviderException("The message was not sent, because " + reason + ".");
    }
}
