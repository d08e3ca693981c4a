package io.ngrid.tracing;

import static io.ngrid.tracing.TracedNode.FOREIGN;
import static io.ngrid.tracing.TracedNode.headers;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A call that succeeds without tracing also succeeds with it. */
class LimitsTest {
    private static final int MAX_BYTES = 8 << 20;
    private static final int PART_OVERHEAD = 16;
    private static final int TRACEPARENT_LENGTH = "traceparent".length() + FOREIGN.length();
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @RegisterExtension
    final TracedNode traced = new TracedNode();

    private final DistributedQueue<String> orders = traced.queue("orders");
    private final DistributedQueue<byte[]> files = traced.grid.queue("files", Codecs.bytes());

    @Test
    void theTraceStateIsOmittedFirstAtTheLimitOfHeaders() {
        try (Scope scope = W3cHeaders.extract(Map.of("traceparent", FOREIGN, "tracestate", "vendor=1"))
                .makeCurrent()) {
            orders.offerAll(List.of("14", "15", "16"), count -> withHeaders(Integer.parseInt(count)));
        }

        assertThat(headers(orders)).allSatisfy(headers -> assertThat(headers).hasSize(OfferOptions.MAX_HEADERS));
        assertThat(headers(orders).get(0)).containsKey("traceparent").containsEntry("tracestate", "vendor=1");
        assertThat(headers(orders).get(1)).containsKey("traceparent");
        assertThat(headers(orders).get(2)).doesNotContainKey("traceparent");
    }

    @Test
    void aTraceStateThatExceedsTheLengthOfHeadersIsOmittedAlone() {
        String state = IntStream.range(0, 32)
                .mapToObj(vendor -> "vendor" + vendor + "=" + "x".repeat(200))
                .collect(Collectors.joining(","));
        try (Scope scope = W3cHeaders.extract(Map.of("traceparent", FOREIGN, "tracestate", state))
                .makeCurrent()) {
            assertThat(Span.current().getSpanContext().getTraceState().size()).isEqualTo(32);
            orders.offer("a");
        }

        assertThat(headers(orders).get(0)).containsOnlyKeys("traceparent");
    }

    @Test
    void theTraceStateIsNotAddedToAnotherTraceparent() {
        OfferOptions own = OfferOptions.NONE.withHeader("traceparent", FOREIGN.replace('4', '5'));
        try (Scope scope = W3cHeaders.extract(Map.of("traceparent", FOREIGN, "tracestate", "vendor=1"))
                .makeCurrent()) {
            orders.offer("a", own);
        }

        assertThat(headers(orders)).containsExactly(own.headers());
    }

    @Test
    void theContextIsOmittedAtTheLengthOfHeaders() {
        int room = OfferOptions.MAX_HEADER_LENGTH - TRACEPARENT_LENGTH - "h".length();
        orders.offer("fits", OfferOptions.NONE.withHeader("h", "x".repeat(room)));
        orders.offer("exceeds", OfferOptions.NONE.withHeader("h", "x".repeat(room + 1)));

        assertThat(headers(orders))
                .extracting(headers -> headers.containsKey("traceparent"))
                .containsExactly(true, false);
    }

    @Test
    void theContextIsOmittedAtTheSizeOfAnElementBatchOrStep() throws Exception {
        byte[] half = new byte[MAX_BYTES / 2 - PART_OVERHEAD];
        List<AtomicPart> parts = List.of(files.offering(half), files.offering(half));

        assertUntraced(1, files.offer(new byte[MAX_BYTES]));
        assertUntraced(2, files.offerAll(List.of(half, half), new OperationId("p", 1)));
        assertUntraced(
                2,
                files.offerAll(List.of(half, half), file -> OfferOptions.NONE).size() == 2);
        assertUntraced(2, traced.grid.node().atomicallyAsync(parts).get().isDone());
    }

    @Test
    void theContextIsOmittedIfTheElementCouldNeverFitIntoItsQueue() {
        DistributedQueue<byte[]> small = traced.grid.queue(
                QueueSettings.of("small", "bytes").with(DeliverySettings.UNSET.withCapacityBytes(100L)),
                Codecs.bytes());

        assertThat(small.offer(new byte[100])).isTrue();
    }

    @Test
    void theContextIsOmittedAtTheLimitOfCopies() {
        DistributedTopic<byte[]> events = traced.grid.topic("events", Codecs.bytes());
        int subscriptions = 64;
        for (int i = 1; i < subscriptions; i++) {
            var _ = events.subscribe("s" + i, HeaderFilter.ALL);
        }
        DistributedQueue<byte[]> last = events.subscribe("last", HeaderFilter.ALL);

        events.publish(new byte[DistributedTopic.MAX_FAN_OUT_BYTES / subscriptions]);

        assertThat(headers(last)).containsExactly(Map.of());
    }

    private void assertUntraced(int count, boolean added) throws InterruptedException {
        assertThat(added).isTrue();
        for (int i = 0; i < count; i++) {
            assertThat(files.receive(MINUTE, MINUTE).orElseThrow().headers()).isEmpty();
        }
        files.clear();
    }

    private static OfferOptions withHeaders(int count) {
        OfferOptions options = OfferOptions.NONE;
        for (int i = 0; i < count; i++) {
            options = options.withHeader("h" + i, "");
        }
        return options;
    }
}
