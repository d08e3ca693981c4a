package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copies of publications in checkpoints, in the log and after a restart [Q36]. */
class TopicStorageTest {
    private static final int COUNT = 1_200;
    private static final int SUBSCRIPTIONS = 3;

    @TempDir
    Path directory;

    private int checkpoints;

    private RunningNode start() {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("data"))
                .build();
        return (RunningNode) NGridNodes.start(config);
    }

    private void checkpoint(RunningNode node) {
        node.backup(directory.resolve("backup-" + ++checkpoints), line -> {});
    }

    private static String body(int number) {
        return number + ".".repeat(1_000);
    }

    private static void publish(DistributedTopic<String> topic, int from, int to) {
        IntStream.range(from, to)
                .mapToObj(i -> topic.publishAsync(body(i), OfferOptions.NONE.withPriority(i % 10)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("data"))) {
            return all.filter(file ->
                            file.toString().endsWith(".seg") && file.toString().contains("queues"))
                    .toList();
        }
    }

    @Test
    void eachSubscriptionDrainsByPriorityFromItsFilesAndTheReplayedLog() throws IOException {
        try (RunningNode node = start()) {
            DistributedTopic<String> topic = node.topic("t", Codecs.string());
            IntStream.range(0, SUBSCRIPTIONS).forEach(i -> topic.subscribe("s" + i, HeaderFilter.ALL));
            publish(topic, 0, COUNT - 100);
            checkpoint(node);
            publish(topic, COUNT - 100, COUNT);
        }

        List<String> expected = IntStream.range(0, COUNT)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -(i % 10)))
                .map(TopicStorageTest::body)
                .toList();
        try (RunningNode node = start()) {
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                DistributedQueue<String> queue = node.queue("t.s" + i, Codecs.string());
                List<String> drained = new ArrayList<>();
                while (queue.drainTo(drained, 100) > 0) {
                    assertThat(drained.size()).isLessThanOrEqualTo(COUNT);
                }
                assertThat(drained).isEqualTo(expected);
            }
        }
    }

    @Test
    void closingATemporarySubscriptionFreesItsFiles() throws IOException {
        try (RunningNode node = start()) {
            DistributedTopic<String> topic = node.topic("t", Codecs.string());
            try (TemporaryQueue<String> temporary = topic.subscribeTemporarily(HeaderFilter.ALL, 1 << 20)) {
                publish(topic, 0, 10);
                assertThat(temporary.queue()).hasSize(10);
                checkpoint(node);
                assertThat(segments()).hasSize(1);
            }
            Path queueDirectory = segments().get(0).getParent();
            checkpoint(node);
            await().atMost(Timeouts.HANG).until(() -> Files.notExists(queueDirectory));
        }
    }
}
