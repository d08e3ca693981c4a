package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.service.ManagementService;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.gateway.Subscription;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.client.Receiver;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The management service relies on texts of the AMQP server, but neither bundle can import a constant of the other. */
class OperatorTextsTest extends LinksFixture {
    private static final Actor OPERATOR = new Actor("operator", Actor.Channel.JAVA);

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    @Test
    void holderNamesAConnectionThatCommandsAccept() throws Exception {
        queue().offer("held");
        assertThat(receiver().addCredit(1).receive(HANG, TimeUnit.MILLISECONDS)).isNotNull();
        NodeAdmin view = (NodeAdmin) cluster.node(1);
        try (ManagementService service = new ManagementService(view)) {
            service.addGateway(cluster.server(1), "");
            String id = await().until(() -> service.connections(OPERATOR).list("", name), all -> !all.isEmpty())
                    .get(0)
                    .id();

            assertThat(service.connections(OPERATOR).detail(id).links()).hasSize(1);
            assertThat(view.holders(cluster.node(1).id().value(), name, List.of(1L))
                            .values())
                    .singleElement()
                    .satisfies(holder -> assertThat(holder.consumer()).endsWith("connection " + id + ")"));
        }
    }

    @Test
    void causeOmitsTheClientEvenIfItsNoteIsTruncated() throws Exception {
        DistributedQueue<String> queue = queue();
        String start = "its AMQP client rejected it: bad ";
        List<String> descriptions = List.of(
                "no customer",
                "x".repeat(Delivery.MAX_REASON - start.length() - 30),
                "y".repeat(Delivery.MAX_REASON - start.length() - 5));
        Receiver receiver = receiver();
        for (String description : descriptions) {
            queue.offer("order");
            receiver.addCredit(1).receive(HANG, TimeUnit.MILLISECONDS).reject("bad", description);
        }
        await().until(() -> queue.deadLetters(0, 10).size() == descriptions.size());

        try (ManagementService service = new ManagementService((NodeAdmin) cluster.node(1))) {
            SearchOperations searches = service.searches(OPERATOR);
            String id =
                    searches.start(new Query(name, Set.of(), "", Set.of(), "")).id();
            searches.status(id, Timeouts.HANG);
            assertThat(searches.causes(id))
                    .map(Cause::cause)
                    .containsExactlyElementsOf(
                            descriptions.stream().map(start::concat).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"string", "ngrid.amqp"})
    void elementsShowTheTypesOfMessagesAndProperties(String codec) throws Exception {
        name += codec;
        cluster.node(1).createQueue(QueueSettings.of(name, codec));
        Session session = session();
        Message message = session.createTextMessage("x".repeat(300));
        message.setIntProperty("count", 7);
        message.setShortProperty("small", (short) 7);
        message.setStringProperty("text", "7".repeat(300));
        message.setBooleanProperty("urgent", true);
        producer(session).send(message);
        producer(session).send(session.createBytesMessage());
        cluster.proton(1)
                .openSender(name)
                .send(org.apache.qpid.protonj2.client.Message.create("plain"))
                .awaitAccepted();

        try (ManagementService service = new ManagementService((NodeAdmin) cluster.node(1))) {
            List<ElementView> elements = service.queues(OPERATOR)
                    .elements(name, ElementState.READY, 0, 9)
                    .elements();
            assertThat(elements)
                    .map(ElementView::messageType)
                    .containsExactly("TextMessage", "BytesMessage", "AMQP string");
            assertThat(elements.get(0).propertyTypes())
                    .isEqualTo(Map.of("count", "int", "small", "short", "text", "string", "urgent", "boolean"));
        }
    }

    @Test
    void destinationsShowTheNamesThatClientsUse() throws Exception {
        Session session = session("jms.clientID=shop%2F1");
        session.createConsumer(session.createQueue("orders/eu"));
        session.createDurableConsumer(session.createTopic("bk/news"), "all.of\nit");
        NodeAdmin view = (NodeAdmin) cluster.node(1);
        view.statusNow();

        try (ManagementService service = new ManagementService(view)) {
            assertThat(service.monitoring().queues())
                    .map(QueueSummary::displayName)
                    .contains("orders/eu", "orders/eu.dlq", "bk/news: all.of\\nit (client shop/1)");
            service.queues(OPERATOR).pause("orders_x2F_eu");
            assertThat(service.monitoring().findings())
                    .anyMatch(finding -> finding.name().equals("orders_x2F_eu")
                            && finding.summary().startsWith("Queue orders/eu is paused"));
            assertThat(service.json().write(service.monitoring().topics())).contains("\"displayName\":\"bk/news\"");
        }
        QueueSettings old = QueueSettings.of("bk_x2F_news.bk_client_1.all-0d7a44900b0b1628", "string")
                .with(DeliverySettings.UNSET.withTopic("bk_x2F_news").withFilter(HeaderFilter.selector("TRUE")));
        assertThat(new Subscription(old, 1, null).displayName()).isEqualTo("bk/news: all (client bk_client_1)");
    }

    @Test
    void changesReportWhatClientsHold() throws Exception {
        DistributedQueue<String> queue = queue();
        String target = queue(name + "-target", settings -> settings).name();
        queue.addAll(numbers(0, 7));
        receiver().addCredit(5);
        awaitInFlight(queue, 5);

        try (ManagementService service = new ManagementService((NodeAdmin) cluster.node(1))) {
            QueueOperations queues = service.queues(OPERATOR);
            assertThat(queues.pause(name).text()).startsWith("paused; consumers already hold 5 elements");
            assertThat(queues.deleteElement(name, 7).text()).isEqualTo("deleted");
            assertThat(queues.deleteElement(name, 1).text()).startsWith("deleted; consumers already hold 1 element");
            assertThat(queues.moveElement(name, 2, target).text()).contains("; consumers already hold 1 element");

            SearchOperations searches = service.searches(OPERATOR);
            String id = searches.start(new Query(name, Set.of(), "2", Set.of(SearchOperations.Field.CONTENT), ""))
                    .id();
            searches.status(id, Timeouts.HANG);
            searches.apply(id, SearchOperations.Action.MOVE, target, 1);
            assertThat(SearchFormat.result(SearchOperations.Action.MOVE, searches.status(id, Timeouts.HANG)))
                    .contains("Consumers already hold 1 element");
            assertThat(queues.purge(name).heldRemark()).startsWith("consumers already hold 2 elements");
        }
    }

    private Receiver receiver() throws Exception {
        return cluster.proton(1)
                .openReceiver(name, new ReceiverOptions().autoAccept(false).creditWindow(0));
    }
}
