package io.ngrid.jms.provider;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.Lock;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsContext;
import org.apache.qpid.jms.JmsLocalTransactionContext;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.amqp.AmqpFixedProducer;
import org.apache.qpid.jms.util.MessageQueue;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the private state of the sessions and links of Qpid JMS. Every artifact contains its own copy of that library, and this class
 * fails at its first use if an update has renamed one of them.
 */
final class QpidSessionAccess {
    private static final Field SESSIONS = field(JmsConnection.class, "sessions");
    private static final Field CONTEXT_SESSION = field(JmsContext.class, "session");
    private static final Field SESSION_INFO = field(JmsSession.class, "sessionInfo");
    private static final Field CONSUMERS = field(JmsSession.class, "consumers");
    private static final Field COMPLETIONS = field(JmsSession.class, "completionExcecutor");
    private static final Field LISTENER = field(JmsMessageConsumer.class, "messageListener");
    private static final Field MESSAGES = field(JmsMessageConsumer.class, "messageQueue");
    private static final Field DISPATCH_LOCK = field(JmsMessageConsumer.class, "dispatchLock");
    private static final Field PARTICIPANTS = field(JmsLocalTransactionContext.class, "participants");
    private static final Field BLOCKED = field(AmqpFixedProducer.class, "blocked");
    private static final Field SENT = field(AmqpFixedProducer.class, "sent");
    private static final Method CHECK_DELIVERY_THREAD = method(JmsSession.class, "checkIsDeliveryThread");
    private static final Method CHECK_COMPLETION_THREAD = method(JmsSession.class, "checkIsCompletionThread");
    private static final Method START_COMPLETIONS = method(JmsSession.class, "getCompletionExecutor");
    private static final Method RESUME_LISTENER = method(JmsMessageConsumer.class, "drainMessageQueueToListener");

    private QpidSessionAccess() {}

    static List<JmsSession> sessions(JmsConnection connection) {
        return map(SESSIONS, connection).values().stream()
                .map(JmsSession.class::cast)
                .toList();
    }

    /** Returns null until the context has needed a session. */
    static @Nullable JmsSession session(JMSContext context) {
        return (JmsSession) read(CONTEXT_SESSION, context);
    }

    static JmsSessionId id(JmsSession session) {
        return ((JmsSessionInfo) Objects.requireNonNull(read(SESSION_INFO, session))).getId();
    }

    static List<JmsMessageConsumer> consumers(JmsSession session) {
        return map(CONSUMERS, session).values().stream()
                .map(JmsMessageConsumer.class::cast)
                .toList();
    }

    /** Returns the executor of a session's completion listeners, or null if it has not needed one. */
    static @Nullable ExecutorService completions(JmsSession session) {
        return (ExecutorService) read(COMPLETIONS, session);
    }

    /** Like {@link #completions}, but creates the executor if necessary. */
    static ThreadPoolExecutor startCompletions(JmsSession session) {
        try {
            return (ThreadPoolExecutor) START_COMPLETIONS.invoke(session);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Removes the latest such task. That of a closed session stays, because its executor accepts no other outcomes. */
    static void removeTaskThatFailsAllSends(ThreadPoolExecutor completions) {
        completions.getQueue().stream()
                .filter(task -> task.getClass().getSimpleName().equals("FailOrCompleteAsyncCompletionsTask")
                        && !completions.isShutdown())
                .reduce((earlier, later) -> later)
                .ifPresent(completions::remove);
    }

    /** Whether a session's transaction has neither sent nor received a message. */
    static boolean hasEmptyTransaction(JmsSession session) {
        return session.getTransactionContext() instanceof JmsLocalTransactionContext transaction
                && map(PARTICIPANTS, transaction).isEmpty();
    }

    /** Whether an open consumer withholds its messages. Its connection reports a start before that ends. */
    static boolean isStopped(JmsConsumerInfo consumer) {
        return read(MESSAGES, consumer.getDispatcher()) instanceof MessageQueue messages
                && !messages.isRunning()
                && !messages.isClosed();
    }

    static @Nullable Object listener(JmsMessageConsumer consumer) {
        return read(LISTENER, consumer);
    }

    /**
     * Waits for a running listener call and its acknowledgement, even if that listener has removed itself. It then stops a consumer that has a
     * listener. Any other consumer can still receive.
     */
    static void awaitListener(JmsMessageConsumer consumer) {
        Lock dispatch = (Lock) Objects.requireNonNull(read(DISPATCH_LOCK, consumer));
        dispatch.lock();
        try {
            if (listener(consumer) != null) {
                consumer.stop();
            }
        } finally {
            dispatch.unlock();
        }
    }

    /** Returns the send of a message if it waits for credit. Call this on the I/O thread. */
    static @Nullable AsyncResult blockedSend(AmqpFixedProducer link, @Nullable Object messageId) {
        return (AsyncResult) map(BLOCKED, link).get(messageId);
    }

    /** Returns the send of a message if it waits for the server's answer. Call this on the I/O thread. */
    static @Nullable AsyncResult unansweredSend(AmqpFixedProducer link, @Nullable Object messageId) {
        return (AsyncResult) map(SENT, link).get(messageId);
    }

    /** Throws if the caller is a message listener or a completion listener of the session. */
    static void checkNotInListener(JmsSession session) throws JMSException {
        Closes.checkNotInServerSession(session);
        try {
            CHECK_DELIVERY_THREAD.invoke(session);
            CHECK_COMPLETION_THREAD.invoke(session);
        } catch (ReflectiveOperationException e) {
            throw JmsExceptionSupport.create(e);
        }
    }

    /** Whether the caller is a completion listener of the session. */
    static boolean isCompletionThread(JmsSession session) {
        try {
            CHECK_COMPLETION_THREAD.invoke(session);
            return false;
        } catch (InvocationTargetException refused) {
            return true;
        } catch (IllegalAccessException e) {
            throw unsupported(e);
        }
    }

    /** Schedules the delivery of all buffered messages to a consumer's listener. */
    static void resumeListener(JmsMessageConsumer consumer) {
        try {
            RESUME_LISTENER.invoke(consumer);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static Map<?, ?> map(Field field, Object owner) {
        return (Map<?, ?>) Objects.requireNonNull(read(field, owner));
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw unsupported(e);
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw unsupported(e);
        }
    }

    private static Method method(Class<?> type, String name) {
        try {
            Method method = type.getDeclaredMethod(name);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw unsupported(e);
        }
    }

    private static LinkageError unsupported(ReflectiveOperationException cause) {
        return new LinkageError("NGrid does not support this version of Qpid JMS", cause);
    }
}
