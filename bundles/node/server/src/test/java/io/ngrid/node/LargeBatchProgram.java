package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OverloadedException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/** Polls and drains a queue that is larger than the heap, for {@link FullHeapTest}. */
final class LargeBatchProgram {
    private static final int SMALL = 500;
    private static final int LARGE = 500;

    private LargeBatchProgram() {}

    public static void main(String[] args) {
        try (NGridNode node = NGridNodes.start(NGridConfig.builder()
                .nodeId("node-1")
                .port(Integer.parseInt(args[1]))
                .dataDirectory(Path.of(args[0], "data"))
                .durability(Durability.OS)
                .operationTimeout(Duration.ofMinutes(1))
                .build())) {
            DistributedQueue<byte[]> orders = node.queue("orders", Codecs.bytes());
            // The small elements mislead the drain about the size of the others.
            for (int i = 0; i < SMALL + LARGE; i++) {
                orders.add(
                        ByteBuffer.allocate(i < SMALL ? 4 : 256 << 10).putInt(i).array());
            }

            assertThatThrownBy(() -> orders.pollBatch(SMALL + LARGE)).isInstanceOf(OverloadedException.class);
            assertThat(orders.size()).isEqualTo(SMALL + LARGE);

            Numbers numbers = new Numbers();
            assertThat(orders.drainTo(numbers)).isEqualTo(SMALL + LARGE);
            assertThat(numbers.seen)
                    .isEqualTo(IntStream.range(0, SMALL + LARGE).boxed().toList());

            // G1 gives such elements one or two regions of 1 MiB, which is up to twice their size.
            pollAroundLimit(node.queue("bytes", Codecs.bytes()), new byte[600 << 10], 31);
            pollAroundLimit(node.queue("text", Codecs.string()), "x".repeat(1_030 << 10), 15);
        }
    }

    private static <E> void pollAroundLimit(DistributedQueue<E> queue, E element, int fitting) {
        int count = fitting * 5 / 3; // their size alone is below a quarter of the heap
        for (int i = 0; i < count; i++) {
            queue.add(element);
        }
        assertThatThrownBy(() -> queue.pollBatch(count)).isInstanceOf(OverloadedException.class);
        assertThat(queue.pollBatch(fitting).size()).isEqualTo(fitting);
        assertThat(queue.pollBatch(fitting).size()).isEqualTo(count - fitting);
    }

    /** Keeps only the number of each element. */
    private static final class Numbers extends AbstractCollection<byte[]> {
        final List<Integer> seen = new ArrayList<>();

        @Override
        public boolean add(byte[] element) {
            return seen.add(ByteBuffer.wrap(element).getInt());
        }

        @Override
        public Iterator<byte[]> iterator() {
            return Collections.emptyIterator();
        }

        @Override
        public int size() {
            return 0;
        }
    }
}
