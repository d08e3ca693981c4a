package io.ngrid.amqp.consume;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The latest elements that a client has refused, and that its link must not get again. Thread-safe. */
final class RefusedElements {
    private static final int MAX = 10_000;

    private final SequencedSet<Long> sequences = new LinkedHashSet<>();

    synchronized void add(long sequence) {
        sequences.add(sequence);
        if (sequences.size() > MAX) {
            sequences.removeFirst();
        }
    }

    synchronized boolean contains(long sequence) {
        return sequences.contains(sequence);
    }

    synchronized boolean isEmpty() {
        return sequences.isEmpty();
    }
}
