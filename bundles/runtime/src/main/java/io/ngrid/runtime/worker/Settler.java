package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the acknowledgements and returns of a worker, and translates the result of a listener or step into a {@link Verdict}. Thread-safe. */
final class Settler<E> {
    private static final Logger LOG = LoggerFactory.getLogger(Settler.class);

    private final String queue;
    private final FailureLog failures;
    private final OutageLog outages;
    private final OutageLog refusals;

    Settler(String queue, String listener) {
        this.queue = queue;
        this.failures = new FailureLog(queue, listener);
        this.outages = new OutageLog(queue, "settle elements");
        this.refusals = new OutageLog(queue, "complete elements");
    }

    /** @param failure null if the listener or step has returned */
    Verdict verdict(TrackingDelivery<E> tracking, @Nullable Failure failure) {
        Throwable refusal = failure == null || failure.refusal() == null ? tracking.refusal() : failure.refusal();
        boolean isUnfinished = (failure != null || tracking.isUnfinished()) && !tracking.isSettled();
        if (isUnfinished && refusal != null) {
            refusals.failed("complete elements (their attempts do not count)", refusal);
            // A full queue or a conflict says nothing about other elements.
            return refusal instanceof NGridException ? Verdict.REFUSED : Verdict.UNFINISHED;
        } else if (failure != null) {
            tracking.held().failure = failure;
            return Verdict.FAILED;
        } else if (isUnfinished) {
            return Verdict.UNFINISHED;
        } else if (tracking.hasAddedParts() && !tracking.isSettled()) {
            return Verdict.DONE_WITH_PARTS; // NGrid can still refuse the step
        }
        refusals.recovered();
        return tracking.isSettled() ? Verdict.SETTLED : Verdict.DONE;
    }

    SharedCore.Event acknowledge(ConsumerThread thread, Effect.Acknowledge ack) {
        HeldDelivery<E> first = HeldDelivery.of(ack.elements().getFirst());
        first.pendingAck = ack.withParts()
                ? Objects.requireNonNull(first.tracking).startAddedParts(ack.withNext())
                : startPlain(first, ack);
        return (core, _) -> core.sent(thread);
    }

    private static PendingAck startPlain(HeldDelivery<?> first, Effect.Acknowledge ack) {
        List<Element> elements = ack.elements();
        try {
            List<AtomicPart> others = new ArrayList<>(elements.size() - 1);
            for (int i = 1; i < elements.size(); i++) {
                others.add(HeldDelivery.of(elements.get(i)).delivery().acking());
            }
            return first.port().startAck(others, ack.withNext());
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    SharedCore.Event await(ConsumerThread thread, Effect.AwaitAck ack) {
        HeldDelivery<E> first = HeldDelivery.of(ack.elements().getFirst());
        PendingAck pending = Objects.requireNonNull(first.pendingAck);
        first.pendingAck = null;
        RuntimeException error = errorOf(() -> {
            var _ = pending.await(); // the tracking delivery records that of a step, and a plain one is applied or
            // throws
        });
        Outcome outcome = LeaseCalls.outcomeOf(error);
        if (ack.withParts()) {
            Verdict verdict = stepVerdict(first, outcome, error);
            return (core, _) -> core.stepEnded(thread, verdict);
        } else if (ack.elements().size() == 1) { // otherwise each element is acknowledged alone after a failure
            log(first, "acknowledge", error, ack.maybeExecuted());
        }
        return (core, now) -> core.settled(thread, outcome, now);
    }

    private Verdict stepVerdict(HeldDelivery<E> held, Outcome outcome, @Nullable RuntimeException error) {
        if (outcome == Outcome.STALE) {
            log(held, "acknowledge", error, false);
            return Verdict.SETTLED;
        }
        return verdict(Objects.requireNonNull(held.tracking), error == null ? null : Failure.ofStep(error));
    }

    SharedCore.Event giveBack(ConsumerThread thread, Effect.Return back) {
        HeldDelivery<E> held = HeldDelivery.of(back.element());
        Runnable call =
                back.counted() ? failing(held, back.delay()) : () -> held.port().backOff(back.delay());
        if (held.isSettled()) {
            return (core, now) -> core.settled(thread, Outcome.DONE, now);
        }
        RuntimeException error = errorOf(call);
        log(held, "give back", error, back.maybeExecuted());
        return (core, now) -> core.settled(thread, LeaseCalls.outcomeOf(error), now);
    }

    /** Logs the failure once, even if the listener has settled the element. */
    private Runnable failing(HeldDelivery<E> held, Duration delay) {
        Failure failure = Objects.requireNonNull(held.failure);
        String reason = held.reason == null ? describe(held, failure, delay) : held.reason;
        held.reason = reason;
        return () -> held.port().fail(delay, reason, failure.trace());
    }

    private String describe(HeldDelivery<E> held, Failure failure, Duration delay) {
        String node = held.port().node();
        String note = node.isEmpty() ? "" : FailureReason.traceOn(node);
        FailureReason reason = failure.reason();
        if (reason == null) {
            return "its listener exceeded handling.max" + (note.isEmpty() ? "" : " [" + note + "]");
        }
        boolean isLogged = failures.failed(held, failure.subject(), delay, reason, System.nanoTime());
        return reason.text(isLogged ? note : "");
    }

    SharedCore.Event giveUp(Effect.GiveUp giveUp) {
        LOG.warn(
                "queue={} {}: closed before the cluster could {} the element; its lease will expire",
                queue,
                giveUp.element(),
                giveUp.wasAck() ? "acknowledge" : "give back");
        return SharedCore.Event.NONE;
    }

    private static @Nullable RuntimeException errorOf(Runnable call) {
        try {
            call.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    private void log(Element element, String action, @Nullable RuntimeException error, boolean maybeExecuted) {
        if (error == null) {
            outages.recovered();
        } else if (LeaseCalls.outcomeOf(error).isTransient()) {
            outages.failed(action + " an element", error);
        } else if (!(error instanceof StaleDeliveryException)) {
            LOG.error(
                    "queue={} {}: cannot {} the element; it will be redelivered when its lease expires",
                    queue,
                    element,
                    action,
                    Printable.trace(error));
        } else if (!maybeExecuted) {
            LOG.warn(
                    "queue={} {}: cannot {} the element because its lease has expired or it was removed; it will be redelivered if it still exists",
                    queue,
                    element,
                    action);
        }
    }
}
