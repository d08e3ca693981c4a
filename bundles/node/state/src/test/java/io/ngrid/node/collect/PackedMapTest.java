package io.ngrid.node.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PackedMapTest {
    private record Value(
            long primary,
            long secondary,
            long number,
            @Nullable String text) {}

    private static final PackedMap<Value> EMPTY = new PackedMap<>(new RowLayout<>() {
        @Override
        public Aggregator<Value> aggregator() {
            return Aggregator.min(Value::primary).withSecondary(Value::secondary);
        }

        @Override
        public int fields() {
            return 2;
        }

        @Override
        public void write(Value value, Writer row) {
            row.number(value.number);
            row.string(value.text);
        }

        @Override
        public Value read(long primary, long secondary, Reader row) {
            return new Value(primary, secondary, row.number(), row.string());
        }

        @Override
        public long bytes(Value value) {
            return 40;
        }
    });

    private static long number(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> Long.MAX_VALUE - random.nextInt(2);
            case 1 -> Long.MIN_VALUE + random.nextInt(2);
            case 2 -> 0;
            default -> random.nextLong() >> random.nextInt(64);
        };
    }

    @Property(tries = 500, shrinking = ShrinkingMode.OFF)
    void columnsKeepEveryNumber(@ForAll long seed) {
        Random random = new Random(seed);
        long[][] columns = new long[1 + random.nextInt(13)][1 + random.nextInt(Page.MAX_ROWS)];
        for (long[] column : columns) {
            long base = number(random);
            long step = number(random);
            int kinds = 1 + random.nextInt(4);
            for (int row = 0; row < column.length; row++) {
                column[row] = switch (random.nextInt(kinds)) {
                    case 0 -> base;
                    case 1 -> base + step * random.nextInt(9);
                    case 2 -> Long.MAX_VALUE;
                    default -> number(random);
                };
            }
        }
        long[] packed = Columns.pack(columns);
        long[][] unpacked = new long[columns.length][columns[0].length];
        for (int column = 0; column < columns.length; column++) {
            for (int row = 0; row < columns[0].length; row++) {
                unpacked[column][row] = Columns.get(packed, column, row);
            }
        }
        assertThat(unpacked).isDeepEqualTo(columns);
    }

    /** The map grows to several times the recent entries and shrinks again, at its ends and in between. */
    @Property(tries = 6, shrinking = ShrinkingMode.OFF)
    @Tag("slow")
    void agreesWithTreeMap(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        int steps = 12 * PackedMap.MAX_RECENT;
        TreeMap<Long, Value> expected = new TreeMap<>();
        PackedMap<Value> map = EMPTY;
        PackedMap<Value> earlier = map;
        TreeMap<Long, Value> expectedEarlier = new TreeMap<>();
        for (int step = 0; step < steps || !expected.isEmpty(); step++) {
            if (step % 1_000 == 0) {
                assertSame(earlier, expectedEarlier, random);
                earlier = map.editing(null);
                expectedEarlier = new TreeMap<>(expected);
                map = (random.nextBoolean() ? earlier : read(write(earlier)))
                        .editing(random.nextBoolean() ? new Object() : null);
            }
            long key = key(random, step);
            if (random.nextInt(steps) > step - steps / 4) {
                Value value = new Value(
                        random.nextBoolean() ? Long.MAX_VALUE : 10 * random.nextLong(1_000),
                        1 + random.nextLong(1_000),
                        number(random),
                        random.nextBoolean() ? null : "é€" + random.nextInt(5));
                expected.put(key, value);
                map = map.with(key, value);
            } else {
                Long existing = expected.ceilingKey(random.nextBoolean() ? key : Long.MIN_VALUE);
                long removed = random.nextInt(9) == 0 ? key : Objects.requireNonNullElse(existing, key);
                expected.remove(removed);
                map = map.without(removed);
            }
            long probe = key(random, random.nextInt(step + 1));
            assertThat(map.size()).isEqualTo(expected.size());
            assertThat(map.get(probe)).isEqualTo(expected.get(probe));
            assertThat(entry(map.floor(probe))).isEqualTo(expected.floorEntry(probe));
            assertThat(entry(map.ceiling(probe))).isEqualTo(expected.ceilingEntry(probe));
        }
        assertThat(map.memoryBytes()).isZero();
    }

    private static long key(Random random, int step) {
        return switch (random.nextInt(50)) {
            case 0 -> number(random);
            case 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 -> random.nextLong(1 + 2L * step);
            default -> 2L * step;
        };
    }

    private static void assertSame(PackedMap<Value> map, TreeMap<Long, Value> expected, Random random) {
        List<Map.@Nullable Entry<Long, Value>> entries = new ArrayList<>();
        long from = random.nextBoolean() ? Long.MIN_VALUE : random.nextInt(10_000);
        map.from(from).forEachRemaining(node -> entries.add(entry(node)));
        assertThat(entries).isEqualTo(List.copyOf(expected.tailMap(from).entrySet()));
        List<Long> keys = new ArrayList<>();
        map.forEachKeyRange((first, last) -> LongStream.rangeClosed(first, last).forEach(keys::add));
        assertThat(keys.stream().sorted().toList()).isEqualTo(List.copyOf(expected.keySet()));
        assertThat(map.aggregate())
                .isEqualTo(expected.values().stream().map(Value::primary).reduce(Long.MAX_VALUE, Math::min));
        for (int i = 0; i < 20; i++) {
            long key = random.nextInt(20_000);
            long bound = random.nextInt(50);
            assertThat(entry(map.ceiling(key, bound)))
                    .isEqualTo(first(expected.tailMap(key), value -> value.primary <= bound));
            assertThat(entry(map.firstBySecondary(bound)))
                    .isEqualTo(first(expected, value -> value.secondary <= bound));
        }
        PackedMap<Value> rebuilt = EMPTY;
        for (Map.Entry<Long, Value> entry : expected.descendingMap().entrySet()) {
            rebuilt = rebuilt.with(entry.getKey(), entry.getValue());
        }
        assertThat(map.equals(rebuilt)).as("equal to a map with other pages").isTrue();
        assertThat(map.hashCode()).isEqualTo(rebuilt.hashCode());
    }

    private static Map.@Nullable Entry<Long, Value> first(Map<Long, Value> map, Predicate<Value> wanted) {
        return map.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .findFirst()
                .orElse(null);
    }

    private static Map.@Nullable Entry<Long, Value> entry(@Nullable Node<Value> node) {
        return node == null ? null : Map.entry(node.key, node.value);
    }

    @Test
    void setFindsItsMembersByPositionInPagesAndRecentRuns() {
        Random random = new Random(1);
        TreeSet<Long> expected = new TreeSet<>();
        SequenceSet set = SequenceSet.NONE;
        for (int step = 0; step < 8_000; step++) {
            long sequence = 1 + random.nextLong(10_000);
            set = expected.contains(sequence) ? set.without(sequence, 1) : set.with(sequence, 1);
            if (!expected.remove(sequence)) {
                expected.add(sequence);
            }
        }
        assertThat(set.lengths().size()).isGreaterThan(2 * PackedMap.MAX_RECENT);
        long position = 0;
        for (long member : expected) {
            assertThat(set.at(position++)).isEqualTo(member);
        }
        assertThat(set.at(position)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void malformedPagesAreRejected() throws IOException {
        PackedMap<Value> map = EMPTY;
        for (long key = 0; key < 2 * PackedMap.MAX_RECENT; key++) {
            map = map.with(key, new Value(key, 1, key, "text"));
        }
        int live = 2 * Integer.BYTES;
        int storedColumns = live + Long.BYTES + 2 * Short.BYTES;
        int keyDescriptor = storedColumns + 2 * Long.BYTES;
        for (int word : new int[] {live, storedColumns, keyDescriptor}) {
            byte[] bytes = write(map);
            Arrays.fill(bytes, word, word + Long.BYTES, (byte) (word == keyDescriptor ? 1 : 0));
            assertThatIllegalArgumentException().isThrownBy(() -> read(bytes));
        }
    }

    private static byte[] write(PackedMap<Value> map) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PackedMapCodec.write(new DataOutputStream(bytes), map);
        return bytes.toByteArray();
    }

    private static PackedMap<Value> read(byte[] bytes) throws IOException {
        return PackedMapCodec.read(new DataInputStream(new ByteArrayInputStream(bytes)), EMPTY);
    }
}
