package io.ngrid.node.loop.status;

import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.NodeStatus.DeliveryView;
import org.jspecify.annotations.Nullable;

/** Distinguishes a wait for the rate or the hold of a key from a lack of progress [Q59]. */
final class WaitingKeys {
    private WaitingKeys() {}

    /** @param now log time */
    static KeyWaits of(ReadOnlyQueue queue, DeliveryView deliveries, long now) {
        if (!queue.isFair()) {
            return KeyWaits.NONE;
        }
        // A released element is not ready during its key's hold, so the rotation may be empty.
        boolean nothingAllowed =
                queue.size() > 0 ? KeyDeliveries.earliest(queue) > now : waits(queue, deliveries.oldest(), now);
        return new KeyWaits(nothingAllowed && deliveries.inFlight() == 0, waits(queue, deliveries.blocker(), now));
    }

    /** An element whose retry is due after the limits of its key waits for that retry. */
    private static boolean waits(ReadOnlyQueue queue, @Nullable Blocker element, long now) {
        DeliveryRecord record = element == null || element.inFlight() ? null : queue.record(element.sequence());
        if (record == null) {
            return false;
        }
        long allowed = KeyDeliveries.notBefore(queue, record.orderingKey());
        return allowed > now && (record.status() == DeliveryRecord.Status.READY || allowed >= record.deadline());
    }
}
