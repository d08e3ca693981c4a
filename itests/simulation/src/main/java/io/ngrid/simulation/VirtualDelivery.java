package io.ngrid.simulation;

import io.ngrid.api.DeliveryId;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.state.DeliveryPredictions;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Element;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A delivery of a {@link VirtualWorker}. It answers as the port of a real one does, or as the adapter of a wrapped one. */
final class VirtualDelivery extends Element {
    final DeliveryRef ref;
    final @Nullable String key;
    final boolean isWrapped;

    /** When its lease has started, as far as the worker can tell. */
    final long sentNanos;

    /** Whether its listener has settled it. */
    boolean isSettled;

    /** The acknowledgement in flight, of which it is the first element. */
    @Nullable
    CompletableFuture<WorkerCalls.Reply> pendingAck;

    private final GridClient client;
    private final int attempt;
    private final long leaseNanos;
    private long validUntil;
    private boolean hasEnded;

    /** The times of a receive: when it was called, and when the request that has leased its elements was first sent. */
    record Timing(long calledNanos, long sentNanos) {
        /** A wrapper hides how long the receive has waited. */
        long start(WorkerProfile profile) {
            return profile.isWrapped() ? calledNanos : sentNanos;
        }
    }

    VirtualDelivery(
            GridClient client, WorkerProfile profile, DeliveryRef ref, int attempt, byte[] body, Timing timing) {
        String key = Envelope.of(body).orderingKey();
        super(
                new DeliveryId(ref.created(), ref.sequence(), ref.receipt()),
                attempt,
                key,
                profile.isWrapped(),
                body.length,
                new LeaseTimer(profile.leaseNanos(), timing.start(profile)));
        this.client = client;
        this.ref = ref;
        this.attempt = attempt;
        this.key = key;
        this.isWrapped = profile.isWrapped();
        this.sentNanos = timing.start(profile);
        this.leaseNanos = profile.leaseNanos();
        this.validUntil = new LeaseTimer(leaseNanos, timing.sentNanos()).validUntil();
    }

    static VirtualDelivery of(Element element) {
        return (VirtualDelivery) element;
    }

    /** The simulated elements have no time to live, so the replica's own time suffices. */
    Standing standing() {
        GridState replica = client.state();
        Standing known = replica == null ? Standing.HELD : DeliveryStanding.of(replica, ref, replica::time);
        boolean isValid = !hasEnded && validUntil - client.leaseClock().getAsLong() > 0;
        Standing standing = known.isLeased() && !isValid ? Standing.LEASE_ENDED : known;
        if (isWrapped) {
            return standing.isLeased() ? Standing.HELD : Standing.LEASE_ENDED;
        }
        return standing;
    }

    QueueTraits traits() {
        return isWrapped
                ? QueueTraits.UNKNOWN
                : DeliveryPredictions.traits(client.catalog(), client.state(), ref, attempt);
    }

    Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos) {
        return isWrapped
                ? Growth.UNKNOWN
                : DeliveryPredictions.growth(client.state(), ref, batch, keyBacklog, waitNanos);
    }

    /** Records the success of a renewal that was sent at the given time. */
    void extended(long renewalNanos) {
        long until = new LeaseTimer(leaseNanos, renewalNanos).validUntil();
        if (until - validUntil > 0) {
            validUntil = until;
        }
    }

    /** Records that the delivery is settled or stale. */
    void end() {
        hasEnded = true;
    }
}
