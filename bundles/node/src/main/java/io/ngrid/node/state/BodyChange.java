package io.ngrid.node.state;

import io.ngrid.node.command.PackedBodies;
import io.ngrid.spi.storage.Bodies;
import java.util.ArrayList;
import java.util.List;

/** A change to the store of element bodies that an entry causes. Queues are identified by their creation index. */
public sealed interface BodyChange {
    void applyTo(Bodies bodies);

    /** Merges adjacent additions of small bodies, and adjacent releases, because the store has a fixed cost per change. */
    static List<BodyChange> merged(List<BodyChange> changes) {
        if (changes.size() < 2) {
            return changes;
        }
        List<BodyChange> merged = new ArrayList<>();
        for (int from = 0; from < changes.size(); ) {
            int to = from + 1;
            while (to < changes.size() && changes.get(to - 1).isContinuedBy(changes.get(to))) {
                to++;
            }
            BodyChange first = changes.get(from);
            if (to - from > 1 && first instanceof Put put) {
                merged.add(new PutAll(
                        put.queue(),
                        put.sequence(),
                        PackedBodies.of(changes.subList(from, to).stream()
                                .map(change -> ((Put) change).body())
                                .toList())));
            } else if (first instanceof Release release) {
                merged.add(new Release(release.queue(), release.first(), ((Release) changes.get(to - 1)).last()));
            } else {
                merged.add(first);
            }
            from = to;
        }
        return merged;
    }

    default boolean isContinuedBy(BodyChange next) {
        return false;
    }

    /** Receives new bodies. */
    @FunctionalInterface
    interface Sink {
        void put(long queue, long sequence, byte[] body);
    }

    /** Passes each body that this change adds to the sink. */
    default void forEachNew(Sink sink) {}

    /** Adds a body. The store takes ownership of the array. */
    record Put(long queue, long sequence, byte[] body) implements BodyChange {
        /** Copying a larger body would cost more than its own change. */
        private static final int MAX_MERGED_BYTES = 4 << 10;

        @Override
        public boolean isContinuedBy(BodyChange next) {
            return next instanceof Put put
                    && put.queue == queue
                    && put.sequence == sequence + 1
                    && Math.max(body.length, put.body.length) <= MAX_MERGED_BYTES;
        }

        @Override
        public void applyTo(Bodies bodies) {
            bodies.put(queue, sequence, body);
        }

        @Override
        public void forEachNew(Sink sink) {
            sink.put(queue, sequence, body);
        }
    }

    /**
     * Adds the bodies of consecutive elements, starting at sequence {@code first}. The store takes ownership of the
     * array.
     */
    record PutAll(long queue, long first, PackedBodies elements) implements BodyChange {
        @Override
        public void applyTo(Bodies bodies) {
            bodies.put(queue, first, elements.data(), elements.bounds());
        }

        @Override
        public void forEachNew(Sink sink) {
            for (int i = 0; i < elements.count(); i++) {
                sink.put(queue, first + i, elements.get(i));
            }
        }
    }

    /** Releases the bodies from {@code first} to {@code last} inclusive, which the state no longer references. */
    record Release(long queue, long first, long last) implements BodyChange {
        @Override
        public boolean isContinuedBy(BodyChange next) {
            return next instanceof Release release && release.queue == queue && release.first == last + 1;
        }

        @Override
        public void applyTo(Bodies bodies) {
            bodies.release(queue, first, last);
        }
    }
}
