package io.ngrid.node.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

class SequenceTreeTest {
    /** Dense keys, keys that differ in any digit, and the extremes. */
    private static long key(Random random, long base) {
        return switch (random.nextInt(8)) {
            case 0 -> random.nextLong() >> random.nextInt(64);
            case 1 -> random.nextBoolean() ? Long.MAX_VALUE - random.nextInt(2) : Long.MIN_VALUE + random.nextInt(2);
            default -> base + random.nextInt(150);
        };
    }

    private static Map.@Nullable Entry<Long, Long> entry(@Nullable Node<Long> node) {
        return node == null ? null : Map.entry(node.key, node.value);
    }

    @Property(tries = 50, shrinking = ShrinkingMode.OFF)
    void agreesWithTreeMap(@ForAll long seed, @ForAll long base) {
        Random random = new Random(seed);
        TreeMap<Long, Long> expected = new TreeMap<>();
        SequenceTree<Long> minimum = SequenceTree.empty(Aggregator.min(Long::longValue));
        SequenceTree<Long> sum = SequenceTree.empty(Aggregator.sum(Long::longValue));
        SequenceTree<Long> earlier = sum;
        Map<Long, Long> expectedEarlier = Map.of();
        for (int step = 0; step < 600; step++) {
            if (step % 50 == 0) {
                Object editor = random.nextBoolean() ? new Object() : null;
                assertSameMembers(earlier, expectedEarlier);
                earlier = sum;
                expectedEarlier = new TreeMap<>(expected);
                minimum = minimum.editing(editor);
                sum = sum.editing(editor);
            }
            long key = key(random, base);
            if (random.nextInt(600) > step) {
                long value = 1 + random.nextLong(30);
                expected.put(key, value);
                minimum = minimum.with(key, value);
                sum = sum.with(key, value);
            } else {
                long removed = random.nextBoolean() ? key : Objects.requireNonNullElse(expected.ceilingKey(key), key);
                expected.remove(removed);
                minimum = minimum.without(removed);
                sum = sum.without(removed);
            }

            long probe = key(random, base);
            long bound = random.nextInt(10);
            assertThat(sum.size()).isEqualTo(expected.size());
            assertThat(sum.get(probe)).isEqualTo(expected.get(probe));
            assertThat(entry(sum.floor(probe))).isEqualTo(expected.floorEntry(probe));
            assertThat(entry(sum.ceiling(probe))).isEqualTo(expected.ceilingEntry(probe));
            assertThat(entry(minimum.ceiling(probe, bound)))
                    .isEqualTo(expected.tailMap(probe).entrySet().stream()
                            .filter(each -> each.getValue() <= bound)
                            .findFirst()
                            .orElse(null));
            assertThat(minimum.aggregate()).isEqualTo(expected.values().stream().reduce(Long.MAX_VALUE, Math::min));
            assertThat(sum.aggregate()).isEqualTo(expected.values().stream().reduce(0L, Long::sum));
            if (step % 100 == 99) {
                assertSameMembers(sum, expected);
            }
        }
    }

    private static void assertSameMembers(SequenceTree<Long> tree, Map<Long, Long> expected) {
        assertThat(tree).extracting(SequenceTreeTest::entry).containsExactlyElementsOf(expected.entrySet());
        long sum = 0;
        for (Map.Entry<Long, Long> entry : expected.entrySet()) {
            assertThat(tree.sumBelow(entry.getKey())).isEqualTo(sum);
            sum += entry.getValue();
        }
    }
}
