package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OperationId;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The use of {@link OperationId} that the user guide describes. */
class IdempotentProducerTest {
    @TempDir
    Path directory;

    @Test
    void concurrentProducersAddEachOrderOnce() {
        try (TestCluster nodes = new TestCluster(directory, 1, NGridNodes::start).start()) {
            DistributedQueue<String> orders = nodes.node(1).queue("orders", Codecs.string());
            IntStream.range(0, 8)
                    .mapToObj(partition -> CompletableFuture.runAsync(
                            () -> sendTwice(orders, partition), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
            assertThat(orders.pollBatch(1_000)).hasSize(400).doesNotHaveDuplicates();
        }
    }

    private static void sendTwice(DistributedQueue<String> orders, int partition) {
        for (OperationId id = new OperationId("web-shop-" + partition, 1); id.sequence() <= 50; id = id.next()) {
            assertThat(orders.offer(id.toString(), id)).isTrue();
            assertThat(orders.offer(id.toString(), id)).isTrue();
        }
    }

    @Test
    void retryIgnoresElementAndReturnsOriginalResult() {
        try (TestCluster nodes = new TestCluster(directory, 1, NGridNodes::start).start()) {
            DistributedQueue<String> orders = nodes.node(1)
                    .queue(new QueueSettings("orders", "string", List.of(), 1, FullPolicy.REJECT), Codecs.string());
            OperationId first = new OperationId("web-shop", 1);
            assertThat(orders.offer("a", first)).isTrue();
            assertThat(orders.offer("other", first)).isTrue();
            assertThat(orders.offer("b", first.next())).isFalse();
            assertThat(orders.pollBatch(9)).containsExactly("a");
            assertThat(orders.offer("b", first.next())).isFalse();
            assertThat(orders.offer("b", first.next().next())).isTrue();
            assertThatThrownBy(() -> orders.offer("a", first)).isInstanceOf(OutcomeUnknownException.class);
        }
    }
}
