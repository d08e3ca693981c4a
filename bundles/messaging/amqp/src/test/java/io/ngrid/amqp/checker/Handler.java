package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.History.Handling;
import io.ngrid.amqp.checker.History.Outcome;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.Mishaps.Failure;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Does what the jobs of one session ask for, and acknowledges them or gives them back. Use it only on the session's thread. */
final class Handler {
    private final String name;
    private final Program program;
    private final Run run;
    private final Session session;
    private final Mode mode;

    private final List<Send> forwards = new ArrayList<>();
    private List<Handling> unit = new CopyOnWriteArrayList<>();
    private @Nullable MessageProducer forwarder;
    private @Nullable Message last;

    Handler(String name, Program program, Session session) throws JMSException {
        this.name = name;
        this.program = program;
        this.run = program.run;
        this.session = session;
        this.mode = run.scenario.consuming().mode();
        this.forwarder = run.scenario.target() == Target.NONE ? null : session.createProducer(run.queues.target());
    }

    void onMessage(Message message) {
        try {
            handle(message);
        } catch (JMSException e) {
            program.survived(e);
        }
    }

    void handle(Message message) throws JMSException {
        if (program.isDead() && !run.scenario.consuming().acknowledgesFirst()) {
            return;
        }
        Label label = Label.find(message.getStringProperty(Label.PROPERTY)).orElseThrow();
        Handling handling = run.history.handling(name, label, message.getJMSRedelivered(), unit);
        last = message;
        Job job = handling.transfer.send.job;
        long earlier = handling.transfer.send.handlings.indexOf(handling);
        work(job);
        if (earlier < job.crashes()) {
            run.history.log(name, "crashes", List.of(handling.transfer.send));
            program.kill();
        } else if (!isReadable(message) || earlier - job.crashes() < job.failures()) {
            handling.isCulprit = true;
            giveBack();
        } else if (!forward()) {
            giveBack();
        } else if (unit.size() >= run.scenario.consuming().batch()) {
            acknowledge();
        }
    }

    private static boolean isReadable(Message message) {
        try {
            return !(message instanceof ObjectMessage object) || object.getObject() != null;
        } catch (JMSException | PlannedError e) {
            return false;
        }
    }

    private void work(Job job) {
        try {
            if (run.scenario.sharing()) {
                run.awaitAllBusy(name);
            }
            if (job.workMillis() == Job.DURING_FAULT) {
                run.struck.await();
            }
            var _ = program.ending.await(job.workMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean forward() {
        try {
            if (forwarder != null) {
                // A listener must not wait for a close that waits for it.
                if (run.scenario.consuming().style() != Style.LISTENER && Watched.isClosed(forwarder)) {
                    forwarder = session.createProducer(run.queues.target());
                }
                forwards.add(program.send(session, forwarder, Job.PLAIN, true));
            }
            return true;
        } catch (JMSException e) {
            program.survived(e);
            return false;
        }
    }

    /** Acknowledges the messages so far, if any. */
    void acknowledge() throws JMSException {
        if (unit.isEmpty() || (program.isDead() && !run.scenario.consuming().acknowledgesFirst())) {
            return;
        }
        List<Send> messages = decide();
        Outcome outcome = Outcome.UNKNOWN;
        try {
            if (mode == Mode.TRANSACTED) {
                outcome = program.commit(session, messages);
            } else {
                run.history.log(name, "acknowledges", messages);
                if (mode == Mode.CLIENT) {
                    Watched.acknowledge(session, Objects.requireNonNull(last));
                }
                outcome = Outcome.DONE;
            }
        } finally {
            finish(outcome);
        }
    }

    private void giveBack() throws JMSException {
        run.history.log(name, "fails", decide());
        finish(Outcome.FAILED);
        if (mode == Mode.TRANSACTED) {
            session.rollback();
        } else if (mode == Mode.CLIENT) {
            session.recover();
        }
        boolean isListener = run.scenario.consuming().style() == Style.LISTENER;
        if (isListener && run.scenario.mishaps().failure() == Failure.LISTENER_ERROR) {
            throw new PlannedError();
        } else if (isListener && mode.isAutomatic()) {
            throw new IllegalStateException("The handler fails");
        }
    }

    private List<Send> decide() {
        long now = System.nanoTime();
        unit.forEach(handling -> handling.decided = now);
        return Stream.concat(unit.stream().map(handling -> handling.transfer.send), forwards.stream())
                .toList();
    }

    private void finish(Outcome outcome) {
        unit.forEach(handling -> handling.outcome = outcome);
        if (mode == Mode.TRANSACTED) {
            forwards.forEach(send -> send.outcome = outcome);
        }
        unit = new CopyOnWriteArrayList<>();
        forwards.clear();
        run.history.progress.incrementAndGet();
    }
}
