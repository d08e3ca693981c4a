package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Disturbance.Action;
import io.ngrid.amqp.checker.Disturbance.Call;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Applies the disturbances of one process to its calls, and checks the rule for interrupts. Thread-safe. */
final class Disturber {
    /** A call that sends no frame, such as a {@code receive}, is disturbed after this time. */
    private static final Duration WITHOUT_FRAME = Duration.ofMillis(50);

    /** The consumer whose listener the current thread runs. */
    private static final ThreadLocal<@Nullable Watched> IN_LISTENER = new ThreadLocal<>();

    interface Invocation {
        @Nullable
        Object run() throws JMSException;
    }

    private final Program program;
    private final History history;
    private final Closer closer;
    private final Queue<Disturbance> plan;
    private int matches;

    /** @param plan is consumed, so that the next process gets the rest */
    Disturber(Program program, Queue<Disturbance> plan) {
        this.program = program;
        this.history = program.run.history;
        this.closer = new Closer(program);
        this.plan = plan;
    }

    private synchronized @Nullable Disturbance due(@Nullable Call call, String method) {
        Disturbance next = plan.peek();
        if (next == null || next.at() != call || ++matches < next.number()) {
            return null;
        }
        matches = 0;
        history.log(program.name, next + ": " + method);
        return plan.remove();
    }

    void listen(Watched consumer, Runnable listener) {
        Disturbance due = due(Call.LISTENER, "onMessage");
        IN_LISTENER.set(consumer);
        try {
            if (due == null) {
                listener.run();
            } else {
                closer.closeDuring(listener, consumer, due);
            }
        } finally {
            IN_LISTENER.remove();
        }
    }

    @Nullable
    Object call(Watched target, @Nullable Call call, String method, Invocation invocation) throws JMSException {
        Disturbance due = due(call, method);
        try {
            if (due == null) {
                return invocation.run();
            }
            return due.action().interrupts() ? interrupt(due, method, invocation) : close(due, target, invocation);
        } catch (DisturbedException e) {
            throw e;
        } catch (JMSException e) {
            // A close affects a running listener only after its timeout.
            Watched consumer = IN_LISTENER.get();
            var timeout = Client.closeTimeout(program.run.scenario);
            boolean isExcused = consumer == null
                    ? target.isClosing()
                    : target.isClosingFor(timeout) || consumer.isClosingFor(timeout);
            if (isExcused && consumer != null) {
                mayAbortUnit();
            }
            throw isExcused ? new DisturbedException(e, false) : e;
        }
    }

    private @Nullable Object close(Disturbance due, Watched target, Invocation invocation) throws JMSException {
        mayAbortUnit();
        Trigger trigger = whileWaiting(new Trigger(() -> closer.close(target, due)));
        try {
            return invocation.run();
        } finally {
            trigger.fire(); // a call that has not waited leaves the close to the next one
        }
    }

    private @Nullable Object interrupt(Disturbance due, String method, Invocation invocation) throws JMSException {
        Trigger trigger = new Trigger(Thread.currentThread()::interrupt);
        boolean mustRefuse = due.action() == Action.INTERRUPT_BEFORE && due.at() == Call.SEND;
        if (due.action() == Action.INTERRUPT_BEFORE) {
            trigger.fire();
        } else {
            whileWaiting(trigger);
        }
        try {
            Object result = invocation.run();
            if (mustRefuse) {
                // Qpid JMS silently drops the sends of a doomed transaction. No other may ever be stored.
                throw new JMSException("The send of an interrupted thread has returned");
            }
            return result;
        } catch (JMSException e) {
            if (!trigger.disarm()) {
                throw e;
            }
            if (String.valueOf(e.getMessage()).contains("was not opened")) {
                throw e; // the connection has failed, so the call cannot be repeated
            }
            throwUnlessRepeatable(due.at(), new DisturbedException(e, true), mustRefuse);
        } finally {
            if (trigger.disarm() && !Thread.interrupted()) {
                program.violated(8, "The interrupt flag is cleared by " + method);
            }
        }
        // Anything that the failed call has left behind shows as a lost or stranded message.
        try {
            return invocation.run();
        } catch (JMSException e) {
            // An abandoned consumer holds its subscription until the server has answered.
            throw String.valueOf(e.getMessage()).contains("subscription is already active")
                    ? new DisturbedException(e, true)
                    : e;
        }
    }

    private void throwUnlessRepeatable(Call call, DisturbedException failure, boolean mustRefuse) throws JMSException {
        history.log(program.name, "is interrupted: " + failure.getMessage());
        if (mustRefuse && failure.isOutcomeUnknown()) {
            program.violated(8, "The send of an interrupted thread has an unknown outcome");
        }
        switch (call) {
            case CREATE, RECEIVE -> {}
            case SEND, COMMIT -> {
                mayAbortUnit();
                throw failure;
            }
            default -> throw failure.original;
        }
    }

    private void mayAbortUnit() {
        if (!program.name.equals(Program.PRODUCER)) {
            history.abortedUnits.incrementAndGet();
        }
    }

    /** When the proxy has a call's request, the call is waiting for the answer. */
    private Trigger whileWaiting(Trigger trigger) {
        program.proxy.beforeNextRequest(trigger::fire);
        var _ = Cluster.after(WITHOUT_FRAME).thenRun(trigger::fire);
        return trigger;
    }
}
