package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.DistributedQueue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that an asynchronous poll on a service loses no element, however the caller completes or cancels its future.
 */
class AsyncPollTest {
    private static final int COUNT = 100;

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "complete", "completeAsync", "orTimeout"})
    @Tag("hosts")
    void everyElementIsDeliveredQueuedOrDeadLettered(String completion, @TempDir Path directory) {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = grid.queueService("jobs");
            List<String> offered =
                    IntStream.range(0, COUNT).mapToObj(Integer::toString).toList();
            queue.offerAll(offered);
            List<String> found = new ArrayList<>();
            for (int i = 0; i < COUNT; i++) {
                CompletableFuture<List<String>> poll = queue.pollBatchAsync(1);
                Object unused = switch (completion) {
                    case "cancel" -> assertThat(poll.cancel(true)).isFalse();
                    case "complete" -> poll.complete(List.of());
                    case "completeAsync" -> poll.completeAsync(List::of, Runnable::run);
                    default -> poll.orTimeout(i, TimeUnit.MICROSECONDS);
                };
                found.addAll(poll.exceptionally(timeout -> List.of()).join());
            }
            await().untilAsserted(() -> {
                queue.redrive(COUNT);
                queue.drainTo(found);
                assertThat(found).containsExactlyInAnyOrderElementsOf(offered);
            });
        }
    }
}
