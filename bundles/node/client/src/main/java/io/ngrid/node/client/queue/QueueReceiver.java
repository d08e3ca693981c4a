package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.Printable;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.DurationLimits;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.AttemptCount;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Slice;
import io.ngrid.node.metrics.ConsumerMeter;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.CodecUnavailableException;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.ForwardingDelivery;
import io.ngrid.runtime.WorkerDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the elements of a queue under a lease, for the callers of this node. */
final class QueueReceiver<E> {

    /** How many of the newest elements a probe samples. */
    private static final int NEWEST_SAMPLE = 10;

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 16;

    private static final long RETRY_DELAY_NANOS = 1_000_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(QueueReceiver.class);

    private final String queue;
    private final GridClient client;
    private final ClusterCalls calls;
    private final ElementDecoder<E> decoder;
    private final DecodeFailureGuard guard;
    private final Supplier<ConsumerMeter> meter;
    private final boolean isGateway;
    private volatile Result.@Nullable Received lastReceived;

    /** Keeps receives of large elements from leasing more than they can return. */
    private volatile int fittingCount = DistributedQueue.MAX_RECEIVE;

    QueueReceiver(
            String queue,
            GridClient client,
            ClusterCalls calls,
            ElementDecoder<E> decoder,
            Supplier<ConsumerMeter> meter,
            boolean isGateway) {
        this.meter = meter;
        this.isGateway = isGateway;
        this.queue = queue;
        this.client = client;
        this.calls = calls;
        this.decoder = decoder;
        this.guard = new DecodeFailureGuard(queue, client::node, System::nanoTime);
    }

    List<Delivery<E>> receive(int max, Duration wait, Duration lease) throws InterruptedException {
        checkCount("max", max);
        long leaseNanos = DurationLimits.lease(lease);
        long waitNanos = DurationLimits.saturatedNanos(wait);
        long deadline = System.nanoTime() + Math.max(0, waitNanos);
        long remaining = waitNanos;
        while (true) {
            onCalled(Math.min(remaining, calls.timeoutNanos()));
            if (!awaitPermission(deadline)) {
                return List.of();
            }
            DeliveryAction.Receive receive = limited(new DeliveryAction.Receive(queue, max, leaseNanos, isGateway));
            long calledAt = client.leaseClock().getAsLong();
            // Waits at most operation.timeout per request, so that an outage throws instead of blocking.
            GridClient.WriteResult response = calls.writeWaiting(receive, Math.min(remaining, calls.timeoutNanos()));
            List<Delivery<E>> received = received(response, leaseNanos, calledAt);
            remaining = deadline - System.nanoTime();
            if (!received.isEmpty() || (remaining <= 0 && response.bodies().isEmpty())) {
                return received;
            }
        }
    }

    CompletableFuture<List<Delivery<E>>> receiveAsync(
            int max, Duration wait, Duration lease, @Nullable CompletionStage<?> stop) {
        checkCount("max", max);
        AsyncReceive<E> receive = new AsyncReceive<>(
                this,
                calls,
                client.leaseClock(),
                new DeliveryAction.Receive(queue, max, DurationLimits.lease(lease), isGateway),
                DurationLimits.saturatedNanos(wait));
        if (stop != null) {
            var _ = stop.whenComplete((result, error) -> receive.stop());
        }
        return receive.start();
    }

    CompletableFuture<List<Delivery<E>>> receiveChosen(List<Long> sequences, Duration lease) {
        List<Long> chosen = List.copyOf(sequences);
        if (chosen.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        checkCount("the number of sequences", chosen.size());
        return start(new DeliveryAction.ReceiveChosen(queue, chosen, DurationLimits.lease(lease), isGateway));
    }

    CompletableFuture<List<Delivery<E>>> receiveFollowing(
            Collection<? extends Delivery<E>> held, int max, Duration lease) {
        checkCount("max", max);
        if (held.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        checkCount("the number of deliveries", held.size());
        List<DeliveryRef> refs =
                held.stream().map(delivery -> unwrap(delivery).ref()).toList();
        return start(new DeliveryAction.ReceiveFollowing(queue, refs, max, DurationLimits.lease(lease), isGateway));
    }

    private CompletableFuture<List<Delivery<E>>> start(DeliveryAction.Leasing action) {
        return new AsyncReceive<>(this, calls, client.leaseClock(), action, 0).start();
    }

    private static void checkCount(String name, int count) {
        if (count < 1 || count > DistributedQueue.MAX_RECEIVE) {
            throw new IllegalArgumentException(
                    name + " = " + count + " is not allowed: 1 to " + DistributedQueue.MAX_RECEIVE);
        }
    }

    void onCalled(long waitNanos) {
        meter.get().called(System.nanoTime(), waitNanos);
    }

    long failedDecodeProbes() {
        return guard.failedProbes();
    }

    boolean isPausedByDecodeFailures() {
        return guard.isPaused();
    }

    /** Limits a receive to the batch size that the guard and the size of recent elements allow. */
    DeliveryAction.Receive limited(DeliveryAction.Receive receive) {
        return new DeliveryAction.Receive(
                queue,
                guard.batchSize(Math.min(receive.max(), fittingCount)),
                receive.leaseNanos(),
                receive.forClient());
    }

    /** Waits until the guard allows a receive. Returns false if the deadline passes first. */
    boolean awaitPermission(long deadline) throws InterruptedException {
        DecodeFailureGuard.Decision decision = guard.awaitDecision(deadline);
        while (decision == DecodeFailureGuard.Decision.PROBE && !probe()) {
            decision = guard.awaitDecision(deadline);
        }
        return decision != DecodeFailureGuard.Decision.TIMED_OUT;
    }

    /**
     * Decides whether to resume after many decode failures: yes if the queue is empty or a sampled element decodes. The
     * sample includes the newest elements, because a faulty release may have written more bad ones than are sampled at
     * the head.
     */
    private boolean probe() {
        long size = calls.size();
        if (size == 0) {
            guard.onQueueEmpty();
            return true;
        }
        if (samples(size).anyMatch(this::canDecodeAny)) {
            guard.onProbeSucceeded();
            return true;
        }
        guard.onProbeFailed();
        return false;
    }

    /** The oldest and the newest elements, also of those that wait for their ordering key. */
    private Stream<Query> samples(long ready) {
        Stream.Builder<Query> samples = Stream.builder();
        samples.add(new Query.Browse(queue, 0, DecodeFailureGuard.PROBE_SIZE));
        if (ready > DecodeFailureGuard.PROBE_SIZE) {
            samples.add(new Query.Browse(queue, ready - NEWEST_SAMPLE, NEWEST_SAMPLE));
        }
        GridState state = client.state();
        ReadOnlyQueue local = state == null ? null : state.queue(queue);
        long newest = local == null ? 0 : Math.max(0, local.tail() - NEWEST_SAMPLE);
        if (local != null && local.usesPriorities()) { // the newest are then not the last in delivery order
            samples.add(new Query.BrowseFrom(queue, newest, NEWEST_SAMPLE));
        }
        if (local != null ? local.held().blocked() > 0 : client.remote() != null) {
            samples.add(new Query.Listing(queue, ElementState.DELAYED, 0, DecodeFailureGuard.PROBE_SIZE));
            samples.add(new Query.Listing(queue, ElementState.DELAYED, newest, NEWEST_SAMPLE));
        }
        return samples.build();
    }

    /** Whether this node can decode any element of a sample. Removes nothing. */
    private boolean canDecodeAny(Query sample) {
        GridClient.ReadResult page = calls.read(sample);
        List<Long> sequences = Failures.expect(Answer.WithBodies.class, page).sequences();
        for (int i = 0; i < sequences.size(); i++) {
            try {
                decoder.decode(page.bodies().get(i), sequences.get(i), "left in place");
                return true;
            } catch (CodecException e) {
                // try the next one
            }
        }
        return false;
    }

    /** Decodes the elements of a response, and settles those that cannot be decoded. */
    List<Delivery<E>> received(GridClient.WriteResult response, long leaseNanos, long calledAt)
            throws InterruptedException {
        Result.Received received = Failures.expect(Result.Received.class, response);
        lastReceived = received.sequences().isEmpty() ? null : received;
        fittingCount = fittingCount(response.bodies());
        long now = System.nanoTime();
        LongSupplier clock = client.leaseClock();
        long receivedAt = clock.getAsLong();
        long sentAt = calledAt + Math.min(response.unsentNanos(), receivedAt - calledAt);
        ConsumerMeter.Batch batch = meter.get().received(now, leaseNanos);
        List<Delivery<E>> readable = new ArrayList<>(received.sequences().size());
        Set<String> returnedKeys = new HashSet<>();
        for (int i = 0; i < received.sequences().size(); i++) {
            long sequence = received.sequences().get(i);
            DeliveryRef id = new DeliveryRef(queue, received.queue(), sequence, received.receipt());
            long attempts = received.attempts().get(i);
            Envelope envelope = Envelope.of(response.bodies().get(i)).detached();
            String key = envelope.orderingKey();
            if (key != null && returnedKeys.contains(key)) {
                continue; // the return of its predecessor ends its lease [Q41]
            }
            try {
                E element = decoder.decode(response.bodies().get(i), sequence, "received");
                readable.add(new ClusterDelivery<>(
                        client,
                        calls.timeoutNanos(),
                        id,
                        attempts,
                        element,
                        envelope,
                        batch.delivered(sequence),
                        DeliveryLease.granted(clock, leaseNanos, sentAt, receivedAt)));
                guard.onDecoded();
            } catch (CodecException e) {
                CodecUnavailableException unavailable = CodecUnavailableException.causeOf(e);
                if (unavailable != null) {
                    releaseBatch(received);
                    throw unavailable;
                }
                if (wasInterrupted(e)) {
                    // First, because the return of an earlier element of its key would make it stale [Q41].
                    nack(id, e, "was interrupted");
                    releaseBatch(received); // has no effect on that one
                    throw new InterruptedException(
                            "interrupted while decoding; the elements are returned to queue " + queue);
                }
                if (settleUndecoded(id, AttemptCount.attempt(attempts), envelope, e) && key != null) {
                    returnedKeys.add(key);
                }
            }
        }
        return readable;
    }

    /** Returns true if the element goes back to the queue, and false if it is rejected. */
    private boolean settleUndecoded(DeliveryRef id, int attempt, Envelope envelope, CodecException failure) {
        if (hasCause(failure, OutOfMemoryError.class)) { // other code may have filled the heap
            nack(id, failure, "ran out of memory");
            return true;
        }
        FailureReason cause = ElementDecoder.causeOf(failure);
        String reason = guard.reject(failure, cause);
        if (reason == null) {
            settle(new DeliveryAction.Nack(id, 0, false, ""));
            return true;
        }
        FailureReports.start(
                client,
                ClusterDelivery.rejection(client, id, attempt, reason),
                cause.stackTrace(),
                calls.timeoutNanos());
        ReceiveTrace.undecodable(queue, id.sequence(), attempt, envelope, failure);
        return false;
    }

    private static int fittingCount(List<byte[]> bodies) {
        long bytes = 0;
        for (byte[] body : bodies) {
            bytes += body.length;
        }
        return bytes < GridClient.MAX_RECEIVE_BYTES / 2
                ? DistributedQueue.MAX_RECEIVE
                : (int) ((GridClient.MAX_RECEIVE_BYTES * bodies.size() + bytes - 1) / bytes); // the last may exceed it
    }

    /** Whether the codec failed because of an interrupt, in which case the element may be intact. Clears the interrupt flag. */
    private static boolean wasInterrupted(CodecException failure) {
        return Thread.interrupted() || hasCause(failure, InterruptedException.class);
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(type::isInstance);
    }

    /** Retries an element that may be intact. The attempt counts, so one that always fails becomes a dead letter. */
    private void nack(DeliveryRef id, CodecException failure, String problem) {
        LOG.warn(
                "queue={} sequence={} reason=\"{}\": its codec {}; the attempt has failed",
                queue,
                id.sequence(),
                Printable.message(failure.getMessage()),
                problem);
        settle(new DeliveryAction.Nack(
                id, RETRY_DELAY_NANOS, true, ElementDecoder.causeOf(failure).text(ElementDecoder.NOTE)));
    }

    /** Returns a batch to the queue without counting an attempt. */
    void releaseBatch(Result.Received received) {
        for (long sequence : received.sequences()) {
            settle(new DeliveryAction.Nack(
                    new DeliveryRef(queue, received.queue(), sequence, received.receipt()), 0, false, ""));
        }
    }

    /** Releases deliveries that have not reached their caller. */
    void release(List<Delivery<E>> deliveries) {
        for (Delivery<E> delivery : deliveries) {
            var _ = unwrap(delivery).startReturn(0, false, "", calls.timeoutNanos());
        }
    }

    private void settle(DeliveryAction.Failing action) {
        FailureReports.start(client, action, null, calls.timeoutNanos());
    }

    /** Workers ask after every batch, so the local state answers if it shows that batch in flight; a read would wait for pending writes. */
    boolean isStrictlyOrdered() {

        Result.Received received = lastReceived;
        GridState state = client.state();
        Query info = new Query.QueueInfo(queue);
        Answer.Queue answer = received != null
                        && state != null
                        && DeliveryStanding.isLeased(state, queue, received)
                        && state.query(info) instanceof Answer.Queue local
                ? local
                : calls.read(Answer.Queue.class, info);
        return Boolean.TRUE.equals(answer.settings().deliveries().strict());
    }

    /** The delivery on this node that shares its lease with a caller's, which may be wrapped or come from another node. */
    @SuppressWarnings("unchecked") // a wrapper has the element of its delegate
    ClusterDelivery<E> unwrap(Delivery<E> delivery) {
        Delivery<E> inner = Objects.requireNonNull(delivery, "delivery");
        while (inner instanceof ForwardingDelivery<?> wrapper) {
            inner = (Delivery<E>) wrapper.delegate();
        }
        if (inner instanceof ClusterDelivery<E> own && !own.ref().queue().equals(queue)) {
            throw new IllegalArgumentException(own + " is not a delivery of queue " + queue);
        }
        return resume(inner);
    }

    ClusterDelivery<E> resume(Delivery<E> delivery) {
        DeliveryId id = delivery.id();
        ClusterDelivery<E> original = delivery instanceof ClusterDelivery<E> own ? own : null;
        // After an update of the node bundle, the original has another class loader.
        LongSupplier remaining = WorkerDelivery.of(delivery)::remainingLeaseNanos;
        return new ClusterDelivery<>(
                client,
                calls.timeoutNanos(),
                new DeliveryRef(queue, id.queue(), id.sequence(), id.receipt()),
                delivery.attempt(),
                original != null ? original.element : elementOf(delivery),
                new Envelope(
                        delivery.orderingKey().orElse(null),
                        delivery.jobId().map(JobId::id).orElse(null),
                        delivery.headers(),
                        delivery.priority(),
                        delivery.timeToLive().map(Duration::toNanos).orElse(0L),
                        delivery.attachment().map(Slice::of).orElse(null),
                        0),
                original != null ? original.handling : meter.get().resumed(System.nanoTime()),
                original != null ? original.lease : DeliveryLease.resumed(client.leaseClock(), remaining));
    }

    /** Returns null for a delivery {@linkplain Delivery#withoutContent without content}. */
    private @Nullable E elementOf(Delivery<E> delivery) {
        try {
            return delivery.element();
        } catch (IllegalStateException e) {
            return null;
        }
    }
}
