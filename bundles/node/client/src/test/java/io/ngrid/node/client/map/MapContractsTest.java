package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import java.util.AbstractMap.SimpleEntry;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the ConcurrentMap contract where it is at risk because values are copies and other callers write concurrently.
 */
class MapContractsTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterMap<String, String> map = grid.map("m");
    private final ClusterMap<String, byte[]> bytes = grid.map("bytes", Codecs.bytes());

    @AfterEach
    void close() {
        grid.close();
    }

    @Test
    void equalsComparesEntries() {
        map.put("a", "1");
        assertThat(map.equals(Map.of("a", "1"))).isTrue();
        assertThat(Map.of("a", "1").equals(map)).isTrue();
        assertThat(map).hasSameHashCodeAs(Map.of("a", "1")).isEqualTo(grid.map("m"));
        assertThat(map.equals(Map.of("a", "2"))).isFalse();
        assertThat(map.equals(Map.of("a", "1", "b", "2"))).isFalse();
        assertThat(map.equals(Map.of(1, "1"))).isFalse();
        assertThat(map.equals(bytes)).isFalse();
        assertThat(map.equals(List.of())).isFalse();
        assertThat(map.keySet())
                .isEqualTo(Set.of("a"))
                .isNotEqualTo(Set.of("b"))
                .isNotEqualTo(Set.of("a", "b"));
        assertThat(map.entrySet()).isEqualTo(Map.of("a", "1").entrySet());
    }

    @Test
    void valuesWithoutEqualsAreFoundByTheirBytes() {
        bytes.put("k", new byte[] {1});
        assertThat(bytes.containsValue(new byte[] {1})).isTrue();
        assertThat(bytes.containsValue(new byte[] {2})).isFalse();
        assertThat(bytes.containsValue((Object) "1")).isFalse();
        assertThat(bytes.values().contains(bytes.get("k"))).isTrue();
        assertThat(bytes.entrySet().contains(Map.entry("k", bytes.get("k")))).isTrue();
        assertThat(bytes.replace("k", new byte[] {2}, new byte[] {3})).isFalse();
        assertThat(bytes.replace("k", bytes.get("k"), new byte[] {2})).isTrue();
        bytes.replaceAll((key, value) -> new byte[] {(byte) (value[0] + 1)});
        assertThat(bytes.get("k")).containsExactly(3);
        assertThat(bytes.merge("k", new byte[] {4}, (a, b) -> new byte[] {a[0], b[0]}))
                .containsExactly(3, 4);
        assertThat(bytes.compute("k", (key, value) -> new byte[] {5})).containsExactly(5);
        assertThat(bytes.remove("k", new byte[] {4})).isFalse();
        assertThat(bytes.remove("k", new byte[] {5})).isTrue();
        bytes.put("k", new byte[] {6});
        assertThat(bytes.values().remove(new byte[] {6})).isTrue();
        assertThat(bytes).isEmpty();
    }

    @Test
    void replaceAllRespectsConcurrentWrites() {
        map.putAll(Map.of("a", "1", "b", "1", "c", "1"));
        map.replaceAll((key, value) -> {
            if (value.equals("1")) {
                map.put(key, "2");
                map.remove("c");
            }
            return value + "!";
        });
        assertThat(map).isEqualTo(Map.of("a", "2!", "b", "2!"));
        assertThatThrownBy(() -> map.replaceAll((key, value) -> null)).isInstanceOf(NullPointerException.class);
        assertThat(map).hasSize(2);
    }

    @Test
    void neverContainsEntriesWithNull() {
        map.put("a", "1");
        assertThat(map.entrySet().contains(new SimpleEntry<>("missing", null))).isFalse();
        assertThat(map.entrySet().contains(new SimpleEntry<>(null, "1"))).isFalse();
        assertThat(map.entrySet().remove(new SimpleEntry<>("a", null))).isFalse();
        assertThat(map.values().remove(null)).isFalse();
        assertThat(map.values().contains(null)).isFalse();
    }

    /** A view removes only the value that it has read, never one that another caller has put since. */
    @Test
    void viewsDoNotRemoveConcurrentlyWrittenValues() {
        map.putAll(Map.of("a", "old", "b", "old"));
        assertThat(map.values().removeIf(value -> {
                    map.put("a", "new");
                    return value.equals("old");
                }))
                .isTrue();
        assertThat(map).isEqualTo(Map.of("a", "new"));
        assertThat(map.entrySet().removeIf(entry -> map.put("a", "newer") != null))
                .isFalse();
        Iterator<Map.Entry<String, String>> entries = map.entrySet().iterator();
        entries.next();
        map.put("a", "newest");
        entries.remove();
        assertThat(map.get("a")).isEqualTo("newest");
        Iterator<String> keys = map.keySet().iterator();
        keys.next();
        map.put("a", "last");
        keys.remove();
        assertThat(map).as("a key is removed regardless of its value").isEmpty();
    }

    @Test
    void entryThatWasChangedCanBeRemoved() {
        map.put("a", "1");
        Iterator<Map.Entry<String, String>> entries = map.entrySet().iterator();
        Map.Entry<String, String> entry = entries.next();
        assertThat(entry.setValue("2")).isEqualTo("1");
        assertThat(entry).isEqualTo(Map.entry("a", "2")).hasSameHashCodeAs(Map.entry("a", "2"));
        assertThat(entry).hasToString("a=2");
        entries.remove();
        assertThat(map).isEmpty();
    }

    /** The size may change while a view is read, which would break a stream that relied on it. */
    @Test
    void streamToleratesConcurrentWrites() {
        map.putAll(Map.of("a", "1", "b", "2"));
        assertThat(map.keySet().stream().peek(key -> map.remove("b")).toList()).contains("a");
        assertThat(map.values().stream().peek(value -> map.put("z", "3")).toArray())
                .contains("1");
        assertThat(new HashMap<>(map)).isEqualTo(map);
    }

    @Test
    void reportsWhetherWriteTookEffectWhenPreviousValueIsUndecodable() {
        bytes.put("a", new byte[] {(byte) 0xFF});
        ClusterMap<String, String> text = new ClusterMap<>(
                MapSettings.of("bytes", "string", "bytes"),
                Codecs.string(),
                Codecs.string(),
                grid.client,
                grid.local(key -> null),
                grid.timeoutNanos,
                Application.UNTRACKED.audit());
        assertThatThrownBy(() -> text.putIfAbsent("a", "x"))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("nothing was written")
                .hasMessageContaining("1 bytes");
        assertThatThrownBy(() -> text.put("a", "x"))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("took effect")
                .hasMessageContaining("previous value of map bytes (1 bytes) cannot be decoded");
        assertThat(text.get("a")).isEqualTo("x");
        bytes.put("a", new byte[] {(byte) 0xFF});
        assertThatThrownBy(() -> text.remove("a")).hasMessageContaining("took effect");
        assertThat(text.containsKey("a")).isFalse();
        bytes.put("a", new byte[] {(byte) 0xFF});
        assertThat(text.keySet().remove("a")).as("the value is not decoded").isTrue();
    }
}
