package io.ngrid.jms.backlog;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.OptionalLong;
import org.apache.qpid.jms.message.JmsMessage;

/** Moves one queue. NGrid commits each batch before the old broker does, and the {@link Ledger} covers the time between. */
final class QueueMove {
    /** In ascending order of severity. */
    enum Outcome {
        DONE(0),
        NOT_VERIFIED(3),
        INCOMPLETE(1);

        final int exitStatus;

        Outcome(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        Outcome orWorse(Outcome other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private static final int BATCH_MESSAGES = 100;

    /** A busy broker can need several times {@link Source#IDLE} for a large message that it still counts. */
    private static final int MAX_IDLE_ROUNDS = 4;

    /** Well below NGrid's limit for a transaction. A larger message has a transaction to itself. */
    private static final int BATCH_BYTES = 1 << 20;

    /** With this prefix, a server refuses a target that could discard messages. */
    private static final String LOSSLESS = "ngrid.amqp.lossless.";

    private final Broker broker;
    private final Arguments arguments;
    private final String source;
    private final String target;
    private final Progress progress;
    private int possibleDuplicates;
    private Outcome outcome = Outcome.DONE;

    /** What to report if the current step fails. */
    private String problem = "";

    private String remedy = "";

    QueueMove(Broker broker, String source, String target, Arguments arguments) {
        this.broker = broker;
        this.arguments = arguments;
        this.source = source;
        this.target = target;
        progress = new Progress(source.equals(target) ? source : source + " -> " + target);
    }

    /** Prints the result, and returns it. */
    Outcome run(Connection old, Connection ngrid) {
        step("A connection has failed", "Check both systems");
        try {
            progress.end(move(old, ngrid));
        } catch (JMSException | RuntimeException | OutOfMemoryError e) {
            if (e instanceof DoubtfulMessageException) {
                step(
                        "A message stays in the old queue, because its copy might differ",
                        broker.orSaferForm("Move that message to another queue"));
            }
            progress.end("INCOMPLETE");
            Errors.print("  " + problem + ": " + (e instanceof JMSException ? e.getMessage() : e) + "\n  " + remedy
                    + ", and rerun the command. Until then, some messages may be in both systems.");
            outcome = Outcome.INCOMPLETE;
        }
        if (possibleDuplicates > 0) {
            System.err.println(
                    "  Up to " + possibleDuplicates + " messages may be in " + target
                            + " twice, because they have no ID and an earlier run was interrupted. Check its consumers' results.");
        }
        return possibleDuplicates > 0 ? Outcome.INCOMPLETE : outcome;
    }

    /** Returns the result for the queue's line. */
    private String move(Connection old, Connection ngrid) throws JMSException {
        try (Session from = old.createSession(true, Session.SESSION_TRANSACTED);
                Session to = ngrid.createSession(Session.SESSION_TRANSACTED)) {
            step(
                    "NGrid cannot use the queue " + Ledger.QUEUE,
                    "Check that NGRID_USER may create, send to and consume it");
            Ledger ledger = new Ledger(to, source);
            MessageProducer producer = openTarget(to);
            step("The old broker refuses the queue " + source, "Check its name and the permissions of BROKER_USER");
            try (Source queue = broker.open(old, from, source)) {
                OptionalLong count;
                int idleRounds = 0;
                do {
                    idleRounds = moveBatches(queue, to, producer, ledger) ? 1 : idleRounds + 1;
                    count = count(queue);
                } while (count.orElse(0) > 0 && idleRounds < MAX_IDLE_ROUNDS);
                step("The last check has failed", "Check both systems");
                ledger.finish();
                return verify(queue, count);
            }
        }
    }

    /** Moves messages until the old queue is idle, and returns whether there were any. */
    private boolean moveBatches(Source queue, Session to, MessageProducer producer, Ledger ledger) throws JMSException {
        boolean any = false;
        for (int count; (count = forwardBatch(queue, to, producer, ledger)) > 0; any = true) {
            commit(ledger);
            step("The old broker has not confirmed a batch", "Check the old broker");
            queue.commit();
            progress.add(count);
            step("NGrid has not confirmed a record", "Check NGrid");
            ledger.acknowledged();
        }
        return any;
    }

    private MessageProducer openTarget(Session to) throws JMSException {
        step("NGrid refuses the queue " + target, "Check its name, its settings and the permissions of NGRID_USER");
        return to.createProducer(to.createQueue(LOSSLESS + target));
    }

    private OptionalLong count(Source queue) throws JMSException {
        step("The last check has failed", broker.orSaferForm("Check the old broker's log"));
        // The count of Artemis becomes negative after a failed conversion.
        return queue.count().stream().filter(messages -> messages >= 0).findAny();
    }

    private String verify(Source queue, OptionalLong count) throws JMSException {
        if (count.isPresent() ? count.getAsLong() != 0 : queue.showsMessages()) {
            step(
                    "The old queue is not empty",
                    broker.orSaferForm("Stop its producers and consumers, and wait for scheduled messages"));
            throw new JMSException("it has " + (count.isPresent() ? count.getAsLong() + " " : "")
                    + "messages that it does not deliver to this command");
        } else if (count.isEmpty()) {
            outcome = Outcome.NOT_VERIFIED;
            return "not verified: the old broker's count is unavailable, so check in its console that the queue is empty";
        }
        return progress.isEmpty() ? "done: the old queue is empty, or has another name" : "done";
    }

    /** Returns the number of messages received. */
    private int forwardBatch(Source queue, Session to, MessageProducer producer, Ledger ledger) throws JMSException {
        int count = 0;
        for (int bytes = 0; count < BATCH_MESSAGES && bytes < BATCH_BYTES; count++) {
            step("The old broker has not delivered a message", broker.orSaferForm("Check its log"));
            Source.Received received = queue.receive(to);
            if (received == null) {
                break;
            }
            JmsMessage message = received.message();
            String key = Ledger.key(message);
            String name = key.equals(Ledger.NO_ID) ? "a message without an ID" : message.getJMSMessageID();
            if (received.damagedByAmqp() && ledger.isUnchecked(key)) {
                step(
                        "An interrupted run of release 1.6.0 cannot be resumed",
                        "Delete the messages from " + target + " that the old queue still has, run ngrid:queue-purge "
                                + Ledger.QUEUE);
                throw new JMSException("its copy of the compressed message " + name + " may be damaged");
            }
            Forwarded copy = new Forwarded(message, to, target);
            int size = copy.bytes();
            if (size > BATCH_BYTES && count > 0) {
                commit(ledger);
            }
            bytes += size;
            boolean known = ledger.add(key);
            if (known && !key.equals(Ledger.NO_ID) && !arguments.resume()) {
                // After a rehearsal, the copy may have been purged, and the original would be deleted without one.
                step(
                        "An earlier run has not finished",
                        "If its copies in " + target + " were kept or consumed, add " + Arguments.RESUME
                                + ". If they were discarded, as after a rehearsal, run ngrid:queue-purge --force "
                                + Ledger.QUEUE);
                throw new JMSException("it has copied " + name + ", which the old queue still has");
            }
            if (!known || key.equals(Ledger.NO_ID)) {
                possibleDuplicates += known ? 1 : 0;
                step(
                        "NGrid has not accepted " + name + " of " + size + " bytes",
                        "Correct that reason or move that message to another queue");
                copy.send(producer);
            }
        }
        return count;
    }

    private void commit(Ledger ledger) throws JMSException {
        step("NGrid has not confirmed a batch", "Correct that reason, such as the codec or capacity of " + target);
        ledger.commit();
    }

    private void step(String problem, String remedy) {
        this.problem = problem;
        this.remedy = remedy;
    }
}
