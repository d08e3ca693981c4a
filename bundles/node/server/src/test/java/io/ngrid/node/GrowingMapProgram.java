package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.StorageFullException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Tries to put more into a map than the heap holds, for {@link FullHeapTest}. */
final class GrowingMapProgram {
    private static final int ENTRIES = 3_000;
    private static final byte[] VALUE = new byte[60_000];

    private GrowingMapProgram() {}

    public static void main(String[] args) {
        NGridConfig.Builder config = NGridConfig.builder()
                .port(Integer.parseInt(args[1]))
                .dataDirectory(Path.of(args[0], "data"))
                .durability(Durability.OS)
                .operationTimeout(Duration.ofMinutes(1));
        int size;
        try (NGridNode node = NGridNodes.start(config.build())) {
            DistributedMap<String, byte[]> map = sessions(node);
            assertThatThrownBy(() -> IntStream.range(0, ENTRIES).forEach(i -> map.put("user-" + i, VALUE)))
                    .isInstanceOf(StorageFullException.class);
            map.clear();

            List<CompletableFuture<String>> outcomes = IntStream.range(0, ENTRIES)
                    .mapToObj(i -> map.putAsync("user-" + i, VALUE)
                            .handle((previous, error) ->
                                    error == null ? "stored" : error.getClass().getSimpleName()))
                    .toList();
            assertThat(outcomes.stream().map(CompletableFuture::join).distinct())
                    .containsExactly("stored", "StorageFullException");
            size = map.size();
        }

        try (NGridNode node = NGridNodes.start(config.mapsMemoryMax(1 << 20).build())) {
            assertThat(sessions(node).size()).as("entries above a lower limit").isEqualTo(size);
        }
    }

    private static DistributedMap<String, byte[]> sessions(NGridNode node) {
        return node.map("sessions", Codecs.string(), Codecs.bytes());
    }
}
