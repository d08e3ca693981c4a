package io.ngrid.runtime.worker;

import io.ngrid.api.BatchListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueListener;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks elements, calls the listener with them, and reports what has become of each. */
record ListenerCalls<E>(
        DistributedQueue<E> queue,
        QueueListener<E> listener,
        ListenerEvents events,
        Settler<E> settler,
        FailureLog batchFailures) {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerCalls.class);

    SharedCore.Event check(ConsumerThread thread, List<Element> elements) {
        List<Standing> standings = new ArrayList<>(elements.size());
        for (Element element : elements) {
            standings.add(HeldDelivery.of(element).port().standing());
        }
        int ended = standings.indexOf(Standing.LEASE_ENDED);
        if (ended < 0) {
            return (core, now) -> {
                var _ = core.checked(thread, standings, now);
            };
        }
        Element first = elements.get(ended);
        int released = events.core().ask((core, now) -> core.checked(thread, standings, now));
        if (released > 0) {
            LOG.warn(
                    "queue={} {} released={}: the lease ended before the element could start; if the node was"
                            + " neither paused nor disconnected, raise the lease or lower the prefetch",
                    queue.name(),
                    first,
                    released);
        }
        return SharedCore.Event.NONE;
    }

    /** The thread must have {@linkplain ConsumerThread#enter entered} the effect. */
    SharedCore.Event handle(ConsumerThread thread, List<Element> elements) {
        List<TrackingDelivery<E>> started = track(thread, elements);
        Failure failure = null;
        TraceHook.Span span = Tracing.process(queue, started);
        try {
            TrackingDelivery.pass(started, listener);
        } catch (Throwable e) { // including Errors: retry the element and keep the thread
            span.fail(e);
            failure = Failure.ofListener(e);
        }
        ConsumerThread.Abort abort = thread.exit();
        // After an interrupt, a normal return does not imply that the work was completed.
        boolean hasReturned = abort == ConsumerThread.Abort.NONE && failure == null;
        // After the timed call, so that a slow exporter cannot fail the attempt.
        span.end(hasReturned ? errorCode(started) : abort.errorCode());
        if (started.size() > 1 && !hasReturned) {
            return batchFailed(thread, elements, failure);
        }
        List<Verdict> verdicts = switch (abort) {
            case NONE -> verdicts(started, failure);
            case TIMEOUT -> {
                started.getFirst().held().failure = Failure.ofTimeout(thread.abortedAt());
                yield List.of(Verdict.FAILED);
            }
            case CLOSE -> List.of(Verdict.INTERRUPTED);
        };
        return (core, now) -> core.handled(thread, verdicts, now);
    }

    private List<TrackingDelivery<E>> track(ConsumerThread thread, List<Element> elements) {
        List<TrackingDelivery<E>> started = new ArrayList<>(elements.size());
        ListenerTransactions transactions = new ListenerTransactions();
        ConsumerThread receivingEarly = listener instanceof BatchListener ? null : thread;
        for (Element element : elements) {
            HeldDelivery<E> held = HeldDelivery.of(element);
            held.port().handlingStarted(thread.startNanos());
            TrackingDelivery<E> tracking = new TrackingDelivery<>(held, events, receivingEarly, transactions);
            held.tracking = tracking;
            started.add(tracking);
        }
        return started;
    }

    /** The error of the span of a call that has returned. */
    private static @Nullable String errorCode(List<? extends TrackingDelivery<?>> started) {
        for (TrackingDelivery<?> tracking : started) {
            if (tracking.isDeadLetter()) {
                return "dead_letter";
            } else if (tracking.rollbackFailure() != null) {
                return IllegalStateException.class.getName(); // as if the listener had thrown it
            }
        }
        return null;
    }

    private List<Verdict> verdicts(List<TrackingDelivery<E>> started, @Nullable Failure failure) {
        List<Verdict> verdicts = new ArrayList<>(started.size());
        long now = System.nanoTime();
        for (TrackingDelivery<E> tracking : started) {
            Exception rollback = failure == null ? tracking.rollbackFailure() : null;
            Verdict verdict = settler.verdict(tracking, rollback == null ? failure : Failure.ofListener(rollback));
            if (verdict == Verdict.DONE) {
                tracking.held().port().handlingEnded(now);
            }
            verdicts.add(verdict);
        }
        return verdicts;
    }

    private SharedCore.Event batchFailed(ConsumerThread thread, List<Element> elements, @Nullable Failure failure) {
        FailureReason reason = failure == null ? null : failure.reason();
        if (reason != null) {
            batchFailures.batchFailed(ConsumerThread.describe(elements), reason, System.nanoTime());
        }
        List<Element> unsettled = elements.stream()
                .filter(element -> !HeldDelivery.of(element).isSettled())
                .toList();
        return (core, now) -> core.batchFailed(thread, unsettled, now);
    }
}
