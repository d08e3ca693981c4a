package io.ngrid.node.state;

import io.ngrid.node.command.PackedBodies;
import io.ngrid.spi.storage.Bodies;

/** What applying an entry means to the bodies of queue elements. Queues are known by their creation index. */
public sealed interface BodyChange {
    /**
     * Makes the change.
     *
     * @param bodies the store
     */
    void applyTo(Bodies bodies);

    /** Hears of new bodies. */
    @FunctionalInterface
    interface Sink {
        /**
         * There is a new body.
         *
         * @param queue the queue's creation index
         * @param sequence the element's sequence
         * @param body the body
         */
        void put(long queue, long sequence, byte[] body);
    }

    /**
     * Tells the new bodies, if it brings any.
     *
     * @param sink hears of them
     */
    default void forEachNew(Sink sink) {}

    /**
     * A new body.
     *
     * @param queue the queue's creation index
     * @param sequence the element's sequence
     * @param body the body; belongs to the store
     */
    record Put(long queue, long sequence, byte[] body) implements BodyChange {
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
     * New bodies of elements in a row.
     *
     * @param queue the queue's creation index
     * @param first the first element's sequence
     * @param elements the bodies; belong to the store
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

    /**
     * Bodies that nothing in the state refers to any more.
     *
     * @param queue the queue's creation index
     * @param first the first element's sequence
     * @param last the last element's sequence
     */
    record Release(long queue, long first, long last) implements BodyChange {
        @Override
        public void applyTo(Bodies bodies) {
            bodies.release(queue, first, last);
        }
    }
}
