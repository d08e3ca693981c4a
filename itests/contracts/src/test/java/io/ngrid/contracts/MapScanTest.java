package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prefix scans and bulk removals. */
class MapScanTest extends Contract {
    @Case(map = "entriesWithPrefix(Object)")
    void scanSeesAcknowledgedAndOwnWrites() {
        assertThat(map.entriesWithPrefix("")).isEmpty();
        peer.map(name, Codecs.string(), Codecs.string()).putAll(Map.of("a", "0", "a/", "1", "a/y", "3", "a0", "4"));
        CompletableFuture<String> own = map.putAsync("a/x", "2");
        assertThat(map.entriesWithPrefix("a/"))
                .containsExactly(Map.entry("a/", "1"), Map.entry("a/x", "2"), Map.entry("a/y", "3"));
        assertThat(own.join()).isNull();
    }

    @Case(map = "keySet() values() entrySet()")
    void bulkRemovalsLeaveTheOtherEntries() {
        Map<String, String> removed =
                IntStream.range(0, 300).boxed().collect(Collectors.toMap(String::valueOf, String::valueOf));
        Map<String, String> kept = Map.of("kept", "kept");
        map.putAll(kept);
        List<Supplier<Boolean>> removals = List.of(
                () -> map.keySet().removeAll(removed.keySet()),
                () -> map.keySet().retainAll(kept.keySet()),
                () -> map.values().removeAll(removed.values()),
                () -> map.entrySet().removeAll(removed.entrySet()),
                () -> map.entrySet().retainAll(kept.entrySet()));
        for (Supplier<Boolean> removal : removals) {
            map.putAll(removed);
            assertThat(removal.get()).isTrue();
            assertThat(removal.get()).isFalse();
            assertThat(map.keySet()).containsExactly("kept");
        }
    }

    @Case(node = "map(String,Codec,Codec)")
    void bulkRemovalsCompareArraysByContent() {
        DistributedMap<byte[], byte[]> binary = node.map(name + "-bytes", Codecs.bytes(), Codecs.bytes());
        Map<byte[], byte[]> entries = Map.of(new byte[] {1}, new byte[] {2}, new byte[] {3}, new byte[] {4});
        for (Function<Map<byte[], byte[]>, Collection<?>> view :
                List.<Function<Map<byte[], byte[]>, Collection<?>>>of(Map::keySet, Map::values, Map::entrySet)) {
            binary.putAll(entries);

            assertThat(view.apply(binary).retainAll(view.apply(entries))).isFalse();
            assertThat(view.apply(binary).removeAll(view.apply(entries))).isTrue();
            assertThat(binary.size()).isZero();
        }
    }
}
