package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of blocked, failing and held elements, on a real node. */
class ElementDiagnosisTest {
    private static NGridNode node;
    private static NodeAdmin view;
    private static ManagementService service;
    private static QueueOperations queues;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        view = (NodeAdmin) node;
        service = new ManagementService(view);
        queues = service.queues(new Actor("alice", Actor.Channel.HTTP));
    }

    @AfterAll
    static void stop() {
        service.close();
        node.close();
    }

    private static DistributedQueue<String> open(String name) {
        DistributedQueue<String> queue = node.queue(QueueSettings.of(name, "string"), Codecs.string());
        assertThat(queue.size()).isZero(); // creates it
        return queue;
    }

    @Test
    void blockedElementsNameTheirBlockerWhichShowsItsError() throws InterruptedException {
        DistributedQueue<String> queue = open("payments");
        for (int i = 0; i < 3; i++) {
            queues.offer("payments", "payment", Map.of("ordering.key", "account"));
        }
        queues.offer("payments", "reminder", Map.of("delay", "24h"));
        queue.receive(Timeouts.HANG, Duration.ofHours(1)).orElseThrow().nack(Duration.ofHours(1), "no such account");

        assertThat(queues.elementsIn("payments", ElementGroup.BLOCKED, 0, 10).elements())
                .extracting(ElementView::sequence, ElementView::blockedBy)
                .containsExactly(tuple(2L, 1L), tuple(3L, 1L));
        assertThat(queues.elementsIn("payments", ElementGroup.SCHEDULED, 0, 10).elements())
                .extracting(ElementView::sequence, ElementView::reason)
                .containsExactly(tuple(1L, "no such account"), tuple(4L, ""));
        assertThat(queues.elementsIn("payments", ElementGroup.DELAYED, 0, 10).elements())
                .hasSize(4);
        assertThat(queues.elementsIn("payments", ElementGroup.BLOCKED, 0, 1).next())
                .isEqualTo(3);
        assertThatThrownBy(() -> queues.deliverElement("payments", 3)).hasMessageContaining("waits for element 1,");

        NodeStatus.DeliveryView deliveries =
                view.statusNow().queue("payments").orElseThrow().deliveries();
        assertThat(deliveries.delayed()).isEqualTo(4);
        assertThat(deliveries.blocked()).isEqualTo(2);
        assertThat(deliveries.blocker())
                .isEqualTo(new NodeStatus.Blocker(1, 1, false, deliveries.oldestMillis()))
                .isEqualTo(deliveries.oldest());
    }

    @Test
    void anElementInFlightShowsForHowLongItHasBeenHeld() throws InterruptedException {
        DistributedQueue<String> queue = open("reports");
        queue.add("report");
        assertThat(queues.element("reports", 1).heldMillis()).isEqualTo(-1);
        Delivery<String> delivery =
                queue.receive(Timeouts.HANG, Duration.ofHours(1)).orElseThrow();
        assertThat(queues.element("reports", 1).heldMillis()).isNotNegative();
        delivery.ack();
    }

    @Test
    void offersReturnTheirSequenceAndTakeAnAttachment() {
        DistributedQueue<String> queue = open("offers");
        assertThat(queues.offer("offers", "a", Map.of()).sequence()).isEqualTo(1);
        assertThat(queues.offer("offers", "b", Map.of("attachment", "AQI=")).sequence())
                .isEqualTo(2);
        assertThat(queue.admin().get(2).orElseThrow().attachment()).hasValue(new byte[] {1, 2});
        assertThatThrownBy(() -> queues.offer("offers", "c", Map.of("attachment", "?")))
                .hasMessageContaining("Base64");
    }

    @Test
    void theStatusShowsACreationOrDeletionWhenItReturns() {
        assertThat(queues.create("brief", Map.of()).text()).isEqualTo("created");
        assertThat(view.status().queue("brief")).isPresent();
        assertThat(queues.create("brief", Map.of()).text()).isEqualTo("exists already");
        queues.delete("brief", false);
        assertThat(view.status().queue("brief")).isEmpty();
    }

    @Test
    void anUnknownNameGetsSuggestionsWithoutDeadLetterQueues() {
        open("orders");
        assertThatThrownBy(() -> queues.peek("ordres")).hasMessage("there is no queue ordres; did you mean orders?");
        assertThatThrownBy(() -> queues.peek("Order.dlq")).hasMessageEndingWith("did you mean orders.dlq?");
        assertThatThrownBy(() -> queues.peek("unrelated"))
                .hasMessageContainingAll("there are: ", "orders")
                .hasMessageNotContaining(".dlq");
    }
}
