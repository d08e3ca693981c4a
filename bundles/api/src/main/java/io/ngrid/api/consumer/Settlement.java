package io.ngrid.api.consumer;

import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.api.StaleDeliveryException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the cluster what became of an element, again and again until it answers: work that was done while nobody led the cluster
 * counts. All such calls may be repeated, since the second one finds the delivery settled.
 */
final class Settlement {
    private static final Logger LOG = LoggerFactory.getLogger(Settlement.class);

    private final String queue;
    private final Trouble trouble;
    private final CountDownLatch givenUp;

    /**
     * Makes it.
     *
     * @param givenUp opened when nobody waits for the cluster any more
     */
    Settlement(String queue, Trouble trouble, CountDownLatch givenUp) {
        this.queue = queue;
        this.trouble = trouble;
        this.givenUp = givenUp;
    }

    /** Makes a call until it has an answer. */
    void settle(Held<?> held, String what, Runnable call) {
        boolean maybeDone = false;
        for (int failures = 1; ; failures++) {
            try {
                call.run();
                trouble.isOver();
                return;
            } catch (StaleDeliveryException e) {
                if (!maybeDone) {
                    LOG.warn("queue={} {}: cannot {} it, its lease is over; it is handed out again", queue, held, what);
                }
                return;
            } catch (NotExecutedException | OutcomeUnknownException e) {
                maybeDone |= e instanceof OutcomeUnknownException;
                trouble.with(what + " an element", e);
            } catch (RuntimeException e) {
                LOG.error(
                        "queue={} {}: cannot {} it; it comes again when its lease ends",
                        queue,
                        held,
                        what,
                        Printable.trace(e));
                return;
            }
            if (!isWorthAnother(failures)) {
                LOG.warn(
                        "queue={} {}: closed before the cluster could {} it; its lease ends by itself",
                        queue,
                        held,
                        what);
                return;
            }
        }
    }

    private boolean isWorthAnother(int failures) {
        try {
            return !givenUp.await(Pauses.millisAfterCalls(failures), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return givenUp.getCount() > 0; // a late interrupt by the application must not discard finished work
        }
    }
}
