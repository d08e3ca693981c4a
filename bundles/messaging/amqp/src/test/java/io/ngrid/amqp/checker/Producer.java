package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.History.Outcome;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Sending;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;

/** Sends the jobs in their order. It sends a job again only if it has been told that it was not stored. */
final class Producer {
    private final Program program;
    private final Sending sending;
    private final List<Job> jobs;
    private int next;

    Producer(Program program) {
        this.program = program;
        this.sending = program.run.scenario.sending();
        this.jobs = program.run.scenario.jobs();
    }

    void run() {
        while (hasWork()) {
            try (Connection connection = program.factory.createConnection()) {
                Session session = connection.createSession(
                        sending.batch() == 0 ? Session.AUTO_ACKNOWLEDGE : Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(program.run.queues.source());
                do {
                    if (sending.batch() == 0) {
                        program.send(session, producer, jobs.get(next++), false);
                    } else {
                        sendBatch(session, producer);
                    }
                } while (hasWork() && !sending.connectionPerSend());
            } catch (JMSException e) {
                program.survived(e);
            }
        }
    }

    private boolean hasWork() {
        return next < jobs.size() && !program.isEnding();
    }

    private void sendBatch(Session session, MessageProducer producer) throws JMSException {
        List<Send> sends = new ArrayList<>();
        try {
            for (Job job : jobs.subList(next, Math.min(jobs.size(), next + sending.batch()))) {
                sends.add(program.send(session, producer, job, false));
            }
        } catch (JMSException e) {
            sends.forEach(send -> send.outcome = Outcome.FAILED); // the close of the connection rolls them back
            throw e;
        }
        Outcome outcome = program.commit(session, sends);
        sends.forEach(send -> send.outcome = outcome);
        if (outcome == Outcome.DONE || outcome == Outcome.UNKNOWN) {
            next += sends.size();
        }
    }
}
