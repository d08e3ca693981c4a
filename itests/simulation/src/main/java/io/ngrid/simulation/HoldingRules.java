package io.ngrid.simulation;

import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.simulation.HeldElement.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks that a worker renews the leases of its elements [W3], and how many it holds [W6]. */
final class HoldingRules {
    private final WorkerLedger ledger;
    private final WorkerProfile profile;
    private final long intervalNanos;
    private final Map<HeldElement, Long> renewedNanos = new HashMap<>();

    /** The running elements that their listeners acknowledge, which can bring the next element early. */
    private final Set<HeldElement> acknowledgedByListener = new HashSet<>();

    /** The handled elements whose handlers have started another call. */
    private final Set<HeldElement> deferred = new HashSet<>();

    /** Whether the queue forbids prefetch, and the worker's replica has shown that at each receive. */
    private boolean mustNotPrefetch;

    HoldingRules(WorkerLedger ledger) {
        this.ledger = ledger;
        this.profile = ledger.profile;
        this.intervalNanos = profile.leaseNanos() / LeaseTimer.RENEWALS_PER_LEASE;
        ReadOnlyQueue queue = ledger.monitor.states.latest().queue(ledger.queue);
        this.mustNotPrefetch = queue != null
                && (queue.isFair() || queue.settings().deliveries().options().containsKey("in.flight.max"));
    }

    void received(List<HeldElement> elements, QueueTraits traits) {
        elements.forEach(element -> renewedNanos.put(element, element.delivery.sentNanos));
        mustNotPrefetch &= !traits.equals(QueueTraits.UNKNOWN);
    }

    void listenerAcknowledges(HeldElement element) {
        acknowledgedByListener.add(element);
    }

    void starting(WorkerLedger.AgentView handler) {
        List<HeldElement> unfinished = ledger.held(element -> element.phase == Phase.WAITING
                || (element.phase == Phase.RUNNING && !acknowledgedByListener.contains(element)));
        long max = ledger.handlers() * profile.batchMax() + (mustNotPrefetch ? 0 : profile.prefetch());
        ledger.require(
                unfinished.size() <= max,
                "[W6]",
                () -> "the worker holds more than " + max + " elements: " + unfinished);
        deferred.addAll(ledger.held(element -> element.phase == Phase.HANDLED && handler.equals(element.handler)));
        List<HeldElement> unanswered = ledger.held(deferred::contains);
        ledger.require(
                unanswered.size() <= profile.prefetch(),
                "[W6]",
                () -> "more acknowledgements than the prefetch are unanswered: " + unanswered);
    }

    void renewing(List<HeldElement> elements, long now) {
        for (HeldElement element : elements) {
            ledger.require(!isHung(element, now), "[W3]", () -> element + " is renewed after handling.max");
            renewedNanos.put(element, now);
        }
    }

    /** The error can have prevented renewals, which must follow soon. */
    void timerFailed(long now) {
        ledger.held(_ -> true).forEach(element -> renewedNanos.put(element, now));
    }

    /** The timer must also wake for the elements that arrive meanwhile. */
    void timerWaits(long nanos, long now) {
        ledger.require(nanos <= intervalNanos, "[W3]", () -> "the timer waits for more than a fifth of the lease");
        for (HeldElement element : ledger.held(each -> each.phase != Phase.RELEASING && !isHung(each, now))) {
            ledger.require(
                    now + nanos - Objects.requireNonNull(renewedNanos.get(element)) <= intervalNanos,
                    "[W3]",
                    () -> "the timer misses a renewal of " + element + ", which is " + element.phase);
        }
    }

    private boolean isHung(HeldElement element, long now) {
        return element.phase == Phase.RUNNING
                && now - element.phaseNanos > profile.settings().handlingMax().toNanos();
    }
}
