package io.ngrid.node.collect;

import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A persistent sorted map from sequences to values, implemented as an AVL tree. Each subtree caches an aggregate of its
 * values, such as their earliest deadline. Equality is by entries, regardless of shape.
 */
public final class SequenceTree<V> implements Iterable<SequenceTree.Node<V>> {
    /** Maps each value to a number, and takes the sum or the minimum of those numbers. */
    public record Aggregator<V>(ToLongFunction<V> mapper, boolean sum) {
        public static <V> Aggregator<V> sum(ToLongFunction<V> mapper) {
            return new Aggregator<>(mapper, true);
        }

        public static <V> Aggregator<V> min(ToLongFunction<V> mapper) {
            return new Aggregator<>(mapper, false);
        }

        private long identity() {
            return sum ? 0 : Long.MAX_VALUE;
        }

        private long combine(long left, long own, long right) {
            return sum ? left + own + right : Math.min(left, Math.min(own, right));
        }
    }

    private final Aggregator<V> aggregator;
    private final @Nullable Node<V> root;
    private final int size;

    private SequenceTree(Aggregator<V> aggregator, @Nullable Node<V> root, int size) {
        this.aggregator = aggregator;
        this.root = root;
        this.size = size;
    }

    public static <V> SequenceTree<V> empty(Aggregator<V> aggregator) {
        return new SequenceTree<>(aggregator, null, 0);
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return root == null;
    }

    /** The root, for searches guided by the aggregate. */
    public @Nullable Node<V> root() {
        return root;
    }

    /** The aggregate of all values. */
    public long aggregate() {
        return aggregate(root);
    }

    public long aggregate(@Nullable Node<V> subtree) {
        return subtree == null ? aggregator.identity() : subtree.aggregate;
    }

    public @Nullable V get(long key) {
        Node<V> node = floor(key);
        return node != null && node.key == key ? node.value : null;
    }

    /** The entry with the greatest key at or below the given one. */
    public @Nullable Node<V> floor(long key) {
        Node<V> best = null;
        Node<V> node = root;
        while (node != null && (best == null || best.key != key)) {
            boolean fits = node.key <= key;
            best = fits ? node : best;
            node = fits ? node.right : node.left;
        }
        return best;
    }

    /** The entry with the least key at or above the given one. */
    public @Nullable Node<V> ceiling(long key) {
        Node<V> best = null;
        Node<V> node = root;
        while (node != null) {
            boolean fits = node.key >= key;
            best = fits ? node : best;
            node = fits ? node.left : node.right;
        }
        return best;
    }

    public SequenceTree<V> with(long key, V value) {
        boolean replaces = get(key) != null;
        return new SequenceTree<>(aggregator, put(root, key, value), replaces ? size : size + 1);
    }

    public SequenceTree<V> without(long key) {
        return get(key) == null ? this : new SequenceTree<>(aggregator, remove(root, key), size - 1);
    }

    private Node<V> put(@Nullable Node<V> node, long key, V value) {
        if (node == null) {
            return node(key, value, aggregator.mapper.applyAsLong(value), null, null);
        }
        if (key == node.key) {
            return node(key, value, aggregator.mapper.applyAsLong(value), node.left, node.right);
        }
        return key < node.key
                ? balance(node, put(node.left, key, value), node.right)
                : balance(node, node.left, put(node.right, key, value));
    }

    private @Nullable Node<V> remove(@Nullable Node<V> node, long key) {
        if (node == null) {
            return null;
        }
        if (key < node.key) {
            return balance(node, remove(node.left, key), node.right);
        }
        if (key > node.key) {
            return balance(node, node.left, remove(node.right, key));
        }
        if (node.left == null || node.right == null) {
            return node.left == null ? node.right : node.left;
        }
        Node<V> next = node.right;
        while (next.left != null) {
            next = next.left;
        }
        return balance(next, node.left, remove(node.right, next.key));
    }

    /** Joins the entry of {@code at} with two subtrees whose heights differ by at most two, and rebalances. */
    private Node<V> balance(Node<V> at, @Nullable Node<V> left, @Nullable Node<V> right) {
        int skew = height(left) - height(right);
        if (skew > 1 && left != null) {
            Node<V> inner = left.right;
            if (inner != null && height(left.left) < inner.height) {
                return withChildren(
                        inner, withChildren(left, left.left, inner.left), withChildren(at, inner.right, right));
            }
            return withChildren(left, left.left, withChildren(at, left.right, right));
        }
        if (skew < -1 && right != null) {
            Node<V> inner = right.left;
            if (inner != null && height(right.right) < inner.height) {
                return withChildren(
                        inner, withChildren(at, left, inner.left), withChildren(right, inner.right, right.right));
            }
            return withChildren(right, withChildren(at, left, right.left), right.right);
        }
        return withChildren(at, left, right);
    }

    private Node<V> withChildren(Node<V> entry, @Nullable Node<V> left, @Nullable Node<V> right) {
        return node(entry.key, entry.value, entry.own, left, right);
    }

    private Node<V> node(long key, V value, long own, @Nullable Node<V> left, @Nullable Node<V> right) {
        long all = aggregator.combine(aggregate(left), own, aggregate(right));
        return new Node<>(key, value, own, left, right, all, 1 + Math.max(height(left), height(right)));
    }

    private static int height(@Nullable Node<?> node) {
        return node == null ? 0 : node.height;
    }

    @Override
    public Iterator<Node<V>> iterator() {
        return from(Long.MIN_VALUE);
    }

    /** Iterates over the entries with keys at or above the given one. */
    public Iterator<Node<V>> from(long key) {
        Deque<Node<V>> path = new ArrayDeque<>();
        Node<V> node = root;
        while (node != null) {
            if (node.key >= key) {
                path.push(node);
            }
            node = node.key >= key ? node.left : node.right;
        }
        return new InOrder<>(path);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof SequenceTree<?> tree) || tree.size != size) {
            return false;
        }
        Iterator<?> theirs = tree.iterator();
        for (Node<V> node : tree.root == root ? empty(aggregator) : this) {
            Node<?> their = (Node<?>) theirs.next();
            if (their.key != node.key || !node.value.equals(their.value)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (Node<V> node : this) {
            hash = 31 * (31 * hash + Long.hashCode(node.key)) + node.value.hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return Vector.ofAll(this).map(node -> node.key + "=" + node.value).mkString("{", ", ", "}");
    }

    /** An entry and the root of a subtree. */
    public static final class Node<V> {
        public final long key;
        public final V value;
        public final @Nullable Node<V> left;
        public final @Nullable Node<V> right;
        public final long aggregate;
        final int height;

        /** The number of this value alone. Copying a path then reads no values, which would miss the cache. */
        private final long own;

        private Node(
                long key,
                V value,
                long own,
                @Nullable Node<V> left,
                @Nullable Node<V> right,
                long aggregate,
                int height) {
            this.key = key;
            this.value = value;
            this.own = own;
            this.left = left;
            this.right = right;
            this.aggregate = aggregate;
            this.height = height;
        }
    }

    private static final class InOrder<V> implements Iterator<Node<V>> {
        private final Deque<Node<V>> path;

        InOrder(Deque<Node<V>> path) {
            this.path = path;
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Node<V> next() {
            if (path.isEmpty()) {
                throw new NoSuchElementException();
            }
            Node<V> next = path.pop();
            for (Node<V> node = next.right; node != null; node = node.left) {
                path.push(node);
            }
            return next;
        }
    }
}
