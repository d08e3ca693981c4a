package io.ngrid.testkit.jms;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionListener;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.jspecify.annotations.Nullable;

/** A connection with a thread that repeats one step. Every exception that the application would see is recorded. */
final class FailoverClient {

    @FunctionalInterface
    interface Step {
        /** Returns whether it completed a unit of work. */
        boolean run() throws JMSException;
    }

    private final String name;
    private final JmsConnection connection;
    private final JmsHistory history;
    private final Duration pause;
    private final AtomicInteger progress = new AtomicInteger();
    private final AtomicInteger steps = new AtomicInteger();
    private final AtomicInteger failovers = new AtomicInteger();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private @Nullable Thread thread;

    FailoverClient(String name, JmsConnection connection, JmsHistory history, Duration pause) throws JMSException {
        this.pause = pause;
        this.name = name;
        this.connection = connection;
        this.history = history;
        connection.setExceptionListener(error -> history.error(name, error));
        connection.addConnectionListener(new Events());
    }

    String name() {
        return name;
    }

    JmsConnection connection() {
        return connection;
    }

    int progress() {
        return progress.get();
    }

    /** Unlike {@link #progress}, this includes the steps that found no work. */
    int steps() {
        return steps.get();
    }

    int failovers() {
        return failovers.get();
    }

    /** Whether the thread has ended, by an error or by {@link #stop}. */
    boolean hasEnded() {
        return thread != null && !thread.isAlive();
    }

    void repeat(Step step) throws JMSException {
        connection.start();
        thread = new Thread(() -> run(step), "jms-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Step step) {
        try {
            do {
                if (step.run()) {
                    progress.incrementAndGet();
                }
                steps.incrementAndGet();
            } while (!stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (JMSException | InterruptedException | RuntimeException e) {
            history.error(name, e);
        }
    }

    /** Waits for the end of the current step. */
    void stop() throws InterruptedException {
        stopping.countDown();
        if (thread != null) {
            thread.join(Timeouts.HANG.toMillis());
            if (thread.isAlive()) {
                throw new AssertionError(name + " is still in a call after " + Timeouts.HANG);
            }
        }
    }

    void close() {
        stopping.countDown();
        try {
            connection.close();
        } catch (JMSException e) {
            history.error(name, e);
        }
    }

    private final class Events implements JmsConnectionListener {
        @Override
        public void onConnectionRestored(URI node) {
            failovers.incrementAndGet();
        }

        @Override
        public void onSessionClosed(Session session, Throwable cause) {
            history.error(name, cause);
        }

        @Override
        public void onConsumerClosed(MessageConsumer consumer, Throwable cause) {
            history.error(name, cause);
        }

        @Override
        public void onProducerClosed(MessageProducer producer, Throwable cause) {
            history.error(name, cause);
        }

        @Override
        public void onConnectionFailure(Throwable cause) {
            history.error(name, cause);
        }

        @Override
        public void onConnectionEstablished(URI node) {}

        @Override
        public void onConnectionInterrupted(URI node) {}

        @Override
        public void onInboundMessage(JmsInboundMessageDispatch message) {}
    }
}
