package io.ngrid.node.client;

import io.ngrid.api.CodecException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.DeliveryId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the elements of a queue under a lease, for the callers of this node. */
final class Deliveries<E> {

    /** How many of the newest elements are looked at. */
    private static final int NEWEST = 10;

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 16;

    private static final long RETRY_DELAY_NANOS = 1_000_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);

    private final String queue;
    private final GridClient client;
    private final ClusterCalls door;
    private final ElementDecoder<E> decoder;
    private final Unreadable unreadable;
    private volatile Result.@Nullable Received lastReceived;

    Deliveries(String queue, GridClient client, ClusterCalls door, ElementDecoder<E> decoder) {
        this.queue = queue;
        this.client = client;
        this.door = door;
        this.decoder = decoder;
        this.unreadable = new Unreadable(queue, System::nanoTime);
    }

    List<Delivery<E>> receive(int max, Duration wait, Duration lease) throws InterruptedException {
        if (max < 1 || max > DistributedQueue.MAX_RECEIVE) {
            throw new IllegalArgumentException(
                    "max = " + max + " is not allowed: 1 to " + DistributedQueue.MAX_RECEIVE);
        }
        long leaseNanos = DeliveryLimits.lease(lease);
        long waitNanos = DeliveryLimits.saturatedNanos(wait);
        Failures.requireLevel(client, door.levelInterruptibly(new Query.QueueSize(queue)), "deliveries");
        long end = System.nanoTime() + Math.max(0, waitNanos);
        long left = waitNanos;
        while (true) {
            if (!awaitTurn(end)) {
                return List.of();
            }
            DeliveryAction.Receive receive = new DeliveryAction.Receive(queue, unreadable.allowed(max), leaseNanos);
            // Never longer than operation.timeout at a time: every round asks the cluster anew, so that trouble throws.
            GridClient.Done done = door.receiveWaiting(receive, Math.min(left, door.timeoutNanos()));
            List<Delivery<E>> received = received(done);
            left = end - System.nanoTime();
            if (!received.isEmpty() || left <= 0 && done.bodies().isEmpty()) {
                return received;
            }
        }
    }

    /** Waits until an element may be received; false if that takes longer than to a time. */
    private boolean awaitTurn(long end) throws InterruptedException {
        Unreadable.Turn turn = unreadable.awaitTurn(end);
        while (turn == Unreadable.Turn.LOOK && !look()) {
            turn = unreadable.awaitTurn(end);
        }
        return turn != Unreadable.Turn.GIVE_UP;
    }

    /**
     * Whether to receive again, after many elements that cannot be read here: if there are no others, or one of them can be read. The
     * newest count too, since a bad release may have written more than the next ones.
     */
    private boolean look() {
        long size = Failures.expect(Answer.Count.class, door.read(new Query.QueueSize(queue)))
                .value();
        if (size == 0) {
            unreadable.noneIsThere();
            return true;
        }
        if (canRead(0, Unreadable.AHEAD) || size > Unreadable.AHEAD && canRead(size - NEWEST, NEWEST)) {
            unreadable.othersAreReadable();
            return true;
        }
        unreadable.noneIsReadable();
        return false;
    }

    /** Whether this node can read one of some elements, which stay where they are. */
    private boolean canRead(long offset, int count) {
        GridClient.Read page = door.read(new Query.Browse(queue, offset, count));
        List<Long> sequences = Failures.expect(Answer.Elements.class, page).sequences();
        for (int i = 0; i < sequences.size(); i++) {
            try {
                decoder.decode(page.bodies().get(i), sequences.get(i), "left in place");
                return true;
            } catch (CodecException e) {
                // the next one may be better
            }
        }
        return false;
    }

    private List<Delivery<E>> received(GridClient.Done done) throws InterruptedException {
        Result.Received received = Failures.expect(Result.Received.class, done);
        lastReceived = received.sequences().isEmpty() ? null : received;
        List<Delivery<E>> readable = new ArrayList<>(received.sequences().size());
        for (int i = 0; i < received.sequences().size(); i++) {
            long sequence = received.sequences().get(i);
            DeliveryId id = new DeliveryId(queue, received.queue(), sequence, received.receipt());
            int attempt = (int) Math.min(Integer.MAX_VALUE, received.attempts().get(i));
            try {
                E element = decoder.decode(done.bodies().get(i), sequence, "received");
                readable.add(new ClusterDelivery<>(client, door.timeoutNanos(), id, attempt, element));
                unreadable.readable();
            } catch (CodecException e) {
                if (wasInterrupted(e)) {
                    giveBack(received, sequence, e);
                    throw new InterruptedException(
                            "interrupted while decoding; the elements go back to queue " + queue);
                }
                settle(
                        unreadable.mayReject(e)
                                ? new DeliveryAction.Reject(id, DeliveryAction.shortened(e.getMessage()))
                                : new DeliveryAction.Nack(id, 0, false, ""));
            }
        }
        return readable;
    }

    /** Whether the codec failed because of an interrupt, in which case the element may be intact. Clears the interrupt flag. */
    private static boolean wasInterrupted(CodecException failure) {
        return Thread.interrupted()
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(InterruptedException.class::isInstance);
    }

    /** Gives a batch back. The interrupted element's attempt counts, so that one that always blocks its codec becomes a dead letter. */
    private void giveBack(Result.Received received, long interrupted, CodecException failure) {
        LOG.warn(
                "queue={} sequence={} reason=\"{}\": its codec was interrupted; the attempt has failed",
                queue,
                interrupted,
                Printable.message(failure.getMessage()));
        for (long sequence : received.sequences()) {
            DeliveryId id = new DeliveryId(queue, received.queue(), sequence, received.receipt());
            settle(
                    sequence == interrupted
                            ? new DeliveryAction.Nack(
                                    id, RETRY_DELAY_NANOS, true, DeliveryAction.shortened(failure.getMessage()))
                            : new DeliveryAction.Nack(id, 0, false, ""));
        }
    }

    /** Nobody waits for the answer: if it does not come, the element comes again when its lease ends. */
    private void settle(DeliveryAction.Settling action) {
        var unused = ClusterCalls.writingInternally(client, action, door.timeoutNanos(), done -> done);
    }

    /** Workers ask after every batch, so the local state answers if it shows that batch in flight; a read would wait for pending writes. */
    boolean isStrictlyOrdered() {
        Result.Received received = lastReceived;
        GridState state = client.state();
        Query info = new Query.QueueInfo(queue);
        Answer.Queue answer = received != null
                        && state != null
                        && state.hasElements(received)
                        && state.query(info) instanceof Answer.Queue local
                ? local
                : Failures.expect(Answer.Queue.class, door.read(info));
        return Boolean.TRUE.equals(answer.settings().deliveries().strict());
    }

    Delivery<E> resume(Delivery<E> delivery) {
        io.ngrid.api.DeliveryId id = delivery.id();
        return new ClusterDelivery<>(
                client,
                door.timeoutNanos(),
                new DeliveryId(queue, id.queue(), id.sequence(), id.receipt()),
                delivery.attempt(),
                delivery.element());
    }
}
