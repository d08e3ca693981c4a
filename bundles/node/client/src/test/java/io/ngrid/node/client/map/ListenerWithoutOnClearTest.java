package io.ngrid.node.client.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.runtime.ResumableMap;
import io.ngrid.testkit.Timeouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A listener that handles removals, but does not override {@code onClear}. */
class ListenerWithoutOnClearTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, String> map = grid.map("m");
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final MapEventListener<String, String> lambda =
            event -> events.add((event.value() == null ? "-" : "+") + event.key());

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    private void expect(String... changes) throws InterruptedException {
        for (String change : changes) {
            assertThat(events.poll(2, TimeUnit.MINUTES)).isEqualTo(change);
        }
    }

    private MapSubscription endedAfterTwoPuts() throws InterruptedException {
        map.put("a", "1");
        map.put("b", "1");
        MapSubscription subscription = map.addListener(lambda, MapPosition.START);
        expect("+a", "+b");
        await().until(() -> subscription.index() > 0);
        subscription.close();
        assertThat(subscription.awaitTermination(Timeouts.HANG)).isTrue();
        return subscription;
    }

    @Test
    void clearRemovesEachKeyIncludingThoseFromBeforeTheListener() throws InterruptedException {
        map.put("before", "1");
        var _ = map.addListener(new MapListener<String, String>() {
            @Override
            public void onPut(String key, String value, long index) {
                events.add("+" + key);
            }

            @Override
            public void onRemove(String key, long index) {
                events.add("-" + key);
            }
        });
        map.put("a", "1");
        map.put("gone", "1");
        map.remove("gone");
        map.clear();
        map.put("later", "1");
        map.clear();

        expect("+a", "+gone", "-gone", "-a", "-before", "+later", "-later");
    }

    @Test
    void listenerThatHasResumedLearnsOfALaterClear() throws InterruptedException {
        MapPosition position = endedAfterTwoPuts().position();
        map.remove("a");
        var _ = map.addListener(lambda, position);
        map.clear();

        expect("-a", "-b");
    }

    @Test
    void clearIncludesTheKeysThatALaggingNodeAppliesAfterTheListenerWasAdded() throws InterruptedException {
        map.put("a", "1");
        RememberedKeys keys = RememberedKeys.of(lambda, List.of());
        MapWatch.Subscription subscription =
                grid.watch.subscribeFromNow("m", grid.watch.latest().appliedIndex() + 1, new MapWatch.Sink() {
                    @Override
                    public void accept(MapChange change) {
                        events.add(
                                (change.value() == null ? "-" : "+") + new String(requireNonNull(change.key()), UTF_8));
                    }

                    @Override
                    public @Nullable RememberedKeys keys() {
                        return keys;
                    }
                });
        map.put("b", "1");
        map.clear();
        map.put("c", "1");
        long last = map.getVersioned("c").version();
        await().until(() -> grid.watch.latest().appliedIndex() >= last);

        subscription.deliverPending();

        assertThat(events).containsExactly("-a", "-b", "+c");
    }

    @Test
    void listenerFailsIfItsKeysAreUnknownAndKeepsAPositionThatSaysSo() throws InterruptedException {
        MapPosition position = endedAfterTwoPuts().position();
        map.clear();
        map.put("c", "1");

        for (MapPosition unusable : List.of(position, new MapPosition(new UUID(7, 7), 1))) {
            try (MapSubscription subscription = map.addListener(lambda, unusable)) {
                await().until(() -> !grid.listenerThreads.retries().isEmpty());
                assertThat(subscription.position()).isNotEqualTo(MapPosition.START);
            }
            await().until(() -> grid.listenerThreads.retries().isEmpty());
        }
        assertThat(events).isEmpty();
    }

    @Test
    void listenerThatHasMissedTooManyRemovalsLosesOnlyTheKeysThatAreGone() throws InterruptedException {
        MapSubscription ended = endedAfterTwoPuts();
        map.remove("a");
        Map<String, String> others = new HashMap<>();
        for (int i = 0; i < 10_100; i++) {
            others.put("other-" + i, "");
        }
        map.putAll(others);
        map.keySet().removeAll(others.keySet());

        var _ = map.resume(lambda, (ResumableMap.Subscription) ended);

        expect("-a", "+b");
    }
}
