package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import io.ngrid.runtime.worker.Redeliveries.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges the elements whose listener has returned. Each succeeds or fails independently: an element with
 * {@linkplain Delivery#addToAck added parts} has its own step, and the others are acknowledged separately if their common step fails. Thread-safe.
 */
record Acknowledgements<E>(DeliverySettler settler, Redeliveries<E> redeliveries) {
    private static final Runnable DONE = () -> {};

    /**
     * Sends the acknowledgements. One that cannot be started, as for a delivery that the application has wrapped, is completed instead.
     *
     * @param withNext whether the current thread receives next, so that all calls should share a message
     * @return blocks until each element is settled, on any thread
     */
    Runnable start(List<TrackingDelivery<E>> finished, boolean withNext) {
        List<HeldDelivery<E>> plain = new ArrayList<>(finished.size());
        List<TrackingDelivery<E>> steps = new ArrayList<>(0);
        for (TrackingDelivery<E> each : finished) {
            if (each.hasAddedParts()) {
                steps.add(each);
            } else {
                plain.add(each.held());
            }
        }
        Runnable acks = startPlain(plain, withNext || !steps.isEmpty());
        if (steps.isEmpty()) {
            return acks;
        }
        List<HeldDelivery<E>> duplicates = new ArrayList<>(0);
        List<Runnable> outcomes = new ArrayList<>(steps.size());
        for (int i = 0; i < steps.size(); i++) {
            outcomes.add(startStep(steps.get(i), withNext || i < steps.size() - 1, duplicates));
        }
        return () -> {
            acks.run();
            outcomes.forEach(Runnable::run);
            startPlain(duplicates, false).run();
        };
    }

    /** Like {@link #start}, for elements without added parts. */
    Runnable startPlain(List<HeldDelivery<E>> plain, boolean withNext) {
        if (plain.size() <= 1) {
            return plain.isEmpty() ? DONE : startOne(plain.getFirst(), withNext, false);
        }
        PendingAck together = startTogether(plain, withNext);
        if (together == null) {
            return startEach(plain, false);
        }
        return () -> {
            try {
                var _ = together.await(); // a step of acknowledgements is applied, or throws
            } catch (RuntimeException e) {
                startEach(plain, e instanceof OutcomeUnknownException).run();
            }
        };
    }

    /** One action costs each node less than one per element. */
    private @Nullable PendingAck startTogether(List<HeldDelivery<E>> plain, boolean withNext) {
        if (!(plain.getFirst().delivery() instanceof WorkerDelivery first)) {
            return null;
        }
        List<AtomicPart> others = new ArrayList<>(plain.size() - 1);
        plain.subList(1, plain.size())
                .forEach(held -> others.add(held.delivery().acking()));
        return first.startAck(others, withNext);
    }

    private Runnable startEach(List<HeldDelivery<E>> plain, boolean maybeExecuted) {
        List<Runnable> outcomes = new ArrayList<>(plain.size());
        plain.forEach(held -> outcomes.add(startOne(held, false, maybeExecuted)));
        return () -> outcomes.forEach(Runnable::run);
    }

    private Runnable startOne(HeldDelivery<E> held, boolean withNext, boolean maybeExecuted) {
        PendingAck started = held.delivery() instanceof WorkerDelivery own ? own.startAck(List.of(), withNext) : null;
        if (started == null) {
            settler.acknowledge(held, held.delivery()::ack, maybeExecuted);
            return DONE;
        }
        return () -> settler.acknowledge(held, started::await, maybeExecuted);
    }

    /** @param duplicates collects the elements that still need an acknowledgement, because their output exists already */
    private Runnable startStep(TrackingDelivery<E> tracking, boolean withNext, List<HeldDelivery<E>> duplicates) {
        PendingAck started = tracking.startAddedParts(withNext);
        return () -> {
            Failure failure = null;
            try {
                AtomicResult unused = started.await();
            } catch (StaleDeliveryException e) {
                settler.logStale(tracking.held(), "acknowledge");
                return;
            } catch (RuntimeException e) {
                failure = Failure.ofStep(e);
            }
            if (redeliveries.returnUnlessDone(tracking, failure)) {
                duplicates.add(tracking.held());
            }
        };
    }
}
