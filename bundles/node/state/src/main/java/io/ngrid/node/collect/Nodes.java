package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Combines the results of searches in two maps that have no key in common. */
public final class Nodes {
    private Nodes() {}

    public static <V> @Nullable Node<V> lower(@Nullable Node<V> one, @Nullable Node<V> other) {
        return one == null || (other != null && other.key < one.key) ? other : one;
    }

    static <V> @Nullable Node<V> higher(@Nullable Node<V> one, @Nullable Node<V> other) {
        return one == null || (other != null && other.key > one.key) ? other : one;
    }

    /** Merges two iterations in key order. */
    public static <V> Iterator<Node<V>> merged(Iterator<Node<V>> one, Iterator<Node<V>> other) {
        if (!one.hasNext() || !other.hasNext()) {
            return one.hasNext() ? one : other;
        }
        return new Iterator<>() {
            private @Nullable Node<V> ofOne = one.next();
            private @Nullable Node<V> ofOther = other.next();

            @Override
            public boolean hasNext() {
                return ofOne != null || ofOther != null;
            }

            @Override
            public Node<V> next() {
                Node<V> next = lower(ofOne, ofOther);
                if (next == null) {
                    throw new NoSuchElementException();
                }
                if (next == ofOne) {
                    ofOne = one.hasNext() ? one.next() : null;
                } else {
                    ofOther = other.hasNext() ? other.next() : null;
                }
                return next;
            }
        };
    }
}
