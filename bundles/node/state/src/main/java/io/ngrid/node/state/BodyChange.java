package io.ngrid.node.state;

import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.storage.Bodies;
import java.util.Arrays;
import java.util.function.Consumer;

/** A change to the store of element bodies that an entry causes. Queues are identified by their creation index, and their
 * reasons by {@link StoredReasons#key}. */
public sealed interface BodyChange {
    void applyTo(Bodies bodies);

    /** Receives new bodies. */
    @FunctionalInterface
    interface Sink {
        void put(long queue, long sequence, byte[] body);
    }

    /** Passes each body that this change adds to the sink. */
    default void forEachNew(Sink sink) {}

    /** Passes each range of bodies that this change releases to the consumer. */
    default void forEachRelease(Consumer<Release> consumer) {}

    /** Adds a body. The store takes ownership of the array. */
    record Put(long queue, long sequence, Slice body) implements BodyChange {

        @Override
        public void applyTo(Bodies bodies) {
            bodies.put(queue, sequence, body.toArray());
        }

        @Override
        public void forEachNew(Sink sink) {
            sink.put(queue, sequence, body.toArray());
        }
    }

    /**
     * Adds the bodies of consecutive elements, starting at sequence {@code first}. The store takes ownership of the
     * array.
     */
    record PutAll(long queue, long first, PackedBodies elements) implements BodyChange {
        @Override
        public void applyTo(Bodies bodies) {
            int[] bounds = elements.bounds();
            bodies.put(
                    queue,
                    first,
                    elements.data(),
                    Arrays.copyOf(bounds, elements.count()),
                    Arrays.copyOfRange(bounds, 1, bounds.length));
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
        public void applyTo(Bodies bodies) {
            bodies.release(queue, first, last);
        }

        @Override
        public void forEachRelease(Consumer<Release> consumer) {
            consumer.accept(this);
        }
    }

    /** Releases the bodies and reasons of all elements of a queue. A list of their ranges could take more heap than the queue. */
    record ReleaseAll(ReadOnlyQueue queue) implements BodyChange {
        @Override
        public void applyTo(Bodies bodies) {
            forEachRelease(release -> release.applyTo(bodies));
        }

        @Override
        public void forEachRelease(Consumer<Release> consumer) {
            queue.forEachRange((first, last) -> consumer.accept(new Release(queue.created(), first, last)));
            StoredReasons.forEachRange(
                    queue, (first, last) -> consumer.accept(new Release(StoredReasons.key(queue), first, last)));
        }
    }
}
