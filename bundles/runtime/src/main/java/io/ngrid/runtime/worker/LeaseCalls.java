package io.ngrid.runtime.worker;

import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the renewals and releases of a worker. Those of one effect are started consecutively, so they reach the cluster together. */
record LeaseCalls(String queue, Duration lease, SharedCore core) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseCalls.class);

    /** Reports an event, and sends the releases that it causes on the current thread. */
    void reportAndRelease(SharedCore.Event event) {
        Optional<Effect.Release> release = core.ask((target, now) -> {
            event.apply(target, now);
            return Optional.ofNullable(target.nextRelease());
        });
        try {
            release.ifPresent(this::release);
        } catch (Error e) {
            core.recover();
            throw e;
        }
    }

    SharedCore.Event release(Effect.Release release) {
        for (Element element : release.elements()) {
            var _ = start(HeldDelivery.of(element).port()::startRelease)
                    .whenComplete((_, error) -> core.report((target, _) -> target.released(element, outcomeOf(error))));
        }
        return SharedCore.Event.NONE;
    }

    SharedCore.Event renew(Effect.Renew renewal) {
        for (Element element : renewal.elements()) {
            HeldDelivery<?> held = HeldDelivery.of(element);
            var _ = start(() -> held.port().startRenewal(lease, lease))
                    .whenComplete((valid, error) -> renewed(
                            held, renewal.sentNanos(), Boolean.FALSE.equals(valid) ? Outcome.STALE : outcomeOf(error)));
        }
        return SharedCore.Event.NONE;
    }

    /** An exception of an application's wrapper must not prevent the other calls. */
    private CompletableFuture<?> start(Supplier<CompletableFuture<?>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            LOG.debug("queue={}: cannot start to extend or release a delivery", queue, Printable.trace(e));
            return CompletableFuture.failedFuture(e);
        }
    }

    private void renewed(HeldDelivery<?> held, long sentNanos, Outcome outcome) {
        if (outcome == Outcome.DONE) {
            held.extendedTo(sentNanos + lease.toNanos());
        }
        Element.Stage stage = core.ask((target, _) -> target.renewed(held, sentNanos, outcome));
        if (outcome != Outcome.STALE) {
            return;
        }
        if (!held.hasExpired(System.nanoTime())) {
            LOG.debug("queue={} {}: the element is settled or removed", queue, held);
        } else if (stage == Element.Stage.WAITING) {
            LOG.info("queue={} {}: the lease expired before a worker was available", queue, held);
        } else if (stage == Element.Stage.RUNNING) {
            LOG.warn("queue={} {}: the lease expired during processing; the element will be redelivered", queue, held);
        }
    }

    /**
     * This is no pattern switch, which would be linked on first use, possibly under a full heap.
     *
     * @param error null if the call has succeeded
     */
    static Outcome outcomeOf(@Nullable Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (error == null) {
            return Outcome.DONE;
        } else if (cause instanceof StaleDeliveryException) {
            return Outcome.STALE;
        } else if (cause instanceof NotExecutedException) {
            return Outcome.NOT_EXECUTED;
        }
        return cause instanceof OutcomeUnknownException ? Outcome.UNKNOWN : Outcome.FAILED;
    }
}
