package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Node;
import io.vavr.collection.Vector;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Operations on the entries of sorted maps. Maps whose entries are combined must have no key in common. */
public final class Nodes {
    private Nodes() {}

    public static <V> @Nullable Node<V> lower(@Nullable Node<V> one, @Nullable Node<V> other) {
        return one == null || (other != null && other.key < one.key) ? other : one;
    }

    static <V> @Nullable Node<V> higher(@Nullable Node<V> one, @Nullable Node<V> other) {
        return one == null || (other != null && other.key > one.key) ? other : one;
    }

    /** Compares the entries of two maps of the same size. */
    static boolean areEqual(Iterable<? extends Node<?>> ours, Iterable<? extends Node<?>> others) {
        Iterator<? extends Node<?>> theirs = others.iterator();
        for (Node<?> node : ours) {
            Node<?> their = theirs.next();
            if (their.key != node.key || !node.value.equals(their.value)) {
                return false;
            }
        }
        return true;
    }

    static <V> int hash(Iterable<Node<V>> entries) {
        int hash = 1;
        for (Node<V> node : entries) {
            hash = 31 * (31 * hash + Long.hashCode(node.key)) + node.value.hashCode();
        }
        return hash;
    }

    static <V> String text(Iterable<Node<V>> entries) {
        return Vector.ofAll(entries).map(node -> node.key + "=" + node.value).mkString("{", ", ", "}");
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
