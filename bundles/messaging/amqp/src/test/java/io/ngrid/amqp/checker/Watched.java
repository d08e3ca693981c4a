package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Disturbance.Call;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JMS object whose blocking calls pass through a {@link Disturber}, as do those of the objects that it creates. Thread-safe. */
final class Watched implements Reflection.Calls {
    private static final Set<Class<?>> TYPES =
            Set.of(Connection.class, Session.class, MessageProducer.class, MessageConsumer.class);

    final Object real;

    /** Set when another thread begins to close it. */
    volatile @Nullable CompletableFuture<?> closing;

    private final Disturber disturber;
    private final @Nullable Watched parent;

    private volatile @Nullable Long closeNanos;

    private Watched(Object real, @Nullable Watched parent, Disturber disturber) {
        this.real = real;
        this.parent = parent;
        this.disturber = disturber;
    }

    static ConnectionFactory factory(ConnectionFactory real, Disturber disturber) {
        return Reflection.proxy(ConnectionFactory.class, new Watched(real, null, disturber));
    }

    /** Whether another thread has closed an object or one of its parents. It waits for the end of that close. */
    static boolean isClosed(Object object) {
        return Reflection.callsOf(object) instanceof Watched watched && watched.awaitClose();
    }

    /** Messages are not wrapped, so this call needs their session. That of a pool is not watched. */
    static void acknowledge(Session session, Message message) throws JMSException {
        if (Reflection.callsOf(session) instanceof Watched watched) {
            watched.disturber.call(watched, Call.ACKNOWLEDGE, "acknowledge", () -> {
                message.acknowledge();
                return null;
            });
        } else {
            message.acknowledge();
        }
    }

    private Stream<Watched> withParents() {
        return Stream.iterate(this, Objects::nonNull, each -> each.parent);
    }

    Watched enclosing(Class<?> type) {
        return withParents()
                .filter(each -> type.isInstance(each.real))
                .findFirst()
                .orElseThrow();
    }

    boolean isClosing() {
        return withParents().anyMatch(each -> each.closing != null);
    }

    void closeBegins() {
        closeNanos = System.nanoTime();
    }

    /** Whether its close or that of a parent, by any thread, has begun at least this long ago. */
    boolean isClosingFor(Duration time) {
        return withParents()
                .anyMatch(each -> each.closeNanos != null && System.nanoTime() - each.closeNanos >= time.toNanos());
    }

    private boolean awaitClose() {
        var closes =
                withParents().map(each -> each.closing).filter(Objects::nonNull).toList();
        closes.forEach(CompletableFuture::join);
        return !closes.isEmpty();
    }

    @Override
    public @Nullable Object call(Method method, Object[] arguments) throws JMSException {
        Call call = Call.of(method.getName());
        if (call == Call.CLOSE && awaitClose()) {
            return null;
        } else if (call == Call.CLOSE) {
            closeBegins();
        }
        if (arguments.length == 1 && arguments[0] instanceof MessageListener listener) {
            arguments[0] = (MessageListener) message -> disturber.listen(this, () -> listener.onMessage(message));
        }
        Object result = disturber.call(this, call, method.getName(), () -> invoke(method, arguments));
        return TYPES.contains(method.getReturnType())
                ? Reflection.proxy(method.getReturnType(), new Watched(result, this, disturber))
                : result;
    }

    private Object invoke(Method method, Object[] arguments) throws JMSException {
        try {
            return Reflection.call(real, method, arguments);
        } catch (JMSException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(method + " has thrown an undeclared exception", e);
        }
    }
}
