package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OperationId;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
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
}
