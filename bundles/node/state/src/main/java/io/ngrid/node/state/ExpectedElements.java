package io.ngrid.node.state;

import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.settings.Settings;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Predicts from a replica when a queue has ready elements [S5]. A wrong prediction costs a request or an entry, but changes no result. */
public final class ExpectedElements {
    /** The number of offers in one entry that are examined. The consumers of the others are woken after the commit. */
    public static final int MAX_OFFERS = 16;

    /**
     * One in this many receives of an ordered backlog is left to the leader's rotation, so that the consumers of all nodes take turns. It is
     * prime, so that receipts which advance in small equal steps cannot skip all of its multiples.
     */
    public static final int RECEIPTS_PER_TURN = 17;

    private ExpectedElements() {}

    /** Whether a queue has no ready element, and the acknowledgement of its elements would neither free one nor unblock an offer. */
    public static boolean needsOffer(GridState state, String name) {
        ReadOnlyQueue queue = state.queue(name);
        return queue != null
                && !queue.isTopic()
                && queue.size() == 0
                && !queue.isBlocked()
                && queue.held().blocked() == 0
                && queue.hasRoom(1, 0);
    }

    /** Whether the acknowledgement of an element without an ordering key would let no waiting call proceed. */
    public static boolean ignoresAcks(GridState state, String name) {
        ReadOnlyQueue queue = state.queue(name);
        return queue != null && !queue.isStrict() && queue.hasRoom(1, 0) && !limitsInFlight(state, name);
    }

    /** Whether a queue is known to have {@code in.flight.max} [Q56]. */
    public static boolean limitsInFlight(CatalogView catalog, String name) {
        QueueProfile queue = catalog.queue(name);
        return queue != null && Settings.IN_FLIGHT_MAX.isSet(queue.settings().deliveries());
    }

    /**
     * Whether a receive should follow an acknowledgement immediately, because only that acknowledgement will probably make an element ready.
     * The replica may not show the delivery yet.
     */
    public static boolean followsAck(GridState state, DeliveryRef id) {
        ReadOnlyQueue queue = state.queue(id.queue());
        if (queue == null || id.receipt() % RECEIPTS_PER_TURN == 0 || !awaitsAck(queue, id.receipt())) {
            return false;
        }
        DeliveryRecord lease = queue.record(id.sequence());
        return queue.isStrict() || lease == null || lease.receipt() != id.receipt() || lease.orderingKey() != 0;
    }

    /** Returns the queue for which {@link #followsAck} holds with an acknowledgement in a write, if any. */
    public static @Nullable String freedBy(GridState state, Action action) {
        List<? extends Action> parts = FanOut.parts(action);
        for (Action part : parts.subList(0, Math.min(parts.size(), MAX_OFFERS))) {
            if (part instanceof DeliveryAction.Ack ack && followsAck(state, ack.delivery())) {
                return ack.delivery().queue();
            }
        }
        return null;
    }

    /**
     * Whether all elements of a queue probably wait for a delivery to end.
     *
     * @param receipt that of a delivery that the caller knows of, or 0
     */
    public static boolean needsAck(GridState state, String name, long receipt) {
        ReadOnlyQueue queue = state.queue(name);
        return queue != null && awaitsAck(queue, receipt);
    }

    /**
     * Whether the next receive of an ordered or limited queue is left to the leader's rotation. A new call must then wait behind the others,
     * or the node that has just acknowledged would often be faster than the one that the leader wakes.
     */
    public static boolean isLeftToRotation(GridState state, String name, long receipt) {
        ReadOnlyQueue queue = state.queue(name);
        long latest = queue == null ? 0 : Math.max(receipt, queue.totals().receipts());
        return queue != null
                && latest > 0
                && latest % RECEIPTS_PER_TURN == 0
                && (queue.isStrict()
                        || (queue.size() <= 1 && queue.held().blocked() > 0)
                        || DeliveryLimits.inFlightRoom(queue) <= 1);
    }

    private static boolean awaitsAck(ReadOnlyQueue queue, long receipt) {
        // Until the replica has applied a receive, it counts the received element as ready.
        long received = queue.totals().receipts() < receipt ? 1 : 0;
        if (queue.isPaused()) {
            return false;
        } else if (queue.size() > received && DeliveryLimits.inFlightRoom(queue) <= received) {
            return true;
        }
        return queue.isStrict()
                ? queue.size() > received && (received > 0 || queue.isBlocked())
                : queue.size() <= received && queue.held().blocked() > 0;
    }

    /** Reports the queues and subscriptions in which an action will probably make elements ready, with their numbers. */
    public static void of(GridState state, Action action, ObjIntConsumer<String> expected) {
        List<? extends Action> parts = FanOut.parts(action);
        for (Action part : parts.subList(0, Math.min(parts.size(), MAX_OFFERS))) {
            if (part instanceof QueueAction.Offer
                    || (part instanceof QueueAction.OfferWith with && with.delayNanos() == 0)) {
                QueueAction.Adding offer = (QueueAction.Adding) part;
                ReadOnlyQueue queue = state.queue(offer.queue());
                if (Names.isTopic(offer.queue())) {
                    Subscriptions.lookUp(FanOut.reached(state, offer), state::queue)
                            .forEach(to -> report(offer, to, expected));
                } else if (queue != null) {
                    report(offer, queue, expected);
                }
            }
        }
    }

    private static void report(QueueAction.Adding offer, ReadOnlyQueue queue, ObjIntConsumer<String> expected) {
        if (queue.isBlocked()
                || Settings.limitsDeliveries(queue.settings().deliveries())
                || !queue.hasRoom(offer.count(), offer.bytes())) {
            return;
        }
        boolean ordered = queue.isStrict()
                || (offer instanceof QueueAction.OfferWith with
                        && Envelope.of(with.element()).orderingKey() != null);
        if (!ordered || queue.totalSize() == 0) {
            expected.accept(queue.settings().name(), ordered ? 1 : offer.count());
        }
    }
}
