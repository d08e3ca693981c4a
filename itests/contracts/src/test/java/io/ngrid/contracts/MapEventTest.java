package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Where a map listener starts, and what it receives. */
class MapEventTest extends Contract {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final MapListener<String, String> listener = new MapListener<>() {
        @Override
        public void onPut(String key, String value, long index) {
            events.add("put " + key);
        }

        @Override
        public void onRemove(String key, long index) {
            events.add("remove " + key);
        }

        @Override
        public void onClear(long index) {
            events.add("clear");
        }
    };

    @Case(map = "addListener(MapListener)")
    void listenerReceivesLaterChangesInOrder() throws InterruptedException {
        map.put("old", "1");
        MapSubscription subscription = map.addListener(listener);

        map.put("new", "1");
        map.remove("old");
        map.clear();

        assertReceives(subscription, "put new", "remove old", "clear");
    }

    @Case(map = "addListener(MapListener,long)")
    void listenerResumesAfterAnIndex() throws InterruptedException {
        map.put("a", "1");
        node.catchUp();
        long index = assertReceives(map.addListener(listener, 0), "put a").index();
        assertReceives(map.addListener(listener, index + 1_000_000), "clear", "put a");

        map.put("b", "1");
        assertReceives(map.addListener(listener, index), "put b");
    }

    @Case(map = "addListener(MapListener,MapPosition)")
    void listenerResumesAfterAPositionOfThisCluster() throws InterruptedException {
        map.put("a", "1");
        node.catchUp();
        MapPosition position = assertReceives(map.addListener(listener, MapPosition.START), "clear", "put a");
        assertReceives(map.addListener(listener, new MapPosition(new UUID(1, 1), position.index())), "clear", "put a");

        map.put("b", "1");
        assertReceives(map.addListener(listener, position), "put b");
    }

    /** Closes the subscription, and returns its last position. */
    private MapPosition assertReceives(MapSubscription subscription, String... expected) throws InterruptedException {
        try (subscription) {
            for (String event : expected) {
                assertThat(events.take()).isEqualTo(event);
            }
            long version = map.getVersioned("a").version();
            await().until(() -> subscription.index() >= version);
        }
        assertThat(subscription.awaitTermination(HOUR)).isTrue();
        assertThat(events).isEmpty();
        return subscription.position();
    }
}
