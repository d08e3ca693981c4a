package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MapEventsTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, String> map = grid.map("m");
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final MapEventListener<Object, Object> listener = new MapEventListener<>() {
        @Override
        public void onChange(MapEvent<Object, Object> event) {
            events.add(event.kind() + " " + event.key() + " "
                    + (event.isPreviousValueKnown() ? event.previousValue() : "?") + ">" + event.value());
        }

        @Override
        public void onCaughtUp(long index) {
            events.add("caught up");
        }
    };

    MapEventsTest() {}

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void assertReceives(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertThat(events.take()).isEqualTo(event);
        }
    }

    @Test
    void undecodablePreviousValueCostsNoChange() throws InterruptedException {
        grid.map("m", new Codec<byte[]>() {
                    @Override
                    public String name() {
                        return "string";
                    }

                    @Override
                    public byte[] encode(byte[] bytes) {
                        return bytes;
                    }

                    @Override
                    public byte[] decode(byte[] bytes) {
                        return bytes;
                    }
                })
                .put("a", new byte[] {-1});
        CompletableFuture<String> put = new CompletableFuture<>();
        map.addListener((key, value, index) -> put.complete(value));
        map.addListener(listener);
        assertReceives("caught up");
        map.putAll(Map.of("a", "1"));
        assertReceives("UPDATED a ?>1");
        assertThat(put.join()).isEqualTo("1");
    }

    @Test
    void laggingNodeCatchesUpOnlyAtTheLeadersIndex() throws InterruptedException {
        map.put("a", "1");
        GridState old = grid.state();
        map.put("a", "2");
        GridState newer = grid.state();
        grid.map("other").put("a", "1");
        grid.watch.stateReplaced(old);
        map.addListener(listener, MapPosition.START);
        assertReceives("ADDED a null>1");
        grid.watch.stateReplaced(newer);
        assertReceives("ADDED_OR_UPDATED a ?>2");
        assertThat(events).isEmpty();
        grid.watch.applied(grid.state(), List.of());
        assertReceives("caught up");
        grid.watch.stateReplaced(grid.state());
        assertReceives("caught up");
    }

    @Test
    void replaysWithoutALeaderAndCatchesUpWithOne() throws InterruptedException {
        map.put("a", "1");
        grid.loseLeader();
        map.addListener(listener, MapPosition.START);
        assertReceives("ADDED a null>1");
        grid.skipTimeout();
        await().forever().until(() -> grid.pending() == 1);
        assertThat(events).isEmpty();
        grid.restoreLeader();
        assertReceives("caught up");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void previousValuesFillOnlyTheBuffersThatNeedThem(boolean needed) throws InterruptedException {
        String large = "v".repeat(1 << 20);
        map.put("a", large);
        MapListener<String, String> lambda = (key, value, index) -> {};
        try (var added = (DecodingMapListener<?, ?>) map.addListener(needed ? listener : lambda)) {
            assertThat(added.needsPreviousValues()).isEqualTo(needed);
        }
        Mirror mirror = new Mirror(needed);
        for (int i = 0; i < 20; i++) {
            map.put("a", i + large);
        }
        mirror.subscription.deliverPending();
        assertThat(mirror.changes).isEqualTo(1 + (needed ? 1 : 20));
    }

    /** The large values exceed {@link PreviousValues#MAX_BYTES}. */
    @ParameterizedTest
    @CsvSource({"1, 1, false", "2, 1, true", "3, 200000, false", "4, 200000, true"})
    void laggingListenerGetsTheValuesThatItLastReceived(int seed, int length, boolean clears)
            throws InterruptedException {
        Random random = new Random(seed);
        IntStream.range(0, 40).forEach(key -> map.put("k" + key, key + "v".repeat(length)));
        Mirror mirror = new Mirror(true);
        for (int i = 0; i < 200; i++) {
            String key = "k" + random.nextInt(60);
            if (i == 30) {
                map.putAll(IntStream.range(0, MapWatch.MAX_CHANGES)
                        .boxed()
                        .collect(Collectors.toMap(String::valueOf, String::valueOf)));
            } else if (i == 100 && clears) {
                map.clear();
            } else if (random.nextInt(3) == 0) {
                map.remove(key);
            } else {
                map.put(key, "v" + i);
            }
        }
        mirror.subscription.deliverPending();

        assertThat(mirror.entries).isEqualTo(new HashMap<>(map));
        assertThat(mirror.unknown > 0).isEqualTo(length > 1 && !clears);
        assertThat(mirror.caughtUp).hasSize(2).endsWith(grid.state().appliedIndex());
    }

    /** Checks each change against the earlier ones. */
    private final class Mirror implements MapWatch.Sink {
        final Map<String, String> entries = new HashMap<>();
        final List<Long> caughtUp = new ArrayList<>();
        final boolean needsPrevious;
        final MapWatch.Subscription subscription;
        int changes;
        int unknown;

        Mirror(boolean needsPrevious) throws InterruptedException {
            this.needsPrevious = needsPrevious;
            subscription = grid.watch.subscribe("m", 0, this);
            subscription.reportCaughtUpFrom(0);
            subscription.deliverPending();
        }

        @Override
        public boolean needsPreviousValues() {
            return needsPrevious;
        }

        @Override
        public void caughtUp(long index) {
            caughtUp.add(index);
        }

        @Override
        public void accept(MapChange change) {
            changes++;
            if (change.key() == null) {
                entries.clear();
                return;
            }
            String key = Codecs.string().decode(change.key());
            String before = change.value() == null
                    ? entries.remove(key)
                    : entries.put(key, Codecs.string().decode(change.value()));
            if (change.kind() == MapEvent.Kind.ADDED) {
                assertThat(before).isNull();
            } else if (change.previous() != null) {
                assertThat(Codecs.string().decode(change.previous())).isEqualTo(before);
            } else if (before != null) {
                unknown++;
            }
        }
    }
}
