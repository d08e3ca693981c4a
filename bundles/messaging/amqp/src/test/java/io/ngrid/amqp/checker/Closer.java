package io.ngrid.amqp.checker;

import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.checker.Disturbance.Action;
import io.ngrid.amqp.checker.Disturbance.Network;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Closes the objects of one process from other threads, and checks the rule for closes. A close that never ends shows as a standstill. */
final class Closer {
    private static final int SIBLINGS = 4;

    private final Program program;

    Closer(Program program) {
        this.program = program;
    }

    /** Runs a listener after the close has begun to wait. */
    void closeDuring(Runnable listener, Watched consumer, Disturbance due) {
        Thread thread = close(consumer, due);
        await().forever()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> thread.getState() != Thread.State.RUNNABLE);
        try {
            listener.run();
        } finally {
            if (!thread.isAlive() && due.action() != Action.CLOSE_SIBLINGS) {
                program.violated(9, due.action() + " has not waited for the listener");
            }
        }
    }

    /** Returns the closing thread immediately. */
    Thread close(Watched called, Disturbance due) {
        Watched target = switch (due.action()) {
            case CLOSE_LINK -> called;
            case CLOSE_SESSION -> called.enclosing(Session.class);
            default -> called.enclosing(Connection.class);
        };
        if (due.action() == Action.CLOSE_SIBLINGS) {
            return start(() -> closeSiblings((Connection) target.real));
        }
        CompletableFuture<?> closed = new CompletableFuture<>();
        target.closing = closed;
        target.closeBegins();
        return start(() -> {
            close((AutoCloseable) target.real, due.network());
            closed.complete(null);
        });
    }

    private void close(AutoCloseable object, Network network) {
        Runnable restore = program.proxy.isolate(network);
        try {
            object.close();
            program.run.history.log(program.name, "has closed it");
        } catch (Exception e) {
            program.survived(e);
        } finally {
            restore.run();
        }
    }

    private void closeSiblings(Connection connection) {
        List<Session> siblings = new ArrayList<>();
        try {
            while (siblings.size() < SIBLINGS) {
                Session sibling = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                sibling.createTextMessage(""); // a context opens its session at the first use
                siblings.add(sibling);
            }
        } catch (JMSException e) { // the application can close the connection meanwhile
            program.run.history.log(program.name, "cannot open a sibling: " + e);
        }
        siblings.forEach(sibling -> start(() -> close(sibling, Network.UP)));
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "checker-close");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
