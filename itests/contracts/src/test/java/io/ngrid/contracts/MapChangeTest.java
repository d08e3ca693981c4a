package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The kinds and previous values of events, and the signal that a listener has caught up. */
class MapChangeTest extends Contract {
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

    private void assertReceives(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertThat(events.take()).isEqualTo(event);
        }
    }

    @Case(map = "addListener(MapListener)")
    void liveEventsAreComplete() throws InterruptedException {
        try (MapSubscription subscription = map.addListener(listener)) {
            assertReceives("caught up");
            assertThat(subscription.index()).isPositive();
            map.put("a", "1");
            map.put("a", "2");
            map.remove("a");
            map.put("b", "3", BRIEF);
            afterExpiry(() -> assertThat(map.get("b")).isNull());
            assertReceives("ADDED a null>1", "UPDATED a 1>2", "REMOVED a 2>null", "ADDED b null>3", "EXPIRED b 3>null");
        }
    }

    @Case(map = "addListener(MapListener,MapPosition)")
    void resumedEventsStateWhatIsUnknown() throws InterruptedException {
        map.put("a", "1");
        map.put("b", "1");
        MapPosition position;
        try (MapSubscription subscription = map.addListener(listener, MapPosition.START)) {
            assertReceives("ADDED a null>1", "ADDED b null>1", "caught up");
            position = subscription.position();
        }
        map.remove("b");
        map.put("a", "2");
        node.catchUp();
        try (MapSubscription subscription = map.addListener(listener, position)) {
            assertReceives("REMOVED_OR_EXPIRED b ?>null", "ADDED_OR_UPDATED a ?>2", "caught up");
            assertThat(subscription.index()).isGreaterThan(position.index());
        }
    }
}
