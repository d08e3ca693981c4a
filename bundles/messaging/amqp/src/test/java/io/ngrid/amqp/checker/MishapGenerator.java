package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Client.Difference;
import io.ngrid.amqp.checker.Disturbance.Action;
import io.ngrid.amqp.checker.Disturbance.Call;
import io.ngrid.amqp.checker.Disturbance.Network;
import io.ngrid.amqp.checker.Mishaps.Failure;
import io.ngrid.amqp.checker.Scenario.Consuming;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import java.util.ArrayList;
import java.util.List;

/** Chooses mishaps for the calls that an application makes. */
final class MishapGenerator {
    private final Dice dice;
    private final Scenario scenario;
    private final Consuming consuming;
    private final Client client;

    MishapGenerator(Dice dice, Scenario scenario, Client client) {
        this.dice = dice;
        this.scenario = scenario;
        this.consuming = scenario.consuming();
        this.client = client;
    }

    Mishaps mishaps(boolean hasSilence) {
        int blackHole = hasSilence && dice.percent(25) ? dice.between(1, 2) : 0;
        if (client.has(Difference.FRAGILE_CALLS)) {
            return new Mishaps(List.of(), List.of(), Failure.EXCEPTION, blackHole, false, hasSilence);
        }
        List<Call> sending = scenario.sending().batch() == 0 ? List.of(Call.SEND) : List.of(Call.SEND, Call.COMMIT);
        List<Disturbance> producer = dice.percent(15) ? close(sending, hasSilence) : interrupts(sending, 3);
        // A pool does not expect that its objects are closed, and opens no contexts.
        boolean isPooled = consuming.style() == Style.POOLED;
        List<Disturbance> consumer =
                !isPooled && dice.percent(35) ? closeOfConsumer(hasSilence) : interrupts(consumingCalls(), 5);
        return new Mishaps(
                producer, consumer, dice.oneOf(Failure.values()), blackHole, !isPooled && dice.percent(25), hasSilence);
    }

    private List<Call> consumingCalls() {
        List<Call> calls = new ArrayList<>();
        if (consuming.style() != Style.LISTENER) {
            calls.add(Call.RECEIVE);
        }
        if (scenario.target() != Target.NONE) {
            calls.add(Call.SEND);
        }
        if (!consuming.mode().isAutomatic()) {
            calls.add(consuming.mode() == Mode.CLIENT ? Call.ACKNOWLEDGE : Call.COMMIT);
            if (scenario.jobs().stream().anyMatch(job -> job.failures() > 0)) {
                calls.add(Call.ROLLBACK);
            }
        }
        return calls;
    }

    /** They follow the order of an application's life, because each waits for the previous one. */
    private List<Disturbance> interrupts(List<Call> calls, int creations) {
        List<Disturbance> plan = new ArrayList<>();
        if (dice.percent(55)) {
            return plan;
        }
        if (dice.percent(50)) {
            plan.add(interrupt(Call.CREATE, dice.between(1, creations)));
        }
        for (int left = calls.isEmpty() ? 0 : dice.between(1, 3); left > 0; left--) {
            plan.add(interrupt(oneOf(calls), dice.between(1, 2)));
        }
        plan.add(interrupt(Call.CLOSE, dice.oneOf(1, 1, 2, 3)));
        return plan;
    }

    private Disturbance interrupt(Call call, int number) {
        return new Disturbance(call, number, dice.oneOf(Action.INTERRUPT_BEFORE, Action.INTERRUPT, Action.INTERRUPT));
    }

    /** A close waits for a listener, which may wait for a server, so the network stays up. */
    private List<Disturbance> closeOfConsumer(boolean hasSilence) {
        return consuming.style() == Style.LISTENER
                ? close(List.of(Call.LISTENER), false)
                : close(consumingCalls(), hasSilence);
    }

    private List<Disturbance> close(List<Call> calls, boolean mayIsolate) {
        Action action =
                dice.oneOf(Action.CLOSE_LINK, Action.CLOSE_SESSION, Action.CLOSE_CONNECTION, Action.CLOSE_SIBLINGS);
        Network network = mayIsolate && action != Action.CLOSE_SIBLINGS ? dice.oneOf(Network.values()) : Network.UP;
        return List.of(new Disturbance(oneOf(calls), dice.between(1, 3), action, network));
    }

    private Call oneOf(List<Call> calls) {
        return dice.oneOf(calls.toArray(Call[]::new));
    }
}
