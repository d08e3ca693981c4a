package io.ngrid.tracing;

import static io.ngrid.tracing.TracedNode.FOREIGN;
import static io.ngrid.tracing.TracedNode.FOREIGN_SPAN;
import static io.ngrid.tracing.TracedNode.count;
import static io.ngrid.tracing.TracedNode.error;
import static io.ngrid.tracing.TracedNode.headers;
import static io.ngrid.tracing.TracedNode.links;
import static io.ngrid.tracing.TracedNode.traceparent;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.testkit.Timeouts;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SendsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final OfferOptions NONE = OfferOptions.NONE;

    @RegisterExtension
    final TracedNode traced = new TracedNode();

    private final NGridNode node = traced.grid.node();
    private final DistributedQueue<String> orders = traced.queue("orders");

    @Test
    void everyKindOfOfferCarriesAChildOfTheCallersSpan() throws Exception {
        Map<String, Callable<?>> offers = new LinkedHashMap<>();
        offers.put("offer", () -> orders.offer("a"));
        offers.put("add", () -> orders.add("a"));
        offers.put("put", () -> {
            orders.put("a");
            return null;
        });
        offers.put("timed", () -> orders.offer("a", 1, SECONDS));
        offers.put("duration", () -> orders.offer("a", MINUTE));
        offers.put("options", () -> orders.offer("a", NONE));
        offers.put("timed options", () -> orders.offer("a", NONE, MINUTE));
        offers.put("delayed", () -> orders.offerDelayed("a", MINUTE));
        offers.put("async", () -> orders.offerAsync("a").get());
        offers.put("async options", () -> orders.offerAsync("a", NONE).get());
        offers.put(
                "async priority",
                () -> orders.offerAsync("a", NONE.withPriority(9)).get());
        offers.put("all", () -> orders.offerAll(List.of("a")));
        offers.put("addAll", () -> orders.addAll(List.of("a")));
        offers.put("all async", () -> orders.offerAllAsync(List.of("a")).get());
        offers.put("all with options", () -> orders.offerAll(List.of("a"), element -> NONE));
        offers.put("all with ID", () -> orders.offerAll(List.of("a"), new OperationId("p", 1)));
        offers.put("step", () -> node.atomically(List.of(orders.offering("a"))));
        offers.put("delayed step", () -> node.atomically(List.of(orders.offering("a", MINUTE))));
        offers.put(
                "step with ID", () -> node.atomically(new OperationId("p2", 1), List.of(orders.offering("a", NONE))));
        offers.put(
                "async step",
                () -> node.atomicallyAsync(List.of(orders.offering("a"))).get());

        for (Map.Entry<String, Callable<?>> offer : offers.entrySet()) {
            traced.exporter.reset();
            Span request = traced.request();
            try (Scope scope = request.makeCurrent()) {
                offer.getValue().call();
                assertThat(Span.current()).isSameAs(request);
            }
            if (offer.getKey().startsWith("delayed")) {
                traced.grid.advance(MINUTE.plusSeconds(1));
            }

            SpanData send = traced.span("send orders");
            assertThat(send.getParentSpanContext()).as(offer.getKey()).isEqualTo(request.getSpanContext());
            assertThat(error(send)).as(offer.getKey()).isNull();
            assertThat(headers(orders)).as(offer.getKey()).containsExactly(Map.of("traceparent", traceparent(send)));
            assertThat(orders.poll()).isEqualTo("a");
        }
    }

    @Test
    void aBatchHasOneSpanWithTheConventionalAttributes() {
        orders.offerAll(List.of("a", "b"));

        SpanData send = traced.span("send orders");
        assertThat(send.getKind()).isEqualTo(SpanKind.PRODUCER);
        assertThat(send.getAttributes().asMap())
                .isEqualTo(Attributes.builder()
                        .put("messaging.system", "ngrid")
                        .put("messaging.operation.name", "send")
                        .put("messaging.operation.type", "send")
                        .put("messaging.destination.name", "orders")
                        .put("messaging.batch.message_count", 2)
                        .build()
                        .asMap());
        assertThat(headers(orders)).hasSize(2).containsOnly(Map.of("traceparent", traceparent(send)));
    }

    @Test
    void anElementKeepsItsOtherOptions() throws Exception {
        orders.offer(
                "a",
                NONE.withHeader("region", "eu")
                        .withOrderingKey("alice")
                        .withPriority(7)
                        .withTimeToLive(MINUTE)
                        .withAttachment(new byte[] {1, 2}, Map.of("type", "pdf")));

        Delivery<String> delivery = orders.receive(MINUTE, MINUTE).orElseThrow();
        assertThat(delivery.element()).isEqualTo("a");
        assertThat(delivery.headers()).containsOnlyKeys("region", "type", "traceparent");
        assertThat(delivery.orderingKey()).contains("alice");
        assertThat(delivery.priority()).isEqualTo(7);
        assertThat(delivery.timeToLive()).contains(MINUTE);
        assertThat(delivery.attachment().orElseThrow()).containsExactly(1, 2);
    }

    @Test
    void anExistingContextIsKeptAndLinked() {
        OfferOptions own = NONE.withHeader("traceparent", FOREIGN);
        orders.offer("a", own);
        SpanData single = traced.span("send orders");
        traced.exporter.reset();
        orders.offerAll(List.of("own", "other"), element -> element.equals("own") ? own : NONE);
        SpanData batch = traced.span("send orders");

        assertThat(headers(orders))
                .containsExactly(own.headers(), own.headers(), Map.of("traceparent", traceparent(batch)));
        assertThat(single.getKind()).isEqualTo(SpanKind.CLIENT);
        assertThat(batch.getKind()).isEqualTo(SpanKind.PRODUCER);
        assertThat(List.of(single, batch))
                .allSatisfy(send -> assertThat(links(send)).containsExactly(FOREIGN_SPAN));
    }

    @Test
    void aStepHasASpanPerDestinationInTheTraceThatSubmitsIt() {
        DistributedQueue<String> invoices = traced.queue("invoices");
        DistributedMap<String, String> totals = traced.grid.map("totals", Codecs.string(), Codecs.string());
        List<AtomicPart> parts =
                List.of(orders.offering("a"), invoices.offering("b"), orders.offering("c"), totals.putting("k", "v"));
        node.atomically(List.of(totals.putting("k", "v")));
        assertThat(traced.exporter.getFinishedSpanItems()).isEmpty();

        Span request = traced.request();
        try (Scope scope = request.makeCurrent()) {
            node.atomically(parts);
        }

        assertThat(traced.exporter.getFinishedSpanItems())
                .hasSize(2)
                .allMatch(send -> send.getParentSpanContext().equals(request.getSpanContext()));
        assertThat(count(traced.span("send orders"))).isEqualTo(2);
        assertThat(headers(invoices)).containsExactly(Map.of("traceparent", traceparent(traced.span("send invoices"))));
    }

    @Test
    void duplicatesAreRecognizedAcrossTracesAndAreNoErrors() {
        OfferOptions keyed = NONE.withDeduplicationKey("k");
        orders.offer("a", keyed);
        assertThat(orders.offer("a", keyed).status()).isEqualTo(OfferResult.Status.DUPLICATE);
        orders.offerAll(List.of("b"), new OperationId("p", 1));
        assertThat(orders.offerAll(List.of("b"), new OperationId("p", 1))).isTrue();

        assertThat(orders).containsExactly("a", "b");
        assertThat(traced.spans("send orders")).hasSize(4).allMatch(send -> error(send) == null);
    }

    @Test
    void publicationsReachTheSameSubscriptionsAsWithoutTracing() throws Exception {
        DistributedTopic<String> events = traced.grid.topic("events", Codecs.string());
        DistributedQueue<String> all = events.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> europe = events.subscribe("europe", HeaderFilter.parse("region=eu"));
        DistributedQueue<String> large = events.subscribe("large", HeaderFilter.selector("amount > 100"));

        events.publish("plain");
        events.publishAsync("tea", NONE.withHeader("region", "eu")).get();
        node.atomically(List.of(events.publishing("coffee", NONE.withHeader("amount", "150"))));

        assertThat(europe).containsExactly("tea");
        assertThat(large).containsExactly("coffee");
        assertThat(headers(all).stream().map(headers -> headers.get("traceparent")))
                .hasSize(3)
                .isEqualTo(traced.spans("send events").stream()
                        .map(TracedNode::traceparent)
                        .toList());
    }

    @Test
    void aSendWithoutEffectIsAnError() throws Exception {
        DistributedQueue<String> small =
                traced.grid.queue(QueueSettings.of("small", "string").withCapacity(1), Codecs.string());
        DistributedMap<String, String> totals = traced.grid.map("totals", Codecs.string(), Codecs.string());
        small.add("a");
        traced.exporter.reset();

        assertThat(small.offer("b")).isFalse();
        assertThat(small.offerAsync("b", NONE).get().status()).isEqualTo(OfferResult.Status.FULL);
        small.offerAll(List.of("b"), element -> NONE);
        node.atomically(List.of(totals.expecting("k", 5), small.offering("b")));

        assertThat(traced.spans("send small"))
                .allMatch(send -> send.getStatus().getStatusCode() == StatusCode.ERROR)
                .extracting(TracedNode::error)
                .containsExactly("full", "full", "full", "changed");
    }

    @Test
    void anExceptionEndsTheSpan() {
        orders.add("a");
        traced.exporter.reset();

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> orders.put("b")).isInstanceOf(InterruptedException.class);
        assertThat(node.atomicallyAsync(List.of(new AtomicPart.Offer("absent", new byte[0], Duration.ZERO))))
                .failsWithin(Timeouts.HANG);

        assertThat(error(traced.span("send orders"))).isEqualTo(InterruptedException.class.getName());
        assertThat(traced.span("send absent").getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    }

    @Test
    void theNameOfATemporaryQueueIsNotInTheSpansName() {
        try (TemporaryQueue<String> replies = node.temporaryQueue(Codecs.string())) {
            replies.queue().add("a");

            assertThat(traced.span("send")
                            .getAttributes()
                            .get(AttributeKey.booleanKey("messaging.destination.temporary")))
                    .isTrue();
        }
    }

    @Test
    void aScheduleDoesNotContinueTheTraceThatDefinesIt() {
        try (Scope scope = traced.request().makeCurrent()) {
            var _ = node.schedule(Schedule.of("hourly", "0 * * * *", ZoneOffset.UTC), orders.offering("job"));
            traced.grid.advance(Duration.ofHours(3));
        }

        assertThat(headers(orders))
                .isNotEmpty()
                .allSatisfy(headers -> assertThat(headers).containsOnlyKeys(Schedule.DUE_HEADER, Schedule.NAME_HEADER));
        assertThat(traced.exporter.getFinishedSpanItems()).isEmpty();
    }
}
