package io.ngrid.runtime.worker;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a listener's method within one call of its proxy, as a framework reports them. An interceptor can repeat the method or catch
 * its exception, which the worker would not notice. Thread-safe.
 *
 * @since 1.13
 */
public final class ListenerRuns {
    private final List<? extends TrackingDelivery<?>> deliveries;
    private final ListenerTransactions transactions;
    private final boolean outsideTransactions;

    /** They restore the state before the first run. Guarded by this. */
    private @Nullable List<Runnable> resets;

    private ListenerRuns(List<? extends TrackingDelivery<?>> deliveries) {
        this.deliveries = deliveries;
        this.transactions = deliveries.getFirst().transactions();
        this.outsideTransactions = !transactions.isOpen();
    }

    /**
     * Reports that the current thread has called a listener's proxy, and that no interceptor has run yet.
     *
     * @return null outside a worker's call
     */
    public static @Nullable ListenerRuns enterProxy() {
        List<? extends TrackingDelivery<?>> deliveries = TrackingDelivery.ofCurrentCall();
        return deliveries == null ? null : new ListenerRuns(deliveries);
    }

    /**
     * Counts the current thread's transactions as those of the listener, because an interceptor can continue the call on another thread.
     *
     * @return ends that
     */
    public Runnable joinCall() {
        return TrackingDelivery.joinCall(deliveries);
    }

    /** Reports that the method begins, which discards the parts of an earlier run. */
    public synchronized void begin() {
        if (resets == null) {
            resets = deliveries.stream().map(TrackingDelivery::checkpoint).toList();
        } else {
            discard();
        }
        if (outsideTransactions) {
            transactions.beginRun(this);
        }
    }

    /** An interceptor that only catches the exception must not finish the elements. Another run can, and so can a fallback that acknowledges them or adds parts. */
    void rolledBack() {
        deliveries.forEach(TrackingDelivery::discardAcknowledgement);
    }

    /** Discards the parts of the latest run, because it has failed. */
    public synchronized void discard() {
        if (resets != null) {
            resets.forEach(Runnable::run);
        }
    }
}
