package io.ngrid.node.state;

import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * The room that an action needs in one queue or subscription, without its duplicates.
 *
 * @param largest the size of the largest offer
 */
public record RoomDemand(int count, long bytes, long largest) {
    public static RoomDemand of(GridState state, Action action, String queue) {
        ReadOnlyQueue target = state.queue(queue);
        Set<UUID> keys = new HashSet<>();
        int count = 0;
        long bytes = 0;
        long largest = 0;
        for (Action part : FanOut.parts(action)) {
            if (!(part instanceof QueueAction.Adding offer)
                    || !(target == null ? offer.queue().equals(queue) : FanOut.enters(offer, target))) {
                continue;
            }
            UUID key = offer instanceof QueueAction.OfferWith keyed ? keyed.dedupKey() : null;
            if (key == null || (!state.remembers(offer.queue(), key) && keys.add(key))) {
                long size = offer instanceof QueueAction.OfferWith one
                        ? one.element().length()
                        : offer.bytes();
                count += offer.count();
                bytes += size;
                largest = Math.max(largest, size);
            }
        }
        return new RoomDemand(count, bytes, largest);
    }

    /** The part of this demand that must fit at the same time, because the queue drops no element for another. */
    public RoomDemand simultaneous(ReadOnlyQueue queue) {
        return queue.settings().fullPolicy() == FullPolicy.REJECT ? this : new RoomDemand(1, largest, largest);
    }
}
