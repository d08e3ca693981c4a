package io.ngrid.node.state.queue;

import io.ngrid.api.DeliveryId;
import io.ngrid.runtime.Growth;
import java.util.List;

/** Determines when a further element can join a worker's incomplete batch [W8]. */
public final class BatchGrowth {
    private BatchGrowth() {}

    /**
     * @param keyBacklog from this number, the elements that wait for the batch's ordering keys count as a backlog
     * @param waitEnd a log time by which its wait has ended
     */
    public static Growth of(ReadOnlyQueue queue, List<DeliveryId> batch, int keyBacklog, long waitEnd) {
        if (queue.held().blocked() >= keyBacklog && successors(queue, batch) >= keyBacklog) {
            return Growth.KEY_BACKLOG;
        } else if (DeliveryLimits.inFlightRoom(queue) > 0
                && (hasUpcoming(queue, waitEnd) || takesOffer(queue, batch))) {
            return Growth.POSSIBLE;
        }
        return queue.held().inFlight() > batch.size() ? Growth.AFTER_OTHER_DELIVERIES : Growth.AFTER_THIS_BATCH;
    }

    /** The number of elements that wait for the ordering keys of the batch. */
    private static long successors(ReadOnlyQueue queue, List<DeliveryId> batch) {
        OrderingKeys keys = DeliveryState.of(queue).ordering().indexed();
        return batch.stream()
                .map(id -> queue.record(id.sequence()))
                .mapToLong(record -> record == null ? 0 : record.orderingKey())
                .distinct()
                .mapToObj(keys::get)
                .mapToLong(key ->
                        key == null ? 0 : key.blocked().size() + key.redriven().size())
                .sum();
    }

    private static boolean hasUpcoming(ReadOnlyQueue queue, long waitEnd) {
        return queue.size() > 0 || DeliveryState.of(queue).records().others().aggregate() <= waitEnd;
    }

    /** The size of the next element is unknown, so the smallest of the batch stands for it. */
    private static boolean takesOffer(ReadOnlyQueue queue, List<DeliveryId> batch) {
        int bytes =
                batch.stream().mapToInt(id -> queue.sizeOf(id.sequence())).min().orElse(0);
        return queue.hasRoom(1, bytes)
                || (queue.dropsFor(bytes) && (queue.held().blocked() > 0 || queue.isTemporary()));
    }
}
