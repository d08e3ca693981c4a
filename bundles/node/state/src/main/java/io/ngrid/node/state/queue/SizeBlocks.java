package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteReader;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The encoding of {@link ElementSizes} below level 10: a block for each range of {@value #LENGTH} sequences that has a size. */
final class SizeBlocks {
    private static final int LENGTH = 256;
    private static final long UNKNOWN = -1;

    private SizeBlocks() {}

    static long count(ElementSizes sizes) {
        long count = 0;
        for (Node<Long> first = sizes.bySequence().ceiling(0); first != null; first = nextBlock(sizes, first)) {
            count++;
        }
        return count;
    }

    private static @Nullable Node<Long> nextBlock(ElementSizes sizes, Node<Long> after) {
        return sizes.bySequence().ceiling((after.key / LENGTH + 1) * LENGTH);
    }

    static void write(DataOutput out, ElementSizes sizes) throws IOException {
        for (Node<Long> first = sizes.bySequence().ceiling(0); first != null; first = nextBlock(sizes, first)) {
            long number = first.key / LENGTH;
            List<Long> slots = new ArrayList<>(Collections.nCopies(LENGTH, UNKNOWN));
            for (Iterator<Node<Long>> rest = sizes.bySequence().from(first.key); rest.hasNext(); ) {
                Node<Long> size = rest.next();
                if (size.key / LENGTH != number) {
                    break;
                }
                slots.set((int) (size.key % LENGTH), size.value);
            }
            Blocks.write(out, block -> {
                block.varint(number);
                block.longs(slots);
            });
        }
    }

    /** Adds the sizes of a block. */
    static ElementSizes read(ByteReader block, ElementSizes before) {
        long first = block.varint() * LENGTH;
        List<Long> slots = block.longs();
        block.end();
        if (slots.size() != LENGTH) {
            throw new IllegalArgumentException("a block of " + slots.size() + " sizes");
        }
        ElementSizes sizes = before;
        for (int i = 0; i < LENGTH; i++) {
            sizes = slots.get(i) == UNKNOWN ? sizes : sizes.with(first + i, Math.toIntExact(slots.get(i)));
        }
        return sizes;
    }
}
