package io.ngrid.api.consumer;

import java.util.concurrent.TimeUnit;

/**
 * Requests the next element of a worker without prefetch when its listener acknowledges the current one, so that both calls share a commit.
 * That element waits until the listener has returned, so it is requested only if the previous call returned soon after its acknowledgement.
 * Each worker thread has one, and only that thread changes it.
 */
final class EarlyReceive<E> {
    /** A listener that continues for longer gains little from a saved commit, and would keep the element from other workers. */
    static final long MAX_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Thread owner = Thread.currentThread();
    private final PrefetchBuffer<HeldBatch<E>> buffer;
    private final LeaseKeeper<E> leases;

    private boolean returnsSoon;
    private boolean requested;
    private boolean answered;
    private long answeredNanos;

    EarlyReceive(PrefetchBuffer<HeldBatch<E>> buffer, LeaseKeeper<E> leases) {
        this.buffer = buffer;
        this.leases = leases;
    }

    /** Whether the acknowledgement that the listener is about to send should be followed by {@link #request}. */
    boolean isWanted(WorkerDelivery delivery) {
        return isOwner()
                && returnsSoon
                && !requested
                && buffer.mayBypass()
                && !leases.hasUnconfirmedReleases()
                && delivery.allowsEarlyReceive();
    }

    void request() {
        requested = true;
        buffer.requestEarly();
    }

    /** Records that an acknowledgement of the listener has its result. */
    void onAnswered() {
        if (isOwner()) {
            answered = true;
            answeredNanos = System.nanoTime();
        }
    }

    /** @param acknowledged false if the element returns to the queue, where it precedes the one that was requested */
    void onCallEnded(boolean acknowledged) {
        if (answered) {
            returnsSoon = acknowledged && System.nanoTime() - answeredNanos <= MAX_REST_NANOS;
            answered = false;
        }
        if (requested && !acknowledged) {
            buffer.cancelEarly(leases::releaseBatches);
        }
    }

    /** Whether the thread must take its next element from the buffer, because a receive of its own could overtake that one. */
    boolean isRequested() {
        return requested;
    }

    /** Like {@link #isRequested}, and resets the request. */
    boolean takeRequest() {
        boolean result = requested;
        requested = false;
        return result;
    }

    private boolean isOwner() {
        return owner.equals(Thread.currentThread());
    }
}
