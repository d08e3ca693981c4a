package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Aggregator;

/**
 * What a fair queue stores about an ordering key that has elements [Q58].
 *
 * @param turn its number in the rotation, or 0. It remains if the ready element leaves without a delivery, or a key whose oldest elements keep
 *     expiring or being dropped would never reach the front
 * @param ready the sequence of its only ready element, or 0
 * @param priority the priority of that element, or 0
 * @param heldUntil the log time until which a release holds the key back, or 0 [Q59]
 */
record FairKey(long turn, long ready, int priority, long heldUntil) {
    static final FairKey NONE = new FairKey(0, 0, 0, 0);

    FairKey withoutReady() {
        return new FairKey(turn, 0, 0, heldUntil);
    }

    FairKey heldUntil(long time) {
        return new FairKey(turn, ready, priority, time);
    }

    /** Checkpoints contain it, so the fields and their order must not change. */
    static final class Layout implements RowLayout<FairKey> {
        @Override
        public Aggregator<FairKey> aggregator() {
            return Aggregator.sum(key -> 0);
        }

        @Override
        public int fields() {
            return 4;
        }

        @Override
        public void write(FairKey key, Writer row) {
            row.number(key.turn);
            row.number(key.ready);
            row.number(key.priority);
            row.number(key.heldUntil);
        }

        @Override
        public FairKey read(long primary, long secondary, Reader row) {
            FairKey key = new FairKey(row.number(), row.number(), (int) row.number(), row.number());
            if (key.priority < 0 || key.priority > OfferOptions.MAX_PRIORITY) {
                throw new IllegalArgumentException("unknown priority " + key.priority);
            }
            return key;
        }

        @Override
        public long bytes(FairKey key) {
            return 40;
        }

        @Override
        public int maxRecent() {
            return PackedMap.MAX_RECENT_IF_SCATTERED;
        }
    }
}
