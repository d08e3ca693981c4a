package io.ngrid.management.status;

import static io.ngrid.testkit.FakeGateway.blockedProducer;
import static io.ngrid.testkit.FakeGateway.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientLink;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import io.ngrid.testkit.FakeGateway;
import io.ngrid.testkit.Views;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteConsumersTest {
    private static final String SERVER = "server [9]";
    private static final Latency HANDLING = new Latency(1, 2, 3, 4, 5);
    private static final ConsumerReport SHOP = Views.consumer("orders", "n", "shop [7]", 1, Latency.NONE);

    private final FakeGateway gateway = new FakeGateway();

    private List<ConsumerReport> complete(String bundle, ConsumerReport... measured) {
        return RemoteConsumers.complete("n", List.of(measured), List.of(new Gateways.Entry(gateway, bundle)));
    }

    @Test
    void clientsReplaceTheBundleOfTheirGatewayAndKeepItsMeasurements() {
        gateway.connect("b", consumer("orders"), consumer("orders"));
        gateway.connect("a", consumer("orders"), consumer("idle"));

        assertThat(complete(
                        SERVER,
                        SHOP,
                        Views.consumer("orders", "n", SERVER, 20, HANDLING),
                        Views.consumer("left", "n", SERVER, 30, HANDLING)))
                .containsExactlyInAnyOrder(
                        SHOP,
                        Views.remoteConsumers("orders", "n", "3 fake consumers: a, b", 20, HANDLING, 3),
                        Views.remoteConsumers("idle", "n", "1 fake consumer: a", -1, Latency.NONE, 1));
    }

    @Test
    void producersAndBrowsersAreNoConsumers() {
        gateway.connect(
                "a",
                blockedProducer("orders"),
                ClientLink.of(ClientLink.Role.BROWSER, "orders").withQueue("orders"));

        assertThat(complete(SERVER)).isEmpty();
    }

    @Test
    void plainJavaKeepsTheEntryOfTheApplication() {
        ConsumerReport application = Views.consumer("orders", "n", "", 1, HANDLING);

        assertThat(complete("", application)).containsExactly(application);
    }

    @Test
    void entryIsSmallWhateverTheClients() {
        for (int i = 0; i < 10_000; i++) {
            gateway.connect(i + "\n" + "\u001b".repeat(300), consumer("orders"));
        }

        assertThat(complete(SERVER)).singleElement().satisfies(entry -> {
            assertThat(entry.count()).isEqualTo(10_000);
            assertThat(entry.bundle())
                    .matches("10,?000 fake consumers: 0\\\\n[ -~]+ and others")
                    .hasSizeLessThan(200);
        });
    }

    @Test
    void failingGatewayDoesNotStopTheReport() {
        FakeGateway failing = new FakeGateway() {
            @Override
            public List<ClientConnection> connections() {
                throw new IllegalStateException("planted");
            }
        };

        assertThat(RemoteConsumers.complete("n", List.of(SHOP), List.of(new Gateways.Entry(failing, SERVER))))
                .containsExactly(SHOP);
    }
}
