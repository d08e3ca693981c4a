package io.ngrid.node.client.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A listener stops before a new value that it cannot decode, until that key changes again. */
class UndecodableChangeTest {
    /** The codec of an older program, which does not know the text "new". */
    private static final class Older implements Codec<String> {
        @Override
        public String name() {
            return "string";
        }

        @Override
        public byte[] encode(String text) {
            return text.getBytes(UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            String text = new String(bytes, UTF_8);
            if (text.equals("new")) {
                throw new CodecException("unknown constant");
            }
            return text;
        }
    }

    private final OneNodeGrid grid = new OneNodeGrid();
    private final DistributedMap<String, String> writer = grid.map("m");
    private final DistributedMap<String, String> reader = new ClusterMap<>(
            MapSettings.of("m", "string", "string"),
            new Older(),
            new Older(),
            grid.client,
            grid.local(key -> null),
            grid.timeoutNanos,
            Application.UNTRACKED.audit());
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final MapListener<String, String> listener = new MapListener<>() {
        @Override
        public void onPut(String key, String value, long index) {
            events.add(key + "=" + value);
        }

        @Override
        public void onRemove(String key, long index) {
            events.add("-" + key);
        }
    };

    UndecodableChangeTest() {}

    @AfterEach
    void close() {
        grid.watch.close();
        grid.close();
    }

    @Test
    void stopsBeforeTheValueUntilItIsReplaced() {
        try (MapSubscription subscription = reader.addListener(listener)) {
            writer.put("ann", "open");
            writer.put("ann", "new");
            writer.put("bob", "open");
            awaitFailure("ann=open");
            assertThat(subscription.index())
                    .isLessThan(writer.getVersioned("ann").version());

            writer.put("ann", "closed");

            awaitEvents("ann=open", "bob=open", "ann=closed");
        }
    }

    @Test
    void stopsAmongTheFirstEntriesUntilTheKeyIsRemoved() {
        writer.put("ann", "new");
        writer.put("bob", "open");
        try (MapSubscription subscription = reader.addListener(listener, MapPosition.START)) {
            awaitFailure();
            assertThat(subscription.index()).isZero();

            writer.remove("ann");

            awaitEvents("bob=open", "-ann");
        }
    }

    @Test
    void stopsBeforeAnUndecodableKeyAndSkipsItsRemoval() {
        try (MapSubscription unused = reader.addListener(listener)) {
            writer.put("new", "open");
            writer.put("bob", "open");
            awaitFailure();

            writer.remove("new");
            writer.put("cy", "open");

            awaitEvents("bob=open", "cy=open");
        }
    }

    @Test
    void aStateThatTheNodeHasDroppedIsNoChangeOfTheKey() {
        try (MapSubscription unused = reader.addListener(listener)) {
            writer.put("ann", "new");
            writer.put("bob", "open");
            awaitFailure();
            int failures = failures();

            grid.watch.release();

            await().until(() -> failures() > failures);
            assertThat(events).isEmpty();
        }
    }

    private int failures() {
        return grid.listenerThreads.retries().stream()
                .mapToInt(retry -> retry.failures())
                .sum();
    }

    private void awaitFailure(String... earlier) {
        await().until(() -> failures() > 0 || events.contains("bob=open"));
        assertThat(events).containsExactly(earlier);
    }

    private void awaitEvents(String... all) {
        await().untilAsserted(() -> assertThat(events).containsExactly(all));
        assertThat(failures()).isZero();
    }
}
