package io.ngrid.runtime.worker;

import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.RetryDelays;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives elements on demand: into the prefetch buffer, or for a worker that has just finished one. */
record Receiver<E>(
        DistributedQueue<E> queue,
        ConsumerSettings settings,
        BatchLimits batches,
        PrefetchBuffer<HeldBatch<E>> buffer,
        LeaseKeeper<E> leases,
        QueueOrder order,
        OutageLog outageLog,
        CountDownLatch closing,
        Runnable closeConsumer) {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
    private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(30);

    // A batch waits in growing slices, because the replica can show only later that no element will follow.
    private static final long FIRST_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Karaf starts a feature's bundles before it reads the feature's files, so a worker can start just before its queue is
     * declared. With the backoff, this many failures last about 6 s.
     */
    static final int QUIET_FAILURES_AT_START = 6;

    /**
     * A batch that further elements can join.
     *
     * @param sinceNanos when its first element arrived
     * @param decodedBefore the {@link ConsumerThread#decodedBytes} that do not belong to it
     * @param wasLimited whether its receive asked for only one element, because the queue might have been strict
     */
    record OpenBatch<E>(List<HeldDelivery<E>> elements, long sinceNanos, long decodedBefore, boolean wasLimited) {}

    void run(ConsumerThread thread) {
        int failures = 0;
        boolean starting = true;
        while (!thread.isRetired()) {
            try {
                if (failures > 0
                        && closing.await(RetryDelays.millisAfterFailedCalls(failures), TimeUnit.MILLISECONDS)) {
                    return;
                }
                int wanted = buffer.awaitDemand();
                if (wanted == 0) {
                    return;
                }
                thread.setBusy(true);
                try {
                    // A receive that waits on an empty queue would delay the report of the recovery.
                    fillBuffer(thread, wanted, failures > 0 ? Duration.ZERO : RECEIVE_TIMEOUT);
                } finally {
                    thread.setBusy(false);
                }
                outageLog.recovered();
                failures = 0;
                starting = false;
            } catch (InterruptedException e) {
                // A codec can also throw this, so only a closed buffer ends the loop.
            } catch (RuntimeException | Error e) {
                // Any other queue can be recreated or changed, so no other error is fatal.
                if (e instanceof ConfigurationException && Names.isTemporary(queue.name())) {
                    LOG.warn("queue={}: closing its consumer: {}", queue.name(), Printable.message(e.getMessage()));
                    closeConsumer.run();
                    return;
                }
                failures++;
                if (!(starting && e instanceof ConfigurationException && failures <= QUIET_FAILURES_AT_START)) {
                    outageLog.failed("receive", e);
                }
            }
        }
    }

    /** @param wanted the number of batches */
    private void fillBuffer(ConsumerThread thread, int wanted, Duration wait) throws InterruptedException {
        while (leases.hasUnconfirmedReleases() && !buffer.isStopped()) {
            leases.confirmRelease();
        }
        OpenBatch<E> received = receiveOpen(thread, wanted * batches.max(), wait);
        List<HeldDelivery<E>> held = received.elements();
        try {
            List<HeldBatch<E>> all = HeldBatch.split(held, batches.max());
            int kept = Math.min(all.size(), buffer.room());
            // Full batches do not wait for the last one.
            int full = kept < all.size() ? kept : held.size() / batches.max();
            long bytes = settings.autoPrefetch() ? bytes(thread, received) : 0;
            if (!buffer.add(all.subList(0, full), bytes)) {
                leases.release(held);
            } else if (kept < all.size()) {
                leases.releaseBatches(all.subList(kept, all.size()));
            } else if (full < all.size()) {
                addLast(thread, received, all.get(full));
            }
        } catch (RuntimeException | Error e) {
            leases.abandon(held);
            throw e;
        }
    }

    private void addLast(ConsumerThread thread, OpenBatch<E> received, HeldBatch<E> last) {
        long share = (thread.decodedBytes() - received.decodedBefore())
                * last.elements().size()
                / received.elements().size();
        OpenBatch<E> open = new OpenBatch<>(
                new ArrayList<>(last.elements()),
                received.sinceNanos(),
                thread.decodedBytes() - share,
                received.wasLimited());
        try {
            if (!buffer.add(List.of(complete(thread, open)), bytes(thread, open))) {
                leases.release(open.elements());
            }
        } catch (RuntimeException | Error e) {
            leases.abandon(open.elements());
            throw e;
        }
    }

    private OpenBatch<E> receiveOpen(ConsumerThread thread, int wanted, Duration wait) throws InterruptedException {
        long decodedBefore = thread.decodedBytes();
        boolean wasLimited = order.isStrict();
        return new OpenBatch<>(receive(thread, wanted, wait), System.nanoTime(), decodedBefore, wasLimited);
    }

    /** Adds elements to a batch until it is full, or its wait has ended. */
    HeldBatch<E> complete(ConsumerThread thread, OpenBatch<E> open) {
        List<HeldDelivery<E>> batch = open.elements();
        boolean mayLackReadyElements = open.wasLimited();
        for (long sliceNanos = FIRST_SLICE_NANOS;
                mayGrow(thread, open);
                sliceNanos = Math.min(2 * sliceNanos, MAX_SLICE_NANOS)) {
            boolean waits = !(batch.getLast().delivery() instanceof WorkerDelivery own && own.delaysOthers());
            long remainingNanos =
                    waits ? Math.max(0, batches.waitNanos() - (System.nanoTime() - open.sinceNanos())) : 0;
            if (remainingNanos == 0 && !mayLackReadyElements) {
                break;
            }
            mayLackReadyElements = false;
            List<HeldDelivery<E>> more = tryReceive(
                    thread, batches.max() - batch.size(), Duration.ofNanos(Math.min(remainingNanos, sliceNanos)));
            if (more == null) {
                break;
            } else if (!more.isEmpty() && !mayJoin(more, batch)) {
                leases.release(more);
                break;
            }
            batch.addAll(more);
        }
        return new HeldBatch<>(batch);
    }

    private boolean mayGrow(ConsumerThread thread, OpenBatch<E> open) {
        return open.elements().size() < order.limit(batches.max())
                && !isDeliveredAlone(open.elements().getFirst())
                && WorkerDelivery.standingOf(open.elements().getFirst().delivery()) == Standing.HELD
                && buffer.isAccepting()
                && !leases.hasUnconfirmedReleases()
                && bytes(thread, open) < BatchLimits.MAX_BYTES;
    }

    /** One receive never has two elements of an ordered key, but an element of the batch can have left the queue since it was received. */
    private boolean mayJoin(List<HeldDelivery<E>> more, List<HeldDelivery<E>> batch) {
        Set<String> keys = more.stream()
                .flatMap(held -> held.delivery().orderingKey().stream())
                .collect(Collectors.toSet());
        return !order.isStrict()
                && !isDeliveredAlone(more.getFirst())
                && (keys.isEmpty()
                        || (more.getFirst().delivery() instanceof WorkerDelivery own && own.hasConcurrentKey())
                        || batch.stream()
                                .flatMap(held -> held.delivery().orderingKey().stream())
                                .noneMatch(keys::contains));
    }

    private static boolean isDeliveredAlone(HeldDelivery<?> held) {
        return held.delivery() instanceof WorkerDelivery own && own.isDeliveredAlone();
    }

    private long bytes(ConsumerThread thread, OpenBatch<E> batch) {
        return thread.decodedBytes() - batch.decodedBefore() + metadataBytes(batch.elements());
    }

    /** The approximate size of the attachments and headers, which the codec does not see. */
    private long metadataBytes(List<HeldDelivery<E>> held) {
        long bytes = 0;
        for (HeldDelivery<E> entry : held) {
            bytes += entry.delivery().attachment().map(data -> data.length).orElse(0);
            for (Map.Entry<String, String> header : entry.delivery().headers().entrySet()) {
                bytes += header.getKey().length() + header.getValue().length();
            }
        }
        return bytes;
    }

    /** Whether a worker may receive its next elements itself. */
    boolean mayBypass() {
        return buffer.mayBypass() && !leases.hasUnconfirmedReleases();
    }

    /**
     * Receives the ready elements of a batch for the current worker thread, which saves two thread switches. Returns null if none is ready
     * or the call fails. The worker then turns to the buffer, and the receiver thread reports a lasting failure.
     */
    @Nullable
    OpenBatch<E> receiveReady(ConsumerThread thread) {
        long decodedBefore = thread.decodedBytes();
        boolean wasLimited = order.isStrict();
        List<HeldDelivery<E>> held = tryReceive(thread, batches.max(), Duration.ZERO);
        if (held == null) {
            return null;
        } else if (!held.isEmpty() && buffer.isAccepting()) {
            return new OpenBatch<>(new ArrayList<>(held), System.nanoTime(), decodedBefore, wasLimited);
        }
        leases.release(held);
        return null;
    }

    /** Returns null if the call fails. */
    private @Nullable List<HeldDelivery<E>> tryReceive(ConsumerThread thread, int wanted, Duration wait) {
        try {
            return receive(thread, wanted, wait);
        } catch (InterruptedException | RuntimeException | Error e) {
            LOG.debug("queue={}: cannot receive further elements", queue.name(), Printable.trace(e));
            if (e instanceof InterruptedException && thread.isInListener()) {
                Thread.currentThread().interrupt(); // it was meant for the listener
            }
            return null;
        }
    }

    /** Returns the elements that the consumer may keep, with their leases tracked, and releases the others. */
    private List<HeldDelivery<E>> receive(ConsumerThread thread, int wanted, Duration wait)
            throws InterruptedException {
        List<Delivery<E>> received;
        boolean aborted;
        long asked =
                System.nanoTime(); // before the call, so that a late response does not postpone the first extension
        thread.enterReceive();
        try { // a pause or close before enterReceive() found no call to interrupt
            received = buffer.isStopped() ? List.of() : queue.receive(order.limit(wanted), wait, settings.lease());
        } finally {
            aborted = thread.exitReceive();
        }
        long sentAt = sentAt(received, asked);
        List<HeldDelivery<E>> held = received.stream()
                .map(delivery -> new HeldDelivery<>(
                        delivery, new LeaseTimer(settings.lease().toNanos(), sentAt)))
                .toList();
        try {
            leases.add(held);
            for (Delivery<E> delivery : received) {
                if (delivery instanceof WorkerDelivery) { // only these learn of the call of the listener
                    delivery.reportHolder("", false);
                }
            }
            if (!received.isEmpty() && received.getFirst() instanceof WorkerDelivery own) {
                buffer.setQueueLimit(own.queueLimit());
            }
            int usable = aborted ? 0 : order.usable(held.size(), wanted);
            if (usable < held.size()) {
                leases.release(held.subList(usable, held.size()));
            }
            return held.subList(0, usable);
        } catch (RuntimeException | Error e) {
            leases.abandon(held);
            throw e;
        }
    }

    /** The time for which a receive has waited for an element is not part of the lease, and must not cause a renewal. */
    private long sentAt(List<Delivery<E>> received, long asked) {
        if (received.isEmpty() || !(received.getFirst() instanceof WorkerDelivery own)) {
            return asked;
        }
        long now = System.nanoTime();
        long age = new LeaseTimer(settings.lease().toNanos(), 0).validUntil() - own.remainingLeaseNanos();
        return now - Math.min(age, now - asked);
    }
}
