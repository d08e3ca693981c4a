package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import com.google.common.collect.Table;
import com.google.common.collect.TreeMultimap;
import com.google.common.primitives.ImmutableIntArray;
import com.google.common.util.concurrent.AtomicDouble;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that objects that customize Java serialization either round-trip or are rejected, in both formats. */
@SuppressWarnings({
    "serial",
    "UnusedVariable",
    "NullAway",
    "JavaUtilDate",
    "UnnecessaryStringBuilder",
    "DistinctVarargsChecker"
}) // deliberately unusual samples
class SerializationHooksTest {
    record Holder(Object value) {}

    /** Has no equals, and is not serializable. */
    static class Plain {
        String text = "plain";
    }

    static class Written implements Serializable {
        transient Object state;

        Written with(Object value) {
            state = value;
            return this;
        }

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
            out.writeObject(state);
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            state = in.readObject();
        }
    }

    static final class EqualById extends Written {
        int id;

        @Override
        public boolean equals(Object other) {
            return other instanceof EqualById that && id == that.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    static final class Initialized extends Written {
        Initialized() {
            state = new StringBuilder("default");
        }
    }

    public static final class External implements Externalizable {
        int stored;
        transient int hidden;

        @Override
        public void writeExternal(ObjectOutput out) throws IOException {
            out.writeInt(stored);
            out.writeInt(hidden);
        }

        @Override
        public void readExternal(ObjectInput in) throws IOException {
            stored = in.readInt();
            hidden = in.readInt();
        }
    }

    static final class Replaced implements Serializable {
        final transient String text;

        Replaced(String text) {
            this.text = text;
        }

        private Object writeReplace() {
            return new Proxy(text);
        }

        record Proxy(String text) implements Serializable {
            private Object readResolve() {
                return new Replaced(text);
            }
        }
    }

    static final class Derived implements Serializable {
        final String text;
        transient int length;

        Derived(String text) {
            this.text = text;
            length = text.length();
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            length = text.length();
        }
    }

    /** Its transient fields hold no state that must be stored. */
    static final class Harmless implements Serializable {
        Object value;
        transient String cache;
        transient ReentrantLock lock = new ReentrantLock();
        transient UUID instance = UUID.randomUUID();

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            lock = new ReentrantLock();
            instance = UUID.randomUUID();
        }
    }

    static final class Constant implements Serializable {
        static final Constant PLAIN = new Constant("plain");
        final String text;

        Constant(String text) {
            this.text = text;
        }

        private Object readResolve() {
            if (text.isEmpty()) {
                throw new IllegalStateException("no text");
            }
            return PLAIN;
        }
    }

    static final class Defaulting implements Serializable {
        String text;

        private Object readResolve() {
            text = "default";
            return this;
        }
    }

    static final class Deadline extends Date {}

    /** Returns a codec for the given objects and the internal classes of Guava's ranges. */
    private static Codec<Object> codec(Object... samples) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        Stream.of(samples).forEach(sample -> classes.add(sample.getClass()));
        classes.addAll(List.of(Holder.class, Plain.class));
        for (Range<Integer> range : List.of(Range.<Integer>all(), Range.closed(1, 2))) {
            StoredField.of(Range.class)
                    .forEach(field -> classes.add(field.get(range).getClass()));
        }
        return Codecs.kryo(SerializationHooksTest.class.getClassLoader(), classes.toArray(Class<?>[]::new));
    }

    private static List<Object> nestings(Object value) {
        return List.of(
                value, new Holder(value), new ArrayList<>(List.of(value)), Map.of("k", new Holder(Optional.of(value))));
    }

    private static void assertRejected(Codec<Object> codec, Object value, int level) {
        for (Object nested : nestings(value)) {
            for (Codec<Object> each : List.of(codec, codec.forKeys())) {
                assertThatThrownBy(() -> each.encode(nested, level), "%s", value.getClass())
                        .isInstanceOf(CodecException.class)
                        .hasMessageContaining(value.getClass().getName())
                        .hasMessageContaining("Java serialization");
            }
        }
    }

    @SuppressWarnings("unchecked") // the codec returns the class that it was given
    private static <T> T copy(T value, int level) {
        Codec<Object> codec = codec(value);
        return (T) codec.decode(codec.encode(value, level));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void rejectsNonEmptyMultimapAfterAcceptingEmptyOne(int level) {
        Multimap<Object, Object> multimap = LinkedListMultimap.create();
        Codec<Object> codec = codec(multimap);
        assertThat(codec.decode(codec.encode(multimap, level))).isEqualTo(multimap);
        multimap.put("a", 1);
        assertRejected(codec, multimap, level);
        multimap.clear();
        assertThat(codec.decode(codec.encode(multimap, level))).isEqualTo(multimap);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void rejectsStateThatOnlyJavaSerializationPreserves(int level) {
        External external = new External();
        external.hidden = 1;
        Multimap<String, Integer> content = ImmutableListMultimap.of("a", 1);
        for (Object value : List.of(
                content,
                HashMultimap.create(content),
                ArrayListMultimap.create(content),
                LinkedHashMultimap.create(content),
                TreeMultimap.create(content),
                HashMultimap.create(ImmutableListMultimap.of(new Plain(), new Plain())),
                new AtomicDouble(1.5),
                new Written().with("express"),
                new Written().with(new Plain()),
                new EqualById().with("express"),
                new Initialized().with(null),
                new Initialized().with(new StringBuilder("changed")),
                new Replaced("express"),
                new Derived("express"),
                external)) {
            assertRejected(codec(value), value, level);
        }
    }

    @Test
    void rejectsSubclassOfDate() {
        assertRejected(codec(new Deadline()), new Deadline(), 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void constantsRoundTrip(int level) {
        for (Object value : List.of(
                Constant.PLAIN,
                com.google.common.base.Optional.absent(),
                com.google.common.base.Optional.of("a"),
                Range.all(),
                Range.atLeast(1),
                Range.closed(1, 2),
                ImmutableIntArray.of(1, 2),
                Ordering.natural())) {
            Codec<Object> codec = codec(value);
            for (Object nested : nestings(value)) {
                assertThat(codec.decode(codec.encode(nested, level))).isEqualTo(nested);
                assertThat(codec.decode(codec.forKeys().encode(nested, level))).isEqualTo(nested);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void otherGuavaCollectionsRoundTripOrAreRejected(int level) {
        Table<Integer, Integer, Integer> table = HashBasedTable.create();
        table.put(1, 2, 3);
        for (Object value : List.of(
                table,
                HashMultimap.create(),
                ArrayListMultimap.create(),
                TreeMultimap.create(),
                HashMultiset.create(List.of(1, 1)),
                HashBiMap.create(Map.of(1, 2)),
                ImmutableList.of(),
                ImmutableMap.of(),
                ImmutableList.of(1, 2),
                ImmutableSet.of(1),
                ImmutableMap.of(1, 2),
                ImmutableIntArray.of(1, 2, 3).subArray(1, 2),
                ImmutableRangeSet.of(Range.closed(1, 2)))) {
            Codec<Object> codec = codec(value);
            byte[] bytes;
            try {
                bytes = codec.encode(value, level);
            } catch (CodecException rejected) {
                assertThat(rejected).hasMessageContaining(value.getClass().getName());
                continue;
            }
            assertThat(codec.decode(bytes)).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void acceptsHooksThatLoseNothing(int level) {
        Harmless harmless = new Harmless();
        harmless.cache = "filled";
        harmless.value = List.of(new Plain(), new int[] {1}, Set.of(new Plain(), new Plain()));
        External external = new External();
        external.stored = 7;
        TreeSet<String> sorted = new TreeSet<>(Ordering.natural());
        sorted.add("a");
        Codec<Object> codec = codec(Ordering.natural());

        assertThat(copy(harmless, level).value).usingRecursiveComparison().isEqualTo(harmless.value);
        assertThat(copy(external, level).stored).isEqualTo(7);
        assertThat(copy(new Written(), level).state).isNull();
        assertThat(copy(new Initialized(), level).state).hasToString("default");
        assertThat(codec.decode(codec.encode(sorted, level))).isEqualTo(sorted);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void readResolveNeverChangesStoredFields(int level) {
        assertThat(copy(new Constant("other"), level).text).isEqualTo("other");
        assertThat(copy(new Constant(""), level).text).isEmpty();
        assertThat(copy(new Defaulting(), level).text).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void hooksDoNotAffectEncoding(int level) {
        byte[] stored = codec(new Plain()).encode(new Plain(), level);

        assertThat(codec(Constant.PLAIN).encode(Constant.PLAIN, level)).isEqualTo(stored);
        assertThat(((Derived) codec(new Derived("")).decode(stored)).text).isEqualTo("plain");
    }
}
