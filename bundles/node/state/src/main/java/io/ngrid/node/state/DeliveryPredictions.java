package io.ngrid.node.state;

import io.ngrid.api.DeliveryId;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.BatchGrowth;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.QueueTraits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads from a node's replica what a worker's core needs to know about a delivery. The replica can be older than the delivery. */
public final class DeliveryPredictions {
    private DeliveryPredictions() {}

    /** @param replica null in a client, which knows only whether the queue had a backlog a moment ago */
    public static QueueTraits traits(CatalogView catalog, @Nullable GridState replica, DeliveryRef id, int attempt) {
        QueueProfile queue = catalog.queue(id.queue());
        if (queue == null) {
            return QueueTraits.UNKNOWN;
        }
        ReadOnlyQueue local = replica == null ? null : replica.queue(id.queue());
        LimitedPrefetch.Limit limit = limit(catalog, queue, id.queue());
        return new QueueTraits(
                limit,
                queue.hasConcurrentKeys(),
                queue.deliversAloneAfter(attempt - 1),
                queue.maxDeliveries() > 0 && attempt >= queue.maxDeliveries(),
                replica == null || local == null
                        ? catalog.hasBacklog(id.queue())
                        : hasBacklog(replica, local, id, attempt),
                limit == LimitedPrefetch.Limit.NONE && !queue.usesPriorities() && queue.maxDeliveries() != 1,
                replica != null && ExpectedElements.ignoresAcks(replica, id.queue()));
    }

    private static LimitedPrefetch.Limit limit(CatalogView catalog, QueueProfile queue, String name) {
        if (!DeliveryLimits.applyTo(queue)) {
            return LimitedPrefetch.Limit.NONE;
        } else if (queue.isFair()) {
            // A prefetched element would take a slot of its key, which would then wait for the job of another key.
            return LimitedPrefetch.Limit.BOTH;
        } else if (DeliveryLimits.rate(queue) == null) {
            return LimitedPrefetch.Limit.IN_FLIGHT;
        }
        return ExpectedElements.limitsInFlight(catalog, name) ? LimitedPrefetch.Limit.BOTH : LimitedPrefetch.Limit.RATE;
    }

    private static boolean hasBacklog(GridState replica, ReadOnlyQueue queue, DeliveryRef id, int attempt) {
        if (ExpectedElements.needsAck(replica, id.queue(), id.receipt())) {
            return ExpectedElements.followsAck(replica, id);
        }
        long ready = DeliveryLimits.receivable(queue, replica.time(), 2);
        // Until this node has applied the receive, it counts this element as ready.
        return ready > 1
                || (ready == 1
                        && DeliveryStanding.isLeased(
                                replica,
                                id.queue(),
                                new Result.Received(
                                        id.created(), id.receipt(), List.of(id.sequence()), List.of((long) attempt))));
    }

    /**
     * See {@link io.ngrid.runtime.WorkerDelivery#growth}.
     *
     * @param latest the batch's latest delivery. A replica that lacks it can also lack the acknowledgements that have made room
     */
    public static Growth growth(
            @Nullable GridState replica, DeliveryRef latest, List<DeliveryId> batch, int keyBacklog, long waitNanos) {
        ReadOnlyQueue queue = replica == null ? null : replica.queue(latest.queue());
        if (replica == null
                || queue == null
                || queue.created() != latest.created()
                || queue.totals().receipts() < latest.receipt()) {
            return Growth.UNKNOWN;
        }
        return BatchGrowth.of(queue, batch, keyBacklog, replica.time() + waitNanos);
    }
}
