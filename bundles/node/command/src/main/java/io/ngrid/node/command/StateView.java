package io.ngrid.node.command;

import java.util.UUID;

/** The facts about the replicated state that an action needs to compute its {@link Footprint}. */
public interface StateView {
    /** A state without queues, maps and producers. No action is a duplicate in it, and each put adds its value, so footprints are at their largest. */
    StateView BLANK = new StateView() {
        @Override
        public boolean isDeadLetterQueue(String queue) {
            return false;
        }

        @Override
        public boolean isDuplicate(String producer, long sequence) {
            return false;
        }

        @Override
        public boolean conditionHolds(MapAction.Put put) {
            return true;
        }

        @Override
        public long growth(String map, byte[] key, byte[] value) {
            return value.length;
        }

        @Override
        public long memory(String map, byte[] key) {
            return 0;
        }

        @Override
        public boolean remembers(String queue, UUID dedupKey) {
            return false;
        }
    };

    boolean isDeadLetterQueue(String queue);

    /** Whether the producer has already used this sequence or a higher one [Q18]. */
    boolean isDuplicate(String producer, long sequence);

    /** Whether the map exists and the put would take effect. */
    boolean conditionHolds(MapAction.Put put);

    /** The change in a map's estimated memory if the entry were written; 0 if the map does not exist. */
    long growth(String map, byte[] key, byte[] value);

    /** The estimated memory of an entry; 0 if it does not exist. */
    long memory(String map, byte[] key);

    /** Whether a queue has a deduplication key, so that an offer with it adds nothing. */
    boolean remembers(String queue, UUID dedupKey);
}
