package io.ngrid.runtime.worker.core;

import io.ngrid.api.DistributedQueue;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides when and how much to receive, and which of the received elements the worker keeps. */
final class Receives {
    private static final long RECEIVE_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long ORDER_REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** One receive, from its request until its elements are in batches. */
    static final class Request {
        /** Whether it has asked for fewer elements than the worker wanted. */
        final boolean isLimited;

        /** The holds that may have begun after this receive was executed [W9]. */
        final List<KeyHold> holds = new ArrayList<>(0);

        /** Whether elements were dropped meanwhile, which its own could overtake [W4]. */
        boolean isOutdated;

        List<Element> elements = List.of();
        QueueTraits traits = QueueTraits.UNKNOWN;

        Request(boolean isLimited) {
            this.isLimited = isLimited;
        }
    }

    private final int batchMax;
    private final Leases leases;
    private final Agents agents;
    private final Prefetch prefetch;
    private final Batches batches;

    /** The holds whose release is in progress, so that the cluster may not apply them yet. */
    private final List<KeyHold> pendingHolds = new ArrayList<>(0);

    /**
     * A strict queue delivers one receive at a time, but does not order the elements of that receive, so a worker must keep only
     * one [W5]. The setting can change at any time, even while a receive is waiting. Strict is the safe assumption.
     */
    private boolean isStrict = true;

    private long orderRefreshNanos;
    private boolean isAccepting = true;

    Receives(int batchMax, Leases leases, Agents agents, Prefetch prefetch, Batches batches, long now) {
        this.batchMax = batchMax;
        this.leases = leases;
        this.agents = agents;
        this.prefetch = prefetch;
        this.batches = batches;
        this.orderRefreshNanos = now;
    }

    /** A worker that does not accept elements drops all that it has not started. */
    void setAccepting(boolean accepting) {
        isAccepting = accepting;
        if (!accepting) {
            dropWaiting();
        }
    }

    /** Allocates nothing. */
    void dropWaiting() {
        prefetch.dropAll();
        leases.moveAll(Stage.WAITING, Stage.DROPPED);
        for (int i = 0; i < agents.all().size(); i++) {
            outdate(agents.all().get(i));
        }
    }

    /** Leaves the elements that handlers have received for themselves. */
    void dropPrefetched() {
        prefetch.dropAll();
        Agent receiver = agents.latest(Role.RECEIVER);
        if (receiver != null && prefetch.isEnabled()) { // otherwise it receives for a concurrent handler
            outdate(receiver);
        }
    }

    /** Drops the elements that an agent is receiving or collecting. */
    void outdate(Agent agent) {
        if (agent.request != null) {
            agent.request.isOutdated = true;
            leases.drop(agent.request.elements);
        }
        if (agent.open != null) {
            leases.drop(agent.open.elements);
        }
    }

    void holdRequested(KeyHold hold) {
        pendingHolds.add(hold);
        leases.dropKey(hold.key());
    }

    void holdAnswered(KeyHold hold) {
        pendingHolds.remove(hold);
        for (Agent agent : agents.all()) {
            if (agent.request != null) {
                agent.request.holds.add(hold);
            }
        }
    }

    /** Whether a handler may receive its next elements itself: nothing is to be prefetched, and it would overtake nothing. */
    boolean mayBypass(long now) {
        if (!isAccepting || leases.hasUnconfirmedReleases()) {
            return false;
        }
        Agent receiver = agents.latest(Role.RECEIVER);
        boolean isReceiving = receiver != null && (receiver.request != null || receiver.open != null);
        return !prefetch.isEnabled() || (prefetch.isEmpty() && !isReceiving && prefetch.limit(now) == 0);
    }

    /** Receives the ready elements of one batch for a handler, which saves two thread switches. */
    Effect.@Nullable Receive bypass(Agent handler, long now) {
        if (!mayBypass(now)) {
            return null;
        }
        prefetch.bypassing = handler;
        return request(handler, batchMax, 1, 0);
    }

    /** The time for which the receiver has nothing to request, which is 0 if it has. */
    long nanosUntilDemand(Agent receiver, long now) {
        long backoff = Math.max(receiver.receiveBackoff.remainingNanos(now), prefetch.backoff.remainingNanos(now));
        return backoff > 0 || (isAccepting && prefetch.demand(now) > 0) ? backoff : Effect.Wait.FOREVER;
    }

    Effect fillPrefetch(Agent receiver, long now) {
        long idleNanos = nanosUntilDemand(receiver, now);
        if (idleNanos > 0) {
            return new Effect.Wait(idleNanos);
        }
        int calls = prefetch.demand(now);
        int wanted = Math.min(calls, DistributedQueue.MAX_RECEIVE / batchMax) * batchMax;
        // A receive that waits on an empty queue would delay the report of a recovery.
        return receive(receiver, wanted, calls, receiver.receiveBackoff.failures() > 0 ? 0 : RECEIVE_TIMEOUT_NANOS);
    }

    /** Returns null if the agent has no open batch, or if that has just been completed. */
    @Nullable
    Effect grow(Agent agent, long now) {
        Effect effect = batches.grow(agent, now);
        return effect instanceof Effect.Receive wanted ? receive(agent, wanted.max(), 1, wanted.waitNanos()) : effect;
    }

    private Effect receive(Agent agent, int wanted, int calls, long waitNanos) {
        if (!leases.hasUnconfirmedReleases()) {
            return request(agent, wanted, calls, waitNanos);
        }
        // Only once per confirmation, because a repeated release can fail immediately.
        agent.hasRepeatedReleases = !agent.hasRepeatedReleases && leases.repeatFailedReleases();
        Effect release = leases.nextRelease();
        return release != null ? release : new Effect.ConfirmRelease(leases.lastUnconfirmed());
    }

    /** @param calls the number of calls for which the elements are wanted */
    private Effect.Receive request(Agent agent, int wanted, int calls, long waitNanos) {
        int max = prefetch.isIsolating() ? Math.min(calls, wanted) : wanted;
        Effect.Receive receive = new Effect.Receive(isStrict ? 1 : max, waitNanos);
        agent.request = new Request(receive.max() < wanted);
        return receive;
    }

    void received(Agent agent, List<Element> elements, QueueTraits traits, long now) {
        Request request = Objects.requireNonNull(agent.request);
        agent.receiveBackoff.reset();
        for (int i = 0; i < elements.size(); i++) {
            leases.add(elements.get(i));
        }
        request.elements = elements;
        request.traits = traits;
        if (!elements.isEmpty()) {
            prefetch.setQueueLimit(traits.limit());
        }
        for (Element element : elements) {
            if (request.isOutdated || isHeld(element, pendingHolds, now) || isHeld(element, request.holds, now)) {
                leases.drop(element);
            }
        }
        agent.mustReadOrder = !request.isOutdated
                && (elements.size() > 1 || (!elements.isEmpty() && request.isLimited && now - orderRefreshNanos >= 0));
        if (!agent.mustReadOrder) {
            place(agent, request, now);
        }
    }

    private static boolean isHeld(Element element, List<KeyHold> holds, long now) {
        return !holds.isEmpty()
                && holds.stream().anyMatch(hold -> hold.key().equals(element.key) && hold.endNanos() - now > 0);
    }

    void failed(Agent agent, long now) {
        agent.request = null;
        agent.receiveBackoff.fail(now);
    }

    /** @param strict null if the queue has not answered */
    void orderRead(Agent agent, @Nullable Boolean strict, long now) {
        agent.mustReadOrder = false;
        isStrict = strict == null || strict;
        orderRefreshNanos = strict == null ? now : now + ORDER_REFRESH_NANOS;
        if (agent.request != null) {
            place(agent, agent.request, now);
        } else if (isStrict) { // the agent is about to return an element, which the prefetched ones must not overtake
            dropPrefetched();
        }
    }

    private void place(Agent agent, Request request, long now) {
        batches.place(agent, request, isStrict, now);
        agent.request = null;
    }
}
