package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maps are held in memory, up to {@code maps.memory.max}. */
class MapsMemoryTest {
    private static final int MAX = 100_000;
    private static final byte[] VALUE = new byte[1_000];

    @TempDir
    Path directory;

    private static NodeStatus status(NGridNode node) {
        return ((NodeAdmin) node).status();
    }

    private static StorageFullException fill(DistributedMap<String, byte[]> map) {
        return catchThrowableOfType(StorageFullException.class, () -> {
            for (int i = 0; i < MAX / VALUE.length; i++) {
                map.put("key-" + i, VALUE);
            }
        });
    }

    @Test
    void rejectsGrowthBeyondLimitAndAllowsOtherOperations() throws IOException {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("data"))
                .mapsMemoryMax(MAX)
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedMap<String, byte[]> map = node.map("prices", Codecs.string(), Codecs.bytes());
            assertThat(fill(map))
                    .hasMessageContaining("not executed: maps are full")
                    .hasMessageContaining("maps.memory.max = " + MAX);
            await().atMost(Timeouts.HANG) // the status is refreshed once a second
                    .until(
                            () -> status(node).applied().mapsBytes(),
                            bytes -> bytes >= MAX && bytes < MAX + 2 * VALUE.length);
            assertThat(status(node).applied().mapsMaxBytes()).isEqualTo(MAX);
            assertThat(map.size()).isBetween(80, 95);

            assertThat(map.put("key-0", new byte[999])).isEqualTo(VALUE);
            assertThat(map.get("key-1")).isEqualTo(VALUE);
            DistributedMap<String, String> small = node.map("balances", Codecs.string(), Codecs.string());
            assertThat(small.put("ann", "10")).isNull();
            assertThat(node.atomically(map.removing("key-20"), map.putting("done-20", new byte[10]))
                            .isDone())
                    .isTrue();
            assertThat(node.queue("orders", Codecs.string()).offer("one")).isTrue();
            for (int i = 0; i < 10; i++) {
                assertThat(map.remove("key-" + i)).isNotNull();
            }
            map.put("again", VALUE);
        }
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedMap<String, byte[]> map = node.map("prices", Codecs.string(), Codecs.bytes());
            assertThat(map.get("again")).isEqualTo(VALUE);
            assertThat(fill(map))
                    .as("recomputed from the checkpoint and the log")
                    .isNotNull();
        }
    }

    /** Like the threads of a cache, which all evict the same oldest entry. */
    @Test
    void concurrentStepsSpendTheMemoryOfAnEntryOnce() {
        try (TestCluster cluster = new TestCluster(directory, 1, NGridNodes::start)
                .with(config -> config.mapsMemoryMax(MAX))
                .start()
                .awaitReady()) {
            NGridNode node = cluster.node(1);
            DistributedMap<String, byte[]> map = node.map("cache", Codecs.string(), Codecs.bytes());
            assertThat(fill(map)).isNotNull();
            int size = map.size();
            long version = map.getVersioned("key-0").version();

            List<CompletableFuture<AtomicResult>> steps = IntStream.range(0, 8)
                    .mapToObj(i -> node.atomicallyAsync(List.of(map.removing("key-0"), map.putting("new-" + i, VALUE))))
                    .toList();

            assertThat(steps.get(0).join().isDone()).isTrue();
            steps.stream()
                    .skip(1)
                    .forEach(step -> assertThatThrownBy(step::join).hasCauseInstanceOf(StorageFullException.class));
            assertThat(map).hasSize(size);
            assertThat(node.atomically(
                                    map.expecting("key-0", version), map.removing("key-0"), map.putting("new-9", VALUE))
                            .status())
                    .isEqualTo(AtomicResult.Status.CHANGED);
        }
    }
}
