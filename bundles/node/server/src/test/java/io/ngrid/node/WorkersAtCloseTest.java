package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link NGridNode#close} in plain Java, with consumers that the application has left open. */
class WorkersAtCloseTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private NGridConfig.Builder config() {
        return Timeouts.config().port(0).dataDirectory(directory);
    }

    private static List<DistributedQueue<String>> queues(NGridNode node) {
        return List.of(node.queue("drained-a", Codecs.string()), node.queue("drained-b", Codecs.string()));
    }

    private static List<Thread> threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("ngrid-consumer-" + prefix))
                .toList();
    }

    @Test
    void runningListenersFinishTogetherAndAreAcknowledged() throws Exception {
        try (NGridNode node = NGridNodes.start(config().build())) {
            List<DistributedQueue<String>> queues = queues(node);
            CountDownLatch busy = new CountDownLatch(queues.size());
            for (DistributedQueue<String> queue : queues) {
                queue.add("running");
                QueueConsumer.start(queue, ConsumerSettings.DEFAULT.withPrefetch(1), element -> {
                    queue.add("prefetched");
                    await().atMost(TIMEOUT).until(queue::isEmpty);
                    busy.countDown();
                    await("both consumers have released their prefetched element")
                            .atMost(TIMEOUT)
                            .until(() -> queues.stream().noneMatch(DistributedQueue::isEmpty));
                });
            }
            busy.await();
        }
        await().atMost(TIMEOUT).until(() -> threads("drained-"), List::isEmpty);

        try (NGridNode node = NGridNodes.start(config().build())) {
            for (DistributedQueue<String> queue : queues(node)) {
                var delivery = queue.receive(Duration.ZERO, TIMEOUT).orElseThrow();
                assertThat(delivery.element()).isEqualTo("prefetched");
                assertThat(delivery.attempt()).isEqualTo(1);
                delivery.ack();
                node.deleteQueue(queue.name(), false); // fails while an element is in flight
            }
        }
    }

    @Test
    void aListenerMayCloseItsNode() throws Exception {
        NGridNode node = NGridNodes.start(config().build());
        DistributedQueue<String> queue = node.queue("closing", Codecs.string());
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        queue.add("stop");
        QueueConsumer.start(queue, ConsumerSettings.DEFAULT, element -> {
            node.close();
            interrupted.complete(Thread.interrupted());
        });
        assertThat(interrupted.get()).isFalse();
        await().atMost(TIMEOUT).until(() -> threads("closing-"), List::isEmpty);
    }

    @Test
    void aConsumerThatWaitsForTheClusterToFormEndsAtClose() {
        try (TestCluster forming = new TestCluster(directory, 2, NGridNodes::start)) {
            NGridNode node = forming.start(1, config -> config.operationTimeout(Duration.ofMinutes(10)));
            QueueConsumer consumer = QueueConsumer.start(
                    node.queue("forming", Codecs.string()), ConsumerSettings.DEFAULT, element -> {});
            Thread receiver = threads("forming-receive").get(0);
            await().atMost(TIMEOUT)
                    .until(() -> Arrays.toString(receiver.getStackTrace()).contains("ClusterCalls.await("));
            consumer.close();
            assertThat(receiver.isAlive()).isFalse();
        }
    }
}
