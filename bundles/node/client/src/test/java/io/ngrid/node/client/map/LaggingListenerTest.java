package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A listener whose buffer overflows [L3]. The tests deliver on their own thread, so they decide how fast it is. */
class LaggingListenerTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, byte[]> map = grid.map("m", Codecs.bytes());
    private final Set<String> mirror = new HashSet<>();
    private int events;
    private int clears;
    private int removals;

    LaggingListenerTest() {}

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void accept(MapChange change) {
        events++;
        if (change.key() == null) {
            clears++;
            mirror.clear();
        } else if (change.value() == null) {
            removals++;
            mirror.remove(Codecs.string().decode(change.key()));
        } else {
            mirror.add(Codecs.string().decode(change.key()));
        }
    }

    private void put(int first, int count, int valueBytes) {
        map.putAll(IntStream.range(first, first + count)
                .boxed()
                .collect(Collectors.toMap(String::valueOf, key -> new byte[valueBytes])));
    }

    private void remove(int first, int count) {
        IntStream.range(first, first + count)
                .mapToObj(key -> map.removeAsync(String.valueOf(key)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** The small values overflow the buffer by their number, and the large ones by their size. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6 << 20})
    void listenerThatIsFasterThanTheChangesLoadsTheMapOnce(int valueBytes) throws InterruptedException {
        int entries = 36_000;
        put(0, entries, 1);

        grid.watch
                .subscribe("m", 0, change -> {
                    accept(change);
                    assertThat(clears).isZero();
                    if (events % 1_500 == 0) {
                        int oldest = events / 3 - 500;
                        remove(oldest, 500);
                        put(entries + oldest, 500, 1);
                        put(-1, 1, valueBytes);
                    }
                })
                .deliverPending();

        assertThat(removals).isEqualTo(events / 1_500 * 500).isGreaterThan(MapHistory.MAX_REMOVALS);
        assertThat(mirror).isEqualTo(new HashSet<>(map.keySet()));
    }

    @Test
    void clearDuringTheLagPrecedesTheLaterEntries() throws InterruptedException {
        put(0, 3, 1);
        MapWatch.Subscription subscription = grid.watch.subscribe("m", 0, this::accept);
        put(3, MapWatch.MAX_CHANGES + 1, 1);
        remove(0, 1);
        map.clear();
        put(1, 1, 1);
        remove(1, 1);
        put(1, 1, 1);

        subscription.deliverPending();

        assertThat(List.of(events, clears, removals)).containsExactly(5, 1, 0);
        assertThat(mirror).containsExactly("1");
    }

    @Test
    void removalsBeyondTheBufferAndTheMapCauseAReload() throws InterruptedException {
        put(0, 2, 1);
        MapWatch.Subscription subscription = grid.watch.subscribe("m", 0, this::accept);
        subscription.deliverPending();
        remove(0, 1);
        for (int i = 0; i < 9; i++) {
            String key = i + "k".repeat(4 << 20);
            map.put(key, new byte[0]);
            map.remove(key);
        }

        subscription.deliverPending();

        assertThat(clears).isOne();
        assertThat(mirror).containsExactly("1");
    }
}
