package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.NodeClosedException;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.MapAction;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BulkRemovalTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, String> map = grid.map("m");

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void fill(int count) {
        map.putAll(IntStream.range(0, count).boxed().collect(Collectors.toMap(String::valueOf, String::valueOf)));
    }

    @ParameterizedTest
    @CsvSource({"1, 256", "1048576, 4", "5000000, 1"})
    void limitsTheRemovalsInFlight(long entryBytes, int limit) {
        fill(limit + 1);
        grid.silence(true);
        BulkRemoval bulk = new BulkRemoval(grid.client, grid.timeoutNanos);
        CompletableFuture<Boolean> removed = CompletableFuture.supplyAsync(() -> {
            for (int key = 0; key <= limit; key++) {
                bulk.add(
                        new MapAction.Remove("m", Codecs.string().encode(String.valueOf(key)), null),
                        entryBytes,
                        () -> false);
                bulk.send();
            }
            return bulk.complete();
        });
        await().forever().until(() -> grid.pending() >= limit);
        assertThat(grid.pending()).isEqualTo(limit);
        grid.silence(false);
        assertThat(removed.join()).isTrue();
        assertThat(map).isEmpty();
    }

    @Test
    void keepsOnlyEntriesWhoseValueChanged() {
        fill(4);
        assertThat(map.entrySet().removeIf(entry -> {
                    switch (entry.getKey()) {
                        case "0" -> map.put("0", "changed");
                        case "1" -> map.put("1", "1");
                        case "2" -> entry.setValue("own");
                        default -> map.remove("3");
                    }
                    return true;
                }))
                .isTrue();
        assertThat(map.keySet()).containsExactly("0");
        assertThat(map.values().removeIf(value -> map.put("0", "again") != null))
                .isFalse();
    }

    @Test
    void filterSeesEarlierRemovals() {
        fill(9);
        map.keySet().removeIf(key -> map.size() > 4);
        assertThat(map).hasSize(4);
    }

    @Test
    void invalidKeyFailsAfterTheEarlierRemovals() {
        fill(4);
        assertThatThrownBy(() -> map.keySet().removeAll(Arrays.asList("0", null, "1")))
                .isInstanceOf(NullPointerException.class);
        assertThat(map.keySet()).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "5", "99"})
    void partialResultThrows(String firstRejected) {
        fill(300);
        assertThatThrownBy(() -> map.keySet().removeIf(key -> {
                    if (key.equals(firstRejected)) {
                        grid.close();
                    }
                    return true;
                }))
                .isInstanceOf(NodeClosedException.class);
    }
}
