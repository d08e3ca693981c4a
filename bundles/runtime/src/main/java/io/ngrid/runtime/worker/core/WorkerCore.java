package io.ngrid.runtime.worker.core;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a worker receives, starts, acknowledges, returns, renews and releases its elements. Each {@link Agent} repeats three
 * steps: it asks for its {@link #next} effect, executes it, and reports the result as an event.
 *
 * <p>The core is not thread-safe, and never blocks. All times are nanoseconds of one monotonic clock. After any call, the executor
 * must wake each agent that {@link #pollWoken} returns. Events are methods, so that {@link #failed} needs no memory.
 */
public final class WorkerCore {
    /** How often the timer checks whether the queue of waiting elements is paused. */
    private static final long CHECK_NANOS = Duration.ofMillis(500).toNanos();

    /** How often per lease the timer repeats failed releases. */
    private static final int REPETITIONS_PER_LEASE = 3;

    private final Agents agents = new Agents();
    private final Leases leases;
    private final Prefetch prefetch;
    private final Batches batches;
    private final Receives receives;
    private final EarlyReceives early;
    private final Retries retries;
    private final Settlements settlements;
    private final long checkNanos;
    private final long repetitionNanos;

    private long nextCheckNanos;
    private long nextRepetitionNanos;
    private boolean isPaused;
    private boolean isSuspended;
    private boolean isClosed;

    /**
     * Creates a core.
     *
     * @param settings the settings of the worker
     * @param batchMax the most elements for one call of the listener
     * @param batchWaitNanos how long the first of them waits for others
     * @param random the source of the jitter of delays
     * @param now the current time
     */
    public WorkerCore(ConsumerSettings settings, int batchMax, long batchWaitNanos, RandomGenerator random, long now) {
        int prefetchedBatches = Math.ceilDiv(settings.prefetch(), batchMax);
        this.leases = new Leases(settings);
        this.prefetch = new Prefetch(settings, prefetchedBatches, leases, agents, now);
        this.batches = new Batches(batchMax, batchWaitNanos, settings.concurrency(), leases, prefetch);
        this.receives = new Receives(batchMax, leases, agents, prefetch, batches, now);
        this.early = new EarlyReceives(leases, receives);
        this.retries = new Retries(settings, random);
        this.settlements = new Settlements(prefetchedBatches * batchMax, leases, agents, retries);
        this.checkNanos = settings.autoPrefetch() ? AutoPrefetch.HORIZON_NANOS : CHECK_NANOS;
        this.repetitionNanos = settings.lease().toNanos() / REPETITIONS_PER_LEASE;
        this.nextCheckNanos = now + checkNanos;
        this.nextRepetitionNanos = now + repetitionNanos;
    }

    // ---- effects

    /** Returns what an agent must do next. It must have reported the result of its previous effect. */
    public Effect next(Agent agent, long now) {
        if (!agent.isRegistered) {
            agents.register(agent);
        }
        agent.isAsleep = false;
        Effect effect = switch (agent.role) {
            case HANDLER -> nextOfHandler(agent, now);
            case RECEIVER -> nextOfReceiver(agent, now);
            case ACKNOWLEDGER -> nextOfAcknowledger(agent, now);
            case TIMER -> nextOfTimer(now);
        };
        Agent receiver = agents.latest(Role.RECEIVER);
        if (receiver != null && receiver.isAsleep && receives.nanosUntilDemand(receiver, now) == 0) {
            agents.wake(Role.RECEIVER);
        }
        agent.isAsleep = effect instanceof Effect.Wait;
        return effect;
    }

    /** Returns the releases that are due, for a caller that has reported an event outside an agent's sequence. */
    public Effect.@Nullable Release nextRelease() {
        return leases.nextRelease();
    }

    /** Returns an agent whose {@link Effect.Wait} has ended, or null. */
    public @Nullable Agent pollWoken() {
        return agents.pollWoken();
    }

    /** The effects that precede all others of an agent. */
    private @Nullable Effect urgent(Agent agent) {
        Effect release = leases.nextRelease();
        return release == null && agent.mustReadOrder ? new Effect.ReadOrder() : release;
    }

    private Effect nextOfHandler(Agent handler, long now) {
        Effect effect = urgent(handler);
        if (effect == null) {
            effect = settle(handler, now);
        }
        if (effect != null) {
            return effect;
        }
        if (handler.isTimingSettlement) {
            handler.isTimingSettlement = false;
            prefetch.finished(handler.callStartNanos, now);
        }
        long pauseNanos = isClosed || isChecked(handler) ? 0 : retries.pauseNanos(handler, now);
        if (pauseNanos > 0) {
            return new Effect.Wait(pauseNanos);
        }
        effect = receives.grow(handler, now);
        return effect != null ? effect : start(handler, now);
    }

    private static boolean isChecked(Agent handler) {
        return handler.assigned != null && handler.assigned.isChecked;
    }

    /** A handler that receives does so between sending its acknowledgements and waiting for them, so that all share a commit. */
    private @Nullable Effect settle(Agent agent, long now) {
        if (agent.finished != null) {
            return new Effect.ReadTraits(agent.finished);
        }
        Effect effect = settlements.nextToSend(agent, now);
        if (effect == null && agent.receivesNext) {
            agent.receivesNext = false;
            effect = receives.bypass(agent, now);
        }
        return effect != null ? effect : settlements.nextToAwait(agent, now);
    }

    /** An element can wait long for its turn, so its standing is checked immediately before the call [W2]. */
    private Effect start(Agent handler, long now) {
        Batch batch = handler.assigned;
        while (batch == null || !batch.prune()) {
            handler.assigned = null;
            if (handler.isRetired || isClosed) {
                return agents.stop(handler);
            }
            batch = prefetch.poll();
            agents.setIdle(handler, batch == null);
            if (batch == null) {
                return new Effect.Wait(Effect.Wait.FOREVER);
            }
        }
        handler.assigned = batch;
        if (!batch.isChecked) {
            return new Effect.Check(batch.elements);
        }
        Effect.Handle call = new Effect.Handle(batch.elements);
        handler.running = batch.elements;
        handler.assigned = null;
        handler.callStartNanos = now;
        for (Element element : batch.elements) {
            element.startNanos = now;
            leases.move(element, Stage.RUNNING);
        }
        batches.started(batch.elements);
        prefetch.backoff.reset();
        return call;
    }

    private Effect nextOfReceiver(Agent receiver, long now) {
        Effect effect = urgent(receiver);
        if (effect == null) {
            effect = receives.grow(receiver, now);
        }
        if (effect != null) {
            return effect;
        }
        return receiver.isRetired || isClosed ? agents.stop(receiver) : receives.fillPrefetch(receiver, now);
    }

    private Effect nextOfAcknowledger(Agent acknowledger, long now) {
        Effect effect = urgent(acknowledger);
        if (effect == null) {
            effect = settle(acknowledger, now);
        }
        if (effect != null) {
            return effect;
        }
        return isClosed && !settlements.hasDeferred()
                ? agents.stop(acknowledger)
                : new Effect.Wait(Effect.Wait.FOREVER);
    }

    private Effect nextOfTimer(long now) {
        long renewalNanos = leases.nanosUntilRenewal(now);
        if (renewalNanos <= 0) {
            return leases.renew(now);
        }
        if (now - nextRepetitionNanos >= 0) {
            nextRepetitionNanos = now + repetitionNanos;
            leases.repeatFailedReleases();
        }
        if (now - nextCheckNanos >= 0) {
            nextCheckNanos = now + checkNanos;
            agents.all().forEach(agent -> early.dropIfOverdue(agent, now));
            if (prefetch.isOverdue(now)) {
                receives.dropPrefetched();
            } else if (!prefetch.isEmpty()) {
                // While all handlers are busy, a prefetched element would stay in flight during a pause of its queue,
                // and precede a dead letter of its key that is redriven meanwhile.
                return new Effect.Check(prefetch.ownElements());
            }
        }
        Effect release = leases.nextRelease();
        return release != null
                ? release
                : new Effect.Wait(Math.min(renewalNanos, Math.min(nextCheckNanos - now, nextRepetitionNanos - now)));
    }

    // ---- the results of effects

    /**
     * Reports the result of a receive, which is also empty after an interrupt.
     *
     * @param traits those of the first element
     * @param isAborted whether the agent was interrupted, so that the elements must not start
     */
    public void received(Agent agent, List<Element> elements, QueueTraits traits, boolean isAborted, long now) {
        Objects.requireNonNull(agent.request).isOutdated |= isAborted;
        receives.received(agent, elements, traits, now);
        if (!elements.isEmpty()) {
            settlements.queueIgnoresAcks = traits.ignoresAcks();
            early.received(agent, traits);
        }
    }

    /** Reports that a receive or the confirmation of a release has failed. */
    public void receiveFailed(Agent agent, long now) {
        receives.failed(agent, now);
    }

    /**
     * Reports the order of the queue.
     *
     * @param strict null if the queue has not answered
     */
    public void orderRead(Agent agent, @Nullable Boolean strict, long now) {
        receives.orderRead(agent, strict, now);
    }

    /** Reports the result of an {@link Effect.Inspect}. */
    public void inspected(Agent agent, Standing first, Growth growth, long now) {
        batches.inspected(Objects.requireNonNull(agent.open), first, growth, now);
    }

    /**
     * Reports the standing of each element of an {@link Effect.Check}.
     *
     * @return the number of elements that are released because one's lease has ended
     */
    public int checked(Agent agent, List<Standing> standings, long now) {
        Batch batch = agent.assigned;
        if (batch == null) { // the timer
            if (standings.contains(Standing.PAUSED)) {
                withhold(List.of(), now);
            }
            return 0;
        }
        batch.isChecked = true;
        List<Element> elements = batch.elements;
        for (int i = 0; i < elements.size(); i++) {
            switch (standings.get(i)) {
                case HELD -> {}
                case REMOVED -> leases.forget(elements.get(i));
                case EXPIRED -> leases.drop(elements.get(i)); // the cluster then expires it
                case PAUSED, LEASE_ENDED -> {
                    int released = withhold(elements.subList(i, elements.size()), now);
                    return standings.get(i) == Standing.LEASE_ENDED ? released : 0;
                }
            }
        }
        return 0;
    }

    /** Drops elements that cannot start together with all later ones, which must not overtake them. Returns their number. */
    private int withhold(List<Element> rest, long now) {
        int before = leases.count(Stage.DROPPED);
        leases.drop(rest);
        receives.dropPrefetched();
        if (prefetch.backoff.remainingNanos(now) == 0) { // several agents can notice the same cause
            prefetch.backoff.fail(now);
            agents.wake(Role.RECEIVER); // no event marks the end of the backoff, so it must time that
        }
        return leases.count(Stage.DROPPED) - before;
    }

    /** Reports the verdict on each element of a call. */
    public void handled(Agent handler, List<Verdict> verdicts, long now) {
        List<Element> elements = Objects.requireNonNull(handler.running);
        boolean acknowledges = settlements.add(handler, elements, verdicts);
        handler.running = null;
        early.listenerEnded(handler, now);
        readOrderBeforeReturn(handler);
        if (!acknowledges || elements.getLast().isWrapped) {
            handler.isTimingSettlement = true; // no prefetch saves that wait
            return;
        }
        prefetch.finished(handler.callStartNanos, now);
        if (!handler.isRetired && receives.mayBypass(now)) {
            handler.finished = elements.getLast();
        } else {
            settlements.defer(handler);
        }
    }

    /** The buffered elements can have been received before the queue became strict [W5]. */
    private void readOrderBeforeReturn(Agent agent) {
        agent.mustReadOrder = !prefetch.isEmpty() && settlements.returnsNext(agent);
    }

    /**
     * Reports that a call with several elements has thrown or was interrupted. The worker keeps none of them, and nothing that it
     * has prefetched, because its next calls can fail or hang too [W7].
     *
     * @param unsettled the elements that the listener has not settled
     */
    public void batchFailed(Agent handler, List<Element> unsettled, long now) {
        batches.failed(unsettled, now);
        forgetRunning(handler);
        handler.running = null;
        receives.dropPrefetched();
    }

    /** Reports the result of a {@link Effect.ReadTraits}. On an empty queue, a receive would cost a log entry and gain nothing. */
    public void traitsRead(Agent handler, QueueTraits traits) {
        handler.finished = null;
        handler.receivesNext = traits.hasBacklog();
        if (!handler.receivesNext) {
            settlements.defer(handler);
        }
    }

    /** Reports that an {@link Effect.Acknowledge} was started. */
    public void sent(Agent agent) {
        settlements.sent(agent);
    }

    /** Reports the outcome of a return, or of an acknowledgement without parts. */
    public void settled(Agent agent, Outcome outcome, long now) {
        settlements.settled(agent, outcome, now);
    }

    /** Reports the result of an acknowledgement with parts. It is {@link Verdict#DONE} if their output had existed already. */
    public void stepEnded(Agent agent, Verdict verdict) {
        settlements.stepEnded(agent, verdict);
        readOrderBeforeReturn(agent);
    }

    /** Reports the outcome of a release. */
    public void released(Element element, Outcome outcome) {
        leases.released(element, outcome);
    }

    /**
     * Reports the outcome of a renewal.
     *
     * @return the stage that the element had until now
     */
    public Stage renewed(Element element, long sentNanos, Outcome outcome) {
        Stage stage = element.stage;
        if (outcome == Outcome.STALE) {
            leases.forget(element);
        } else if (outcome != Outcome.DONE) {
            element.timer.attempted(sentNanos, true);
            agents.wake(Role.TIMER);
        }
        return stage;
    }

    /**
     * Reports that an unexpected error, such as a full heap, has interrupted an agent at any point. The elements of its current
     * call or settlement return when their leases expire. Includes {@link #recover}, and allocates nothing.
     */
    public void failed(Agent agent, long now) {
        forgetRunning(agent);
        settlements.finish(agent);
        if (agent.role == Role.TIMER) {
            leases.retryRenewals(now);
        }
        recover();
        agent.running = null;
        agent.finished = null;
        agent.request = null;
        agent.mustReadOrder = false;
        agent.hasAcknowledged = false;
    }

    /** Reports that such an error has interrupted an event or a release. Releases all that has not started, and allocates nothing. */
    public void recover() {
        receives.dropWaiting();
        leases.moveAll(Stage.RELEASING, Stage.RELEASE_FAILED);
        agents.wakeAll();
    }

    // ---- what a listener does

    /**
     * Reports that a handler's listener is about to acknowledge its element on the handler's thread.
     *
     * @return a receive that the agent must execute between sending and awaiting that acknowledgement, or null
     */
    public Effect.@Nullable Receive listenerAcknowledges(Agent handler, QueueTraits traits, long now) {
        return early.request(handler, traits, now);
    }

    /** Reports the end of that acknowledgement. The agent must then execute {@link #nextRelease}. */
    public void listenerAcknowledged(Agent handler, boolean isDone, long now) {
        handler.request = null; // an error can have prevented the receive
        early.acknowledged(handler, isDone, now);
    }

    /** Reports that the listener calls NGrid again after that acknowledgement. The agent must first execute {@link #nextRelease}. */
    public void listenerCalls(Agent handler) {
        early.listenerCalls(handler);
    }

    /** Reports that a listener is about to release an element with a delay. */
    public void holdRequested(KeyHold hold) {
        receives.holdRequested(hold);
    }

    /** Reports that this release has ended. The cluster now withholds the key from later receives. */
    public void holdAnswered(KeyHold hold) {
        receives.holdAnswered(hold);
    }

    // ---- supervision

    /** Reports that a listener has exceeded its time, so that other workers should get the prefetched elements. */
    public void listenerTimedOut() {
        receives.dropPrefetched();
    }

    /** Reports that an agent has ignored an interrupt, and is replaced. It stops when it has settled its elements. */
    public void retire(Agent agent) {
        receives.outdate(agent); // its codec can hang while its batch waits
        agents.retire(agent);
    }

    /** Sets whether the number of hung agents exceeds its limit, so that the worker must hold nothing further. */
    public void setSuspended(boolean suspended) {
        isSuspended = suspended;
        updateAccepting();
    }

    /** Sets whether the worker must hold nothing further because its node stops. Running listeners continue. */
    public void setPaused(boolean paused) {
        isPaused = paused;
        updateAccepting();
    }

    /** Starts no further call, and stops each agent when it has settled its elements. */
    public void close() {
        isClosed = true;
        settlements.isClosing = true;
        updateAccepting();
    }

    /** Reports that the grace period of a close has ended, after which no failed settlement is repeated. */
    public void giveUp() {
        settlements.hasGivenUp = true;
        agents.wakeAll();
    }

    /** Stops renewing the leases of a call that has outlasted a close. Its elements are still released if it returns. */
    public void stopRenewing(Agent handler) {
        if (handler.running != null) {
            handler.running.forEach(element -> element.isAbandoned = true);
        }
    }

    /** Allocates nothing. */
    private void forgetRunning(Agent agent) {
        List<Element> running = agent.running;
        for (int i = 0; running != null && i < running.size(); i++) {
            if (running.get(i).stage == Stage.RUNNING) {
                leases.forget(running.get(i));
            }
        }
    }

    private void updateAccepting() {
        receives.setAccepting(!isClosed && !isPaused && !isSuspended);
        agents.wakeAll();
    }

    // ---- queries

    /** Returns whether no call or settlement is in progress, apart from those of retired agents and of one other. */
    public boolean isSettled(@Nullable Agent except) {
        return !settlements.hasDeferred()
                && agents.all().stream()
                        .filter(agent -> !agent.isRetired && !agent.equals(except))
                        .allMatch(agent -> agent.running == null && agent.settlement == null && agent.lane.isEmpty());
    }

    /** Returns whether a deferred acknowledgement, a receive or a release is in flight. */
    public boolean hasCallsInFlight() {
        return settlements.hasDeferred()
                || hasReleasesInFlight()
                || agents.all().stream().anyMatch(agent -> !agent.isRetired && agent.request != null);
    }

    /** Returns whether a release has neither succeeded nor failed yet. */
    public boolean hasReleasesInFlight() {
        return leases.count(Stage.DROPPED) + leases.count(Stage.RELEASING) > 0;
    }

    /** Returns whether a release has not succeeded yet. */
    public boolean hasUnconfirmedReleases() {
        return leases.hasUnconfirmedReleases();
    }
}
