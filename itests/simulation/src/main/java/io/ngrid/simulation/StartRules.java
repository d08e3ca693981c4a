package io.ngrid.simulation;

import io.ngrid.node.command.DeliveryRef;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.KeyHold;
import io.ngrid.simulation.HeldElement.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks which elements a worker starts, and in which order [W2] [W4] [W5] [W9]. */
final class StartRules {
    /** The release of an element, and its position in the worker's history. */
    private record Release(HeldElement element, long position) {}

    private final WorkerLedger ledger;
    private final WorkerMonitor log;

    /** The elements that each handler has just found {@link Standing#HELD}. */
    private final Map<WorkerLedger.AgentView, Set<HeldElement>> checked = new HashMap<>();

    private final List<Release> releases = new ArrayList<>();
    private final Map<String, HeldElement> latestOfKey = new HashMap<>();
    private final Set<Long> startedReceipts = new HashSet<>();
    private final Map<DeliveryRef, KeyHold> holds = new LinkedHashMap<>();
    private final Set<DeliveryRef> answeredHolds = new HashSet<>();
    private boolean isPaused;
    private boolean isClosed;

    StartRules(WorkerLedger ledger) {
        this.ledger = ledger;
        this.log = ledger.monitor.workers;
        log.watch(ledger.queue);
    }

    /** Whether an element with this standing must not start, and still has its place in the queue. */
    static boolean withholds(Standing standing) {
        return standing == Standing.PAUSED || standing == Standing.LEASE_ENDED;
    }

    void receiving(WorkerLedger.AgentView agent) {
        List<HeldElement> unconfirmed = ledger.held(element -> element.phase == Phase.RELEASING);
        ledger.require(
                unconfirmed.isEmpty(),
                "[W4]",
                () -> "the worker receives before it has confirmed the release of " + unconfirmed);
        ledger.require(!isPaused && !isClosed, "[W2]", () -> "a paused or closed worker receives");
        agent.requested = ledger.advance();
        agent.ban = null;
    }

    void received(List<HeldElement> elements) {
        for (HeldElement element : elements) {
            if (element.delivery.key != null) {
                latestOfKey.put(element.delivery.key, element);
            }
        }
    }

    void checked(WorkerLedger.AgentView handler, List<HeldElement> elements, List<Standing> standings) {
        Set<HeldElement> held = new HashSet<>();
        for (int i = 0; i < elements.size(); i++) {
            if (standings.get(i) == Standing.HELD) {
                held.add(elements.get(i));
            }
        }
        checked.put(handler, held);
        if (standings.stream().anyMatch(StartRules::withholds)) {
            banPrefetch(new WorkerLedger.Ban("[W4]", "an earlier element could not start"));
        }
    }

    /** Only releases, which never block, may come between a check and its call. */
    void endCheck(WorkerLedger.AgentView agent) {
        checked.remove(agent);
    }

    void releasing(HeldElement element) {
        ledger.require(element.phase != Phase.RUNNING, "[W2]", () -> element + " is released while its listener runs");
        if (element.phase != Phase.RELEASING && !isReleasedForItsKey(element)) {
            releases.add(new Release(element, ledger.advance()));
        }
    }

    /** The elements of other keys may pass one whose key is held, or whose delivery a later element of its key proves to have ended. */
    private boolean isReleasedForItsKey(HeldElement element) {
        String key = element.delivery.key;
        return key != null
                && element.isUnstarted()
                && (!element.equals(latestOfKey.get(key))
                        || holds.values().stream().anyMatch(hold -> hold.key().equals(key)));
    }

    void starting(WorkerLedger.AgentView handler, HeldElement element, long now) {
        ledger.require(
                element.phase == Phase.WAITING && !element.hasEnded,
                "[W2]",
                () -> element + " starts although it has ended, or is not waiting but " + element.phase);
        ledger.require(
                checked.getOrDefault(handler, Set.of()).contains(element),
                "[W2]",
                () -> element + " starts although it was not found HELD immediately before");
        WorkerLedger.Ban ban = element.ban;
        if (ban != null) {
            ledger.require(false, ban.rule(), () -> element + " starts although " + ban.cause() + " since its request");
        }
        checkOvertaking(element);
        long receipt = element.delivery.ref.receipt();
        ledger.require(
                startedReceipts.add(receipt) || !log.isStrictSince(ledger.queue, receipt),
                "[W5]",
                () -> element + " is the second that starts from one receive of a strict queue");
        holds.forEach((delivery, hold) -> checkHold(element, delivery, hold, now));
    }

    /** Concurrent handlers have no common order. A receive that follows a release can return its element again, so it overtakes nothing. */
    private void checkOvertaking(HeldElement element) {
        if (ledger.agents().stream().filter(agent -> agent.role == Role.HANDLER).count() > 1) {
            return;
        }
        for (Release release : releases) {
            ledger.require(
                    release.element.arrived > element.arrived || release.position < element.requested,
                    "[W4]",
                    () -> element + " overtakes " + release.element + ", which the worker has released");
        }
    }

    /** The log shows which receives have preceded the hold. One that has failed without reaching the log holds nothing. */
    private void checkHold(HeldElement element, DeliveryRef delivery, KeyHold hold, long now) {
        if (hold.key().equals(element.delivery.key) && hold.endNanos() - now > 0) {
            long lastReceipt =
                    log.lastReceiptBeforeHold(delivery).orElse(answeredHolds.contains(delivery) ? 0 : Long.MAX_VALUE);
            ledger.require(
                    element.delivery.ref.receipt() > lastReceipt,
                    "[W9]",
                    () -> element + " starts during the hold of " + hold.key() + ", and was received before it");
        }
    }

    void holdRequested(KeyHold hold, DeliveryRef delivery) {
        holds.put(delivery, hold);
    }

    void holdAnswered(DeliveryRef delivery) {
        answeredHolds.add(delivery);
    }

    void setPaused(boolean paused) {
        isPaused = paused;
        if (paused) {
            banAll(new WorkerLedger.Ban("[W2]", "the worker was paused"));
        }
    }

    void close() {
        isClosed = true;
        banAll(new WorkerLedger.Ban("[W2]", "the worker was closed"));
    }

    /** Forbids the start of all elements that wait, and of those that a receive in flight returns. */
    void banAll(WorkerLedger.Ban ban) {
        ledger.agents().forEach(agent -> agent.ban = ban);
        ledger.held(HeldElement::isUnstarted).forEach(element -> element.ban = ban);
    }

    /** Like {@link #banAll}, for the elements that no handler has taken yet. Without prefetch, the receiver only serves idle handlers. */
    void banPrefetch(WorkerLedger.Ban ban) {
        if (ledger.profile.prefetch() > 0) {
            ledger.agents().stream()
                    .filter(agent -> agent.role == Role.RECEIVER)
                    .forEach(agent -> agent.ban = ban);
            ledger.held(element ->
                            element.isUnstarted() && element.receiver.role == Role.RECEIVER && element.handler == null)
                    .forEach(element -> element.ban = ban);
        }
    }
}
