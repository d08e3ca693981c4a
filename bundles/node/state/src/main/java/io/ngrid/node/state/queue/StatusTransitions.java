package io.ngrid.node.state.queue;

import io.ngrid.node.state.queue.DeliveryRecord.Status;
import org.jspecify.annotations.Nullable;

/**
 * The legal changes of an element's status. The table holds at every feature level, because a node must be able to replay any log.
 *
 * <pre>
 * from, to    READY              IN_FLIGHT        DELAYED          RETURNED           BLOCKED
 * READY       (same)             receive          damage [D7]      about to expire    yields [Q27]
 * IN_FLIGHT   nack, lease ends   (same receipt)   damage [D7]      nack with delay    returns to its key [Q41]
 * DELAYED     due, repaired      -                (same)           -                  yields [Q27]
 * RETURNED    due                -                damage [D7]      (same)             yields [Q27]
 * BLOCKED     activated          follower [Q41]   activated early  strict retry [Q6]  (same)
 * </pre>
 *
 * <p>So no element is leased during its delay, or under two receipts. An element without a record is ready or absent, and can get any status.
 * An element in any status can be removed.
 */
final class StatusTransitions {
    private StatusTransitions() {}

    /**
     * Checks the replacement of an element's record. Null stands for no record.
     *
     * @throws IllegalStateException if the table forbids it
     */
    static void check(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        if (before != null && after != null && !isLegal(before, after)) {
            throw new IllegalStateException(
                    "element " + sequence + " cannot change from " + describe(before) + " to " + describe(after));
        }
    }

    private static boolean isLegal(DeliveryRecord before, DeliveryRecord after) {
        Status to = after.status();
        return switch (before.status()) {
            case READY, BLOCKED -> true;
            case IN_FLIGHT -> to != Status.IN_FLIGHT || after.receipt() == before.receipt();
            case DELAYED -> to != Status.IN_FLIGHT && to != Status.RETURNED;
            case RETURNED -> to != Status.IN_FLIGHT;
        };
    }

    private static String describe(DeliveryRecord record) {
        return record.status() + (record.status() == Status.IN_FLIGHT ? " with receipt " + record.receipt() : "");
    }
}
