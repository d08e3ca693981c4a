package io.ngrid.runtime.worker;

import io.ngrid.runtime.RetryDelays;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.api.StaleDeliveryException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles deliveries, retrying until the cluster responds, so that work finished during a leader election is not lost.
 * Retries are safe because a repeated call finds the delivery already settled.
 */
final class DeliverySettler {
    private static final Logger LOG = LoggerFactory.getLogger(DeliverySettler.class);

    private final String queue;
    private final OutageLog outageLog;
    private final CountDownLatch stopRetrying;

    /** Creates a settler that retries until {@code stopRetrying} opens. */
    DeliverySettler(String queue, OutageLog outageLog, CountDownLatch stopRetrying) {
        this.queue = queue;
        this.outageLog = outageLog;
        this.stopRetrying = stopRetrying;
    }

    /**
     * Runs {@code first}, which waits for an acknowledgement, and repeats that until it has a definite result.
     *
     * @param maybeExecuted whether an earlier acknowledgement has an unknown outcome, so that a stale delivery is expected
     */
    void acknowledge(HeldDelivery<?> held, Runnable first, boolean maybeExecuted) {
        settle(held, "acknowledge", first, held.delivery()::ack, maybeExecuted);
    }

    /** Runs {@code call}, which returns the element to the queue, until it has a definite result. */
    void giveBack(HeldDelivery<?> held, Runnable call) {
        settle(held, "give back", call, call, false);
    }

    private void settle(HeldDelivery<?> held, String action, Runnable first, Runnable retry, boolean isRepeated) {
        boolean maybeExecuted = isRepeated;
        for (int failures = 1; ; failures++) {
            try {
                (failures == 1 ? first : retry).run();
                outageLog.recovered();
                return;
            } catch (StaleDeliveryException e) {
                if (!maybeExecuted) {
                    logStale(held, action);
                }
                return;
            } catch (NotExecutedException | OutcomeUnknownException e) {
                maybeExecuted |= e instanceof OutcomeUnknownException;
                outageLog.failed(action + " an element", e);
            } catch (RuntimeException e) {
                LOG.error(
                        "queue={} {}: cannot {} the element; it will be redelivered when its lease expires",
                        queue,
                        held,
                        action,
                        Printable.trace(e));
                return;
            }
            if (!awaitRetry(failures)) {
                LOG.warn(
                        "queue={} {}: closed before the cluster could {} the element; its lease will expire",
                        queue,
                        held,
                        action);
                return;
            }
        }
    }

    void logStale(HeldDelivery<?> held, String action) {
        LOG.warn(
                "queue={} {}: cannot {} the element because its lease has expired or it was removed; it will be redelivered if it still exists",
                queue,
                held,
                action);
    }

    private boolean awaitRetry(int failures) {
        try {
            return !stopRetrying.await(RetryDelays.millisAfterFailedCalls(failures), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return stopRetrying.getCount() > 0; // a late interrupt by the application must not discard finished work
        }
    }
}
