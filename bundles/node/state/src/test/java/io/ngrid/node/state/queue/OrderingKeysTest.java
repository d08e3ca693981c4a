package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Covers queues with enough keys to have {@link Arrivals}. */
class OrderingKeysTest {
    private static final int KEYS = OrderingKeys.MANY_KEYS + 6;

    /** The model: each key's elements, of which the active one is also in {@link #active}. */
    private final Map<Long, TreeSet<Long>> elements = new HashMap<>();

    private final TreeSet<Long> active = new TreeSet<>();
    private QueueState queue = QueueState.create(1, QueueSettings.of("orders", "bytes"), 1);

    private static long keyOf(long sequence) {
        return 1 + sequence % KEYS;
    }

    private void offer() {
        long sequence = queue.tail();
        queue = queue.skip(1);
        insert(sequence);
    }

    private void insert(long sequence) {
        queue = KeyOrder.insert(queue, sequence, DeliveryRecord.offered(0, 0).withOrderingKey(keyOf(sequence)));
        TreeSet<Long> ofKey = elements.computeIfAbsent(keyOf(sequence), key -> new TreeSet<>());
        if (ofKey.isEmpty()) {
            active.add(sequence);
        }
        ofKey.add(sequence);
    }

    private void remove(long sequence) {
        queue = KeyOrder.unblock(queue.without(sequence), 0, FeatureLevel.LATEST);
        TreeSet<Long> ofKey = elements.get(keyOf(sequence));
        ofKey.remove(sequence);
        if (active.remove(sequence) && !ofKey.isEmpty()) {
            active.add(ofKey.first());
        }
    }

    @Property(tries = 20)
    void eachKeyHasTheSameActiveElementAsInTheModel(@ForAll long seed) {
        new OrderingKeysTest().run(new Random(seed));
    }

    /** Long runs of offers fill the arrivals. A sequence that is no longer in the queue returns, as after a redrive. */
    private void run(Random random) {
        offer();
        for (int step = 0; step < 200; step++) {
            for (int i = random.nextInt(50) == 0 ? 2_000 : random.nextInt(3); i > 0; i--) {
                offer();
            }
            long sequence = switch (random.nextInt(3)) {
                case 0 -> queue.tail() - 1;
                case 1 -> active.isEmpty() ? 1 : active.first();
                default -> random.nextLong(1, queue.tail());
            };
            if (queue.contains(sequence)) {
                remove(sequence);
            } else {
                insert(sequence);
            }
            assertThat(queue.readyFrom(0, KEYS + 1)).isEqualTo(List.copyOf(active));
        }
        while (!active.isEmpty()) {
            assertThat(queue.readyFrom(0)).isEqualTo(active.first());
            remove(active.first());
        }
        assertThat(queue.deliveries().ordering()).isEqualTo(OrderingKeys.NONE);
    }

    @Test
    void equalityDependsOnTheElementsAndNotOnWhetherTheyAreIndexed() {
        for (int i = 0; i < 2 * KEYS; i++) {
            offer();
        }
        OrderingKeys keys = queue.deliveries().ordering();
        assertThat(keys.arrivals().isEmpty()).isFalse();
        assertThat(keys.equals(keys.indexed())).isTrue();
        assertThat(keys.hashCode()).isEqualTo(keys.indexed().hashCode());

        remove(2 * KEYS);
        offer();
        assertThat(keys.equals(queue.deliveries().ordering())).isFalse();
    }
}
