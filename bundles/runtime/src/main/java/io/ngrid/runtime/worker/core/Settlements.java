package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges and returns the elements whose listener has ended [W1]. Each action is repeated until it has a definite result,
 * so that work which was finished during an election is not lost. That is safe, because a repetition finds the delivery ended.
 *
 * <p>A handler with prefetch defers its acknowledgements: it continues, and the acknowledger waits for them. Their number is
 * limited, because a crash repeats their work [W6]. Those for which no other call waits are collected, and sent as one action:
 * immediately if the acknowledger has nothing to wait for, and otherwise after its next result, or when there are {@link #GROUP}.
 */
final class Settlements {
    /** Larger groups would save little, and would leave fewer acknowledgements in flight. */
    static final int GROUP = 100;

    /** The settlements for which one agent is responsible. */
    @SuppressWarnings("JdkObsolete") // an ArrayDeque is corrupt after it has failed to grow
    static final class Lane {
        private final Deque<Settlement> unsent = new LinkedList<>();
        private final Deque<Settlement> unanswered = new LinkedList<>();

        boolean isEmpty() {
            return unsent.isEmpty() && unanswered.isEmpty();
        }
    }

    private final int maxDeferred;
    private final Leases leases;
    private final Agents agents;
    private final Retries retries;

    /** That of the acknowledger, whose agent may not have started yet. */
    private final Lane background = new Lane();

    private List<Element> collected = new ArrayList<>();

    /** From the latest receive. */
    boolean queueIgnoresAcks;

    boolean isClosing;
    boolean hasGivenUp;

    Settlements(int maxDeferred, Leases leases, Agents agents, Retries retries) {
        this.maxDeferred = maxDeferred;
        this.leases = leases;
        this.agents = agents;
        this.retries = retries;
    }

    private Lane laneOf(Agent agent) {
        return agent.role == Role.ACKNOWLEDGER ? background : agent.lane;
    }

    /** Plans the settlements of a call, and returns whether one is an acknowledgement. */
    boolean add(Agent agent, List<Element> elements, List<Verdict> verdicts) {
        List<Element> plain = new ArrayList<>(elements.size());
        boolean anyAck = false;
        for (int i = 0; i < elements.size(); i++) {
            Element element = elements.get(i);
            Verdict verdict = verdicts.get(i);
            retries.record(verdict);
            anyAck |= verdict == Verdict.DONE || verdict == Verdict.DONE_WITH_PARTS;
            if (verdict == Verdict.DONE && !element.isWrapped) {
                plain.add(element); // one action costs each node less than one per element
            } else {
                add(agent, element, verdict);
            }
        }
        if (!plain.isEmpty()) {
            enqueue(agent, Settlement.ack(plain));
        }
        return anyAck;
    }

    private void add(Agent agent, Element element, Verdict verdict) {
        List<Element> one = List.of(element);
        switch (verdict) {
            case DONE -> enqueue(agent, Settlement.ack(one));
            case DONE_WITH_PARTS -> enqueue(agent, new Settlement(Settlement.Kind.ACK_WITH_PARTS, one, Duration.ZERO));
            case SETTLED -> leases.forget(element);
            case FAILED ->
                enqueue(agent, new Settlement(Settlement.Kind.COUNTED_RETURN, one, retries.afterFailure(element)));
            case UNFINISHED, REFUSED ->
                enqueue(
                        agent,
                        new Settlement(Settlement.Kind.UNCOUNTED_RETURN, one, retries.afterReturn(element, verdict)));
            case INTERRUPTED -> enqueue(agent, new Settlement(Settlement.Kind.UNCOUNTED_RETURN, one, Duration.ZERO));
        }
    }

    /** A return blocks its agent, so it precedes the acknowledgements, which can share a message with a receive. */
    private void enqueue(Agent agent, Settlement settlement) {
        if (settlement.isAck()) {
            laneOf(agent).unsent.addLast(settlement);
        } else {
            laneOf(agent).unsent.addFirst(settlement);
        }
        for (Element element : settlement.elements) {
            if (element.stage == Stage.RUNNING) {
                leases.move(element, Stage.SETTLING);
            }
        }
    }

    boolean returnsNext(Agent agent) {
        Settlement next = laneOf(agent).unsent.peekFirst();
        return next != null && !next.isAck();
    }

    /** Leaves the acknowledgements of a handler's last call to the acknowledger, if that has room for them. */
    void defer(Agent handler) {
        Deque<Settlement> unsent = handler.lane.unsent;
        int count = 0;
        for (Settlement settlement : unsent) {
            count += settlement.isAck() ? settlement.elements.size() : 0;
        }
        if (isClosing || leases.count(Stage.DEFERRED) + count > maxDeferred) {
            return;
        }
        Settlement last = unsent.getLast();
        Element element = last.elements.getFirst();
        if (count == 1 && !last.hasParts() && element.key == null && queueIgnoresAcks) {
            collected.add(element);
            unsent.removeLast();
            leases.move(element, Stage.DEFERRED);
            agents.wake(Role.ACKNOWLEDGER);
            return;
        }
        for (Settlement settlement : unsent) {
            if (settlement.isAck()) {
                settlement.isDeferred = true;
                settlement.elements.forEach(each -> leases.move(each, Stage.DEFERRED));
            }
        }
    }

    /** Returns the next action that the agent must send, if one is due. */
    @Nullable
    Effect nextToSend(Agent agent, long now) {
        Deque<Settlement> unsent = laneOf(agent).unsent;
        // Collected elements must not wait for a later acknowledgement that is sent alone.
        if (!collected.isEmpty()
                && (agent.role == Role.ACKNOWLEDGER || collected.size() >= GROUP || !unsent.isEmpty())) {
            Settlement group = Settlement.ack(collected);
            List<Element> empty = new ArrayList<>();
            group.isDeferred = true;
            unsent.addFirst(group);
            collected = empty;
        }
        if (unsent.isEmpty()) {
            return null;
        }
        for (Iterator<Settlement> each = unsent.iterator(); each.hasNext(); ) {
            Settlement settlement = each.next();
            boolean givesUp = hasGivenUp && settlement.backoff.failures() > 0;
            if (givesUp || settlement.backoff.remainingNanos(now) == 0) {
                agent.settlement = settlement;
                each.remove();
                return givesUp
                        ? giveUp(agent, settlement)
                        : send(agent, settlement, each.hasNext() ? each.next() : null, now);
            }
        }
        return null;
    }

    private Effect giveUp(Agent agent, Settlement settlement) {
        finish(agent);
        return new Effect.GiveUp(settlement.elements.getFirst(), settlement.isAck());
    }

    private static Effect send(Agent agent, Settlement settlement, @Nullable Settlement following, long now) {
        if (!settlement.isAck()) {
            return new Effect.Return(
                    settlement.elements.getFirst(),
                    settlement.delay,
                    settlement.kind == Settlement.Kind.COUNTED_RETURN,
                    settlement.maybeExecuted);
        }
        boolean withNext = agent.receivesNext || (following != null && following.backoff.remainingNanos(now) == 0);
        return new Effect.Acknowledge(settlement.elements, settlement.hasParts(), withNext);
    }

    void sent(Agent agent) {
        Settlement settlement = Objects.requireNonNull(agent.settlement);
        (settlement.isDeferred ? background : laneOf(agent)).unanswered.add(settlement);
        agent.settlement = null;
        if (settlement.isDeferred) {
            agents.wake(Role.ACKNOWLEDGER);
        }
    }

    /** Returns the wait for the next result or repetition. Returns null if the agent has no settlement. */
    @Nullable
    Effect nextToAwait(Agent agent, long now) {
        Lane lane = laneOf(agent);
        Settlement settlement = lane.unanswered.poll();
        if (settlement != null) {
            agent.settlement = settlement;
            return new Effect.AwaitAck(settlement.elements, settlement.hasParts(), settlement.maybeExecuted);
        } else if (lane.unsent.isEmpty()) {
            return null;
        }
        long wait = Effect.Wait.FOREVER;
        for (Settlement failed : lane.unsent) {
            wait = Math.min(wait, failed.backoff.remainingNanos(now));
        }
        return new Effect.Wait(wait);
    }

    void settled(Agent agent, Outcome outcome, long now) {
        Settlement settlement = Objects.requireNonNull(agent.settlement);
        settlement.maybeExecuted |= outcome == Outcome.UNKNOWN;
        if (outcome != Outcome.DONE && settlement.elements.size() > 1) {
            // One stale delivery fails the whole action, and must not cost the others their acknowledgement.
            for (Element element : settlement.elements) {
                Settlement alone = Settlement.ack(List.of(element));
                alone.maybeExecuted = settlement.maybeExecuted;
                enqueue(agent, alone);
            }
        } else if (outcome.isTransient()) {
            settlement.backoff.fail(now);
            enqueue(agent, settlement);
        } else {
            finish(agent);
        }
        agent.settlement = null;
    }

    /** A step is never repeated, because its parts could apply to another state. A return has no effect if the step was applied. */
    void stepEnded(Agent agent, Verdict verdict) {
        retries.record(verdict);
        add(agent, Objects.requireNonNull(agent.settlement).elements.getFirst(), verdict);
        agent.settlement = null;
    }

    /** Ends the agent's current settlement, if any, with or without a result. Allocates nothing. */
    void finish(Agent agent) {
        if (agent.settlement != null) {
            leases.forget(agent.settlement.elements);
            agent.settlement = null;
        }
    }

    boolean hasDeferred() {
        return leases.count(Stage.DEFERRED) > 0;
    }
}
