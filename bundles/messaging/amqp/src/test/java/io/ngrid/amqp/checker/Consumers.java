package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Scenario.Consuming;
import io.ngrid.amqp.checker.Scenario.Style;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/** Consumes in the style of a scenario until its process ends. It replaces an object only if another thread has closed it. */
final class Consumers {
    private static final long RECEIVE_MILLIS = 400;

    private interface Step {
        void run() throws JMSException;
    }

    private final Program program;
    private final Run run;
    private final Consuming consuming;

    Consumers(Program program) {
        this.program = program;
        this.run = program.run;
        this.consuming = run.scenario.consuming();
    }

    void run() {
        switch (consuming.style()) {
            case LISTENER, RECEIVE, CONSUMER_PER_MESSAGE -> repeat(this::shareConnection, () -> false);
            case CONNECTION_PER_MESSAGE -> connectPerMessage(program.factory);
            case POOLED -> {
                JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
                pool.setConnectionFactory(program.factory);
                connectPerMessage(pool);
                pool.stop();
            }
        }
    }

    private void shareConnection() throws JMSException {
        try (Connection connection = program.factory.createConnection()) {
            run.queues.identify(connection);
            List<Step> steps = new ArrayList<>();
            for (int number = 1; number <= consuming.sessions(); number++) {
                steps.add(new Worker(connection, program.name + "." + number));
            }
            connection.start();
            run.consumersStarted.countDown();
            repeatConcurrently(steps, () -> Watched.isClosed(connection));
        }
    }

    /** A session on a shared connection, and the step that its thread repeats. */
    private final class Worker implements Step {
        private final Connection connection;
        private final String name;
        private Session session;
        private Handler handler;
        private @Nullable MessageConsumer consumer;

        Worker(Connection connection, String name) throws JMSException {
            this.connection = connection;
            this.name = name;
            openSession();
        }

        private void openSession() throws JMSException {
            session = connection.createSession(consuming.mode().jms);
            handler = new Handler(name, program, session);
            openConsumer();
        }

        private void openConsumer() throws JMSException {
            if (consuming.style() != Style.CONSUMER_PER_MESSAGE) {
                consumer = run.queues.consumer(session);
            }
            if (consuming.style() == Style.LISTENER) {
                consumer.setMessageListener(handler::onMessage);
            }
        }

        @Override
        public void run() throws JMSException {
            boolean hasLostConsumer = consumer != null && Watched.isClosed(consumer);
            if (Watched.isClosed(session)) {
                openSession();
            } else if (hasLostConsumer) {
                handler.acknowledge();
                openConsumer();
            } else if (consumer == null) {
                receiveOnce(session, handler);
            } else if (consuming.style() == Style.LISTENER) {
                awaitEnd();
            } else {
                receive(consumer, handler);
            }
        }
    }

    private void connectPerMessage(ConnectionFactory factory) {
        List<Step> steps = new ArrayList<>();
        for (int number = 1; number <= consuming.sessions(); number++) {
            String name = program.name + "." + number;
            steps.add(() -> {
                try (Connection connection = factory.createConnection()) {
                    run.queues.identify(connection);
                    connection.start();
                    try (Session session = connection.createSession(consuming.mode().jms)) {
                        receiveOnce(session, new Handler(name, program, session));
                    }
                }
            });
        }
        run.consumersStarted.countDown();
        repeatConcurrently(steps, () -> false);
    }

    private void receiveOnce(Session session, Handler handler) throws JMSException {
        try (MessageConsumer consumer = run.queues.consumer(session)) {
            receive(consumer, handler);
        }
    }

    private void receive(MessageConsumer consumer, Handler handler) throws JMSException {
        Message message = consumer.receive(RECEIVE_MILLIS);
        if (consuming.closesEarly()) {
            consumer.close();
        }
        if (message == null) {
            handler.acknowledge();
        } else {
            handler.handle(message);
        }
    }

    private void awaitEnd() {
        try {
            var _ = program.ending.await(RECEIVE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException("The checker has ended", e);
        }
    }

    private void repeatConcurrently(List<Step> steps, BooleanSupplier isOver) {
        steps.stream()
                .map(step -> run.cluster.background(() -> repeat(step, isOver)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void repeat(Step step, BooleanSupplier isOver) {
        while (!program.isEnding() && !isOver.getAsBoolean()) {
            try {
                step.run();
            } catch (PlannedError e) {
                run.history.log(program.name, "gets the Error of a body from receive");
            } catch (JMSException e) {
                program.survived(e);
                // An application that tries again at once would only fill the history.
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RECEIVE_MILLIS));
            }
        }
    }
}
