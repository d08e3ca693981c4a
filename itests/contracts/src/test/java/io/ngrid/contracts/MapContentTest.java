package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Operations on a whole map. */
class MapContentTest extends Contract {
    private static final Map<String, String> ENTRIES = Map.of("a", "1", "b", "2", "c", "3");

    @Case(map = "putAll(Map) size() sizeAsLong() isEmpty() containsValue(Object) forEach(BiConsumer) clear()")
    void bulkOperationsCoverAllEntries() {
        map.putAll(ENTRIES);
        Map<String, String> visited = new HashMap<>();
        map.forEach(visited::put);

        assertThat(visited).isEqualTo(ENTRIES);
        assertThat(map.size()).isEqualTo(3);
        assertThat(map.sizeAsLong()).isEqualTo(3);
        assertThat(map.containsValue("2")).isTrue();
        assertThat(map.isEmpty()).isFalse();

        map.clear();
        assertThat(map.containsValue("2")).isFalse();
        assertThat(map.isEmpty()).isTrue();
    }

    @Case(map = "keySet() values() entrySet()")
    void viewsAreLiveAndDiscardNoConcurrentUpdate() {
        Set<String> keys = map.keySet();
        Collection<String> values = map.values();
        Set<Map.Entry<String, String>> entries = map.entrySet();
        map.putAll(ENTRIES);
        assertThat(entries).containsExactlyInAnyOrderElementsOf(ENTRIES.entrySet());
        assertThat(keys.remove("a")).isTrue();
        assertThat(values.remove("2")).isTrue();

        Iterator<Map.Entry<String, String>> iterator = entries.iterator();
        map.put(iterator.next().getKey(), "updated");
        iterator.remove();

        assertThat(keys).containsExactly("c");
        assertThat(values).containsExactly("updated");
        assertThat(keys.spliterator().getExactSizeIfKnown()).isEqualTo(-1);
    }

    @Case(map = "replaceAll(BiFunction)")
    void replaceAllTerminatesForValuesWithoutEquals() {
        DistributedMap<String, byte[]> arrays = map(name, Codecs.bytes());
        arrays.put("k", new byte[] {1});
        arrays.replaceAll((key, value) -> new byte[] {2});
        assertThat(arrays.get("k")).containsExactly(2);
        assertThat(arrays.replace("k", arrays.get("k"), new byte[] {3})).isTrue();
        assertThat(arrays.containsValue(new byte[] {3})).isTrue();
    }

    @Case(map = "name() equals(Object) hashCode()")
    void mapsCompareByEntries() {
        Map<String, String> same = Map.of("secret", "1");
        map.putAll(same);

        assertThat(Stream.of(same, node.map(name, Codecs.string(), Codecs.string()), ENTRIES, null)
                        .map(map::equals))
                .containsExactly(true, true, false, false);
        assertThat(same.equals(map)).isTrue();
        assertThat(map).hasSameHashCodeAs(same);
        assertThat((Object) map.values()).isEqualTo(map.values());
        assertThat(map.values()).hasSameHashCodeAs(map.values());
        assertThat(map.name()).isEqualTo(name);
        assertThat(map.toString()).contains(name).doesNotContain("secret");
    }
}
