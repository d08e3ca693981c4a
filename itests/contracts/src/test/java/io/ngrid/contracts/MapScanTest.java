package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
}
