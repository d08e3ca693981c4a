package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Schedule;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;

/** A schedule that all nodes declare in a file. Its occurrences stay in their queue until they are checked. */
record MinutelySchedule(Instant declared) {
    private static final String QUEUE = "ticks";

    static MinutelySchedule declare(List<ShopContainer> nodes) throws IOException {
        for (ShopContainer node : nodes) {
            node.karaf().edit("io.ngrid.queue-ticks.cfg", Map.of("name", QUEUE, "codec", "string"));
            node.karaf()
                    .edit(
                            "io.ngrid.schedule-minutely.cfg",
                            Map.of(
                                    "name",
                                    "minutely",
                                    "cron",
                                    "* * * * *",
                                    "zone",
                                    "UTC",
                                    "queue",
                                    QUEUE,
                                    "element",
                                    "tick"));
        }
        eventually().until(() -> nodes.get(0).run("ngrid:schedule-list").contains("minutely"));
        return new MinutelySchedule(Instant.now());
    }

    /** Receives the occurrences from an AMQP server, and expects exactly one for each minute until now. */
    void assertOfferedEachMinuteOnce(String address) throws JMSException {
        Instant last = Instant.now().truncatedTo(MINUTES);
        try (JMSContext jms = new JmsConnectionFactory(address).createContext("karaf", "karaf");
                JMSConsumer consumer = jms.createConsumer(jms.createQueue(QUEUE))) {
            Instant first = nextDue(consumer);
            assertThat(first).isBeforeOrEqualTo(declared.plus(1, MINUTES));
            for (Instant due = first.plus(1, MINUTES); !due.isAfter(last); due = due.plus(1, MINUTES)) {
                assertThat(nextDue(consumer)).isEqualTo(due);
            }
        }
    }

    private static Instant nextDue(JMSConsumer consumer) throws JMSException {
        Message occurrence = consumer.receive(Timeouts.HANG.toMillis());
        assertThat(occurrence).as("the next occurrence").isNotNull();
        return Instant.parse(occurrence.getStringProperty(Schedule.DUE_HEADER));
    }
}
