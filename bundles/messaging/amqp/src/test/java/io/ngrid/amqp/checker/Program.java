package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Client.Difference;
import io.ngrid.amqp.checker.History.Outcome;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.History.Violation;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.api.NoQuorumException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsOperationTimedOutException;

/** Imitates one process of the application, which has a proxy and a factory. It records the outcomes of sends and commits. */
final class Program {
    static final String PRODUCER = "p";

    final String name;
    final Run run;
    final Proxy proxy;
    final ConnectionFactory factory;

    /** Opens when the process crashes or is asked to stop. */
    final CountDownLatch ending = new CountDownLatch(1);

    private final ConnectionFactory real;
    private volatile boolean isDead;

    Program(String name, Run run, int node, Queue<Cut> cuts, Queue<Disturbance> disturbances) {
        this.name = name;
        this.run = run;
        this.proxy = new Proxy(name, run, node, cuts);
        this.real = run.plant.factory(run.client, proxy.addresses(), run.scenario);
        this.factory = Watched.factory(
                run.scenario.mishaps().contexts() ? Contexts.factory(real) : real, new Disturber(this, disturbances));
    }

    /** Frees the factory's pool, if any, and the ports. */
    void dispose() {
        try (proxy) {
            if (real instanceof AutoCloseable pool) {
                pool.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("Cannot close the factory of " + name, e);
        }
    }

    /** Its threads go on, but they reach no server, and what they are told does not count. */
    synchronized void kill() {
        isDead = true;
        proxy.kill();
        ending.countDown();
    }

    /** Waits for a kill in progress. Otherwise the acknowledgement of a message that a dead listener has ignored could still pass the proxy. */
    synchronized boolean isDead() {
        return isDead;
    }

    boolean isEnding() {
        return ending.getCount() == 0;
    }

    /** Sends a job, and again if an interrupt has prevented that. In a transaction, the caller sets the outcome later. */
    Send send(Session session, MessageProducer producer, Job job, boolean isForward) throws JMSException {
        boolean isTransacted = session.getTransacted();
        Send send = run.history.send(job, isForward);
        Message message = run.scenario.mishaps().isUnreadable(job)
                ? session.createObjectMessage(new UnreadableBody())
                : session.createTextMessage("job");
        message.setStringProperty(Label.PROPERTY, new Label(send.message, 0).text());
        message.setBooleanProperty(Queues.SELECTED, job.selected());
        if (job.group() != 0) {
            message.setStringProperty("JMSXGroupID", "g" + job.group());
        }
        run.history.log(name, isForward ? "forwards" : "sends " + job, List.of(send));
        try {
            producer.send(message, DeliveryMode.PERSISTENT, Message.DEFAULT_PRIORITY, job.ttlMillis());
        } catch (DisturbedException e) {
            send.outcome = (e.isOutcomeUnknown() || isDead) && !isTransacted ? Outcome.UNKNOWN : Outcome.REFUSED;
            if (!e.isInterrupt) {
                throw e;
            }
            return send.outcome == Outcome.UNKNOWN ? send : send(session, producer, job, isForward);
        } catch (JMSException e) {
            if (!isTransacted && !run.client.has(Difference.DOUBLED_SEND)) {
                violated("A send has failed although the cluster had a quorum: " + e, List.of(send));
            }
            throw e;
        }
        if (!isTransacted) {
            send.outcome = Outcome.DONE;
        }
        run.history.progress.incrementAndGet();
        return send;
    }

    /** @param messages those that the transaction has sent or received */
    Outcome commit(Session session, List<Send> messages) {
        run.history.log(name, "commits", messages);
        try {
            session.commit();
            run.history.log(name, "has committed", messages);
            return Outcome.DONE;
        } catch (JMSException e) {
            run.history.log(name, "cannot commit: " + e, messages);
            restartIfHung(e);
            return failed(e, messages);
        }
    }

    private Outcome failed(JMSException failure, List<Send> messages) {
        String text = String.valueOf(failure.getMessage());
        if (text.contains("amqp:precondition-failed")) {
            run.history.hasRefusedCommit = true;
        }
        if (text.contains("transaction.timeout")) { // which the application has caused, if only by being slow
            return Outcome.FAILED;
        } else if (text.contains("has waited in vain")) {
            run.history.blockedCommits.incrementAndGet();
            return Outcome.REFUSED;
        } else if (isDead || run.client.has(Difference.UNCERTAIN_COMMIT)) {
            return Outcome.UNKNOWN;
        } else if (failure instanceof TransactionRolledBackException) {
            return Outcome.REFUSED;
        } else if (failure instanceof DisturbedException disturbed) {
            if (disturbed.isOutcomeUnknown()) {
                return Outcome.UNKNOWN;
            } else if (!disturbed.isInterrupt || disturbed.original instanceof TransactionRolledBackException) {
                return Outcome.REFUSED;
            }
        }
        violated("A commit has not told its outcome although the cluster had a quorum: " + failure, messages);
        return Outcome.UNKNOWN;
    }

    private void violated(String text, List<Send> messages) {
        if (!isDead) {
            run.history.violations.add(new Violation(5, text, messages));
        }
    }

    void violated(int rule, String text) {
        if (!isDead) {
            run.history.violations.add(new Violation(rule, text));
        }
    }

    /** Notes an exception after which the application goes on. */
    void survived(Exception failure) {
        if (!isDead) {
            run.history.log(name, "ERROR " + failure);
            System.out.println(run.client + ", " + run.scenario.name() + ", " + name + " goes on after " + failure);
            if (!isAllowed(failure)) {
                failure.printStackTrace(System.out);
                run.history.violations.add(
                        new Violation(6, name + " has got an exception that no rule allows: " + failure));
            }
            restartIfHung(failure);
        }
    }

    private boolean isAllowed(Exception failure) {
        boolean hasGivenUp = run.client.has(Difference.LOCAL_SERVER)
                && run.history.isDisturbed()
                && Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(NoQuorumException.class::isInstance);
        // An open frame cannot be taken back, so an interrupted first use may end its connection.
        boolean isUnopened =
                String.valueOf(failure.getMessage()).contains("was not opened, because its thread was interrupted");
        return hasGivenUp
                || isUnopened
                || failure instanceof DisturbedException
                || run.client.has(Difference.HUNG_RECOVERY);
    }

    /** The producer needs no restart, because it replaces its connection after an exception. */
    private void restartIfHung(Exception failure) {
        if (failure instanceof JmsOperationTimedOutException
                && run.client.has(Difference.HUNG_RECOVERY)
                && !name.equals(PRODUCER)) {
            kill();
        }
    }
}
