package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of docs/java/fair-queues.md on three nodes, against an HTTP server. */
@Timeout(180)
class TenantsExampleTest {
    private static final String BUSY = "busy";
    private static final String REFUSED = "tenant-7";
    private static final int BACKLOG = 100_000;
    private static final int ROUNDS = 6;
    private static final long RETRY_AFTER_SECONDS = 3;
    private static final List<String> OTHERS =
            IntStream.range(0, 20).mapToObj(number -> "tenant-" + number).toList();

    /** @param receipt orders the receives of all nodes, whose handlers can overtake each other */
    private record Grant(String tenant, long receipt) {}

    private record Call(String tenant, String request, int status, long nanos) {}

    private final List<Grant> grants = new CopyOnWriteArrayList<>();
    private final List<Call> received = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hasRefused = new AtomicBoolean();
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    TenantsExampleTest() throws IOException {
        partner.createContext("/", this::answer);
        partner.start();
    }

    @AfterEach
    void stopPartner() {
        partner.stop(0);
    }

    @Test
    @Tag("slow")
    void twentyTenantsKeepWithinOneRoundOfTheOneWithABacklog(@TempDir Path directory) {
        try (TestCluster nodes = new TestCluster(directory, 3, NGridNodes::start).start()) {
            DistributedQueue<String> calls = open(nodes.node(1));
            for (int offered = 0; offered < BACKLOG; offered += 5_000) {
                calls.offerAll(Collections.nCopies(5_000, "bulk"), request -> OfferOptions.NONE.withOrderingKey(BUSY));
            }
            List<QueueConsumer> workers = new ArrayList<>();
            try {
                nodes.all().forEach(node -> workers.add(work(open(node))));
                eventually().until(() -> !received.isEmpty());
                calls.admin().pause(); // or a tenant could run out of elements before its next one is offered
                for (int round = 0; round < ROUNDS; round++) {
                    for (String tenant : OTHERS) {
                        offer(calls, "request-" + round, tenant);
                    }
                }
                calls.admin().resume();
                eventually()
                        .until(() -> OTHERS.stream()
                                .allMatch(tenant -> callsOf(tenant, 200).size() == ROUNDS));
            } finally {
                workers.forEach(QueueConsumer::close);
            }
        }

        long firstOfAny = OTHERS.stream()
                .mapToLong(tenant -> receiptsOf(tenant).get(0))
                .min()
                .orElseThrow();
        for (String tenant : OTHERS) {
            long previous = firstOfAny;
            for (long receipt : tenant.equals(REFUSED) ? List.<Long>of() : receiptsOf(tenant)) {
                assertThat(busyGrantsBetween(previous, receipt)).as(tenant).isLessThanOrEqualTo(1);
                previous = receipt;
            }
        }
        assertThat(busyGrantsBetween(firstOfAny, Collections.max(receiptsOf(OTHERS.get(0)))))
                .as("the busy tenant keeps its share")
                .isGreaterThanOrEqualTo(ROUNDS - 3);
        Call refusal = callsOf(REFUSED, 429).get(0);
        assertThat(callsOf(REFUSED, 200))
                .filteredOn(call -> call.request().equals(refusal.request()))
                .singleElement()
                .matches(call -> call.nanos() - refusal.nanos() >= RETRY_AFTER_SECONDS * 1_000_000_000);
    }

    @Test
    void thePageShowsTheTestedCode() {
        String test = Manual.read("itests/operations/src/test/java/io/ngrid/architecture/TenantsExampleTest.java")
                .replace("recording(worker)", "worker");
        assertThat(Manual.matches(
                        Pattern.compile("(?ms)^```java\n(.*?)^```$"), Manual.read("docs/java/fair-queues.md")))
                .hasSize(3)
                .allSatisfy(block -> assertThat(test).containsIgnoringWhitespaces(block.group(1)));
    }

    private static DistributedQueue<String> open(NGridNode node) {
        DeliverySettings quotas = DeliverySettings.UNSET
                .withOption("order", "fair")
                .withOption("delivery.rate", "50/1s")
                .withOption("key.rate", "10/1s")
                .withOption("key.in.flight.max", "4");
        DistributedQueue<String> calls =
                node.queue(QueueSettings.of("calls", "string").with(quotas), Codecs.string());
        return calls;
    }

    private static void offer(DistributedQueue<String> calls, String request, String tenant) {
        calls.offer(request, OfferOptions.NONE.withOrderingKey(tenant));
    }

    private QueueConsumer work(DistributedQueue<String> calls) {
        DeliveryListener<String> worker = delivery -> {
            HttpResponse<Void> response = callPartner(delivery.orderingKey().orElseThrow(), delivery.element());
            if (response.statusCode() == 429) {
                String after = response.headers().firstValue("Retry-After").orElse("");
                boolean isSeconds = after.matches("[0-9]{1,7}"); // it can also be a date
                delivery.release(Duration.ofSeconds(isSeconds ? Long.parseLong(after) : 30));
            } else if (response.statusCode() >= 300) {
                throw new IOException("the partner answered " + response.statusCode());
            }
        };
        QueueConsumer consumer = calls.consume(ConsumerSettings.DEFAULT.withConcurrency(8), recording(worker));
        return consumer;
    }

    private DeliveryListener<String> recording(DeliveryListener<String> worker) {
        return delivery -> {
            grants.add(new Grant(
                    delivery.orderingKey().orElseThrow(), delivery.id().receipt()));
            worker.onDelivery(delivery);
        };
    }

    private HttpResponse<Void> callPartner(String tenant, String request) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + partner.getAddress().getPort() + "/" + tenant);
        return http.send(
                HttpRequest.newBuilder(address)
                        .POST(HttpRequest.BodyPublishers.ofString(request))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String tenant =
                    Objects.requireNonNull(exchange.getRequestURI().getPath()).substring(1);
            int status = tenant.equals(REFUSED) && hasRefused.compareAndSet(false, true) ? 429 : 200;
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            received.add(new Call(tenant, request, status, System.nanoTime()));
            exchange.getResponseHeaders().set("Retry-After", Long.toString(RETRY_AFTER_SECONDS));
            exchange.sendResponseHeaders(status, -1);
        }
    }

    private List<Call> callsOf(String tenant, int status) {
        return received.stream()
                .filter(call -> call.tenant().equals(tenant) && call.status() == status)
                .toList();
    }

    private List<Long> receiptsOf(String tenant) {
        return grants.stream()
                .filter(grant -> grant.tenant().equals(tenant))
                .map(Grant::receipt)
                .sorted()
                .toList();
    }

    private long busyGrantsBetween(long from, long to) {
        return receiptsOf(BUSY).stream()
                .filter(receipt -> receipt > from && receipt < to)
                .count();
    }
}
