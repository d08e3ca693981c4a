package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Iterator;
import java.util.Objects;

/** The sizes of a queue's elements, for a capacity in bytes [Q16]. Elements offered before the capacity was set count as 0. Immutable. */
record ElementSizes(PackedMap<Long> bySequence) {
    static final ElementSizes NONE = new ElementSizes(new PackedMap<>(RowLayout.NUMBERS));

    /** The total size of all elements. */
    long bytes() {
        return bySequence.aggregate();
    }

    ElementSizes with(long sequence, int size) {
        return new ElementSizes(bySequence.with(sequence, (long) size));
    }

    /** The size of an element, 0 if it is not known. */
    int get(long sequence) {
        return Objects.requireNonNullElse(bySequence.get(sequence), 0L).intValue();
    }

    /** Removes the sizes of consecutive elements. */
    ElementSizes without(long first, long count) {
        if (count == 1) {
            return new ElementSizes(bySequence.without(first));
        }
        PackedMap<Long> rest = bySequence.editing(new Object());
        for (Iterator<Node<Long>> sizes = bySequence.from(first); sizes.hasNext(); ) {
            long sequence = sizes.next().key;
            if (sequence >= first + count) {
                break;
            }
            rest = rest.without(sequence);
        }
        return new ElementSizes(rest.editing(null));
    }
}
