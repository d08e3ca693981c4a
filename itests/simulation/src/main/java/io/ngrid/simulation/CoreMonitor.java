package io.ngrid.simulation;

import io.ngrid.node.command.DeliveryRef;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.KeyHold;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.simulation.HeldElement.Phase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rules [W1] to [W9] for one worker, from the effects that its core returns, the events that it gets, and the committed log. It
 * keeps the {@link WorkerLedger}, and passes each step to the checks before it records it there.
 */
final class CoreMonitor {
    /** A core that returns more effects to its agents within a second is spinning. */
    private static final int MAX_EFFECTS_PER_SECOND = 5_000;

    private final WorkerLedger ledger;
    private final SettlementRules settlements;
    private final StartRules starts;
    private final BatchRules batches;
    private final HoldingRules holdings;
    private @Nullable Agent probed;
    private long second;
    private int effectsInSecond;

    CoreMonitor(WorkerLedger ledger) {
        this.ledger = ledger;
        this.settlements = new SettlementRules(ledger);
        this.starts = new StartRules(ledger);
        this.batches = new BatchRules(ledger);
        this.holdings = new HoldingRules(ledger);
    }

    void started(Agent agent, Role role) {
        ledger.add(agent, role);
    }

    // ---- effects

    void effect(Agent agent, Effect effect, long now) {
        WorkerLedger.AgentView view = ledger.of(agent);
        checkProgress(agent, effect, now);
        if (!(effect instanceof Effect.ReadOrder || effect instanceof Effect.Release)) {
            ledger.held(element -> element.phase == Phase.ARRIVED && element.receiver.equals(view))
                    .forEach(element -> element.enter(Phase.WAITING, now));
        }
        switch (effect) {
            case Effect.Check(List<Element> elements) -> {
                if (view.role == Role.HANDLER) {
                    ledger.of(elements).forEach(element -> element.assign(view, now));
                    settlements.continuing(view);
                }
            }
            case Effect.Handle(List<Element> elements) -> starting(view, ledger.of(elements), now);
            case Effect.Wait(long nanos) -> {
                if (view.role == Role.TIMER) {
                    holdings.timerWaits(nanos, now);
                } else if (nanos == Effect.Wait.FOREVER) {
                    settlements.continuing(view);
                }
            }
            case Effect.Receive _ -> starts.receiving(view);
            case Effect.Acknowledge ack -> settlements.acknowledging(ledger.of(ack.elements()), ack.withParts());
            case Effect.Return back -> settlements.returning(ledger.of(back.element()), back.counted());
            case Effect.GiveUp giveUp -> settlements.givingUp(ledger.of(giveUp.element()));
            case Effect.Inspect inspect -> batches.inspecting(ledger.of(inspect.elements()), now);
            case Effect.Release release -> releasing(release);
            case Effect.ConfirmRelease(Element element) -> releasing(ledger.of(element));
            case Effect.Renew renewal -> holdings.renewing(ledger.of(renewal.elements()), now);
            case Effect.Stop _ -> settlements.continuing(view);
            case Effect.AwaitAck _, Effect.ReadOrder _, Effect.ReadTraits _ -> {}
        }
        if (!(effect instanceof Effect.Release)) {
            starts.endCheck(view);
        }
        view.effect = effect;
    }

    private void checkProgress(Agent agent, Effect effect, long now) {
        ledger.require(
                !agent.equals(probed) || effect instanceof Effect.Wait || effect instanceof Effect.Release,
                "[W3]",
                () -> "nothing has woken " + agent + " for " + effect);
        probed = null;
        effectsInSecond = now / SimulatedCluster.SECOND == second ? effectsInSecond + 1 : 0;
        second = now / SimulatedCluster.SECOND;
        ledger.require(effectsInSecond < MAX_EFFECTS_PER_SECOND, "[W3]", () -> "the core spins, last with " + effect);
    }

    private void starting(WorkerLedger.AgentView handler, List<HeldElement> call, long now) {
        call.forEach(element -> starts.starting(handler, element, now));
        batches.starting(call, now);
        holdings.starting(handler);
        call.forEach(element -> element.enter(Phase.RUNNING, now));
    }

    void releasing(Effect.Release release) {
        ledger.of(release.elements()).forEach(this::releasing);
    }

    private void releasing(HeldElement element) {
        starts.releasing(element);
        settlements.releasing(element);
        batches.losing(element);
        element.phase = Phase.RELEASING;
    }

    void listenerAcknowledges(Agent handler, Element element, Effect.@Nullable Receive early) {
        holdings.listenerAcknowledges(ledger.of(element));
        if (early != null) {
            starts.receiving(ledger.of(handler));
        }
    }

    // ---- events

    void event(WorkerEvent event, long now) {
        switch (event) {
            case WorkerEvent.Received received -> received(received, now);
            case WorkerEvent.OrderRead read -> batches.orderRead(ledger.of(read.agent()), read.strict());
            case WorkerEvent.Inspected inspected -> {
                List<HeldElement> batch = ledger.of(inspected.elements());
                batches.inspected(batch, inspected.first(), inspected.growth(), now);
                endIfRemoved(batch.getFirst(), inspected.first());
            }
            case WorkerEvent.Checked checked -> checked(checked);
            case WorkerEvent.Handled handled -> {
                settlements.handled(ledger.of(handled.elements()), handled.verdicts(), now);
                batches.handled();
            }
            case WorkerEvent.BatchFailed failed -> {
                settlements.batchFailed(ledger.of(failed.elements()), ledger.of(failed.unsettled()), now);
                batches.failed(ledger.of(failed.unsettled()));
                starts.banPrefetch(new WorkerLedger.Ban("[W7]", "a batch has failed"));
            }
            case WorkerEvent.Settled settled ->
                settlements.settled(ledger.of(settled.agent()), ledger.of(settled.elements()), settled.outcome());
            case WorkerEvent.StepEnded ended -> settlements.stepEnded(ledger.of(ended.element()), ended.verdict());
            case WorkerEvent.Released(Element element, Outcome outcome) -> {
                if (!outcome.isTransient()) {
                    end(ledger.of(element));
                }
            }
            case WorkerEvent.Renewed renewed -> {
                if (renewed.outcome() == Outcome.STALE) {
                    end(ledger.of(renewed.element()));
                }
            }
            case WorkerEvent.Failed(Agent agent) -> failed(ledger.of(agent), now);
            case WorkerEvent.HoldRequested(KeyHold hold, DeliveryRef delivery) -> starts.holdRequested(hold, delivery);
            case WorkerEvent.HoldAnswered answered -> starts.holdAnswered(answered.delivery());
            case WorkerEvent.Paused(boolean isPaused) -> starts.setPaused(isPaused);
            case WorkerEvent.Closed _ -> starts.close();
            case WorkerEvent.GraceEnded _ -> settlements.endGrace();
            default -> {} // the other events concern no rule
        }
    }

    private void received(WorkerEvent.Received event, long now) {
        WorkerLedger.AgentView agent = ledger.of(event.agent());
        List<HeldElement> elements = event.elements().stream()
                .map(element -> ledger.add(element, agent, now))
                .toList();
        if (!elements.isEmpty()) {
            starts.received(elements);
            batches.received(elements, event.traits());
            holdings.received(elements, event.traits());
        }
    }

    private void checked(WorkerEvent.Checked event) {
        WorkerLedger.AgentView agent = ledger.of(event.agent());
        if (agent.role != Role.HANDLER) {
            return;
        }
        List<HeldElement> elements = ledger.of(event.elements());
        List<Standing> standings = event.standings();
        starts.checked(agent, elements, standings);
        // From the first element that cannot start, the worker may release the rest instead.
        for (int i = 0; i < elements.size() && !StartRules.withholds(standings.get(i)); i++) {
            endIfRemoved(elements.get(i), standings.get(i));
        }
    }

    private void endIfRemoved(HeldElement element, Standing standing) {
        if (standing == Standing.REMOVED) {
            end(element);
        }
    }

    private void end(HeldElement element) {
        batches.losing(element);
        ledger.end(element);
    }

    /** The elements of the interrupted call or settlement return when their leases expire. */
    private void failed(WorkerLedger.AgentView agent, long now) {
        if (agent.effect instanceof Effect.Handle call) {
            ledger.of(call.elements()).forEach(ledger::end);
        } else if (agent.effect instanceof Effect.Acknowledge ack) {
            ledger.of(ack.elements()).forEach(ledger::end);
        } else if (agent.effect instanceof Effect.AwaitAck ack) {
            ledger.of(ack.elements()).forEach(ledger::end);
        } else if (agent.effect instanceof Effect.Return back) {
            ledger.end(ledger.of(back.element()));
        } else if (agent.role == Role.TIMER) {
            holdings.timerFailed(now);
        }
        starts.banAll(new WorkerLedger.Ban("[W2]", "an error has interrupted the worker"));
        agent.effect = null;
    }

    // ---- the executor

    /** The next effect is that of this agent. */
    void wokenWithoutReason(Agent agent) {
        probed = agent;
    }

    /** All agents but the timer have stopped, and the core reports no release in flight. */
    void terminated() {
        settlements.terminated();
    }

    /** The time for a close has ended. Only the acknowledger may still sleep, and only while a handler can pass it an acknowledgement. */
    void abandoned(List<? extends Agent> sleepers) {
        for (Agent sleeper : sleepers) {
            ledger.require(
                    ledger.of(sleeper).role == Role.ACKNOWLEDGER && ledger.handlers() > 0,
                    "[W3]",
                    () -> sleeper + " still sleeps at the end of a close");
        }
    }

    /** The core also throws if it would change the stage of an element in a way that is not allowed. */
    void threw(RuntimeException error) {
        StackTraceElement[] stack = error.getStackTrace();
        ledger.require(false, "EXCEPTION", () -> error + " at " + List.of(stack).subList(0, Math.min(4, stack.length)));
    }
}
