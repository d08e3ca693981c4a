package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectedMapRestartTest {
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

    @Test
    void scansAndEventsSurviveANodeRestart(@TempDir Path directory) throws InterruptedException {
        try (SingleNodeFixture node = new SingleNodeFixture(directory)) {
            DistributedMap<String, String> map = node.mapService("m", "string");
            map.putAll(IntStream.range(0, 2_500).boxed().collect(Collectors.toMap(key -> "k" + key, String::valueOf)));
            Stream<Map.Entry<String, String>> entries = map.entriesWithPrefix("k");
            map.addListener(listener);
            assertReceives("caught up");

            node.stopNode();
            node.startNode(started -> {
                node.map("m").put("k", "1");
                started.catchUp();
            });

            assertThat(entries).hasSize(2_500);
            assertReceives("ADDED_OR_UPDATED k ?>1", "caught up");
            map.remove("k");
            assertReceives("REMOVED k 1>null");
        }
    }
}
