package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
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
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    private final MapListener<String, String> listener = new MapListener<>() {
        @Override
        public void onPut(String key, String value, long index) {
            heard.add(key + "=" + value);
        }

        @Override
        public void onRemove(String key, long index) {
            heard.add("-" + key);
        }

        @Override
        public void onClear(long index) {
            heard.add("clear");
        }
    };

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void awaitHeard(String... changes) throws InterruptedException {
        for (String change : changes) {
            assertThat(heard.poll(2, TimeUnit.MINUTES)).isEqualTo(change);
        }
    }

    @Test
    void changesAreToldInTheirOrder() throws InterruptedException {
        map.put("before", "1");
        try (MapSubscription subscription = map.addListener(listener)) {
            assertThat(subscription.index()).isPositive();
            map.put("a", "1");
            map.put("a", "2");
            map.remove("a");
            map.remove("a");
            map.clear();
            map.put("b", "1");
            awaitHeard("a=1", "a=2", "-a", "clear", "b=1");
        }
        map.put("b", "2");
        assertThat(heard).isEmpty();
    }

    @Test
    void whoComesBackGoesOnWhereItWas() throws InterruptedException {
        grid.raise(FeatureLevel.DELIVERIES);
        map.put("a", "1");
        map.put("b", "1");
        long index;
        try (MapSubscription subscription = map.addListener(listener, 0)) {
            awaitHeard("a=1", "b=1");
            await().until(() -> subscription.index() > 0);
            index = subscription.index();
        }
        map.put("a", "2");
        map.remove("b");
        map.put("a", "3");
        try (MapSubscription subscription = map.addListener(listener, index)) {
            awaitHeard("-b", "a=3");
            map.put("c", "1");
            awaitHeard("c=1");
            await().until(() -> subscription.index() > index);
        }
    }

    @Test
    void belowTheFeatureLevelWhoComesBackHearsOfAllThatThereIs() throws InterruptedException {
        map.put("a", "1");
        map.put("b", "1");
        map.remove("b");
        try (MapSubscription subscription = map.addListener(listener, 3)) {
            awaitHeard("clear", "a=1");
            await().until(() -> subscription.index() > 3);
        }
    }

    @Test
    void aChangeThatFailsIsToldAgainBeforeTheNextOne() throws InterruptedException {
        boolean[] failed = new boolean[1];
        MapListener<String, String> failing = (key, value, index) -> {
            if (!failed[0]) {
                failed[0] = true;
                throw new IllegalStateException("not yet");
            }
            heard.add(key + "=" + value);
        };
        try (MapSubscription subscription = map.addListener(failing, 0)) {
            map.put("a", "1");
            map.put("b", "1");
            awaitHeard("a=1", "b=1");
            await().until(() -> subscription.index() > 0);
        }
    }

    @Test
    void changesMadeAfterResumingAreNotMerged() throws InterruptedException {
        map.put("a", "0");
        MapWatch.Subscription subscription =
                grid.watch.follow("m", 0, change -> heard.add(Codecs.string().decode(change.value())));
        map.put("a", "1");
        map.put("a", "2");
        subscription.tellNews();
        assertThat(heard).containsExactly("0", "1", "2");
    }

    @Test
    void anIndexAheadOfTheClusterResets() throws InterruptedException {
        grid.raise();
        map.put("a", "1");
        MapSubscription subscription = map.addListener(listener, 1_000);
        map.put("b", "1");
        awaitHeard("clear", "a=1", "b=1");
        await().until(() -> subscription.index() == map.getVersioned("b").version());
    }

    @Test
    void anIndexAheadOfALaggingNodeDoesNotReset() throws InterruptedException {
        grid.raise();
        map.put("a", "1");
        GridState old = grid.state();
        map.put("b", "1");
        grid.watch.jumped(old);
        map.addListener(listener, map.getVersioned("b").version());
        map.put("c", "1");
        awaitHeard("c=1");
    }

    @Test
    void aReplayAfterReopeningIsNotHeard() throws InterruptedException {
        grid.raise();
        map.addListener(listener);
        map.put("a", "1");
        GridState checkpoint = grid.state();
        map.put("a", "2");
        awaitHeard("a=1", "a=2");
        grid.watch.reopened(checkpoint);
        map.put("b", "1");
        awaitHeard("b=1");
    }

    @Test
    void aPositionResumesOnlyInItsOwnCluster() throws InterruptedException {
        grid.raise();
        map.put("a", "1");
        MapPosition stored;
        try (MapSubscription subscription = map.addListener(listener)) {
            stored = MapPosition.parse(subscription.position().toString());
        }
        map.put("b", "1");
        try (MapSubscription subscription = map.addListener(listener, stored)) {
            awaitHeard("b=1");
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
                awaitHeard("clear", "a=1", "b=1");
                await().until(() -> subscription.position().equals(end));
            }
        }
    }

    @Test
    void malformedPositionsAreRefused() {
        UUID id = new UUID(1, 1);
        for (String text : List.of("", "7", "1-1-1-1-1:7", id + ":", id + ":-1", id + ":" + "9".repeat(19))) {
            assertThatIllegalArgumentException().isThrownBy(() -> MapPosition.parse(text));
        }
    }

    @Test
    void aMissedDeletionIsDelivered() throws InterruptedException {
        grid.raise();
        map.put("a", "1");
        long index = grid.state().appliedIndex();
        grid.client
                .write(new CatalogAction.DeleteMap("m", true), grid.timeoutNanos)
                .join();
        grid.watch
                .follow("m", index, change -> heard.add(change.key() == null ? "clear" : "other"))
                .tellNews();
        assertThat(heard).containsExactly("clear");
    }

    @Test
    void theByteLimitCoversAllMapsAndCountsSharedChangesOnce() throws InterruptedException {
        byte[] mebibyte = new byte[1 << 20];
        List<MapWatch.Subscription> subscriptions = new ArrayList<>();
        for (String name : List.of("small", "small", "small", "large")) {
            subscriptions.add(grid.watch.follow(name, 0, change -> heard.add(name)));
        }
        for (int i = 0; i < 32; i++) {
            grid.map(i < 12 ? "small" : "large", Codecs.bytes()).put("k", mebibyte);
        }
        for (MapWatch.Subscription subscription : subscriptions) {
            subscription.tellNews();
        }
        assertThat(heard).filteredOn("small"::equals).hasSize(3 * 12);
        assertThat(heard).filteredOn("large"::equals).hasSize(1);
    }

    @Test
    void closeDiscardsTheRestOfABatch() throws InterruptedException {
        map.putAll(Map.of("a", "1", "b", "1"));
        CompletableFuture<MapSubscription> own = new CompletableFuture<>();
        own.complete(map.addListener(
                (key, value, index) -> {
                    own.join().close();
                    heard.add(key + " interrupted=" + Thread.interrupted());
                },
                0));
        assertThat(own.join().awaitTermination(Timeouts.HANG)).isTrue();
        assertThat(heard).containsExactly("a interrupted=false");
        assertThat(own.join().index()).isZero();
    }

    @Test
    void whoFallsFarBehindHearsOfTheLatestChangesOnly() throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        MapListener<String, String> slow = (key, value, index) -> {
            heard.add(key + "=" + value);
            held.await();
        };
        try (MapSubscription subscription = map.addListener(slow, 0)) {
            map.put("a", "0");
            awaitHeard("a=0");
            List<CompletableFuture<String>> puts = new ArrayList<>();
            for (int i = 1; i <= MapWatch.MAX_CHANGES + 1; i++) {
                puts.add(map.putAsync("a", String.valueOf(i)));
            }
            puts.forEach(CompletableFuture::join);
            held.countDown();
            awaitHeard("a=" + (MapWatch.MAX_CHANGES + 1));
            await().until(() -> subscription.index() > MapWatch.MAX_CHANGES);
        }
        assertThat(heard).isEmpty();
    }
}
