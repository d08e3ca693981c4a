package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.state.FanOut;
import io.ngrid.node.state.GatewayClaims;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.WriteCost;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides whether the leader's disk has room for a write [D3] [Q34]. Event loop only. */
final class DiskAdmission {
    /** About the size of a record's header, so that many empty elements do not count as nothing. */
    private static final int ITEM_BYTES = 32;

    private final DeliveredSizes sizes;
    private @Nullable String full;
    private DiskRoom room = DiskRoom.UNKNOWN;
    private long largestBytes;

    /** Bytes proposed since {@link #room} was measured. */
    private long writtenBytes;

    /** The temporary subscriptions that were emptied since then. Their files shrink only with the next checkpoint. */
    private final Set<Long> emptied = new HashSet<>();

    DiskAdmission(DeliveredSizes sizes) {
        this.sizes = sizes;
    }

    void setFull(@Nullable String reason) {
        full = reason;
    }

    boolean isFull() {
        return full != null;
    }

    @SuppressWarnings("ReferenceEquality") // an equal measurement is still a new one
    void setRoom(DiskRoom measured) {
        if (measured != room) {
            room = measured;
            largestBytes = measured.largestBytes();
            writtenBytes = 0;
            emptied.clear();
        }
    }

    void proposed(long bytes) {
        writtenBytes += bytes;
    }

    /**
     * Returns the reason for rejecting an action, or null.
     *
     * @param settled whether the action will not be executed again, so that it adds nothing to its queues
     * @param toEmpty receives the temporary subscriptions that must be emptied to make room [Q37]
     */
    @Nullable
    String rejection(GridState state, Action action, WriteCost cost, boolean settled, Consumer<ReadOnlyQueue> toEmpty) {
        if (full == null && (settled || !room.exceedsShare(largestBytes, writtenBytes))) {
            return null;
        }
        Footprint footprint = FanOut.footprint(state, action);
        if (!footprint.disk()) {
            return null;
        }
        if (action instanceof DeliveryAction.Failing failure) {
            return settled
                    ? null
                    : traceRejection(state.queue(failure.delivery().queue()));
        }
        boolean freesSpace = freesSpace(state, cost, footprint);
        long bytes = action.bytes();
        String rejection = null;
        for (Footprint.Use use : footprint.uses()) {
            ReadOnlyQueue queue = use.kind() == Kind.ELEMENT && !freesSpace ? state.queue(use.queue()) : null;
            if (queue != null && exceedsShare(queue, footprint, use.count(), bytes)) {
                if (!FanOut.isTemporarySubscription(queue)) {
                    rejection = rejection == null ? message(queue) : rejection;
                } else if (emptied.add(queue.created())) {
                    toEmpty.accept(queue);
                }
            }
        }
        if (full == null) {
            return rejection;
        }
        boolean drains = (settled && !footprint.acks().isEmpty())
                || footprint.count(Kind.POLLED_DEAD_LETTER) > 0
                || freesSpace
                || GatewayClaims.isExempt(state, action);
        return drains && writtenBytes < room.stepBytes() ? null : full;
    }

    /** A stack trace must not take the room of other queues' elements. Its sender repeats the failure without it [Q32]. */
    private @Nullable String traceRejection(@Nullable ReadOnlyQueue queue) {
        return full == null && queue != null && room.exceedsShare(room.bytesOf(queue), writtenBytes)
                ? message(queue)
                : full;
    }

    /** Many temporary subscriptions can fill the disk although each is within the minimum share, so a full disk lowers it. */
    private boolean exceedsShare(ReadOnlyQueue queue, Footprint footprint, long count, long bytes) {
        return full != null
                ? room.bytesOf(queue) > room.minimumShare() / 16
                : room.exceedsShare(room.bytesOf(queue), writtenBytes)
                        && (footprint.count(Kind.DEAD_LETTER) > 0 || !displaces(queue, count, bytes));
    }

    /** Whether the queue drops about as much as it is offered. A capacity in elements alone does not bound its size. */
    private boolean displaces(ReadOnlyQueue queue, long count, long bytes) {
        return queue.dropsFor(bytes)
                && (queue.settings().deliveries().capacityBytes() != null
                        || bytes / count <= 2 * room.bodyBytesOf(queue) / Math.max(1, queue.totalSize()));
    }

    private boolean freesSpace(GridState state, WriteCost cost, Footprint footprint) {
        long freed = 0;
        for (DeliveryRef ack : footprint.acks()) {
            freed += ITEM_BYTES + size(state, ack);
        }
        long items = footprint.count(Kind.ELEMENT) + footprint.entries().count(entry -> entry._2 >= 0);
        return freed > cost.bytes() + ITEM_BYTES * items;
    }

    /** If an earlier leader delivered the element, or many others followed it, the average of its queue is used. */
    private long size(GridState state, DeliveryRef ack) {
        int known = sizes.get(ack.created(), ack.sequence());
        ReadOnlyQueue queue = state.queue(ack.queue());
        if (known != DeliveredSizes.UNKNOWN || queue == null) {
            return Math.max(0, known);
        }
        String origin = queue.origin();
        ReadOnlyQueue source = origin == null ? null : state.queue(origin);
        long elements =
                queue.totalSize() + (source == null ? state.counts(queue).dead() : source.totalSize());
        return Math.max(0, room.bodyBytesOf(queue) / Math.max(1, elements) - ITEM_BYTES);
    }

    private String message(ReadOnlyQueue queue) {
        return "storage full for " + FanOut.subject(queue) + ": with its dead letters it takes "
                + (room.bytesOf(queue) >> 20) + " MiB on the leader's disk, and the last "
                + (room.headroom(room.bytesOf(queue)) >> 20) + " MiB are kept for other queues."
                + " Consume or purge its elements and dead letters, or free disk space";
    }
}
