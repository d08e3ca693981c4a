package io.ngrid.jms.backlog;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import org.apache.qpid.jms.message.JmsMessage;

/** Moves one queue. NGrid commits each batch before the old broker does, and the {@link Ledger} covers the time between. */
final class QueueMove {
    private static final int BATCH_MESSAGES = 100;

    /** Well below NGrid's limit for a transaction. A larger message has a transaction to itself. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final Duration IDLE = Duration.ofSeconds(3);

    private final String source;
    private final String target;
    private final Progress progress;
    private int possibleDuplicates;

    /** What to report if the current step fails. */
    private String problem = "";

    private String remedy = "";

    QueueMove(String source, String target) {
        this.source = source;
        this.target = target;
        progress = new Progress(source.equals(target) ? source : source + " -> " + target);
    }

    /** Prints the result, and returns whether it is complete. */
    boolean run(Connection broker, Connection ngrid) {
        boolean complete = true;
        step("A connection has failed", "Check both systems");
        try (Session from = broker.createSession(Session.SESSION_TRANSACTED);
                Session to = ngrid.createSession(Session.SESSION_TRANSACTED)) {
            move(from, to);
            progress.end(progress.isEmpty() ? "done: the old queue is empty, or has another name" : "done");
        } catch (JMSException | JMSRuntimeException e) {
            progress.end("INCOMPLETE");
            System.err.println("  " + problem + ": " + e.getMessage() + "\n  " + remedy
                    + ", and rerun the command. Until then, some messages may be in both systems.");
            complete = false;
        }
        if (possibleDuplicates > 0) {
            System.err.println(
                    "  Up to " + possibleDuplicates + " messages may be in " + target
                            + " twice, because they have no ID and an earlier run was interrupted. Check its consumers' results.");
        }
        return complete && possibleDuplicates == 0;
    }

    private void move(Session from, Session to) throws JMSException {
        step("NGrid cannot use the queue " + Ledger.QUEUE, "Check that NGRID_USER may create, send to and consume it");
        Ledger ledger = new Ledger(to, source);
        step("NGrid refuses the queue " + target, "Check its name and the permissions of NGRID_USER");
        MessageProducer producer = to.createProducer(to.createQueue(target));
        step("The old broker refuses the queue " + source, "Check its name and the permissions of BROKER_USER");
        try (MessageConsumer consumer = from.createConsumer(from.createQueue(source))) {
            for (int count; (count = forwardBatch(consumer, to, producer, ledger)) > 0; ) {
                commit(ledger);
                step("The old broker has not confirmed a batch", "Check the old broker");
                from.commit();
                progress.add(count);
                step("NGrid has not confirmed a record", "Check NGrid");
                ledger.acknowledged();
            }
        }
        step("The last check has failed", "Check both systems");
        ledger.finish();
        if (from.createBrowser(from.createQueue(source)).getEnumeration().hasMoreElements()) {
            step("The old queue is not empty", "Stop its producers and consumers");
            throw new JMSException("it has messages that it does not deliver to this command");
        }
    }

    /** Returns the number of messages received. */
    private int forwardBatch(MessageConsumer consumer, Session to, MessageProducer producer, Ledger ledger)
            throws JMSException {
        int count = 0;
        for (int bytes = 0; count < BATCH_MESSAGES && bytes < BATCH_BYTES; count++) {
            step("The old broker has not delivered a message", "Check the old broker");
            Message message = consumer.receive(IDLE.toMillis());
            if (message == null) {
                break;
            }
            String key = Ledger.key(message);
            String name = key.equals(Ledger.NO_ID) ? "a message without an ID" : message.getJMSMessageID();
            Forwarded copy = new Forwarded((JmsMessage) message, to);
            int size = copy.bytes();
            if (size > BATCH_BYTES && count > 0) {
                commit(ledger);
            }
            bytes += size;
            boolean known = ledger.add(key);
            if (!known || key.equals(Ledger.NO_ID)) {
                possibleDuplicates += known ? 1 : 0;
                step(
                        "NGrid has not accepted " + name + " of " + size + " bytes",
                        "Remove that message from the old queue, or correct the reason");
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
