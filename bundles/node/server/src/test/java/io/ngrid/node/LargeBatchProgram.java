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
    private static final int NEAR_LIMIT = 52;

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

            // This batch is below the limit. G1 gives each element a region, so the heap cannot hold it both encoded
            // and decoded.
            for (int i = 0; i < NEAR_LIMIT; i++) {
                orders.add(new byte[600 << 10]);
            }
            assertThat(orders.pollBatch(NEAR_LIMIT).size()).isEqualTo(NEAR_LIMIT);
        }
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
