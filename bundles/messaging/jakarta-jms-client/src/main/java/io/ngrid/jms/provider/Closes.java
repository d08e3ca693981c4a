package io.ngrid.jms.provider;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the sessions, contexts and the connection of one provider. A close first lets running listeners finish, while their objects
 * still work. Meanwhile, every call of those objects waits for the server only for a limited time. Thread-safe.
 */
public final class Closes {
    private static final Logger LOG = LoggerFactory.getLogger(Closes.class);

    /** A failover ends within this time. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(15);

    /** The close of an object of Qpid JMS, or its return to a pool. */
    public interface Action {
        void run() throws JMSException;
    }

    /**
     * A close in progress.
     *
     * @param covers whether it affects the current thread's call for a session, or for none
     * @param isStop whether its sessions stay open
     * @param sessions the sessions in which no further listener call may start
     * @param consumers the consumers that must deliver no further message
     * @param timedOut whether one of its calls has timed out, after which only listeners wait again. Unlike
     *     {@code timedOutNanos}, it also applies to the other threads of the close
     */
    private record Close(
            Predicate<@Nullable JmsSessionId> covers,
            boolean isStop,
            Set<JmsSessionId> sessions,
            Set<JmsConsumerId> consumers,
            AtomicBoolean timedOut) {
        boolean ends(JmsConsumerInfo consumer) {
            return consumers.contains(consumer.getId())
                    || (consumer.isListener() && sessions.contains(consumer.getParentId()));
        }
    }

    private final List<Close> active = new CopyOnWriteArrayList<>();
    private final Consumer<JmsSessionId> finishDeliveries;
    private final Consumer<List<JmsSession>> finishSends;
    private final Runnable failOver;
    private final Assignments assignments;
    private final OnDemand onDemand;

    /** When a wait of each thread has last timed out. Its next calls do not wait again, so that timeouts do not add up. */
    private final Map<Thread, Long> timedOutNanos = Collections.synchronizedMap(new WeakHashMap<>());

    /** The consumer whose listener has started last in each session. A session forgets a consumer as soon as its close begins. */
    private final Map<JmsResourceId, JmsMessageConsumer> lastListeners = new ConcurrentHashMap<>();

    private volatile Duration timeout = MAX_TIMEOUT;

    /**
     * @param finishDeliveries see {@link Buffers#finishDeliveries}
     * @param finishSends see {@link CompletionListeners#closeSessions}
     */
    Closes(
            Consumer<JmsSessionId> finishDeliveries,
            Consumer<List<JmsSession>> finishSends,
            Runnable failOver,
            Assignments assignments,
            OnDemand onDemand) {
        this.assignments = assignments;
        this.onDemand = onDemand;
        this.finishDeliveries = finishDeliveries;
        this.finishSends = finishSends;
        this.failOver = failOver;
    }

    /** @param millis the option {@code jms.closeTimeout}, which is negative for none */
    void setTimeout(long millis) {
        timeout = millis < 0 || millis > MAX_TIMEOUT.toMillis() ? MAX_TIMEOUT : Duration.ofMillis(millis);
    }

    /** Closes a connection. It fails without an effect if one of its listeners is the caller. */
    public void close(JmsConnection connection, Action action) throws JMSException {
        checkNotInListener(connection);
        release(connection, () -> onOwnThread(QpidSessionAccess.sessions(connection), action));
    }

    /** Closes a session. It fails without an effect if one of its listeners is the caller. */
    public void close(JmsSession session) throws JMSException {
        QpidSessionAccess.checkNotInListener(session);
        try {
            release(session, () -> onOwnThread(List.of(session), session::close));
        } catch (jakarta.jms.IllegalStateException e) {
            if (!session.getConnection().isClosed()) { // otherwise another thread has completed this close
                throw e;
            }
        }
    }

    /** @param callers the threads that are within a method of the context, and may be creating its session */
    void close(JMSContext context, Set<Thread> callers, Action action) throws JMSException {
        JmsSession session = QpidSessionAccess.session(context);
        if (session != null) {
            QpidSessionAccess.checkNotInListener(session);
        }
        Action close = () -> onOwnThread(Stream.ofNullable(session).toList(), () -> {
            callers.add(Thread.currentThread());
            action.run();
        });
        run(
                List.of(),
                id -> callers.contains(Thread.currentThread()),
                session == null ? close : () -> release(session, close));
    }

    /** Throws if the caller is a listener of the connection, which could not wait for itself. */
    public static void checkNotInListener(JmsConnection connection) throws JMSException {
        for (JmsSession session : QpidSessionAccess.sessions(connection)) {
            QpidSessionAccess.checkNotInListener(session);
        }
    }

    /** Throws if the caller is the listener of a server session, and its message needs the given session. */
    public static void checkNotInServerSession(JmsSession session) throws JMSException {
        Assignment caller = Assignment.current();
        if (caller != null && caller.involves(QpidSessionAccess.id(session))) {
            throw new jakarta.jms.IllegalStateException(
                    "A message listener must not close its own session or connection");
        }
    }

    /** Runs an action that closes all consumers of a connection. */
    public void release(JmsConnection connection, Action action) throws JMSException {
        run(QpidSessionAccess.sessions(connection), id -> true, () -> {
            // A failed connection has no sessions left, but they may have held messages of another connection.
            assignments.matching(any -> true).forEach(assignment -> assignment.settle(false));
            action.run();
        });
    }

    /** Runs an action that closes all consumers of a session. */
    public void release(JmsSession session, Action action) throws JMSException {
        run(List.of(session), QpidSessionAccess.id(session)::equals, action);
    }

    /** Runs the stop of the connection. It waits for the listeners, and frameworks call it before a close. */
    public void stop(Action action) throws JMSException {
        Assignment caller = Assignment.current();
        if (caller != null && !assignments.matching(caller::equals).isEmpty()) {
            throw new jakarta.jms.IllegalStateException("A message listener must not stop its own connection");
        }
        Close stop = new Close(id -> ListenerWatch.isCallerListener(), true, Set.of(), Set.of(), new AtomicBoolean());
        active.add(stop);
        try {
            onDemand.beginStop();
            action.run();
            assignments.awaitListeners(assignment -> assignment.consumer.isStopped());
        } finally {
            onDemand.endStop();
            active.remove(stop);
        }
    }

    private void run(List<JmsSession> sessions, Predicate<@Nullable JmsSessionId> covers, Action action)
            throws JMSException {
        List<JmsSessionId> ids = sessions.stream().map(QpidSessionAccess::id).toList();
        Close close = new Close(covers, false, Set.copyOf(ids), ConcurrentHashMap.newKeySet(), new AtomicBoolean());
        active.add(close);
        try {
            consumers(sessions).forEach(QpidSessionAccess::awaitListener);
            assignments.awaitListeners(assignment -> ids.stream().anyMatch(assignment::involves));
            ids.forEach(id -> assignments.settle(id, false));
            // Consumers without a listener end only now, because a listener may have been waiting for a reply.
            consumers(sessions).forEach(consumer -> close.consumers().add(consumer.getConsumerId()));
            ids.forEach(finishDeliveries);
            // A listener that returns its own session to a pool is still running, so the next close must wait for it.
            Prefetched own = ListenerWatch.current();
            ids.stream()
                    .filter(id -> own == null || !id.equals(own.getConsumerId().getParentId()))
                    .forEach(this::forget);
            action.run();
        } finally {
            active.remove(close);
        }
    }

    private Stream<JmsMessageConsumer> consumers(List<JmsSession> sessions) {
        return sessions.stream()
                .flatMap(session -> Stream.concat(
                        QpidSessionAccess.consumers(session).stream(),
                        Stream.ofNullable(lastListeners.get(QpidSessionAccess.id(session)))));
    }

    void listenerStarts(JmsConsumerInfo consumer) {
        lastListeners.put(consumer.getParentId(), (JmsMessageConsumer) consumer.getDispatcher());
    }

    /** Implements {@link jakarta.jms.Session#run}. */
    void runAssignments(JmsSession session) {
        JmsSessionId id = QpidSessionAccess.id(session);
        List<Assignment> assigned = assignments.to(id);
        // A close that begins after this check finds all of them, and waits for their listeners.
        boolean isOpen = active.stream().noneMatch(close -> close.sessions().contains(id)) && !session.isClosed();
        assigned.forEach(isOpen ? Assignment::run : Assignment::cancel);
    }

    void forget(JmsResourceId closed) {
        lastListeners.remove(closed);
    }

    /** If a close of Qpid JMS is interrupted, it skips some of its steps, and clears the flag. */
    private void onOwnThread(List<JmsSession> closed, Action action) throws JMSException {
        finishSends.accept(closed);
        Throwable failure = start(action).join();
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        } else if (failure != null) {
            throw JmsExceptionSupport.create(failure);
        }
    }

    /** Starts a close that may have to wait for its caller, and logs its failure. */
    public static void inBackground(Action action) {
        var _ = start(action).thenAccept(failure -> {
            if (failure != null) {
                LOG.warn("A JMS session has failed to close. Close its connection to release its messages.", failure);
            }
        });
    }

    /** Runs a close on a new thread. The result is its failure, or null. */
    private static CompletableFuture<@Nullable Throwable> start(Action action) {
        CompletableFuture<@Nullable Throwable> outcome = new CompletableFuture<>();
        new Thread(
                        () -> {
                            try {
                                action.run();
                                outcome.complete(null);
                            } catch (Throwable e) {
                                outcome.complete(e);
                            }
                        },
                        "ngrid-jms-close")
                .start();
        return outcome;
    }

    /** Whether a consumer must skip its remaining messages. */
    boolean isClosing(JmsConsumerInfo consumer) {
        return (!active.isEmpty() && active.stream().anyMatch(close -> close.ends(consumer))) || consumer.isClosed();
    }

    /** Returns the limit of a call for a session, or for none. It applies only while a close waits for that call. */
    Limit limit(@Nullable JmsSessionId session) {
        return limitWhile(
                session,
                () -> ListenerWatch.isCallerClosing()
                        || covering(session).findAny().isPresent());
    }

    /**
     * Like {@link #limit}, for a drain, rollback or declaration. A session that stays open would be unusable without the answer, so
     * a failover ends such a request instead, and restores the session.
     */
    Limit limitOrFailOver(@Nullable JmsSessionId session) {
        Limit limit = limit(session);
        return interrupted -> {
            Limit.Reached reached = limit.check(interrupted);
            if (reached != null && covering(session).allMatch(Close::isStop)) {
                failOver.run();
                return null;
            }
            return reached;
        };
    }

    /**
     * Returns the limit of a wait for completion listeners. It applies only to a message listener for which a close or stop is
     * waiting, because that close may have been called by one of those completion listeners.
     */
    Limit limitOfCompletions() {
        return Limit.after(
                interrupted -> ListenerWatch.isCallerClosing()
                        || (ListenerWatch.isCallerListener() && active.stream().anyMatch(Close::isStop)),
                timeout,
                "a close is waiting for its caller");
    }

    /** Returns the limit of a request that is itself a close. */
    Limit limitOfClose(JmsResource resource) {
        return limitWhile(Resources.sessionOf(resource.getId()), () -> true);
    }

    private Stream<Close> covering(@Nullable JmsSessionId session) {
        return active.stream().filter(close -> close.covers().test(session));
    }

    private Limit limitWhile(@Nullable JmsSessionId session, BooleanSupplier isClosing) {
        String reason = "NGrid has not answered in time for a close";
        Limit full = Limit.after(interrupted -> isClosing.getAsBoolean(), timeout, reason);
        return interrupted -> {
            Limit.Reached reached = full.check(interrupted);
            if (reached != null) {
                timedOutNanos.put(Thread.currentThread(), System.nanoTime());
                covering(session).forEach(close -> close.timedOut().set(true));
                return reached;
            }
            Long earlier = timedOutNanos.get(Thread.currentThread());
            boolean hasJustTimedOut = earlier != null && System.nanoTime() - earlier < MAX_TIMEOUT.toNanos();
            hasJustTimedOut |= !ListenerWatch.isCallerListener()
                    && covering(session).anyMatch(close -> close.timedOut().get());
            return hasJustTimedOut && isClosing.getAsBoolean() ? new Limit.Reached(reason) : null;
        };
    }
}
