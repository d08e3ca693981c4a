package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.meta.JmsTransactionInfo;
import org.apache.qpid.jms.policy.JmsDefaultRedeliveryPolicy;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.NoOpAsyncResult;
import org.apache.qpid.jms.provider.Provider;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderListener;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.exceptions.ProviderClosedException;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;
import org.apache.qpid.jms.provider.exceptions.ProviderOperationTimedOutException;
import org.apache.qpid.jms.provider.failover.FailoverProvider;
import org.jspecify.annotations.Nullable;

/** The failover provider of Qpid JMS, with NGrid's rules for acknowledgements, transactions and sends. Thread-safe. */
public class NGridProvider extends FailoverProvider {
    /** The error code of a send or commit that may or may not have taken effect. */
    public static final String OUTCOME_UNKNOWN = "ngrid:outcome-unknown";

    private final Lifetime lifetime = new Lifetime();

    private final UnconfirmedSends unconfirmedSends = new UnconfirmedSends();

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final Resources resources = new Resources();
    private final CommitOutcomes outcomes = new CommitOutcomes(this, lifetime, resources);
    private final Sends sends = new Sends(this, lifetime, resources, acknowledgements, unconfirmedSends);
    final CompletionListeners completionListeners = new CompletionListeners(unconfirmedSends, sends);
    final Assignments assignments = new Assignments();
    private final OnDemand onDemand = new OnDemand(lifetime, this::grantCredit);
    private final Closes closes = new Closes(
            session -> this.buffers.finishDeliveries(session),
            this::finishSends,
            this::failOver,
            assignments,
            onDemand);
    private final Dialer dialer;

    /** Whether a physical connection accepts the requests of consumers. */
    private volatile boolean online;

    private volatile Buffers buffers = new Buffers(closes);
    private volatile long closeTimeout;
    private volatile @Nullable String defaultClientId;

    /**
     * @param serverOptions the valid options {@code amqp.*} and {@code transport.*} of all servers
     * @param working a thread-safe map in which the providers of a factory remember a working IP address of each server
     */
    public NGridProvider(List<URI> servers, Map<String, String> serverOptions, Map<URI, InetAddress> working) {
        this(servers, new Dialer(servers.size(), serverOptions, working));
    }

    private NGridProvider(List<URI> servers, Dialer dialer) {
        super(servers.stream().map(DialerHook::address).toList(), Map.of(), new DialerHook(dialer));
        this.dialer = dialer;
        setAmqpOpenServerListAction("IGNORE");
    }

    /** Returns the object through which to close this provider's connection and sessions. */
    public Closes closes() {
        return closes;
    }

    /** Sets the client ID with which the connection opens, unless the application has called {@code setClientID} by then. */
    public void useClientIdByDefault(@Nullable String id) {
        defaultClientId = id;
    }

    @Nullable
    String defaultClientId() {
        return defaultClientId;
    }

    TransactedSends transactedSends() {
        return sends.transacted;
    }

    /** Whether a session has ever sent a message with a completion listener. */
    public boolean hasCompletionListeners(JmsSession session) {
        return completionListeners.isUsedBy(QpidSessionAccess.id(session));
    }

    /** Blocks until the completion listeners of a session's sends have returned, unless one of them is the caller. */
    public void awaitCompletionListeners(JmsSession session) {
        completionListeners.await(session, QpidSessionAccess.id(session), closeTimeout, closes.limitOfCompletions());
    }

    /** The server can answer a rollback before the sends that precede it. */
    void awaitCompletionsOfTransaction(JmsSession session) {
        Limit limit = closes.limitOfCompletions().orInterrupt(Limit.INTERRUPT_GRACE);
        completionListeners.await(session, QpidSessionAccess.id(session), closeTimeout, limit);
    }

    private void finishSends(List<JmsSession> closing) {
        completionListeners.closeSessions(closing, closeTimeout, closes.limitOfCompletions());
    }

    private void awaitCompletionListeners(JmsProducerInfo producer) {
        if (completionListeners.isUsedBy(producer.getId())) {
            JmsConnection connection = (JmsConnection) ((ConnectionEvents) getProviderListener()).connection();
            QpidSessionAccess.sessions(connection).stream()
                    .filter(session -> QpidSessionAccess.id(session).equals(producer.getParentId()))
                    .forEach(session -> completionListeners.await(
                            session, producer.getId(), closeTimeout, closes.limitOfCompletions()));
        }
    }

    @Override
    public void add(URI server) {
        super.add(DialerHook.address(server));
    }

    @Override
    public void remove(URI server) {
        super.remove(DialerHook.address(server));
    }

    @Override
    public void connect(JmsConnectionInfo connection) throws ProviderException {
        closeTimeout = connection.getCloseTimeout();
        closes.setTimeout(closeTimeout);
        dialer.start(connection);
        super.connect(connection);
        ProviderException refusal = dialer.awaitLogin();
        if (refusal != null) {
            throw ConnectionEvents.explained(refusal, this);
        }
    }

    @Override
    public void setProviderListener(ProviderListener connection) {
        super.setProviderListener(new ConnectionEvents(connection, this));
    }

    @Override
    public void create(JmsResource resource, AsyncResult request) throws ProviderException {
        if (resource instanceof JmsConnectionInfo connection) {
            // Qpid JMS opens a connection at its first use, and reconnects with the same object.
            if (defaultClientId != null && !connection.isExplicitClientID()) {
                connection.setClientId(defaultClientId, true);
            }
            Failures.complete(request, open(resource));
            return;
        }
        if (resource instanceof JmsConsumerInfo consumer && Buffers.tracks(consumer)) {
            Prefetched.enableSkipping(consumer);
            buffers.awaitName(consumer);
        } else if (resource instanceof JmsConsumerInfo consumer && consumer.isBrowser()) {
            consumer.setRedeliveryPolicy(new JmsDefaultRedeliveryPolicy()); // a limit would hide dead letters
        }
        Limit limit;
        if (resource instanceof JmsTransactionInfo transaction) {
            acknowledgements.begun(transaction);
            limit = closes.limitOrFailOver(transaction.getSessionId());
        } else {
            limit = creationLimit(resource).orInterrupt(Limit.INTERRUPT_GRACE);
        }
        Request creation =
                new Request(resources.creating(resource.getId(), request)::onSuccess, () -> discard(resource));
        Failures.complete(request, creation.await(lifetime, limit, result -> startCreating(resource, result)));
    }

    private Limit creationLimit(JmsResource resource) {
        JmsSessionId session = Resources.sessionOf(resource.getId());
        Limit limit = closes.limit(session);
        boolean needsSession = resource instanceof JmsProducerInfo || resource instanceof JmsConsumerInfo;
        return session != null && needsSession ? limit.or(resources.untilClosed(session)) : limit;
    }

    void startCreating(JmsResource resource, AsyncResult result) throws ProviderException {
        super.create(resource, result);
    }

    /** Closes a resource whose creator has stopped waiting for it. */
    private void discard(JmsResource resource) {
        try {
            if (!(resource instanceof JmsTransactionInfo)) {
                super.destroy(resource, NoOpAsyncResult.INSTANCE);
            }
        } catch (ProviderException closed) {
            // It has ended with its connection.
        }
    }

    /** Returns the cause to report when no server has opened the connection. */
    protected Throwable unreachable(ProviderException lastFailure) {
        return lastFailure;
    }

    /** Whether another server may open a connection that this one has left unanswered. */
    protected boolean hasOtherServers() {
        return true;
    }

    /** Qpid JMS starts its idle timeout only when the connection is open, so it would wait for a frozen node forever. */
    private @Nullable ProviderException open(JmsResource connection) {
        Limit failsOver = new Limit() {
            private Buffers watched = buffers;
            private Limit step = Limit.after(Recovery.STEP_TIMEOUT);

            @Override
            public @Nullable Reached check(boolean interrupted) {
                boolean isSameAttempt = watched.equals(buffers) && getRemoteURI() != null;
                if (isSameAttempt && step.check(interrupted) == null) {
                    return null;
                }
                if (isSameAttempt && hasOtherServers()) {
                    onConnectionFailure(new ProviderIOException("NGrid has not opened the connection in time"));
                }
                watched = buffers;
                step = Limit.after(Recovery.STEP_TIMEOUT);
                return null;
            }
        };
        ProviderException failure = lifetime.await(
                failsOver.or(closes.limit(null)).orInterrupt(Limit.INTERRUPT_GRACE),
                result -> super.create(connection, result));
        if (failure instanceof Limit.Reached) { // an open frame cannot be taken back or repeated
            failure = new ProviderException(
                    "The connection was not opened, because " + failure.getMessage() + ". Create another one.");
            getProviderListener().onConnectionFailure(failure);
        }
        return failure == null ? null : ConnectionEvents.explained(failure, this);
    }

    @Override
    public void destroy(JmsResource resource, AsyncResult request) throws ProviderException {
        if (resource instanceof JmsConnectionInfo) {
            unconfirmedSends.awaitPipelined(session -> true, closeTimeout);
            // From here on, Qpid JMS notices neither the loss of the connection nor a frozen node.
            Failures.complete(
                    request,
                    buffers.connection.await(
                            closes.limitOfClose(resource).or(Limit.after(Recovery.STEP_TIMEOUT)),
                            result -> super.destroy(resource, result)));
            return;
        }
        JmsSessionId sender = resource instanceof JmsSessionInfo session
                ? session.getId()
                : resource instanceof JmsProducerInfo producer ? producer.getParentId() : null;
        if (sender != null) {
            unconfirmedSends.awaitPipelined(sender::equals, closeTimeout);
        }
        if (resource instanceof JmsSessionInfo session) {
            acknowledgements.closed(session.getId());
            sends.transacted.ended(session.getId());
        } else if (resource instanceof JmsProducerInfo producer) {
            awaitCompletionListeners(producer);
        } else if (resource instanceof JmsConsumerInfo consumer) {
            buffers.awaitHandovers(consumer.getParentId());
        }
        ProviderException failure = failureOfClose(unlessLost(
                resource.getId(), lifetime, closes.limitOfClose(resource), result -> super.destroy(resource, result)));
        forget(resource);
        ProviderException unconfirmed = sender == null ? null : unconfirmedSends.takeFailure(sender::equals);
        Failures.complete(request, unconfirmed != null ? unconfirmed : failure);
    }

    /** The server completes a close without its client, at the latest when the connection ends. */
    private static @Nullable ProviderException failureOfClose(@Nullable ProviderException failure) {
        return failure instanceof ProviderOperationTimedOutException || failure instanceof ProviderClosedException
                ? null
                : failure;
    }

    /** See {@link Sends#detach}. */
    boolean detach(JmsResource resource, ProviderException cause) {
        return sends.detach(resource, cause);
    }

    void forget(JmsResource closed) {
        resources.closed(closed.getId());
        sends.forgetClosed();
        completionListeners.forget(closed.getId());
        closes.forget(closed.getId());
        buffers.closed(closed);
        onDemand.restore(closed.getId());
    }

    /** Blocks for a request that has nothing to do once its session or link is lost. Returns its failure, or null. */
    private static @Nullable ProviderException unlessLost(
            JmsResourceId id, Lifetime connection, Limit limit, Lifetime.Call call) {
        ProviderException failure = Resources.loss(id) != null ? null : connection.await(limit, call);
        return Resources.loss(id) != null ? null : failure;
    }

    /** Completes a request that has nothing to do without a physical connection either, because a recovery starts all consumers anew. */
    private void whileOnline(JmsResourceId consumer, AsyncResult request, Lifetime.Call call) throws ProviderException {
        checkClosed();
        Lifetime connection = buffers.connection;
        ProviderException failure = online
                ? unlessLost(consumer, connection, closes.limitOrFailOver(Resources.sessionOf(consumer)), call)
                : null;
        Failures.complete(request, connection.hasEnded() ? null : failure);
    }

    @Override
    public void start(JmsResource consumer, AsyncResult request) throws ProviderException {
        whileOnline(consumer.getId(), request, result -> super.start(consumer, result));
    }

    private void grantCredit(JmsConsumerInfo consumer) {
        try {
            start(consumer, NoOpAsyncResult.INSTANCE);
        } catch (ProviderException closed) {
            // It has ended with its connection.
        }
    }

    /** If this fails, a rollback leaves all consumers of the session stopped. */
    @Override
    public void stop(JmsResource consumer, AsyncResult request) throws ProviderException {
        whileOnline(
                consumer.getId(),
                request,
                result -> super.stop(consumer, resources.draining(consumer.getId(), result)));
    }

    @Override
    public void pull(JmsConsumerId consumer, long timeoutMillis, AsyncResult request) throws ProviderException {
        JmsConsumerInfo switched = timeoutMillis == 0 ? null : onDemand.find(consumer);
        Limit timeout = timeoutMillis < 0 ? Limit.NONE : Limit.after(Duration.ofMillis(timeoutMillis));
        Limit limit = resources.untilClosed(consumer).orInterrupt(Duration.ZERO).or(timeout);
        pullWithin(limit, consumer, timeoutMillis, request);
        if (switched != null) {
            onDemand.resumeAfterStop(switched, limit, () -> buffers);
        }
    }

    /** A receive keeps its timeout while there is no physical connection. */
    private void pullWithin(Limit receiveLimit, JmsConsumerId consumer, long timeoutMillis, AsyncResult request)
            throws ProviderException {
        if (consumer.getProviderHint() instanceof AmqpConsumer link
                && link.getResourceInfo().isBrowser()) {
            // A browser takes both an empty answer and an exception for the end of its queue, so it must wait.
            Limit limit = resources.untilClosed(consumer).or(closes.limit(consumer.getParentId()));
            Failures.complete(request, lifetime.await(limit, result -> super.pull(consumer, 0, result)));
            return;
        }
        if (timeoutMillis != 0) {
            ProviderException failure = awaitMessage(consumer, receiveLimit);
            if (failure instanceof ProviderClosedException || !resources.isOpen(consumer)) {
                request.onSuccess();
                return;
            }
            if (!(failure instanceof Limit.Reached) || Thread.currentThread().isInterrupted()) {
                ProviderException loss = Resources.loss(consumer);
                Failures.complete(request, loss != null ? loss : failure);
                return;
            }
        }
        whileOnline(consumer, request, result -> super.pull(consumer, 0, resources.draining(consumer, result)));
    }

    /** Blocks until there is a physical connection. Returns why there is none, or null. */
    private @Nullable ProviderException awaitOnline(Limit limit) {
        if (online) {
            return null;
        }
        Limit.Reached reconnected = new Limit.Reached("it has a connection");
        ProviderException end = lifetime.await(limit.or(interrupted -> online ? reconnected : null), result -> {});
        return reconnected.equals(end) ? null : end;
    }

    /**
     * Delays the failure of a commit like a send. Without a connection, Qpid JMS skips the sends of each further transaction and rolls it
     * back immediately, so an application that retries would use up its attempts.
     */
    void awaitReconnection(JmsSession session) {
        long timeoutMillis = session.getConnection().getSendTimeout();
        Limit timeout = timeoutMillis > 0 ? Limit.after(Duration.ofMillis(timeoutMillis)) : Limit.NONE;
        JmsSessionId id = QpidSessionAccess.id(session);
        var _ = awaitOnline(
                closes.limit(id).or(resources.untilClosed(id)).or(timeout).orInterrupt(Duration.ZERO));
    }

    /** Requests one message, and blocks until it arrives. Returns why it has not, or null. */
    private @Nullable ProviderException awaitMessage(JmsConsumerId consumer, Limit limit) {
        // The failover provider would keep the request of each receive until the outage ends.
        ProviderException end = awaitOnline(limit);
        if (end != null) {
            return end;
        }
        // The credit of an interrupted receive can bring a message just before this request.
        Limit untilBuffered =
                Limit.after(interrupted -> buffers.hasUntaken(consumer), Duration.ZERO, "it has a message");
        return new Request(() -> {}, () -> {})
                .await(lifetime, limit.or(untilBuffered), result -> super.pull(consumer, -1, result));
    }

    @Override
    public void unsubscribe(String subscription, AsyncResult request) throws ProviderException {
        Request removal = new Request(() -> {}, () -> {});
        ProviderException failure = removal.await(
                lifetime,
                closes.limit(null).orInterrupt(Limit.INTERRUPT_GRACE),
                result -> super.unsubscribe(subscription, result));
        if (failure instanceof Limit.Reached && removal.transmissions() > 0) {
            failure = Failures.unknown(
                    "The subscription may still be deleted. The call has ended, because " + failure.getMessage() + ".",
                    failure);
        }
        Failures.complete(request, failure);
    }

    /** Waits for the sends that have returned before their confirmation, and throws if one has failed. */
    public void confirmSends() throws JMSException {
        unconfirmedSends.awaitPipelined(session -> true, closeTimeout);
        ProviderException failure = unconfirmedSends.takeFailure(session -> true);
        if (failure != null) {
            throw failure.toJMSException();
        }
    }

    @Override
    public void send(JmsOutboundMessageDispatch original, AsyncResult request) throws ProviderException {
        NumberedSend envelope = new NumberedSend(original);
        AsyncResult tracked = envelope.isCompletionRequired() ? completionListeners.track(envelope, request) : request;
        sends.send(envelope, tracked, result -> super.send(envelope, result));
    }

    @Override
    public void onCompletedMessageSend(JmsOutboundMessageDispatch envelope) {
        unconfirmedSends.completed(envelope, null, () -> super.onCompletedMessageSend(envelope));
    }

    @Override
    public void onFailedMessageSend(JmsOutboundMessageDispatch envelope, ProviderException cause) {
        if (envelope instanceof NumberedSend send && send.transaction != null && Sends.isRefusal(cause)) {
            send.transaction.refused(send.getDestination(), cause);
        }
        // An exception listener would make a pool close the connection for all its users.
        unconfirmedSends.completed(
                envelope,
                cause,
                () -> super.onFailedMessageSend(
                        envelope, Sends.isRefusal(cause) ? cause : sends.unconfirmed(envelope, cause)));
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        super.onInboundMessage(Buffers.tracks(envelope.getConsumerInfo()) ? buffers.add(envelope) : envelope);
    }

    @Override
    public void acknowledge(JmsInboundMessageDispatch envelope, ACK_TYPE type, AsyncResult request)
            throws ProviderException {
        if (envelope instanceof Prefetched message) {
            try {
                checkClosed();
                onDemand.follow(message, type);
                acknowledgements.acknowledge(message, type);
            } finally {
                message.buffer.endHandover();
            }
            request.onSuccess();
        } else {
            Failures.complete(request, lifetime.await(Limit.NONE, result -> super.acknowledge(envelope, type, result)));
        }
    }

    @Override
    public void acknowledge(JmsSessionId session, ACK_TYPE type, AsyncResult request) throws ProviderException {
        assignments.settle(session, type == ACK_TYPE.ACCEPTED);
        buffers.of(session).forEach(ConsumerBuffer::forgetTaken);
        Failures.complete(
                request, unlessLost(session, lifetime, Limit.NONE, result -> super.acknowledge(session, type, result)));
    }

    /** Qpid JMS would redeliver from its own memory, without a pause or an end. */
    @Override
    public void recover(JmsSessionId session, AsyncResult request) throws ProviderException {
        checkClosed();
        assignments.settle(session, false);
        Buffers.reset(
                buffers.of(session).stream().filter(ConsumerBuffer::hasTaken).toList(),
                ACK_TYPE.MODIFIED_FAILED,
                () -> {});
        request.onSuccess();
    }

    @Override
    public void commit(JmsTransactionInfo transaction, JmsTransactionInfo next, AsyncResult request)
            throws ProviderException {
        Lifetime connection = buffers.connection;
        Set<JmsConsumerId> consumers = acknowledgements.ending(transaction.getSessionId());
        acknowledgements.begun(next);
        Limit limit = closes.limit(transaction.getSessionId());
        ProviderException failure = lifetime.await(limit, result -> super.commit(transaction, next, result));
        sends.transacted.ended(transaction.getSessionId());
        if (failure != null) {
            failure = outcomes.resolve(transaction, failure, limit);
        }
        if (failure != null) {
            Buffers.reset(buffers.of(transaction.getSessionId(), consumers), ACK_TYPE.RELEASED, () -> {});
        }
        forgetIfLost(next, connection);
        Failures.complete(request, failure);
        if (failure != null) {
            throw failure; // a failed connection has completed the request with its own error
        }
    }

    /** @param next null if the session is closing */
    @Override
    public void rollback(JmsTransactionInfo transaction, @Nullable JmsTransactionInfo next, AsyncResult request) {
        Buffers current = buffers;
        JmsSessionId session = transaction.getSessionId();
        Set<JmsConsumerId> consumers = acknowledgements.ending(session);
        sends.transacted.ended(session);
        if (next != null) {
            acknowledgements.begun(next);
        }
        Buffers.reset(current.of(session, consumers), ACK_TYPE.RELEASED, () -> {
            ProviderException failure = unlessLost(
                    session,
                    lifetime,
                    closes.limitOrFailOver(session),
                    result -> super.rollback(transaction, next, result));
            if (next != null) {
                forgetIfLost(next, current.connection);
            }
            Failures.complete(request, next == null ? failureOfClose(failure) : failure);
        });
    }

    /** A recovery skips a session that is ending a transaction. Without an ID for the next one, the session declares it itself. */
    private static void forgetIfLost(JmsTransactionInfo next, Lifetime connection) {
        if (connection.hasEnded()) {
            next.getId().setProviderHint(null);
        }
    }

    /** The physical connection has failed. */
    @Override
    public void onConnectionFailure(ProviderException cause) {
        buffers.connection.end(cause);
        super.onConnectionFailure(cause);
    }

    private void failOver() {
        if (online && !buffers.connection.hasEnded()) {
            onConnectionFailure(new ProviderIOException("NGrid has not answered in time for a close or stop"));
        }
    }

    void recoveryFailed(URI server, ProviderException cause) {
        buffers.connection.end(cause);
        dialer.failed(server.toString(), cause);
    }

    void opened(URI server) {
        dialer.opened(server);
        connected(server);
        if (lifetime.hasEnded()) {
            disconnected();
        }
    }

    /** Called when the provider has no open physical connection any more, possibly several times. */
    protected void disconnected() {}

    /** The first physical connection is open. An earlier attempt may have been abandoned too late to be interrupted. */
    void established() {
        buffers = new Buffers(closes);
        online = true;
    }

    /** The physical connection is closed, and another one follows. */
    void interrupted() {
        online = false;
        disconnected();
        buffers.connection.end(new ProviderIOException("The connection was lost"));
        buffers = new Buffers(closes);
        acknowledgements.connectionLost();
        unconfirmedSends.connectionLost();
    }

    void restored(Set<JmsResourceId> ids) {
        resources.loseAllExcept(ids);
        online = true; // before the consumers start, because their listeners may need more credit at once
    }

    /** Called when a physical connection is ready for the application. */
    protected void connected(URI server) {}

    Recovery recovery(Provider server, ProviderListener listener) {
        return new Recovery(
                server,
                buffers.connection,
                (link, refusal) -> {
                    if (!detach(link, refusal)) {
                        listener.onResourceClosed(link, refusal);
                    }
                },
                acknowledgements::begun);
    }

    /** No further physical connection follows. */
    void ended(ProviderException cause) {
        lifetime.end(cause);
        dialer.close();
        disconnected();
        buffers.connection.end(cause);
        unconfirmedSends.connectionLost();
    }

    @Override
    public void close() {
        ended(new ProviderClosedException("The connection is closed"));
        super.close();
    }
}
