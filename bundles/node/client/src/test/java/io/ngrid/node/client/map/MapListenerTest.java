package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.testkit.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MapListenerTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, String> map = grid.map("m");
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private final MapListener<String, String> listener = new MapListener<>() {
        @Override
        public void onPut(String key, String value, long index) {
            events.add(key + "=" + value);
        }

        @Override
        public void onRemove(String key, long index) {
            events.add("-" + key);
        }

        @Override
        public void onClear(long index) {
            events.add("clear");
        }
    };

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void awaitEvents(String... changes) throws InterruptedException {
        for (String change : changes) {
            assertThat(events.poll(2, TimeUnit.MINUTES)).isEqualTo(change);
        }
    }

    @Test
    void deliversChangesInOrder() throws InterruptedException {
        map.put("before", "1");
        try (MapSubscription subscription = map.addListener(listener)) {
            assertThat(subscription.index()).isPositive();
            map.put("a", "1");
            map.put("a", "2");
            map.remove("a");
            map.remove("a");
            map.clear();
            map.put("b", "1");
            awaitEvents("a=1", "a=2", "-a", "clear", "b=1");
        }
        map.put("b", "2");
        assertThat(events).isEmpty();
    }

    @Test
    void resumesFromIndex() throws InterruptedException {
        map.put("a", "1");
        map.put("b", "1");
        long index;
        try (MapSubscription subscription = map.addListener(listener, 0)) {
            awaitEvents("a=1", "b=1");
            await().until(() -> subscription.index() > 0);
            index = subscription.index();
        }
        map.put("a", "2");
        map.remove("b");
        map.put("a", "3");
        try (MapSubscription subscription = map.addListener(listener, index)) {
            awaitEvents("-b", "a=3");
            map.put("c", "1");
            awaitEvents("c=1");
            await().until(() -> subscription.index() > index);
        }
    }

    @Test
    void resumingFromBeforeTheHistoryBeganReplaysWholeMap() throws InterruptedException {
        byte[] one = {'1'};
        grid.startWithOldData(
                ReplayLevels.DELIVERIES - 1,
                new CatalogAction.CreateMap(MapSettings.of(map.name(), "string", "string")),
                new MapAction.Put(map.name(), new byte[] {'a'}, one, MapAction.Condition.ALWAYS, 0),
                new MapAction.Put(map.name(), new byte[] {'b'}, one, MapAction.Condition.ALWAYS, 0),
                new MapAction.Remove(map.name(), new byte[] {'b'}, null));
        long index = map.getVersioned("a").version();

        try (MapSubscription subscription = map.addListener(listener, index)) {
            awaitEvents("clear", "a=1");
            await().until(() -> subscription.index() > index);
        }
    }

    @Test
    void redeliversFailedChangeBeforeNextOne() throws InterruptedException {
        boolean[] failed = new boolean[1];
        MapListener<String, String> failing = (key, value, index) -> {
            if (!failed[0]) {
                failed[0] = true;
                throw new IllegalStateException("not yet");
            }
            events.add(key + "=" + value);
        };
        try (MapSubscription subscription = map.addListener(failing, 0)) {
            map.put("a", "1");
            map.put("b", "1");
            awaitEvents("a=1", "b=1");
            await().until(() -> subscription.index() > 0);
        }
    }

    @Test
    void changesMadeAfterResumingAreNotMerged() throws InterruptedException {
        map.put("a", "0");
        MapWatch.Subscription subscription = grid.watch.subscribe(
                "m", 0, change -> events.add(Codecs.string().decode(change.value())));
        map.put("a", "1");
        map.put("a", "2");
        subscription.deliverPending();
        assertThat(events).containsExactly("0", "1", "2");
    }

    @Test
    void indexAheadOfTheClusterResets() throws InterruptedException {
        map.put("a", "1");
        MapSubscription subscription = map.addListener(listener, 1_000);
        map.put("b", "1");
        awaitEvents("clear", "a=1", "b=1");
        await().until(() -> subscription.index() == map.getVersioned("b").version());
    }

    @Test
    void indexAheadOfALaggingNodeDoesNotReset() throws InterruptedException {
        map.put("a", "1");
        GridState old = grid.state();
        map.put("b", "1");
        grid.watch.stateReplaced(old);
        map.addListener(listener, map.getVersioned("b").version());
        map.put("c", "1");
        awaitEvents("c=1");
    }

    @Test
    void indexResetsOnceALaggingNodeHasAppliedALoad() throws InterruptedException {
        map.put("a", "1");
        GridState old = grid.state();
        SavedEntry saved = new SavedEntry(new byte[] {'b'}, new byte[] {'1'}, RestoreAction.NO_TTL);
        grid.client
                .write(new RestoreAction.PutEntries("m", List.of(saved)), grid.timeoutNanos)
                .join();
        grid.watch.stateReplaced(old);

        map.addListener(listener, map.getVersioned("b").version());
        grid.watch.stateReplaced(grid.state());

        awaitEvents("clear", "a=1", "b=1");
    }

    @Test
    void changesThatALaggingNodeHasYetToApplyAreNotNew() throws InterruptedException {
        map.put("a", "1");
        GridState old = grid.state();
        map.put("b", "1");
        grid.watch.stateReplaced(old);

        map.addListener(listener);
        grid.watch.stateReplaced(grid.state());
        map.put("c", "1");

        awaitEvents("c=1");
    }

    @Test
    void logReplayAfterReopeningIsNotDelivered() throws InterruptedException {
        map.addListener(listener);
        map.put("a", "1");
        GridState checkpoint = grid.state();
        map.put("a", "2");
        awaitEvents("a=1", "a=2");
        grid.watch.reopened(checkpoint);
        map.put("b", "1");
        awaitEvents("b=1");
    }

    @Test
    void positionResumesOnlyInItsOwnCluster() throws InterruptedException {
        map.put("a", "1");
        MapPosition stored;
        try (MapSubscription subscription = map.addListener(listener)) {
            stored = MapPosition.parse(subscription.position().toString());
        }
        map.put("b", "1");
        try (MapSubscription subscription = map.addListener(listener, stored)) {
            awaitEvents("b=1");
            await().until(() -> subscription.index() > stored.index());
        }
        MapPosition end =
                new MapPosition(stored.clusterId(), map.getVersioned("b").version());
        for (MapPosition invalid : List.of(
                MapPosition.START,
                new MapPosition(new UUID(7, 7), stored.index()),
                new MapPosition(stored.clusterId(), 0),
                new MapPosition(stored.clusterId(), 1_000))) {
            try (MapSubscription subscription = map.addListener(listener, invalid)) {
                awaitEvents("clear", "a=1", "b=1");
                await().until(() -> subscription.position().equals(end));
            }
        }
    }

    @Test
    void rejectsMalformedPositions() {
        UUID id = new UUID(1, 1);
        for (String text : List.of("", "7", "1-1-1-1-1:7", id + ":", id + ":-1", id + ":" + "9".repeat(19))) {
            assertThatIllegalArgumentException().isThrownBy(() -> MapPosition.parse(text));
        }
    }

    @Test
    void missedDeletionIsDelivered() throws InterruptedException {
        map.put("a", "1");
        long index = grid.state().appliedIndex();
        grid.client
                .write(new CatalogAction.DeleteMap("m", true), grid.timeoutNanos)
                .join();
        grid.watch
                .subscribe("m", index, change -> events.add(change.key() == null ? "clear" : "other"))
                .deliverPending();
        assertThat(events).containsExactly("clear");
    }

    @Test
    void byteLimitCoversAllMapsAndCountsSharedChangesOnce() throws InterruptedException {
        byte[] mebibyte = new byte[1 << 20];
        List<MapWatch.Subscription> subscriptions = new ArrayList<>();
        for (String name : List.of("small", "small", "small", "large")) {
            subscriptions.add(grid.watch.subscribe(name, 0, change -> events.add(name)));
        }
        for (int i = 0; i < 32; i++) {
            grid.map(i < 12 ? "small" : "large", Codecs.bytes()).put("k", mebibyte);
        }
        for (MapWatch.Subscription subscription : subscriptions) {
            subscription.deliverPending();
        }
        assertThat(events).filteredOn("small"::equals).hasSize(3 * 12);
        assertThat(events).filteredOn("large"::equals).hasSize(1);
    }

    @Test
    void closeDiscardsTheRestOfABatch() throws InterruptedException {
        map.putAll(Map.of("a", "1", "b", "1"));
        CompletableFuture<MapSubscription> self = new CompletableFuture<>();
        self.complete(map.addListener(
                (key, value, index) -> {
                    self.join().close();
                    events.add(key + " interrupted=" + Thread.interrupted());
                },
                0));
        assertThat(self.join().awaitTermination(Timeouts.HANG)).isTrue();
        assertThat(events).containsExactly("a interrupted=false");
        assertThat(self.join().index()).isZero();
    }

    @Test
    void laggingListenerReceivesOnlyLatestChanges() throws InterruptedException {
        CountDownLatch unblock = new CountDownLatch(1);
        MapListener<String, String> slow = (key, value, index) -> {
            events.add(key + "=" + value);
            unblock.await();
        };
        try (MapSubscription subscription = map.addListener(slow, 0)) {
            map.put("a", "0");
            awaitEvents("a=0");
            List<CompletableFuture<String>> puts = new ArrayList<>();
            for (int i = 1; i <= MapWatch.MAX_CHANGES + 1; i++) {
                puts.add(map.putAsync("a", String.valueOf(i)));
            }
            puts.forEach(CompletableFuture::join);
            unblock.countDown();
            awaitEvents("a=" + (MapWatch.MAX_CHANGES + 1));
            await().until(() -> subscription.index() > MapWatch.MAX_CHANGES);
        }
        assertThat(events).isEmpty();
    }
}
