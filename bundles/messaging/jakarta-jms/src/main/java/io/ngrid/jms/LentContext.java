package io.ngrid.jms;

import io.ngrid.jms.provider.ClosingProxy;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.JmsContext;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** A context of Qpid JMS on a {@link LentConnection}. That of PooledJMS lacks {@code acknowledge} and {@code receiveBody}. */
final class LentContext implements InvocationHandler {
    private final LentConnection lent;
    private final AtomicInteger sharers;

    private volatile JMSContext real;
    private volatile boolean closed;

    private LentContext(LentConnection lent, AtomicInteger sharers, int mode) {
        this.lent = lent;
        this.sharers = sharers;
        real = open(lent, mode);
        sharers.incrementAndGet();
    }

    /** Returns a context that closes the connection together with the last of the contexts that it has created. */
    static JMSContext on(LentConnection lent, int mode) {
        return new LentContext(lent, new AtomicInteger(), mode).proxy();
    }

    /** The parent is never closed, so closing the result closes only its session. */
    private static JMSContext open(LentConnection lent, int mode) {
        return ClosingProxy.of(new JmsContext(lent.real(), mode).createContext(mode), lent.provider());
    }

    private JMSContext proxy() {
        return (JMSContext)
                Proxy.newProxyInstance(LentContext.class.getClassLoader(), new Class<?>[] {JMSContext.class}, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (method.getDeclaringClass() == Object.class) {
            return name.equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
        }
        if (closed && !name.equals("close")) {
            throw new IllegalStateRuntimeException("The context is closed");
        }
        try {
            switch (name) {
                case "close" -> close();
                case "setClientID" -> identify((String) arguments[0]);
                case "getClientID" -> {
                    return lent.getClientID();
                }
                case "createContext" -> {
                    lent.markUsed();
                    return new LentContext(lent, sharers, (Integer) arguments[0]).proxy();
                }
                default -> {
                    return forward(method, arguments);
                }
            }
            return null;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } catch (JMSException e) {
            throw JmsExceptionSupport.createRuntimeException(e);
        }
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws ReflectiveOperationException {
        if (!method.getName().startsWith("get") && !method.getName().startsWith("set")) {
            lent.markUsed();
        }
        Object result = method.invoke(real, arguments);

        if (result instanceof TemporaryQueue queue) {
            lent.onTemporaryQueueCreate(queue);
        } else if (result instanceof TemporaryTopic topic) {
            lent.onTemporaryTopicCreate(topic);
        }
        return result;
    }

    /** The ID may need another real connection. */
    private void identify(String clientId) throws JMSException {
        lent.setClientID(clientId);
        JMSContext previous = real;
        JMSContext next = open(lent, previous.getSessionMode());
        next.setAutoStart(previous.getAutoStart());
        real = next;
    }

    private void close() {
        real.close();
        releaseConnection();
    }

    private synchronized void releaseConnection() {
        if (!closed) {
            closed = true;
            if (sharers.decrementAndGet() == 0) {
                try {
                    lent.close();
                } catch (JMSException e) {
                    throw JmsExceptionSupport.createRuntimeException(e);
                }
            }
        }
    }
}
