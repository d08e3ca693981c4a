package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DrainException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers what Guava's suites do not: the methods of BlockingQueue, and passing a queue to itself. */
class ServiceContractsTest {
    private static SingleNodeFixture grid;

    @BeforeAll
    static void start(@TempDir Path directory) {
        grid = new SingleNodeFixture(directory);
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    @Test
    void rejectsDrainingOrAddingQueueToItself() {
        DistributedQueue<String> queue = grid.queueService("itself");
        queue.addAll(List.of("a", "b"));
        for (DistributedQueue<String> itself : List.of(queue, grid.queueService("itself"), grid.queue("itself"))) {
            assertThatThrownBy(() -> queue.drainTo(itself)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> queue.drainTo(itself, 1)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> queue.addAll(itself)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(grid.queue("itself").drainTo(queue))
                .as("a plain handle cannot recognize the service proxy of its own queue")
                .isEqualTo(2);
        assertThat(queue).containsExactly("a", "b");
    }

    @Test
    void drainToMovesWhatFits() {
        DistributedQueue<String> queue = grid.queueService("drained");
        queue.addAll(List.of("a", "b", "c"));
        ArrayBlockingQueue<String> two = new ArrayBlockingQueue<>(2);
        assertThatThrownBy(() -> queue.drainTo(two)).isInstanceOf(DrainException.class);
        assertThat(two).containsExactly("a", "b");
        DistributedQueue<String> other = grid.queueService("other");
        assertThat(queue.drainTo(other)).isEqualTo(1);
        assertThat(other).containsExactly("c");
    }

    @Test
    void acceptsAnyTimeoutButNotNull() throws InterruptedException {
        DistributedQueue<String> queue = grid.queueService("times");
        assertThat(queue.poll(-1, TimeUnit.SECONDS)).isNull();
        assertThat(queue.poll(Duration.ofDays(-365L * 300))).isNull();
        assertThat(queue.offer("a", Duration.ofDays(365L * 300))).isTrue();
        assertThat(queue.poll(Long.MAX_VALUE, TimeUnit.DAYS)).isEqualTo("a");
        assertThatThrownBy(() -> queue.poll(1, null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.poll(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.offer(null, 1, TimeUnit.SECONDS)).isInstanceOf(NullPointerException.class);
    }

    @Test
    void replaceAllTerminatesForValuesWithoutEquals() {
        DistributedMap<String, byte[]> map = grid.mapService("bytes", "bytes");
        map.put("k", new byte[] {1});
        map.replaceAll((key, value) -> new byte[] {2});
        assertThat(map.get("k")).containsExactly(2);
        assertThat(map.replace("k", map.get("k"), new byte[] {3})).isTrue();
        assertThat(map.containsValue(new byte[] {3})).isTrue();
    }

    @Test
    void mapsCompareByEntriesAndQueuesByIdentity() {
        DistributedMap<String, String> map = grid.mapService("equal", "string");
        map.put("a", "1");
        assertThat(map.equals(Map.of("a", "1"))).isTrue();
        assertThat(Map.of("a", "1").equals(map)).isTrue();
        assertThat(map.equals(grid.map("equal"))).isTrue();
        assertThat(map).hasSameHashCodeAs(Map.of("a", "1"));
        assertThat(map.equals(null)).isFalse();
        assertThat((Object) map.values()).isEqualTo(map.values());
        assertThat(map.values()).hasSameHashCodeAs(map.values());
        DistributedQueue<String> queue = grid.queueService("equal");
        assertThat(Set.of(queue)).contains(queue);
        assertThat(queue.equals(grid.queueService("equal"))).isFalse();
    }
}
