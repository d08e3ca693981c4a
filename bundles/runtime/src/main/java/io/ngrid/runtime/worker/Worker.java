package io.ngrid.runtime.worker;

import io.ngrid.api.BatchListener;
import io.ngrid.api.QueueListener;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.worker.Redeliveries.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop of a worker thread: passes one element or batch at a time to the listener, and settles it according to the outcome.
 * An element can wait long for its turn, so its {@link Standing} is checked immediately before the call.
 *
 * <p>A worker does not spend a round trip on an acknowledgement alone. With prefetch, it leaves the waiting to the
 * {@link Acknowledger}. Without, it receives its next element together with the acknowledgement, and starts that
 * element when both have completed. With automatic prefetch, it chooses between the two for each call.
 */
record Worker<E>(
        PrefetchBuffer<HeldBatch<E>> buffer,
        LeaseKeeper<E> leases,
        Receiver<E> receiver,
        Acknowledgements<E> acknowledgements,
        Acknowledger<E> acknowledger,
        Redeliveries<E> redeliveries,
        FailureLog batchFailures,
        QueueListener<E> listener) {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    void run(ConsumerThread thread) {
        EarlyReceive<E> early = new EarlyReceive<>(thread, receiver);
        thread.setEarlyReceive(early);
        while (!thread.isRetired()) {
            HeldBatch<E> next = next();
            if (next == null) {
                return;
            }
            thread.setBusy(true);
            try {
                while (next != null) {
                    next = process(thread, next, early);
                    redeliveries.refusals().pauseIfRequested();
                }
            } finally {
                early.beforeCall(); // after an error, no other thread knows of its element
                thread.setBusy(false);
            }
        }
    }

    private @Nullable HeldBatch<E> next() {
        while (true) {
            try {
                return buffer.take();
            } catch (InterruptedException e) {
                // left over from the previous element; only a closed buffer ends the loop
            }
        }
    }

    /** Returns the batch that was received together with the acknowledgements, if any. */
    private @Nullable HeldBatch<E> process(ConsumerThread thread, HeldBatch<E> batch, EarlyReceive<E> early) {
        List<HeldDelivery<E>> owned = batch.elements();
        try {
            long start = System.nanoTime();
            List<TrackingDelivery<E>> started = begin(thread, batch, early, start);
            if (started.isEmpty()) { // a skipped element says nothing about the listener's speed
                return null;
            }
            Outcome outcome = call(thread, started);
            if (started.size() > 1 && !outcome.hasReturned()) {
                owned = repeatAlone(batch, started, outcome.failure());
                return null;
            }
            List<TrackingDelivery<E>> finished = returnUnfinished(thread, started, outcome);
            if (finished.isEmpty()) {
                buffer.finished(start);
                return takeEarly(early);
            }
            boolean receive = receivesNext(batch, start);
            if (!receive && mayCollect(batch, finished.getFirst()) && acknowledger.collect(batch.last())) {
                owned = List.of();
                return null;
            }
            acknowledger.sendCollected(); // so that earlier elements do not wait for this one
            Runnable acknowledged = acknowledgements.start(finished, receive);
            if (!(batch.last().delivery() instanceof WorkerDelivery)) {
                buffer.finished(start); // includes the acknowledgement, because no prefetch saves this wait
            } else if (!receive && acknowledger.offer(batch, acknowledged)) {
                owned = List.of();
                return null;
            }
            return await(thread, acknowledged, receive);
        } finally {
            leases.removeAll(owned);
        }
    }

    private @Nullable HeldBatch<E> takeEarly(EarlyReceive<E> early) {
        HeldDelivery<E> next = early.take();
        return next == null ? null : new HeldBatch<>(List.of(next));
    }

    private boolean receivesNext(HeldBatch<E> batch, long start) {
        if (!(batch.last().delivery() instanceof WorkerDelivery delivery)) {
            return false;
        }
        buffer.finished(start);
        // On an empty queue, a receive behind an acknowledgement would cost a log entry and gain nothing.
        return receiver.mayBypass() && delivery.hasBacklog();
    }

    private static boolean mayCollect(HeldBatch<?> batch, TrackingDelivery<?> finished) {
        return batch.elements().size() == 1
                && !finished.hasAddedParts()
                && finished.delegate() instanceof WorkerDelivery own
                && own.deferAck();
    }

    private @Nullable HeldBatch<E> await(ConsumerThread thread, Runnable acknowledged, boolean receive) {
        Receiver.OpenBatch<E> next = receive ? receiver.receiveReady(thread) : null;
        try {
            acknowledged.run();
            return next == null ? null : receiver.complete(thread, next);
        } catch (Error e) { // ends this thread, and no other worker knows of the next elements
            leases.release(next == null ? List.of() : next.elements());
            throw e;
        }
    }

    /** Enters the call and claims the elements that may start. If there is none, the thread has left the call again. */
    private List<TrackingDelivery<E>> begin(
            ConsumerThread thread, HeldBatch<E> batch, EarlyReceive<E> early, long now) {
        List<HeldDelivery<E>> startable = startable(batch.elements());
        List<TrackingDelivery<E>> started = new ArrayList<>(startable.size());
        ListenerTransactions transactions = new ListenerTransactions();
        thread.enter(batch, now); // first, so that close() can interrupt any call that it cannot prevent
        for (HeldDelivery<E> held : startable) {
            if (!held.begin(now)) {
                break; // another thread is releasing the elements, and later ones must not overtake this one
            }
            started.add(new TrackingDelivery<>(held, listener instanceof BatchListener ? null : early, transactions));
        }
        if (started.isEmpty()) {
            thread.exit();
        } else {
            buffer.resetBackoff();
        }
        if (started.size() < startable.size()) {
            leases.release(startable);
        }
        return started;
    }

    /** Gives up the elements that must not start. Releases have no delay, which would let later elements overtake. */
    private List<HeldDelivery<E>> startable(List<HeldDelivery<E>> elements) {
        List<HeldDelivery<E>> startable = new ArrayList<>(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            HeldDelivery<E> held = elements.get(i);
            Standing standing = WorkerDelivery.standingOf(held.delivery());
            switch (standing) {
                case HELD -> startable.add(held);
                case REMOVED -> {}
                case EXPIRED -> leases.release(List.of(held)); // the cluster then expires it
                case PAUSED, LEASE_ENDED -> {
                    withhold(elements.subList(i, elements.size()), standing);
                    return startable;
                }
            }
        }
        return startable;
    }

    private void withhold(List<HeldDelivery<E>> rest, Standing standing) {
        List<HeldDelivery<E>> waiting = new ArrayList<>(rest);
        waiting.addAll(HeldBatch.elementsOf(buffer.drainAndBackOff()));
        int released = leases.release(waiting);
        if (standing == Standing.LEASE_ENDED && released > 0) {
            LOG.warn(
                    "queue={} {} released={}: the lease ended before the element could start; if the node was"
                            + " neither paused nor disconnected, raise the lease or lower the prefetch",
                    receiver.queue().name(),
                    rest.getFirst(),
                    released);
        }
    }

    /** How a call of the listener has ended. */
    private record Outcome(
            ConsumerThread.Abort abort, @Nullable Failure failure) {
        /** After an interrupt, a normal return does not imply that the work was completed. */
        boolean hasReturned() {
            return abort == ConsumerThread.Abort.NONE && failure == null;
        }

        /** The error of the call's span, unless that is the listener's exception. */
        @Nullable
        String errorCode(List<? extends TrackingDelivery<?>> started) {
            if (!hasReturned()) {
                return abort.errorCode();
            }
            for (TrackingDelivery<?> tracking : started) {
                if (tracking.isDeadLetter()) {
                    return "dead_letter";
                } else if (tracking.rollbackFailure() != null) {
                    return IllegalStateException.class.getName(); // as if the listener had thrown it
                }
            }
            return null;
        }

        @Nullable
        Failure failureOf(TrackingDelivery<?> tracking) {
            Exception rollback = failure == null ? tracking.rollbackFailure() : null;
            return rollback == null ? failure : Failure.ofListener(rollback);
        }
    }

    private Outcome call(ConsumerThread thread, List<TrackingDelivery<E>> started) {
        Failure failure = null;
        TraceHook.Span span = Tracing.process(receiver.queue(), started);
        try {
            TrackingDelivery.pass(started, listener);
        } catch (Throwable e) { // including Errors: retry the element and keep the thread
            span.fail(e);
            failure = Failure.ofListener(e);
        }
        ConsumerThread.Abort abort = thread.exit();
        started.forEach(tracking -> tracking.held().end());
        Outcome outcome = new Outcome(abort, failure);
        span.end(outcome.errorCode(started)); // after the timed call, so that a slow exporter cannot fail the attempt
        return outcome;
    }

    /** Returns the elements that must be acknowledged, and settles the others. */
    private List<TrackingDelivery<E>> returnUnfinished(
            ConsumerThread thread, List<TrackingDelivery<E>> started, Outcome outcome) {
        switch (outcome.abort()) {
            case NONE -> {
                started.removeIf(tracking -> !redeliveries.returnUnlessDone(tracking, outcome.failureOf(tracking)));
                return started;
            }
            case TIMEOUT -> redeliveries.timedOut(started.getFirst(), thread);
            case CLOSE -> redeliveries.interruptedByClose(started.getFirst());
        }
        return List.of();
    }

    /**
     * Passes the unsettled elements of a failed batch back to the buffer, one per call, because the failure does not show which of them
     * has caused it. Returns the other elements.
     */
    private List<HeldDelivery<E>> repeatAlone(
            HeldBatch<E> batch, List<TrackingDelivery<E>> started, @Nullable Failure failure) {
        List<HeldDelivery<E>> unsettled = started.stream()
                .filter(tracking -> !tracking.isSettled())
                .map(TrackingDelivery::held)
                .toList();
        unsettled.forEach(HeldDelivery::waitAgain);
        List<HeldDelivery<E>> others =
                batch.elements().stream().filter(held -> !held.isWaiting()).toList();
        if (!buffer.addRepeated(HeldBatch.split(unsettled, 1))) {
            leases.release(unsettled);
        } else if (failure != null) {
            batchFailures.batchFailed(batch, failure.reason(), System.nanoTime());
        }
        return others;
    }
}
