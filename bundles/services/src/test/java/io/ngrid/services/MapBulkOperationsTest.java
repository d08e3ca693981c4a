package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapBulkOperationsTest {
    /** Each operation passes the keys that it visits to a predicate that returns false. */
    private static final List<BiConsumer<Map<String, String>, Predicate<String>>> OPERATIONS = List.of(
            (map, visit) ->
                    map.forEach((key, value) -> assertThat(visit.test(key)).isFalse()),
            (map, visit) -> map.replaceAll((key, value) -> visit.test(key) ? "" : value),
            (map, visit) -> map.keySet().removeIf(visit),
            (map, visit) -> map.entrySet().removeIf(entry -> visit.test(entry.getKey())));

    @TempDir
    Path directory;

    /** One page, several pages by count, and several pages by size. */
    @ParameterizedTest
    @CsvSource({"3, 1", "1010, 1", "5, 524284"})
    void bulkOperationsVisitOnlyKeysPresentAtStart(int count, int valueLength) {
        TreeMap<String, String> original = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            original.put(String.valueOf(1_000 + i), "v".repeat(valueLength));
        }
        try (SingleNodeFixture node = new SingleNodeFixture(directory)) {
            Map<String, String> map = node.mapService("m", "string");
            for (var operation : OPERATIONS) {
                map.clear();
                map.putAll(original);
                List<String> visited = new ArrayList<>();
                operation.accept(map, key -> {
                    if (visited.isEmpty()) {
                        String between = original.lowerKey(original.lastKey()) + "a";
                        map.putAll(Map.of(between, "new", "9999", "new", original.lastKey(), "updated"));
                    }
                    visited.add(key);
                    return false;
                });
                assertThat(visited.stream().distinct().toList()).isEqualTo(List.copyOf(original.keySet()));
                assertThat(map.get(original.lastKey())).isEqualTo("updated");
            }
        }
    }
}
