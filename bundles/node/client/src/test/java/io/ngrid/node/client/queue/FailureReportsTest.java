package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failures of a consumer carry a stack trace [Q32]. */
class FailureReportsTest {
    private static final Duration MILLI = Duration.ofMillis(1);
    private static final ConsumerSettings QUICK = ConsumerSettings.DEFAULT.withRetryDelay(MILLI, MILLI);

    private final OneNodeGrid grid = new OneNodeGrid();
    private final List<QueueConsumer> consumers = new ArrayList<>();

    @AfterEach
    void close() {
        consumers.forEach(QueueConsumer::close);
        grid.close();
    }

    private ClusterQueue<String> queue(int maxDeliveries, Codec<String> codec) {
        return new ClusterQueue<>(
                QueueSettings.of("q", codec.name()).with(DeliverySettings.UNSET.withMaxDeliveries(maxDeliveries)),
                codec,
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    private static void fail(String element) {
        throw new IllegalStateException("no customer", new IOException("the real cause"));
    }

    private void consumeUntilDead(
            ClusterQueue<String> queue, ConsumerSettings settings, QueueListener<String> listener) {
        consumers.add(QueueConsumer.start(queue, settings, listener));
        await().until(() -> {
            grid.advanceLogTime(Duration.ofMillis(100));
            return !queue.deadLetters(0, 1).isEmpty();
        });
        consumers.forEach(QueueConsumer::close);
    }

    private String trace() {
        byte[] trace = ((Answer.Value) ClusterCalls.read(grid.client, new Query.StackTrace("q", 1), grid.timeoutNanos)
                        .answer())
                .value();
        return trace == null ? "" : new String(trace, StandardCharsets.UTF_8);
    }

    /** For each failure that was sent, whether it had a trace. */
    private List<Boolean> sent() {
        List<Boolean> traced = new ArrayList<>();
        for (Request request : grid.requests()) {
            if (request instanceof Request.Write write && write.action() instanceof DeliveryAction.Failing failure) {
                traced.add(!failure.stackTrace().isEmpty());
            }
        }
        return traced;
    }

    @Test
    void onlyTheLastAttemptSendsItsTrace() {
        ClusterQueue<String> queue = queue(3, Codecs.string());
        queue.offer("a");
        consumeUntilDead(queue, QUICK, FailureReportsTest::fail);
        assertThat(sent()).containsExactly(false, false, true);
        assertThat(trace())
                .containsSubsequence(
                        "java.lang.IllegalStateException: no customer\n",
                        "FailureReportsTest.fail(",
                        "Caused by: java.io.IOException: the real cause\n")
                .doesNotContain("Worker");
        assertThat(queue.deadLetters(0, 1).get(0).reason())
                .isEqualTo("IOException: the real cause; wrapped in IllegalStateException: no customer");
    }

    @Test
    void aFailureAfterTheTimeToLiveIsTheLastOne() {
        ClusterQueue<String> queue = queue(20, Codecs.string());
        queue.offer("a", OfferOptions.NONE.withTimeToLive(Duration.ofMinutes(5)));
        Duration hour = Duration.ofHours(1);
        consumeUntilDead(queue, ConsumerSettings.DEFAULT.withLease(hour).withHandlingMax(hour), element -> {
            grid.advanceLogTime(Duration.ofMinutes(6));
            fail(element);
        });
        assertThat(queue.deadLetters(0, 1).get(0).reason()).startsWith("its time to live expired");
        assertThat(trace()).contains("the real cause");
    }

    @Test
    void aTimeoutShowsWhereTheListenerWas() {
        ClusterQueue<String> queue = queue(1, Codecs.string());
        queue.offer("a");
        Duration second = Duration.ofSeconds(1);
        consumers.add(QueueConsumer.start(
                queue,
                ConsumerSettings.DEFAULT.withLease(second).withHandlingMax(second),
                element -> new CountDownLatch(1).await()));
        await().untilAsserted(() -> assertThat(trace())
                .startsWith("The listener exceeded handling.max")
                .contains("CountDownLatch.await(", "FailureReportsTest."));
    }

    @Test
    void aFullDiskCostsOnlyTheTrace() {
        ClusterQueue<String> queue = queue(1, Codecs.string());
        queue.offer("a");
        grid.fillDisk();
        consumeUntilDead(queue, QUICK, FailureReportsTest::fail);
        assertThat(sent()).containsExactly(true, false);
        assertThat(queue.deadLetters(0, 1).get(0).reason())
                .contains("the real cause")
                .endsWith(" [stack trace on n1]");
        assertThat(trace()).isEmpty();
    }

    @Test
    void aPasswordInAnApplicationsReasonIsMasked() throws Exception {
        ClusterQueue<String> queue = queue(1, Codecs.string());
        queue.offerAll(List.of("a", "b"));
        var deliveries = queue.receive(2, Duration.ZERO, Duration.ofMinutes(1));
        deliveries.get(0).reject("amqp://ann:hunter2@host");
        deliveries.get(1).nack(Duration.ZERO, "amqp://ann:hunter2@host");

        assertThat(queue.deadLetters(0, 2))
                .hasSize(2)
                .allMatch(letter -> letter.reason().equals("amqp://ann:***@host"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndecodableElementKeepsTheTraceOfItsCodecUnlessTheDiskIsFull(boolean full) {
        ClusterQueue<String> queue = queue(20, new Codec<>() {
            @Override
            public String name() {
                return "broken";
            }

            @Override
            public byte[] encode(String value) {
                return new byte[1];
            }

            @Override
            public String decode(byte[] bytes) {
                throw new IllegalArgumentException("unknown field");
            }
        });
        queue.offer("a");
        if (full) {
            grid.fillDisk();
        }
        consumeUntilDead(queue, QUICK, element -> {});
        assertThat(queue.deadLetters(0, 1).get(0).reason()).contains("cannot be decoded");
        assertThat(trace().contains("java.lang.IllegalArgumentException: unknown field\n"))
                .isEqualTo(!full);
    }
}
