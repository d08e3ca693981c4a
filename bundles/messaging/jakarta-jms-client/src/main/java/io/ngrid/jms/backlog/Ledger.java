package io.ngrid.jms.backlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the messages of one queue that NGrid has committed, and that the old broker may still have. Their keys are in a record: a
 * message in {@link #QUEUE} that each transaction replaces. A late commit of an earlier run fails, because it no longer holds its record.
 *
 * <p>An empty receive cannot prove that there is no record, because it may be leased or in a backoff. So the records of a queue form a
 * message group, and a run reads the group up to a record that it has sent itself.
 */
final class Ledger {
    static final String QUEUE = "ngrid.backlog";

    /** The key of every message without an ID. */
    static final String NO_ID = "-";

    /** The property with the number of a record's first keys that are {@link #unchecked}. Without it, all are. */
    private static final String UNCHECKED = "unchecked";

    /** Longer than a lease, a backoff and a failover together. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Session session;
    private final String group;
    private final MessageProducer producer;
    private final MessageConsumer consumer;

    /** Keys from earlier runs. They stay until they are seen, because no client can verify that the old queue holds nothing back. */
    private final List<String> inherited = new ArrayList<>();

    /** The keys whose copies release 1.6.0 has made, which did not check the old broker's conversion. */
    private final Set<String> unchecked = new HashSet<>();

    /** The keys of the old broker's open transaction. */
    private final List<String> batch = new ArrayList<>();

    /** The ID of this run's record, until it is received. */
    private @Nullable String latest;

    /** @param session the transacted session that also sends the messages */
    Ledger(Session session, String source) throws JMSException {
        this.session = session;
        group = digest(source);
        Queue queue = session.createQueue(QUEUE);
        producer = session.createProducer(queue);
        consumer = session.createConsumer(queue, "JMSXGroupID = '" + group + "'");
        // An earlier run can still commit a record after the first of these, but not after the second.
        commit();
        commit();
        receiveRecords();
    }

    /** The timestamp distinguishes the messages of producers that reuse IDs. */
    static String key(Message message) throws JMSException {
        String id = message.getJMSMessageID();
        return id == null ? NO_ID : digest(message.getJMSTimestamp() + id);
    }

    private static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    /** Adds a key to the batch, and returns whether an earlier run has committed it. */
    boolean add(String key) {
        batch.add(key);
        return inherited.remove(key);
    }

    /** Returns whether an earlier run has committed a copy without checking it. */
    boolean isUnchecked(String key) {
        return unchecked.contains(key);
    }

    /** Commits the session together with a new record. */
    void commit() throws JMSException {
        receiveRecords();
        List<String> keys = Stream.concat(inherited.stream(), batch.stream())
                .sorted(Comparator.comparing(key -> !isUnchecked(key)))
                .toList();
        Message record = session.createTextMessage(String.join("\n", keys));
        record.setLongProperty(
                UNCHECKED, keys.stream().filter(this::isUnchecked).count());
        record.setStringProperty("JMSXGroupID", group);
        producer.send(record);
        session.commit();
        latest = record.getJMSMessageID();
    }

    /** Forgets the batch, which the old broker has committed. */
    void acknowledged() throws JMSException {
        batch.clear();
        commit();
    }

    /** Removes the record, unless a later run may need it. */
    void finish() throws JMSException {
        if (inherited.isEmpty()) {
            receiveRecords();
            session.commit();
        }
    }

    private void receiveRecords() throws JMSException {
        while (latest != null) {
            Message record = consumer.receive(PATIENCE.toMillis());
            if (record == null) {
                throw new JMSException("The queue " + QUEUE + " has not delivered this run's record. "
                        + "It must not be paused, expire messages or have other consumers.");
            } else if (latest.equals(record.getJMSMessageID())) {
                latest = null;
            } else {
                List<String> keys = record.getBody(String.class).lines().toList();
                inherited.addAll(keys);
                long count = record.propertyExists(UNCHECKED) ? record.getLongProperty(UNCHECKED) : keys.size();
                keys.stream().limit(count).forEach(unchecked::add);
            }
        }
    }
}
