package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.DescribedType;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Rules of AMQP for links and transactions that JMS clients do not exercise. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtocolRulesTest {
    private static final int LINK = 0;
    private static final int COORDINATOR = 1;

    private AmqpCluster cluster;
    private RawClient client;
    private String name;
    private DistributedQueue<String> queue;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = AmqpCluster.start(directory, 1);
    }

    @BeforeEach
    void connect(TestInfo test) throws IOException {
        name = test.getTestMethod().orElseThrow().getName();
        cluster.node(1).createQueue(QueueSettings.of(name, "string").withCapacity(2));
        queue = cluster.node(1).queue(name, Codecs.string());
        client = new RawClient(cluster.port(1)).login().open();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aRefusedSettledMessageClosesItsLink() throws Exception {
        client.producer(LINK, name);
        client.transfer(client.delivery(LINK).setSettled(true), value(1));
        client.expectDetach(AmqpError.PRECONDITION_FAILED, "string");
    }

    @Test
    void aSenderThatDoesNotSupportRejectionsIsDetached() throws Exception {
        client.send(RawClient.attachFrame(LINK, name, Role.SENDER)
                .setSource(new Source().setOutcomes(Accepted.DESCRIPTOR_SYMBOL)));
        client.skipTo(Flow.class);
        client.transfer(client.delivery(LINK), value(1));
        client.expectDetach(AmqpError.PRECONDITION_FAILED, "string");
    }

    @Test
    void anIdleSenderToADeletedQueueIsDetached() throws Exception {
        client.producer(LINK, name);
        cluster.node(1).deleteQueue(name, true);
        client.expectDetach(AmqpError.NOT_FOUND, "was deleted");
    }

    @Test
    void aLinkIsOfferedTheCapabilitiesThatItDesires() throws Exception {
        Symbol delays = Symbol.valueOf("DELAYED_DELIVERY");
        client.send(RawClient.attachFrame(LINK, name, Role.SENDER)
                .setDesiredCapabilities(new Symbol[] {Symbol.valueOf("unknown"), delays}));
        assertThat(client.expect(Attach.class).getOfferedCapabilities()).containsExactly(delays);
    }

    @Test
    void theLookupOfASubscriptionReturnsItsFilters() throws Exception {
        try (Connection jms = cluster.jms(1, "jms.clientID=reader")) {
            var session = jms.createSession();
            session.createDurableConsumer(session.createTopic("news"), "europe", "region = 'eu'", true)
                    .close();
        }
        try (RawClient reader = new RawClient(cluster.port(1)).login()) {
            reader.send(
                    RawClient.openFrame().setContainerId("reader"),
                    RawClient.beginFrame(),
                    new Attach()
                            .setName("europe")
                            .setHandle(LINK)
                            .setRole(Role.RECEIVER)
                            .setTarget(new Target()));
            var filters = reader.skipTo(Attach.class).getSource().getFilter();

            assertThat(filters).containsOnlyKeys(Symbol.valueOf("jms-selector"), Symbol.valueOf("no-local"));
            assertThat(((DescribedType) filters.get(Symbol.valueOf("jms-selector"))).getDescribed())
                    .isEqualTo("region = 'eu'");
        }
    }

    @Test
    void commitsAndOtherMessagesOfASessionKeepTheirOrder() throws Exception {
        queue.addAll(List.of("a", "b"));
        client.producer(LINK, name);
        coordinate();
        Binary first = declare();
        Binary second = declare();

        client.transfer(client.delivery(LINK), value("c"));
        client.transfer(client.delivery(LINK).setState(new TransactionalState().setTxnId(first)), value("d"));
        discharge(first, false);
        client.transfer(client.delivery(LINK).setState(new TransactionalState().setTxnId(second)), value("e"));
        discharge(second, false);
        client.transfer(client.delivery(LINK), value("f"));
        client.skipTo(Disposition.class);

        List<String> taken = new ArrayList<>();
        while (taken.size() < 6) {
            taken.add(queue.poll(Timeouts.HANG.toMillis(), TimeUnit.MILLISECONDS));
        }
        assertThat(taken).containsExactly("a", "b", "c", "d", "e", "f");
    }

    @Test
    void aRollbackLeavesAnUnsettledDeliveryWithItsClient() throws Exception {
        Disposition accepted = acceptAndRollBack();

        Binary id = declare();
        client.send(accepted.setState(acceptedIn(id)));
        discharge(id, false);

        Disposition settled = client.skipTo(Disposition.class);
        assertThat(settled.getRole()).isEqualTo(Role.SENDER);
        assertThat(settled.getState()).isInstanceOf(Accepted.class);
        assertThat(queue).isEmpty();
        assertThat(queue.admin().list(ElementState.IN_FLIGHT, 0, 1).elements()).isEmpty();
    }

    @Test
    void aDeliveryThatIsSettledAfterItsRollbackReturns() throws Exception {
        client.send(acceptAndRollBack().setSettled(true));

        assertThat(queue.poll(Timeouts.HANG.toMillis(), TimeUnit.MILLISECONDS)).isEqualTo("a");
        client.ping();
    }

    private Disposition acceptAndRollBack() throws IOException {
        queue.add("a");
        client.send(RawClient.attachFrame(LINK, name, Role.RECEIVER), RawClient.flowFrame(LINK, 1));
        long delivery = client.skipTo(Transfer.class).getDeliveryId();
        coordinate();
        Binary id = declare();
        Disposition accepted =
                new Disposition().setRole(Role.RECEIVER).setFirst(delivery).setState(acceptedIn(id));
        client.send(accepted);
        discharge(id, true);
        assertThat(client.skipTo(Disposition.class).getRole())
                .as("only the discharge is answered")
                .isEqualTo(Role.RECEIVER);
        return accepted;
    }

    private void coordinate() throws IOException {
        client.send(
                RawClient.attachFrame(COORDINATOR, "coordinator", Role.SENDER).setTarget(new Coordinator()));
        client.skipTo(Flow.class);
    }

    private Binary declare() throws IOException {
        client.transfer(client.delivery(COORDINATOR), value(new Declare()));
        return ((Declared) client.skipTo(Disposition.class).getState()).getTxnId();
    }

    private void discharge(Binary id, boolean fail) throws IOException {
        client.transfer(
                client.delivery(COORDINATOR), value(new Discharge().setTxnId(id).setFail(fail)));
    }

    private static DeliveryState acceptedIn(Binary id) {
        return new TransactionalState().setTxnId(id).setOutcome(Accepted.getInstance());
    }

    private static byte[] value(Object body) {
        return RawClient.encode(new AmqpValue<>(body));
    }
}
