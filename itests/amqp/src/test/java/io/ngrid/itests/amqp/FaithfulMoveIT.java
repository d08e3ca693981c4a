package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.ActiveMQSession;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ngrid-move-backlog} deletes a message only if NGrid delivers what the broker's own client would have. */
@Tag("jms")
class FaithfulMoveIT {
    private static final String ACTIVEMQ = "activemq";
    private static final String ARTEMIS = "artemis";

    /** The samples that Artemis removes from their queue as soon as an AMQP client requests them. */
    private static final List<String> REMOVED_BY_ARTEMIS = List.of("object-null", "stream-special", "stream-large");

    @TempDir
    static Path directory;

    private static Endpoints cluster;
    private static Map<String, OldBroker> brokers;

    private final String queue = OldBroker.GUARDED + UUID.randomUUID();

    @BeforeAll
    static void start() throws Exception {
        cluster = new Endpoints(directory);
        brokers = Map.of(
                ACTIVEMQ,
                OldBroker.activeMq(directory.resolve(ACTIVEMQ)),
                ARTEMIS,
                OldBroker.artemis(directory.resolve(ARTEMIS)));
    }

    @AfterAll
    static void stop() throws Exception {
        for (OldBroker broker : brokers.values()) {
            broker.close();
        }
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {ACTIVEMQ, ARTEMIS})
    void theOwnClientCopiesEveryKindOfMessage(String name) throws Exception {
        OldBroker broker = brokers.get(name);
        Samples.sendAll(broker.factory(), queue);
        Samples.sendAll(broker.compressing(), queue);
        List<String> originals = Samples.describe(broker.factory(), queue);

        assertThat(own(broker).run(0, queue)).contains(", done\n");
        assertThat(copies(queue)).hasSize(2 * Samples.all().size()).containsExactlyElementsOf(originals);
        assertThat(broker.sizes().of(queue)).isZero();
    }

    @Test
    void theClientOfActiveMq5CopiesEveryKindOfMessage() throws Exception {
        try (ActiveMq5 broker = new ActiveMq5(directory.resolve("activemq-5"))) {
            broker.samples("sendAll", false, queue);
            broker.samples("sendAll", true, queue);
            Object originals = broker.samples("describe", false, queue);

            assertThat(new Mover(broker.arguments(), ngridPort()).run(3, queue))
                    .contains("not verified")
                    .doesNotContain("done");
            assertThat(copies(queue)).hasSize(2 * Samples.all().size()).isEqualTo(originals);
            assertThat(broker.samples("describe", false, queue)).isEqualTo(List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"activemq, headers-unicode map-unicode object-decimal", "artemis, bytes-repetitive text-large"})
    void amqpLeavesADoubtfulMessageInItsQueue(String name, String samples) throws Exception {
        OldBroker broker = brokers.get(name);
        Map<String, List<String>> originals = new TreeMap<>();
        for (String sample : samples.split(" ", -1)) {
            String each = OldBroker.FRAGILE + queue + sample;
            Samples.send(broker.compressing(), each, "text-unicode", sample, "text-unicode");
            originals.put(each, Samples.describe(broker.factory(), each));
        }

        assertThat(amqp(broker).run(1, originals.keySet().toArray(String[]::new)))
                .contains("stays in the old queue", "--client")
                .doesNotContain("done");
        for (String each : originals.keySet()) {
            await().untilAsserted(() -> assertThat(Samples.describe(broker.factory(), each))
                    .hasSize(3)
                    .isEqualTo(originals.get(each)));
            assertThat(copies(each)).isEmpty();
        }
    }

    /** @param doubtful the samples that the broker does not convert faithfully */
    @ParameterizedTest
    @CsvSource({
        "activemq, false, plain|(map|headers)-unicode|stream-(special|large)",
        "activemq, true, plain|(map|headers)-unicode|stream-(special|large)|object-(decimal|large)",
        "artemis, false, none",
        "artemis, true, .*-(large|repetitive)"
    })
    void amqpCopiesEachKindOrLeavesItToTheOwnClient(String name, boolean compress, String doubtful) throws Exception {
        OldBroker broker = brokers.get(name);
        ConnectionFactory factory = compress ? broker.compressing() : broker.factory();
        Map<String, List<String>> left = new TreeMap<>();
        for (String sample : Samples.all().keySet()) {
            if (sample.matches(doubtful)) {
                Samples.send(factory, queue + sample, "text-unicode", sample, "text-unicode");
                left.put(queue + sample, Samples.describe(broker.factory(), queue + sample));
            } else if (!(name.equals(ARTEMIS) && REMOVED_BY_ARTEMIS.contains(sample))) {
                Samples.send(factory, queue, sample);
            }
        }
        List<String> originals = Samples.describe(broker.factory(), queue);

        assertThat(amqp(broker).run(0, queue)).contains(", done\n");
        assertThat(copies(queue)).containsExactlyElementsOf(originals);
        for (String each : left.keySet()) {
            assertThat(amqp(broker).run(1, each)).contains("INCOMPLETE", "--client");
            own(broker).run(0, each);
            assertThat(copies(each)).as(each).containsExactlyElementsOf(left.get(each));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ACTIVEMQ, ARTEMIS})
    void failedRunsUseUpNoMessage(String name) throws Exception {
        OldBroker broker = brokers.get(name);
        String fragile = OldBroker.FRAGILE + queue;
        cluster.node().createQueue(QueueSettings.of(queue, "string"));
        Samples.send(broker.factory(), fragile, "text-unicode", "map-values");
        List<String> originals = Samples.describe(broker.factory(), fragile);
        String[] attempts = Collections.nCopies(8, fragile + "=" + queue).toArray(String[]::new);

        assertThat(own(broker).run(1, attempts)).contains("cannot hold a map").doesNotContain("done");
        own(broker).run(0, fragile);
        assertThat(copies(fragile)).containsExactlyElementsOf(originals);
    }

    @Test
    void bothFormsLeaveABlobInItsQueue() throws Exception {
        OldBroker broker = brokers.get(ACTIVEMQ);
        try (Connection connection = broker.factory().createConnection()) {
            ActiveMQSession session = (ActiveMQSession) connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue(queue))
                    .send(session.createBlobMessage(
                            directory.resolve("scan").toUri().toURL()));
        }

        assertThat(own(broker).run(1, queue))
                .contains("is a BlobMessage", "Move that message to another queue")
                .doesNotContain("amqp://", "--client");
        assertThat(amqp(broker).run(1, queue)).contains("may be a BlobMessage", "--client");
        assertThat(broker.sizes().of(queue)).isOne();
    }

    @Test
    void leavesATextThatAmqpCannotHold() throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        Samples.send(broker.factory(), queue, List.of(session -> session.createTextMessage("\ud83d")));

        assertThat(own(broker).run(1, queue)).contains("half of a surrogate pair");
        amqp(broker).run(1, queue);
        assertThat(broker.sizes().of(queue)).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "activemq, released, own", "activemq, released, amqp", "activemq, amqp, own", "activemq, own, amqp",
                "activemq, own, own",
        "artemis, released, own", "artemis, released, amqp", "artemis, amqp, own", "artemis, own, amqp",
                "artemis, own, own"
    })
    void anyFormResumesAnInterruptedRun(String name, String first, String second) throws Exception {
        assertThat(interruptAndResume(brokers.get(name), first, second, 0)).contains(", done\n");
    }

    @Test
    void bothFormsAgreeOnTheIdsOfConvertedMessages() throws Exception {
        try (OldBroker broker = OldBroker.restrictedActiveMq(directory.resolve("converting"))) {
            interruptAndResume(broker, "amqp", "own", 3);
        }
    }

    @Test
    void theOwnClientUnwrapsTheMessagesOfAmqpClients() throws Exception {
        OldBroker broker = brokers.get(ACTIVEMQ);
        ConnectionFactory amqp = new JmsConnectionFactory("amqp://127.0.0.1:" + broker.amqpPort());
        Samples.sendAll(amqp, queue);
        List<String> originals = Samples.describe(amqp, queue);

        own(broker).run(0, queue);
        assertThat(copies(queue)).hasSize(Samples.all().size()).containsExactlyElementsOf(originals);
    }

    /** Returns the output of the second run. */
    private String interruptAndResume(OldBroker broker, String first, String second, int status) throws Exception {
        Map<String, Mover> forms = Map.of(
                "own",
                own(broker),
                "amqp",
                amqp(broker),
                "released",
                amqp(broker).released());
        Samples.send(broker.factory(), queue, "headers", "object-decimal");
        for (String ids : List.of("DEFAULT", "UUID", "UUID_STRING")) {
            String address = "amqp://127.0.0.1:" + broker.amqpPort() + "?jms.messageIDPolicy.messageIDType=" + ids;
            try (JMSContext context = new JmsConnectionFactory(address).createContext()) {
                Queue old = context.createQueue(queue);
                context.createProducer()
                        .send(old, "timed")
                        .setDisableMessageTimestamp(true)
                        .send(old, "untimed");
            }
        }
        killBetweenTheCommits(forms.get(first));
        List<String> copies = copies(queue);
        assertThat(broker.sizes().of(queue)).isEqualTo(8);

        String output = forms.get(second).run(status, queue, "--resume");
        assertThat(output).contains("moved 8 messages");
        assertThat(copies(queue)).containsExactlyElementsOf(copies).hasSize(8);
        return output;
    }

    @ParameterizedTest
    @CsvSource({"bytes-large, false", "bytes-large, true", "stream-large, false", "object-large, false"})
    void copiesNoPartOfALargeMessageWhoseConnectionFails(String sample, boolean compress) throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        Samples.send(compress ? broker.compressing() : broker.factory(), queue, sample);

        try (ShortRelay relay = new ShortRelay(broker.ownPort(), 150_000)) {
            List<String> arguments = List.of(
                    "--client", broker.client().toString(), "tcp://127.0.0.1:" + relay.port() + "?callTimeout=10000");
            assertThat(new Mover(arguments, ngridPort()).run(1, queue)).contains("has not delivered a message");
        }
        assertThat(copies(queue)).isEmpty();
        assertThat(broker.sizes().of(queue)).isOne();
    }

    @Test
    void refusesATargetThatWouldDiscardMessages() throws Exception {
        OldBroker broker = brokers.get(ACTIVEMQ);
        cluster.node()
                .createQueue(
                        QueueSettings.of(queue, "ngrid.amqp").withCapacity(1).withFullPolicy(FullPolicy.DROP_OLDEST));
        Samples.send(broker.factory(), queue, "text-empty", "text-empty");

        assertThat(amqp(broker).run(1, queue)).contains("Set its full.policy to reject");
        assertThat(broker.sizes().of(queue)).isEqualTo(2);
    }

    @Test
    void aRehearsalMakesNoMessageADuplicate() throws Exception {
        OldBroker broker = brokers.get(ACTIVEMQ);
        Samples.send(broker.factory(), queue, "plain");
        AmqpConfig config = AmqpConfig.builder()
                .port(0)
                .authenticator(Endpoints.LOGIN)
                .settings(Map.of("deduplicate.by.message.id", "true"))
                .build();
        try (AmqpServer server = AmqpServers.start(cluster.node(), config)) {
            killBetweenTheCommits(own(broker).to(server.port()));
            purge(queue);
            purge("ngrid.backlog");

            own(broker).to(server.port()).run(0, queue);
        }
        assertThat(copies(queue)).hasSize(1);
    }

    @Test
    void theCountRevealsAMessageThatBrowsersDoNotSee() throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        try (JMSContext context = broker.factory().createContext()) {
            context.createProducer()
                    .setDeliveryDelay(TimeUnit.DAYS.toMillis(1))
                    .send(context.createQueue(queue), "later");
        }
        for (Mover form : List.of(own(broker), amqp(broker))) {
            assertThat(form.run(1, queue)).contains("INCOMPLETE", "it has 1 messages");
        }
    }

    @Test
    void withoutACountOnlyABrowserChecksTheResult() throws Exception {
        try (OldBroker broker = OldBroker.restrictedActiveMq(directory.resolve("uncounted"));
                Connection other = broker.factory().createConnection()) {
            Samples.send(broker.factory(), "held", "headers-unicode");
            other.start();
            Session session = other.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            assertThat(session.createConsumer(session.createQueue("held")).receive(Timeouts.HANG.toMillis()))
                    .isNotNull();

            for (Mover form : List.of(own(broker), amqp(broker))) {
                Samples.send(broker.factory(), queue, "text-empty");
                assertThat(form.run(3, queue))
                        .contains("moved 1 messages", "not verified")
                        .doesNotContain("done");
                assertThat(form.run(1, "held", queue)).contains("The old queue is not empty", "not verified");
            }
            assertThat(broker.sizes().of("held")).isOne();
        }
    }

    @Test
    void explainsWrongArgumentsWithoutTheirPasswords() throws Exception {
        String closed = "://me:hunter2@127.0.0.1:" + Ports.free(1)[0] + "?jms.password=hunter2&password=hunter2";
        assertThat(new Mover(List.of("--client", "absent", "tcp" + closed), ngridPort()).run(2, queue))
                .contains("absent is not a readable directory");
        assertThat(new Mover(List.of("--client", "src", "tcp" + closed), ngridPort()).run(2, queue))
                .contains("src has no complete JMS client");
        assertThat(new Mover(List.of("tcp" + closed), ngridPort()).run(2, queue))
                .contains("after --client DIRECTORY");
        assertThat(new Mover(List.of("amqp" + closed + " x"), ngridPort()).run(2, queue))
                .doesNotContain("hunter2");
        for (OldBroker broker : brokers.values()) {
            assertThat(new Mover(List.of("--client", broker.client().toString(), "tcp" + closed), ngridPort())
                            .run(1, queue))
                    .contains("Cannot connect to the old broker")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void onlyAmqpNeedsThePermissionToManageArtemis() throws Exception {
        try (OldBroker broker = OldBroker.artemis(directory.resolve("restricted"), true)) {
            Samples.send(broker.factory(), queue, "stream-special");
            Samples.send(broker.compressing(), queue, "text-large");
            assertThat(amqp(broker).run(1, queue)).contains("moved 0 messages", "permission manage", "--client");
            assertThat(own(broker).run(0, queue)).contains("moved 2 messages", ", done\n");
        }
    }

    @ParameterizedTest
    @FieldSource("REMOVED_BY_ARTEMIS")
    void reportsThatArtemisHasMadeADeadLetterOfAMessage(String sample) throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        String guarded = OldBroker.GUARDED + queue;
        Samples.send(broker.factory(), guarded, sample);
        String original = Samples.describe(broker.factory(), guarded).get(0);

        assertThat(amqp(broker).run(1, guarded)).contains("Artemis has failed to convert a message", "--client");
        own(broker).run(0, "DLQ::DLQ." + guarded + "=" + queue);
        String body = original.substring(0, original.indexOf(", {"));
        assertThat(copies(queue)).singleElement().asString().startsWith(body);
    }

    @ParameterizedTest
    @FieldSource("REMOVED_BY_ARTEMIS")
    void amqpRequestsNothingThatArtemisMightDiscard(String sample) throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        String unguarded = OldBroker.FRAGILE + queue;
        Samples.send(broker.factory(), unguarded, sample);
        assertThat(amqp(broker).run(1, unguarded)).contains("no dead-letter address", "--client");
        assertThat(broker.sizes().of(unguarded)).isOne();
    }

    @Test
    void amqpDoesNotTrustADeadLetterAddressWithoutAQueue() throws Exception {
        OldBroker broker = brokers.get(ARTEMIS);
        String dangling = OldBroker.DANGLING + queue;
        Samples.send(broker.factory(), dangling, "stream-special");

        String output = amqp(broker).run(1, dangling);

        assertThat(broker.sizes().of(dangling)).isOne();
        assertThat(output).contains("no dead-letter address", "--client");
    }

    @Test
    void theLedgerOfARehearsalDeletesNoOriginal() throws Exception {
        OldBroker broker = brokers.get(ACTIVEMQ);
        Samples.send(broker.factory(), queue, "text-unicode");
        killBetweenTheCommits(own(broker));
        purge(queue);

        assertThat(own(broker).run(1, queue)).contains("--resume", "ngrid:queue-purge --force ngrid.backlog");

        assertThat(broker.sizes().of(queue)).isOne();
        purge("ngrid.backlog");
        own(broker).run(0, queue);
        assertThat(copies(queue)).hasSize(1);
    }

    /** Leaves the first batch in both systems. A run commits twice in NGrid before that batch. */
    private void killBetweenTheCommits(Mover mover) throws Exception {
        try (CommitCutter cutter = CommitCutter.ofAnswer(mover.ngridPort(), 3);
                Program program = mover.to(cutter.port()).start(queue);
                JMSContext context = ngrid(ngridPort()).createContext()) {
            program.awaitWhileRunning()
                    .until(() -> cutter.commits() >= 3
                            && context.createBrowser(context.createQueue(queue))
                                    .getEnumeration()
                                    .hasMoreElements());
        }
    }

    private static void purge(String queue) {
        cluster.node()
                .queue(QueueSettings.of(queue, "ngrid.amqp"), Codecs.bytes())
                .clear();
    }

    private static Mover own(OldBroker broker) {
        return new Mover(
                List.of("--client", broker.client().toString(), "tcp://127.0.0.1:" + broker.ownPort()), ngridPort());
    }

    private static Mover amqp(OldBroker broker) {
        return new Mover(List.of("amqp://127.0.0.1:" + broker.amqpPort()), ngridPort());
    }

    private static List<String> copies(String queue) throws JMSException {
        return Samples.describe(ngrid(ngridPort()), queue);
    }

    private static ConnectionFactory ngrid(int port) {
        return new JmsConnectionFactory(Endpoints.USER, Endpoints.PASSWORD, "amqp://127.0.0.1:" + port);
    }

    private static int ngridPort() {
        return URI.create(cluster.addresses().get(0)).getPort();
    }
}
