package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Encodes random objects with one version of their classes and decodes them with another. */
class VersionsTest {
    private static final ClassLoader LOADER = VersionsTest.class.getClassLoader();
    private static final int OBJECTS = 1_500;

    private static final List<Class<?>[]> VERSIONS = List.of(Versions.OLDER, Versions.SAME, Versions.NEWER);

    @ParameterizedTest
    @ValueSource(longs = {1, 20_261_218, -7})
    void roundTripsAcrossVersions(long seed) {
        RandomObjects objects = new RandomObjects(seed);
        List<Codec<Object>> codecs = VERSIONS.stream()
                .map(classes -> Codecs.<Object>kryo(LOADER, classes))
                .toList();
        for (int i = 0; i < OBJECTS; i++) {
            Class<?>[] writer = VERSIONS.get(i % 3);
            Object object = objects.of(writer[i % 2 == 0 ? 0 : 3]);
            byte[] bytes = codecs.get(i % 3).encode(object, 1);
            Object decoded = codecs.get(i / 3 % 3).decode(bytes);
            Object written = RandomObjects.flatten(object);
            Object read = RandomObjects.flatten(decoded);
            assertThat(i % 3 == i / 3 % 3 ? written.equals(read) : RandomObjects.commonFieldsEqual(written, read))
                    .as("seed %d, object %d:%n%s%n%s", seed, i, written, read)
                    .isTrue();
        }
    }

    @Test
    void missingFieldKeepsDefaultAndMissingComponentIsNull() {
        byte[] bytes = Codecs.kryo(LOADER, Versions.OLDER).encode(new Versions.Older.Order(), 1);
        Versions.Newer.Order order =
                (Versions.Newer.Order) Codecs.kryo(LOADER, Versions.NEWER).decode(bytes);
        assertThat(order.label).isEqualTo(new Versions.Newer.Label("new", null));
        assertThat(order.lines).isNull(); // the older version stored null
        byte[] line = Codecs.kryo(LOADER, Versions.OLDER).encode(new Versions.Older.Line("bolt", 3, null), 1);
        assertThat(Codecs.kryo(LOADER, Versions.NEWER).decode(line))
                .isEqualTo(new Versions.Newer.Line(null, null, 3, null, null, "bolt"));
    }

    record Noted(int amount, Object note) {}

    record Numbered(long amount, long note) {}

    record Worded(int amount, String note) {}

    @Test
    void reportsComponentWithIncompatibleType() {
        Codec<Object> noted = Codecs.kryo(LOADER, Noted.class);
        assertThatThrownBy(() -> Codecs.kryo(LOADER, Numbered.class).decode(noted.encode(new Noted(3, "late"), 1)))
                .hasMessageContaining("field note of " + Numbered.class.getName()
                        + " is a long and cannot hold the stored java.lang.String");
        assertThatThrownBy(() -> Codecs.kryo(LOADER, Worded.class).decode(noted.encode(new Noted(3, 4L), 1)))
                .hasMessageContainingAll("note", Worded.class.getName(), "java.lang.String", "java.lang.Long");
    }

    record Key(String id, List<?> path, Map<?, ?> tags, Set<?> groups) {}

    record WiderKey(long tenant, Map<?, ?> tags, Set<?> groups, String id, String region, List<?> path) {}

    /** Holds regardless of the collection implementations, and after the key class gains fields. */
    @Test
    void equalKeysHaveEqualBytes() {
        Codec<Object> keys = Codecs.<Object>kryo(LOADER, Key.class).forKeys();
        Codec<Object> wider = Codecs.<Object>kryo(LOADER, WiderKey.class).forKeys();
        Random random = new Random(5);
        for (int i = 0; i < 3_000; i++) {
            List<Object> values = new ArrayList<>();
            for (int remaining = random.nextInt(6); remaining > 0; remaining--) {
                values.add(random.nextBoolean() ? "v" + random.nextInt(90) : "w");
            }
            String id = random.nextInt(5) == 0 ? null : "k" + i;
            Key one = new Key(id, list(random, values), map(random, values), set(random, values));
            Key other = new Key(id, list(random, values), map(random, values), set(random, values));
            assertThat(one).isEqualTo(other);
            byte[] bytes = keys.encode(one, 1);
            assertThat(keys.encode(other, 1)).as("%s", one).isEqualTo(bytes);
            assertThat(wider.encode(new WiderKey(0, other.tags(), one.groups(), id, null, other.path()), 1))
                    .isEqualTo(bytes);
            assertThat(keys.decode(bytes)).isEqualTo(one);
            assertThat(wider.decode(bytes)).isEqualTo(new WiderKey(0, one.tags(), one.groups(), id, null, one.path()));
            assertThat(keys.encode(new Key(id + "x", one.path(), one.tags(), one.groups()), 1))
                    .isNotEqualTo(bytes);
        }
        assertThat(keys.encode(new ArrayList<>(List.of("a", "b")), 1)).isEqualTo(keys.encode(List.of("a", "b"), 1));
        assertThat(keys.encode(new HashSet<>(List.of("a", "b")), 1)).isEqualTo(keys.encode(Set.of("b", "a"), 1));
    }

    private static List<?> list(Random random, List<Object> values) {
        return List.of(values, List.copyOf(values), new LinkedList<>(values), Arrays.asList(values.toArray()))
                .get(random.nextInt(4));
    }

    private static Set<?> set(Random random, List<Object> values) {
        List<Object> shuffled = new ArrayList<>(values);
        Collections.shuffle(shuffled, random);
        return List.of(
                        new HashSet<>(shuffled),
                        new LinkedHashSet<>(shuffled),
                        new TreeSet<>(values),
                        Set.copyOf(values))
                .get(random.nextInt(4));
    }

    private static Map<?, ?> map(Random random, List<Object> values) {
        List<Object> shuffled = new ArrayList<>(values);
        Collections.shuffle(shuffled, random);
        Map<Object, Object> map = new LinkedHashMap<>();
        shuffled.forEach(value -> map.put(value, Set.of(value, 1)));
        return List.of(map, new HashMap<>(map), new TreeMap<>(map), Map.copyOf(map))
                .get(random.nextInt(4));
    }
}
