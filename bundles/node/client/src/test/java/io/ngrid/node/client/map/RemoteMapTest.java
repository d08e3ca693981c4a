package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OneNodeGrid;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RemoteMapTest {
    record Narrow(String value) {}

    record Wide(String value, String region) {}

    @AutoClose
    private final OneNodeGrid grid = new OneNodeGrid();

    private final AtomicLong clock = new AtomicLong();
    private final RemoteMaps maps =
            new RemoteMaps(withoutState(grid.client), grid.timeoutNanos, Application.UNTRACKED.audit(), clock::get);

    @Test
    void readsWritesAndCounts() {
        SharedMap<String, String> map = strings();

        assertThat(map.put("a", "1")).isNull();
        assertThat(map.addAndGet("a", 2)).isEqualTo(3);
        assertThat(map.merge("a", "0", String::concat)).isEqualTo("30");
        assertThat(map.replaceIfVersion("a", map.getVersioned("a").version(), "x"))
                .isTrue();
        assertThat(map.putAsync("a", "y").join()).isEqualTo("x");
        assertThat(grid.map("m").get("a")).isEqualTo("y");
        assertThat(map instanceof DistributedMap).isFalse();
    }

    @Test
    void iteratesScansAndRemovesAcrossPages() {
        Map<String, String> entries = new TreeMap<>(Map.of("a", "v", "k", "v", "z", "v"));
        IntStream.range(0, 2_500).forEach(i -> entries.put("k" + i, "value " + i));
        SharedMap<String, String> map = strings();
        map.putAll(entries);

        assertThat(List.copyOf(map.keySet())).isEqualTo(List.copyOf(entries.keySet()));
        assertThat(map.entriesWithPrefix("k").map(Map.Entry::getKey).toList())
                .isEqualTo(entries.keySet().stream()
                        .filter(key -> key.startsWith("k"))
                        .toList());
        assertThat(map.keySet().removeAll(List.of("a", "z"))).isTrue();
        assertThat(map.sizeAsLong()).isEqualTo(2_501);
    }

    @Test
    void refusesAChangedKeyClassUntilItsEntriesAreGone() {
        keyedBy(Wide.class).put(new Wide("c-7", "north"), "value");
        SharedMap<Object, String> map = keyedBy(Narrow.class);

        assertRefused(() -> map.put(new Narrow("c-7"), "other"));
        assertRefused(() -> keyedBy(Narrow.class).putting(new Narrow("c-7"), "other"));
        assertThat(map.values()).containsExactly("value");

        map.clear();
        assertThat(map.put(new Narrow("c-7"), "other")).isNull();
    }

    @Test
    void refusesAsynchronousCallsOnceThePageHasArrived() {
        keyedBy(Wide.class).put(new Wide("c-7", "north"), "value");
        SharedMap<Object, String> map = keyedBy(Narrow.class);

        assertRefusedAfterNextPage(map);
    }

    @Test
    void findsKeysThatAnotherClassWritesLater() {
        SharedMap<Object, String> map = keyedBy(Narrow.class);
        assertThat(map.get(new Narrow("c-7"))).isNull();
        keyedBy(Wide.class).put(new Wide("c-7", "north"), "value");

        clock.addAndGet(RemoteKeyCheck.REPEAT_NANOS);

        assertRefusedAfterNextPage(map);
    }

    /** The first call requests the page, which arrives before that call's own result. It may already be refused itself. */
    private static void assertRefusedAfterNextPage(SharedMap<Object, String> map) {
        assertRefused(() -> {
            var _ = map.getAsync(new Narrow("c-7")).join();
            var _ = map.getAsync(new Narrow("c-7"));
        });
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("no longer encodes a stored key");
    }

    private SharedMap<String, String> strings() {
        return maps.open(MapSettings.of("m", "string", "string"), Codecs.string(), Codecs.string());
    }

    /** The classes have the same stored name, so that they stand for versions of one class. */
    private SharedMap<Object, String> keyedBy(Class<?> type) {
        Codec<Object> keys = Codecs.withClassNames(Codecs.kryo(type.getClassLoader(), type), List.of("Key"));
        return maps.open(MapSettings.of("m", "kryo", "string"), keys, Codecs.string());
    }

    private static GridClient withoutState(GridClient client) {
        return (GridClient) Proxy.newProxyInstance(
                GridClient.class.getClassLoader(), new Class<?>[] {GridClient.class}, (_, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "state" -> null;
                            case "stateWatch" -> throw new AssertionError("there is no state to watch");
                            default -> method.invoke(client, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
