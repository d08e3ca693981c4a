package io.ngrid.amqp.checker;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.lang.reflect.Method;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs the checker's applications on the simplified API. A connection is a {@link JMSContext}, and each session is a sibling of it. */
final class Contexts {
    private Contexts() {}

    static ConnectionFactory factory(ConnectionFactory real) {
        return adapter(ConnectionFactory.class, (method, arguments) -> connection(real.createContext()));
    }

    private static Connection connection(JMSContext root) {
        Queue<JMSContext> open = new ConcurrentLinkedQueue<>();
        return adapter(Connection.class, (method, arguments) -> {
            if (method.getName().equals("createSession")) {
                JMSContext sibling = root.createContext((int) arguments[0]);
                sibling.setAutoStart(false);
                open.add(sibling);
                return session(sibling);
            } else if (method.getName().equals("close")) {
                try (root) {
                    closeAll(open);
                }
                closeAll(open); // another thread may have added one meanwhile
                return null;
            }
            return delegate(JMSContext.class, root, method, arguments);
        });
    }

    /** Continues after an exception. */
    private static void closeAll(Queue<JMSContext> contexts) {
        try (JMSContext first = contexts.poll()) {
            if (first != null) {
                closeAll(contexts);
            }
        }
    }

    private static Session session(JMSContext context) {
        return adapter(Session.class, (method, arguments) -> {
            if (method.getName().equals("createProducer")) {
                return producer(context.createProducer(), (Destination) arguments[0]);
            }
            Object result = delegate(JMSContext.class, context, method, arguments);
            return result instanceof JMSConsumer consumer ? consumer(consumer) : result;
        });
    }

    private static MessageConsumer consumer(JMSConsumer consumer) {
        return adapter(
                MessageConsumer.class, (method, arguments) -> delegate(JMSConsumer.class, consumer, method, arguments));
    }

    /** A {@link JMSProducer} has no {@code close}. */
    private static MessageProducer producer(JMSProducer producer, Destination destination) {
        return adapter(
                MessageProducer.class,
                (method, arguments) -> method.getName().equals("send")
                        ? producer.setTimeToLive((long) arguments[3]).send(destination, (Message) arguments[0])
                        : null);
    }

    private static Object delegate(Class<?> type, Object target, Method method, Object[] arguments) throws Throwable {
        return Reflection.call(target, type.getMethod(method.getName(), method.getParameterTypes()), arguments);
    }

    private static <T> T adapter(Class<T> type, Reflection.Calls calls) {
        return Reflection.proxy(type, (method, arguments) -> {
            try {
                return calls.call(method, arguments);
            } catch (TransactionRolledBackRuntimeException e) {
                throw new TransactionRolledBackException(e.getMessage(), e.getErrorCode()).initCause(e);
            } catch (InvalidClientIDRuntimeException e) {
                throw new InvalidClientIDException(e.getMessage(), e.getErrorCode()).initCause(e);
            } catch (JMSRuntimeException e) {
                throw new JMSException(e.toString(), e.getErrorCode()).initCause(e);
            }
        });
    }
}
