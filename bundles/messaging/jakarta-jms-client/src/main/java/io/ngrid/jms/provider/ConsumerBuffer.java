package io.ngrid.jms.provider;

import jakarta.jms.Session;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.amqp.AmqpEventSink;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.jms.provider.exceptions.ProviderExceptionSupport;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.Received;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * The unsettled messages of one consumer on one physical connection. Nothing here is repeated after a failover, because the
 * server then takes the messages back. Thread-safe. The methods that settle block for the connection's I/O thread, unless that would protect nothing.
 */
final class ConsumerBuffer {
    /** A {@code receiveBody} for the wrong type never ends its handover. */
    private static final Duration MAX_HANDOVER = Duration.ofSeconds(1);

    private final AmqpConsumer link;
    private final JmsConsumerInfo info;
    private final Lifetime connection;
    private final Closes closes;

    /** Complete, except from the decision to deliver a message until the consumer has reported it. */
    private volatile CompletableFuture<?> handover = CompletableFuture.completedFuture(null);

    /** Held while a listener's failure is handled. */
    private final Object failing = new Object();

    private volatile @Nullable AsyncResult stopping;

    /** Belongs to the I/O thread. */
    private @Nullable AsyncResult detaching;

    /** The message that a listener with automatic acknowledgement has not finished. */
    private volatile @Nullable Prefetched inListener;

    /** Whether the application has taken each message, in the order of their arrival. */
    private final Map<Prefetched, Boolean> unsettled = new LinkedHashMap<>();

    /** The number of messages that have arrived since the buffer was last empty. */
    private long burst;

    /** The acknowledgements that the I/O thread has not seen yet. One task and one write serve all of them. */
    private List<Runnable> pending = new ArrayList<>();

    ConsumerBuffer(AmqpConsumer link, Lifetime connection, Closes closes) {
        this.link = link;
        this.closes = closes;
        this.info = link.getResourceInfo();
        this.connection = connection;
        link.getEndpoint()
                .setContext(Proxy.newProxyInstance(
                        ConsumerBuffer.class.getClassLoader(),
                        new Class<?>[] {AmqpEventSink.class},
                        (proxy, method, arguments) -> onEvent(method, arguments)));
    }

    /** Passes an event to the link, and notices what Qpid JMS reports to nobody: a revocation, and the end of a deferred close. */
    private @Nullable Object onEvent(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(link, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            if (arguments != null
                    && arguments[arguments.length - 1] instanceof Delivery delivery
                    && delivery.getRemoteState() instanceof Released) {
                Prefetched message = delivery.attachments().get(Prefetched.class, Prefetched.class);
                if (message != null) {
                    message.revoke();
                }
            }
            if (detaching != null && !link.isAwaitingClose()) {
                detaching.onSuccess();
                detaching = null;
            }
        }
    }

    boolean isLost() {
        return connection.hasEnded();
    }

    JmsConsumerId id() {
        return info.getId();
    }

    /** Whether the session acknowledges each message by itself. */
    boolean isAutomatic() {
        int mode = info.getAcknowledgementMode();
        return mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE;
    }

    synchronized Prefetched add(JmsInboundMessageDispatch envelope) {
        Prefetched message = new Prefetched(envelope, this);
        burst = unsettled.isEmpty() ? 1 : burst + 1;
        unsettled.put(message, false);
        ((Delivery) envelope.getProviderHint()).attachments().set(Prefetched.class, Prefetched.class, message);
        return message;
    }

    synchronized boolean hasUntaken() {
        return unsettled.containsValue(false);
    }

    synchronized boolean hasTaken() {
        return unsettled.containsValue(true);
    }

    /** Forgets the messages that the session has settled together. */
    synchronized void forgetTaken() {
        unsettled.values().removeIf(taken -> taken);
    }

    /** Whether the consumer is closed, and its application has nothing left to acknowledge. */
    synchronized boolean isFinished() {

        if (info.isClosed()) {
            unsettled.values().removeIf(taken -> !taken); // the close releases them
        }
        return info.isClosed() && unsettled.isEmpty();
    }

    /** Notes that the application has a message. If it is going to acknowledge later, the server learns that it may need the next one. */
    void take(Prefetched message) {
        synchronized (this) {
            unsettled.replace(message, true);
        }
        if (isAutomatic()) {
            inListener = message;

            later(() -> link.acknowledge(message.original, ACK_TYPE.DELIVERED));
            return;
        }
        later(() -> {
            Received received = new Received();
            received.setSectionNumber(UnsignedInteger.ZERO);
            received.setSectionOffset(UnsignedLong.ZERO);
            ((Delivery) message.original.getProviderHint()).disposition(received);
            link.acknowledge(message.original, ACK_TYPE.DELIVERED);
        });
        if (message.getMessage().getFacade().isRedelivered()) {
            // This message may crash its consumers, so the report must be written before the application gets it.
            onIoThread(AsyncResult::onSuccess);
        }
    }

    /** Returns a message that a listener has left unfinished, and all after it. The result is false for any other message. */
    boolean listenerFailed(Prefetched message) {
        synchronized (failing) {
            boolean isUnfinished = message.equals(inListener);
            if (isUnfinished) {
                Buffers.reset(List.of(this), ACK_TYPE.MODIFIED_FAILED, () -> {});
            }
            return isUnfinished;
        }
    }

    /** Returns one of several taken messages as failed, together with the later ones of its group. */
    void failOne(Prefetched message) {
        synchronized (failing) {
            if (message.group() == null) {
                settle(message, ACK_TYPE.MODIFIED_FAILED);
                return;
            }
            stop();
            giveBack(message::isInGroupOf, ACK_TYPE.MODIFIED_FAILED);
            start();
        }
    }

    /** Qpid JMS neither acknowledges nor releases the message of a listener that throws an {@link Error}, and continues with the next. */
    void beforeDelivery() {
        Prefetched unfinished = inListener;
        if (unfinished != null) {
            listenerFailed(unfinished);
        }
    }

    /** Reports an {@link Error} of a listener that has just ended, because a close could overtake its {@link ListenerWatch}. */
    void afterLastListener() {
        synchronized (failing) {
            if (!Objects.equals(
                    inListener, ListenerWatch.current())) { // a listener may return its own session to a pool
                beforeDelivery();
            }
        }
    }

    boolean isClosing() {
        return closes.isClosing(info);
    }

    /** Returns whether the application may get a message. A close then waits until the consumer has reported it. */
    boolean beginHandover() {
        if (info.isListener()) {
            closes.listenerStarts(info);
        }
        handover = new CompletableFuture<>();
        return !isClosing();
    }

    void endHandover() {
        handover.complete(null);
    }

    void awaitHandover() {
        var _ = connection.await(Limit.after(MAX_HANDOVER), result -> {
            var _ = handover.thenRun(result::onSuccess);
        });
    }

    /** Returns false if the outcome has not reached the connection. */
    boolean settle(Prefetched message, ACK_TYPE outcome) {
        boolean endsLargeBurst;
        synchronized (this) {
            unsettled.remove(message);
            inListener = null;
            endsLargeBurst = unsettled.isEmpty() && burst > Math.max(2, info.getPrefetchSize() / 4);
        }
        if (endsLargeBurst && isAutomatic()) {
            onIoThread(this::restoreCredit);
        }
        if (outcome == ACK_TYPE.ACCEPTED && toleratesLostAcks()) {
            later(() -> link.acknowledge(message.original, outcome));
            return !isLost();
        }
        return acknowledge(message, outcome);
    }

    /** Qpid JMS leaves up to half of the credit unused, which would limit each receive of a server that is slower than its consumer. */
    private synchronized void restoreCredit(AsyncResult done) {
        int credit = link.getEndpoint().getCredit();
        int missing = info.getPrefetchSize() - credit - unsettled.size();
        if (credit > 0 && missing > 0 && !link.isStopping() && !info.isClosed()) {
            link.getEndpoint().flow(missing);
        }
        done.onSuccess();
    }

    /** Makes an unreadable message a dead letter whose reason names the refused class. */
    void reject(Prefetched message) {
        synchronized (this) {
            unsettled.remove(message);
        }
        onIoThread(result -> {
            link.acknowledge(message.original, ACK_TYPE.REJECTED);
            Rejected explained = new Rejected();
            explained.setError(new ErrorCondition(AmqpError.NOT_ALLOWED, message.refusal));
            ((Delivery) message.original.getProviderHint()).disposition(explained); // the frame is not written yet
            result.onSuccess();
        });
    }

    /** The messages of a temporary destination or a non-durable subscription end with the connection, so they cannot return after a crash. */
    private boolean toleratesLostAcks() {
        boolean endsWithConnection = !info.isShared()
                && !info.isDurable()
                && (info.getDestination().isTopic() || info.getDestination().isTemporary());
        return info.getAcknowledgementMode() == Session.DUPS_OK_ACKNOWLEDGE || (isAutomatic() && endsWithConnection);
    }

    /** Later requests of this connection run after it, because they use the same thread. */
    private void later(Runnable acknowledgement) {
        synchronized (this) {
            pending.add(acknowledgement);
            if (pending.size() > 1) {
                return;
            }
            try {
                provider().scheduleExecuteAndPump(this::acknowledgePending);
            } catch (RejectedExecutionException ended) {
                pending.clear(); // the server takes the messages back
            }
        }
    }

    private void acknowledgePending() {
        List<Runnable> due;
        synchronized (this) {
            due = pending;
            pending = new ArrayList<>();
        }
        if (!isLost()) {
            due.forEach(Runnable::run);
        }
    }

    private boolean acknowledge(Prefetched message, ACK_TYPE type) {
        return connection.await(Limit.NONE, result -> provider().acknowledge(message.original, type, result)) == null;
    }

    /** Waits until the server sends no further message. */
    void stop() {
        onIoThread(closes.limitOrFailOver(info.getParentId()), result -> {
            stopping = result;
            if (info.isClosed()) {
                result.onSuccess();
            } else {
                link.stop(result);
            }
        });
    }

    /** The close of a consumer replaces a pending stop with its own. */
    void closed() {
        AsyncResult replaced = stopping;
        if (replaced != null) {
            replaced.onSuccess();
        }
    }

    void start() {
        if (!info.isClosed()) {
            onIoThread(link::start);
        }
    }

    /** Blocks if the link has been detached, until the server has answered. */
    void awaitDetach() {
        onIoThread(closes.limitOrFailOver(info.getParentId()), result -> {
            if (link.isAwaitingClose()) {
                detaching = result;
            } else {
                result.onSuccess();
            }
        });
    }

    /** Returns the matching messages of a stopped consumer to the server. Those that the application has not taken are released. */
    void giveBack(Predicate<Prefetched> filter, ACK_TYPE ifTaken) {
        Map<Prefetched, Boolean> all;
        synchronized (this) {
            all = new LinkedHashMap<>(isFinished() ? Map.of() : unsettled);
            all.keySet().removeIf(filter.negate());
            unsettled.keySet().removeAll(all.keySet());
        }
        if (all.isEmpty()) {
            return;
        }
        all.keySet().forEach(Prefetched::withdraw);
        inListener = null;
        onIoThread(result -> {
            // Each acknowledgement would otherwise grant credit, and later messages would overtake the returning ones.
            synchronized (info) {
                int prefetch = replacePrefetch(info, 0);
                try {
                    all.forEach((message, taken) ->
                            link.acknowledge(message.original, taken ? ifTaken : ACK_TYPE.RELEASED));
                } finally {
                    info.setPrefetchSize(prefetch);
                }
            }
            result.onSuccess();
        });
    }

    /** Returns the former prefetch. The lock keeps {@link #giveBack} from undoing the change of another thread. */
    static int replacePrefetch(JmsConsumerInfo consumer, int prefetch) {
        synchronized (consumer) {
            int former = consumer.getPrefetchSize();
            consumer.setPrefetchSize(prefetch);
            return former;
        }
    }

    /** A failure is ignored, because it ends the link or the connection, and that is reported to the application. */
    private void onIoThread(Lifetime.Call call) {
        onIoThread(Limit.NONE, call);
    }

    private void onIoThread(Limit limit, Lifetime.Call call) {
        var _ = connection.await(
                limit,
                result -> provider().scheduleExecuteAndPump(() -> {
                    try {
                        call.start(result);
                    } catch (ProviderException | RuntimeException e) {
                        result.onFailure(ProviderExceptionSupport.createNonFatalOrPassthrough(e));
                    }
                }));
    }

    private AmqpProvider provider() {
        return link.getSession().getProvider();
    }
}
