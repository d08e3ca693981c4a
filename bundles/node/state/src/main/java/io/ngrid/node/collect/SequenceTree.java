package io.ngrid.node.collect;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A persistent sorted map from numbers to values, implemented as a 32-way radix tree with path compression: an update among a
 * million consecutive keys copies four branches. Each subtree caches an aggregate of its values, such as their earliest
 * deadline. Equality is by entries.
 */
public final class SequenceTree<V> implements Iterable<SequenceTree.Node<V>> {
    private static final int DIGIT_BITS = 5;

    /**
     * Maps each value to a number, and takes the sum or the minimum of those numbers.
     *
     * @param secondary maps each value to the positive number that {@link #firstBySecondary} compares
     */
    public record Aggregator<V>(ToLongFunction<V> mapper, boolean sum, ToLongFunction<V> secondary) {
        public static <V> Aggregator<V> sum(ToLongFunction<V> mapper) {
            return new Aggregator<>(mapper, true, value -> Long.MAX_VALUE);
        }

        public static <V> Aggregator<V> min(ToLongFunction<V> mapper) {
            return new Aggregator<>(mapper, false, value -> Long.MAX_VALUE);
        }

        public Aggregator<V> withSecondary(ToLongFunction<V> number) {
            return new Aggregator<>(mapper, sum, number);
        }

        private long of(@Nullable Subtree subtree) {
            return subtree != null ? subtree.aggregate : sum ? 0 : Long.MAX_VALUE;
        }

        long combine(long left, long right) {
            return sum ? left + right : Math.min(left, right);
        }
    }

    private abstract static sealed class Subtree permits Node, Branch {
        /** Changes only while a branch is being edited. */
        long aggregate;

        Subtree(long aggregate) {
            this.aggregate = aggregate;
        }
    }

    /** An entry. */
    public static final class Node<V> extends Subtree {
        public final long key;
        public final V value;

        Node(long key, V value, long aggregate) {
            super(aggregate);
            this.key = key;
            this.value = value;
        }
    }

    /** At least two subtrees, whose keys agree in all bits above one digit. */
    private static final class Branch extends Subtree {
        /** Any key with the common bits. */
        final long sample;

        /** The position of the digit. */
        final int shift;

        /** One bit for each value of the digit that has a child. */
        final int present;

        final Subtree[] children;

        /** The editor that created it and may change it, if any. */
        final @Nullable Object editor;

        /** The minimum of the secondary numbers, or 0 until a search needs it. Concurrent searches store the same value. */
        volatile long secondary;

        Branch(long sample, int shift, int present, Subtree[] children, long aggregate, @Nullable Object editor) {
            super(aggregate);
            this.sample = sample;
            this.shift = shift;
            this.present = present;
            this.children = children;
            this.editor = editor;
        }

        boolean covers(long key) {
            return (key ^ sample) >>> shift >>> DIGIT_BITS == 0;
        }

        /** The position of the child for a digit's bit, or of the next child if there is none. */
        int slot(int bit) {
            return Integer.bitCount(present & (bit - 1));
        }
    }

    private final Aggregator<V> aggregator;
    private final @Nullable Subtree root;
    private final int size;

    private final long aggregate;
    private final @Nullable Object editor;

    private SequenceTree(Aggregator<V> aggregator, @Nullable Subtree root, int size, @Nullable Object editor) {
        this.aggregator = aggregator;
        this.root = root;
        this.size = size;
        this.aggregate = aggregator.of(root);
        this.editor = editor;
    }

    public static <V> SequenceTree<V> empty(Aggregator<V> aggregator) {
        return new SequenceTree<>(aggregator, null, 0, null);
    }

    /** An empty tree that needs no aggregate. */
    public static <V> SequenceTree<V> empty() {
        return empty(Aggregator.sum(value -> 0));
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return root == null;
    }

    /** The aggregate of all values. */
    public long aggregate() {
        return aggregate;
    }

    /**
     * Begins or ends a series of updates that copies each branch only once. Within the series, an update invalidates the previous
     * version except for its size and aggregate. Versions from before the series stay valid.
     *
     * @param editor a new object for each series; null ends it, which must happen before the tree is shared
     */
    public SequenceTree<V> editing(@Nullable Object editor) {
        return new SequenceTree<>(aggregator, root, size, editor);
    }

    @Nullable
    Object editor() {
        return editor;
    }

    public @Nullable V get(long key) {
        Subtree at = root;
        while (at instanceof Branch branch) {
            int bit = bit(key, branch.shift);
            at = (branch.present & bit) == 0 ? null : branch.children[branch.slot(bit)];
        }
        return at == null || node(at).key != key ? null : node(at).value;
    }

    /** The entry with the greatest key at or below the given one. */
    public @Nullable Node<V> floor(long key) {
        return root == null ? null : floor(root, key);
    }

    private @Nullable Node<V> floor(Subtree subtree, long key) {
        if (!(subtree instanceof Branch branch)) {
            return node(subtree).key <= key ? node(subtree) : null;
        }
        int last = branch.covers(key)
                ? Integer.bitCount(branch.present & ((bit(key, branch.shift) << 1) - 1)) - 1
                : key > branch.sample ? branch.children.length - 1 : -1;
        Node<V> found = null;
        for (int slot = last; found == null && slot >= 0; slot--) {
            found = floor(branch.children[slot], key);
        }
        return found;
    }

    /** The entry with the least key at or above the given one. */
    public @Nullable Node<V> ceiling(long key) {
        return ceiling(key, Long.MAX_VALUE);
    }

    /** Like {@link #ceiling(long)}, but skips values whose number exceeds a bound. Requires a minimum as the aggregate. */
    public @Nullable Node<V> ceiling(long key, long bound) {
        return root == null ? null : ceiling(root, key, bound);
    }

    private @Nullable Node<V> ceiling(Subtree subtree, long key, long bound) {
        if (subtree.aggregate > bound) {
            return null;
        }
        if (!(subtree instanceof Branch branch)) {
            return node(subtree).key >= key ? node(subtree) : null;
        }
        int first = branch.covers(key)
                ? branch.slot(bit(key, branch.shift))
                : key < branch.sample ? 0 : branch.children.length;
        Node<V> found = null;
        for (int slot = first; found == null && slot < branch.children.length; slot++) {
            found = ceiling(branch.children[slot], key, bound);
        }
        return found;
    }

    /**
     * The first entry whose secondary number is at most a bound. Updates do not maintain those numbers, so a search computes them for
     * the branches that were created since the last one.
     *
     * @throws IllegalStateException during a series of updates
     */
    public @Nullable Node<V> firstBySecondary(long bound) {
        if (editor != null) {
            throw new IllegalStateException("an update in place would invalidate the secondary numbers");
        }
        Subtree at = root;
        if (at == null || secondary(at) > bound) {
            return null;
        }
        while (at instanceof Branch branch) {
            int slot = 0;
            while (secondary(branch.children[slot]) > bound) {
                slot++;
            }
            at = branch.children[slot];
        }
        return node(at);
    }

    private long secondary(Subtree subtree) {
        if (!(subtree instanceof Branch branch)) {
            return aggregator.secondary.applyAsLong(node(subtree).value);
        }
        if (branch.secondary == 0) {
            long minimum = Long.MAX_VALUE;
            for (Subtree child : branch.children) {
                minimum = Math.min(minimum, secondary(child));
            }
            branch.secondary = minimum;
        }
        return branch.secondary;
    }

    /** The sum of the numbers of the entries with lower keys. Requires a sum as the aggregate. */
    long sumBelow(long key) {
        long sum = 0;
        Subtree at = root;
        while (at instanceof Branch branch && branch.covers(key)) {
            int bit = bit(key, branch.shift);
            for (int slot = branch.slot(bit) - 1; slot >= 0; slot--) {
                sum += branch.children[slot].aggregate;
            }
            at = (branch.present & bit) == 0 ? null : branch.children[branch.slot(bit)];
        }
        if (at == null) {
            return sum;
        }
        return (at instanceof Branch branch ? branch.sample : node(at).key) < key ? sum + at.aggregate : sum;
    }

    public SequenceTree<V> with(long key, V value) {
        Node<V> added = new Node<>(key, value, aggregator.mapper.applyAsLong(value));
        int newSize = get(key) == null ? size + 1 : size;
        return new SequenceTree<>(aggregator, root == null ? added : put(root, added), newSize, editor);
    }

    public SequenceTree<V> without(long key) {
        return root == null || get(key) == null
                ? this
                : new SequenceTree<>(aggregator, remove(root, key), size - 1, editor);
    }

    private Subtree put(Subtree subtree, Node<V> added) {
        if (!(subtree instanceof Branch branch)) {
            return node(subtree).key == added.key ? added : join(subtree, node(subtree).key, added);
        }
        if (!branch.covers(added.key)) {
            return join(branch, branch.sample, added);
        }
        int bit = bit(added.key, branch.shift);
        int slot = branch.slot(bit);
        if ((branch.present & bit) != 0) {
            long old = branch.children[slot].aggregate;
            return replace(branch, slot, old, put(branch.children[slot], added));
        }
        Subtree[] children = new Subtree[branch.children.length + 1];
        System.arraycopy(branch.children, 0, children, 0, slot);
        children[slot] = added;
        System.arraycopy(branch.children, slot, children, slot + 1, branch.children.length - slot);
        return new Branch(
                branch.sample,
                branch.shift,
                branch.present | bit,
                children,
                aggregator.combine(branch.aggregate, added.aggregate),
                editor);
    }

    /** Branches at the highest digit in which the keys differ. */
    private Branch join(Subtree existing, long sample, Node<V> added) {
        int shift = (Long.SIZE - 1 - Long.numberOfLeadingZeros(sample ^ added.key)) / DIGIT_BITS * DIGIT_BITS;
        return new Branch(
                sample,
                shift,
                bit(sample, shift) | bit(added.key, shift),
                sample < added.key ? new Subtree[] {existing, added} : new Subtree[] {added, existing},
                aggregator.combine(existing.aggregate, added.aggregate),
                editor);
    }

    /** The key must be present. */
    private @Nullable Subtree remove(Subtree subtree, long key) {
        if (!(subtree instanceof Branch branch)) {
            return null;
        }
        int bit = bit(key, branch.shift);
        int slot = branch.slot(bit);
        long old = branch.children[slot].aggregate;
        Subtree rest = remove(branch.children[slot], key);
        if (rest != null) {
            return replace(branch, slot, old, rest);
        }
        if (branch.children.length == 2) {
            return branch.children[1 - slot];
        }
        Subtree[] children = new Subtree[branch.children.length - 1];
        System.arraycopy(branch.children, 0, children, 0, slot);
        System.arraycopy(branch.children, slot + 1, children, slot, children.length - slot);
        return new Branch(
                branch.sample,
                branch.shift,
                branch.present & ~bit,
                children,
                aggregateAfter(branch, slot, old, aggregator.of(null), children),
                editor);
    }

    /** @param old the aggregate of the child before its change */
    private Branch replace(Branch branch, int slot, long old, Subtree child) {
        Branch changed = editor != null && branch.editor == editor
                ? branch
                : new Branch(
                        branch.sample, branch.shift, branch.present, branch.children.clone(), branch.aggregate, editor);
        changed.children[slot] = child;
        changed.aggregate = aggregateAfter(branch, slot, old, child.aggregate, changed.children);
        return changed;
    }

    /** Reads the other children only if the replaced one held the minimum, because they would miss the cache. */
    private long aggregateAfter(Branch before, int slot, long old, long next, Subtree[] children) {
        if (aggregator.sum) {
            return before.aggregate - old + next;
        }
        if (next <= before.aggregate || old > before.aggregate) {
            return Math.min(next, before.aggregate);
        }
        long minimum = Long.MAX_VALUE;
        for (int i = 0; i < children.length && minimum > before.aggregate; i++) {
            minimum = Math.min(minimum, children[(slot + i) % children.length].aggregate);
        }
        return minimum;
    }

    /** The bit that stands for a key's digit. Inverting the sign bit puts negative keys first. */
    private static int bit(long key, int shift) {
        return 1 << (int) ((key ^ Long.MIN_VALUE) >>> shift & ((1 << DIGIT_BITS) - 1));
    }

    @SuppressWarnings("unchecked") // all entries of a tree have its type
    private Node<V> node(Subtree subtree) {
        return (Node<V>) subtree;
    }

    @Override
    public Iterator<Node<V>> iterator() {
        return from(Long.MIN_VALUE);
    }

    /** Iterates over the entries with keys at or above the given one. */
    public Iterator<Node<V>> from(long key) {
        return new Iterator<>() {
            private @Nullable Node<V> next = ceiling(key);

            /** The lowest branch above the last entry that needed a search. Its other entries need none from the root. */
            private @Nullable Branch near;

            @Override
            public boolean hasNext() {
                return next != null;
            }

            @Override
            public Node<V> next() {
                Node<V> current = next;
                if (current == null) {
                    throw new NoSuchElementException();
                }
                next = current.key == Long.MAX_VALUE ? null : after(current.key);
                return current;
            }

            private @Nullable Node<V> after(long previous) {
                Node<V> found = near == null ? null : ceiling(near, previous + 1, Long.MAX_VALUE);
                if (found == null) {
                    found = ceiling(previous + 1);
                    for (Subtree at = root; found != null && at instanceof Branch branch; ) {
                        near = branch;
                        at = branch.children[branch.slot(bit(found.key, branch.shift))];
                    }
                }
                return found;
            }
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SequenceTree<?> tree
                && tree.size == size
                && (tree.root == root || Nodes.areEqual(this, tree));
    }

    @Override
    public int hashCode() {
        return Nodes.hash(this);
    }

    @Override
    public String toString() {
        return Nodes.text(this);
    }
}
