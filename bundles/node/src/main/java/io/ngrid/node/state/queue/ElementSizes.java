package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of a queue's elements, for a bound in bytes [Q16]: four bytes each, in blocks that go with their last element. What came
 * before the bound was set has no size here, and counts as 0. Immutable.
 *
 * @param blocks the blocks by the number of their first sequence, {@value #LENGTH} to a block
 */
public record ElementSizes(SequenceTree<Block> blocks) {
    public static final int LENGTH = 256;
    private static final int UNKNOWN = -1;

    public static final ElementSizes NONE = new ElementSizes(SequenceTree.empty(new SequenceTree.Measure<>() {
        @Override
        public long of(Block block) {
            return block.bytes;
        }

        @Override
        public long join(long a, long b) {
            return a + b;
        }

        @Override
        public long none() {
            return 0;
        }
    }));

    /** Sizes of neighbours; {@link #UNKNOWN} where there is none. */
    public static final class Block {
        public final int[] sizes;
        final int live;
        final long bytes;

        public Block(int[] sizes) {
            this.sizes = sizes;
            int known = 0;
            long sum = 0;
            for (int size : sizes) {
                known += size == UNKNOWN ? 0 : 1;
                sum += Math.max(0, size);
            }
            this.live = known;
            this.bytes = sum;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Block block && Arrays.equals(sizes, block.sizes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(sizes);
        }
    }

    /** The size of all elements together. */
    public long bytes() {
        return blocks.measured();
    }

    ElementSizes with(long sequence, int size) {
        Block before = blocks.get(sequence / LENGTH);
        int[] sizes = before == null ? new int[LENGTH] : before.sizes.clone();
        if (before == null) {
            Arrays.fill(sizes, UNKNOWN);
        }
        sizes[(int) (sequence % LENGTH)] = size;
        return new ElementSizes(blocks.with(sequence / LENGTH, new Block(sizes)));
    }

    /** The size of an element, 0 if it is not known. */
    public int get(long sequence) {
        Block block = blocks.get(sequence / LENGTH);
        return block == null ? 0 : Math.max(0, block.sizes[(int) (sequence % LENGTH)]);
    }

    /** Without those of elements in a row. */
    ElementSizes without(long first, long count) {
        SequenceTree<Block> rest = blocks;
        for (var next = blocks.ceiling(first / LENGTH);
                next != null && next.key * LENGTH < first + count;
                next = blocks.ceiling(next.key + 1)) {
            int[] sizes = next.value.sizes.clone();
            int from = (int) Math.max(0, first - next.key * LENGTH);
            int to = (int) Math.min(LENGTH, first + count - next.key * LENGTH);
            Arrays.fill(sizes, from, to, UNKNOWN);
            Block left = new Block(sizes);
            rest = left.live == 0 ? rest.without(next.key) : rest.with(next.key, left);
        }
        return new ElementSizes(rest);
    }
}
