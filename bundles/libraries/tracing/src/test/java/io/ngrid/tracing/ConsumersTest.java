package io.ngrid.tracing;

import static io.ngrid.tracing.TracedNode.count;
import static io.ngrid.tracing.TracedNode.error;
import static io.ngrid.tracing.TracedNode.links;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumersTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @RegisterExtension
    final TracedNode traced = new TracedNode();

    private final DistributedQueue<String> orders = traced.queue("orders");

    @Test
    void aTraceContinuesThroughAStepATopicAndARestart() {
        DistributedTopic<String> events = traced.grid.topic("events", Codecs.string());
        DistributedQueue<String> billing = events.subscribe("billing", HeaderFilter.ALL);
        orders.offerDelayed("tea", MINUTE);
        traced.grid.restart();

        DeliveryListener<String> forward = order -> order.ackWith(events.publishing("sold", OfferOptions.NONE));
        traced.grid.runUntilEmpty(orders, forward);
        List<SpanContext> current = new CopyOnWriteArrayList<>();
        traced.grid.runUntilEmpty(billing, event -> current.add(Span.current().getSpanContext()));

        List<SpanData> chain = List.of(
                traced.span("send orders"),
                traced.span("process orders"),
                traced.span("send events"),
                traced.span("process events.billing"));
        assertThat(traced.exporter.getFinishedSpanItems()).hasSameSizeAs(chain);
        for (int i = 1; i < chain.size(); i++) {
            assertThat(chain.get(i).getParentSpanId())
                    .isEqualTo(chain.get(i - 1).getSpanId());
            assertThat(chain.get(i).getTraceId()).isEqualTo(chain.get(0).getTraceId());
        }
        assertThat(current).containsExactly(chain.get(3).getSpanContext());
        assertThat(chain.get(1).getKind()).isEqualTo(SpanKind.CONSUMER);
        assertThat(links(chain.get(1))).containsExactly(chain.get(0).getSpanId());
    }

    @Test
    void addedPartsContinueTheTraceOfTheirHandler() {
        DistributedQueue<String> invoices = traced.queue("invoices");
        orders.offer("tea");

        DeliveryListener<String> forward = order -> order.addToAck(invoices.offering("sold"));
        traced.grid.runUntilEmpty(orders, ConsumerSettings.DEFAULT.withAutoPrefetch(), forward);
        traced.grid.runUntilEmpty(invoices, invoice -> {});

        SpanData send = traced.span("send invoices");
        assertThat(send.getParentSpanId())
                .isEqualTo(traced.span("process orders").getSpanId());
        assertThat(traced.span("process invoices").getParentSpanId()).isEqualTo(send.getSpanId());
    }

    @Test
    void aBatchHasOneSpanThatLinksToEachSend() {
        orders.offer("tea");
        orders.offer("coffee");
        List<SpanContext> current = new CopyOnWriteArrayList<>();

        BatchListener<String> listener = batch -> current.add(Span.current().getSpanContext());
        traced.grid.runUntilEmpty(orders, listener);

        SpanData batch = traced.span("process orders");
        assertThat(current).containsExactly(batch.getSpanContext());
        assertThat(batch.getParentSpanContext().isValid()).isFalse();
        assertThat(links(batch))
                .isEqualTo(traced.spans("send orders").stream()
                        .map(SpanData::getSpanId)
                        .toList());
        assertThat(traced.spans("receive orders")).isEmpty();
    }

    @Test
    void eachAttemptIsAChildOfTheSend() {
        orders.add("tea");

        DeliveryListener<String> failsOnce = order -> {
            if (order.attempt() == 1) {
                throw new IllegalStateException("no carrier");
            }
        };
        traced.grid.runUntilEmpty(orders, failsOnce);

        List<SpanData> attempts = traced.spans("process orders");
        assertThat(attempts).extracting(TracedNode::error).containsExactly(IllegalStateException.class.getName(), null);
        assertThat(attempts)
                .extracting(span ->
                        span.getAttributes().get(AttributeKey.longKey("messaging.ngrid.message.delivery_attempt")))
                .containsExactly(1L, 2L);
        assertThat(attempts)
                .extracting(SpanData::getParentSpanId)
                .containsOnly(traced.span("send orders").getSpanId());
        assertThat(attempts.get(0).getEvents()).extracting(EventData::getName).containsExactly("exception");
    }

    @Test
    void aRejectedElementIsAnError() {
        orders.add("tea");
        traced.grid.runUntilEmpty(orders, (DeliveryListener<String>) order -> order.reject("sold out"));

        assertThat(error(traced.span("process orders"))).isEqualTo("dead_letter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"receive", "poll", "pollAsync", "drainTo"})
    void anUndecodableElementIsAnErrorInItsTrace(String call) throws Exception {
        orders.add("tea");
        Codec<String> broken = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String element) {
                return new byte[0];
            }

            @Override
            public String decode(byte[] bytes) {
                throw new CodecException("the class is missing");
            }
        };
        DistributedQueue<String> queue = traced.grid.node().queue("orders", broken);
        switch (call) {
            case "receive" -> assertThat(queue.receive(Duration.ZERO, MINUTE)).isEmpty();
            case "poll" -> assertThatThrownBy(queue::poll).isInstanceOf(CodecException.class);
            case "pollAsync" -> assertThatThrownBy(queue.pollAsync()::get).hasCauseInstanceOf(CodecException.class);
            default ->
                assertThatThrownBy(() -> queue.drainTo(new ArrayList<>())).isInstanceOf(CodecException.class);
        }

        SpanData span = traced.span("process orders");
        assertThat(error(span)).isEqualTo(CodecException.class.getName());
        assertThat(span.getParentSpanId()).isEqualTo(traced.span("send orders").getSpanId());
    }

    @Test
    void anInterruptedHandlerIsAnError() {
        orders.add("tea");
        ConsumerSettings once =
                ConsumerSettings.DEFAULT.withLease(ConsumerSettings.MIN_LEASE).withHandlingMax(Duration.ofSeconds(1));

        try (QueueConsumer consumer = orders.consume(once, order -> new CountDownLatch(1).await())) {
            assertThat(error(traced.span("process orders"))).isEqualTo("timeout");
        }
    }

    @Test
    @SuppressWarnings("MustBeClosedChecker") // The handler leaks a scope on purpose.
    void anElementWithoutAValidContextStartsATrace() {
        orders.add("first");
        orders.offer("second", OfferOptions.NONE.withHeader("traceparent", "malformed"));

        traced.grid.runUntilEmpty(orders, order -> traced.request().makeCurrent());

        assertThat(traced.spans("process orders"))
                .extracting(span -> span.getParentSpanContext().isValid())
                .containsExactly(true, false);
    }

    @Test
    void pollsAndReceivesLinkToEachSend() throws Exception {
        List<Callable<?>> receives = List.of(
                () -> orders.pollBatch(10),
                () -> orders.pollBatch(10, MINUTE),
                () -> orders.pollBatchAsync(10).get(),
                () -> orders.drainTo(new ArrayList<>()),
                () -> orders.receive(10, MINUTE, MINUTE),
                () -> orders.receiveAsync(10, MINUTE, MINUTE).get());

        for (Callable<?> receive : receives) {
            traced.exporter.reset();
            orders.offerAll(List.of("a", "b"));
            orders.add("c");
            Span request = traced.request();
            try (Scope scope = request.makeCurrent()) {
                receive.call();
            }

            SpanData span = traced.span("receive orders");
            assertThat(span.getParentSpanContext()).isEqualTo(request.getSpanContext());
            assertThat(count(span)).isEqualTo(3);
            assertThat(links(span))
                    .isEqualTo(traced.spans("send orders").stream()
                            .map(SpanData::getSpanId)
                            .toList());
        }
    }

    @Test
    void onlyAPollThatGetsAnElementHasASpan() throws Exception {
        assertThat(orders.poll()).isNull();
        orders.addAll(List.of("a", "b"));
        orders.take();
        orders.poll();

        assertThat(traced.spans("receive orders")).hasSize(2);
    }

    @Test
    void aRunningWorkerFollowsTheInstallation() {
        List<Boolean> inSpan = new CopyOnWriteArrayList<>();
        traced.tracing.close();

        try (QueueConsumer consumer = orders.consume(
                ConsumerSettings.DEFAULT,
                order -> inSpan.add(Span.current().getSpanContext().isValid()))) {
            orders.add("before");
            await().until(() -> inSpan.size() == 1);
            try (NGridTracing tracing = NGridTracing.install(traced.sdk)) {
                traced.tracing.close(); // has no effect on the later installation
                orders.add("during");
                await().until(() -> inSpan.size() == 2);
            }
            orders.add("after");
            await().until(() -> inSpan.size() == 3);
        }

        assertThat(inSpan).containsExactly(false, true, false);
    }
}
