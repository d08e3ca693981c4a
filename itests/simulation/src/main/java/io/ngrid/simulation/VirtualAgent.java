package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;

import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A thread of a {@link VirtualWorker}, as a chain of callbacks with its own caller ID. It executes the effects of the core, and decides nothing. */
final class VirtualAgent extends Agent {
    private static final long FAILURE_PAUSE_NANOS = millis(200);

    final long caller;

    private final VirtualWorker worker;
    private final WorkerCalls calls;
    private final Role kind;

    /** Null before the first effect, and after an error. */
    private @Nullable Effect effect;

    /** Distinguishes its effects, so that the timer of an earlier wait ends no later one. */
    private long turn;

    private boolean isParked;
    private boolean isReplaced;
    private boolean isReceiveInterrupted;
    private WorkerCalls.@Nullable Receiving receiving;
    private @Nullable ListenerCall call;

    VirtualAgent(VirtualWorker worker, Role role, long caller) {
        super(role);
        this.worker = worker;
        this.calls = worker.calls;
        this.kind = role;
        this.caller = caller;
    }

    void start() {
        worker.soon(caller, () -> next(WorkerEvent.NONE));
    }

    private void next(WorkerEvent result) {
        isReceiveInterrupted = false;
        effect = null;
        Effect current = worker.next(this, result);
        effect = current;
        turn++;
        if (current
                instanceof
                Effect.Handle
                        handle) { // immediately, so that a close can interrupt each call that it has not prevented
            call = new ListenerCall(worker, this, handle.elements());
        }
        if (current instanceof Effect.Wait || current instanceof Effect.Stop) {
            execute(current);
        } else {
            worker.soon(caller, () -> unlessError(() -> execute(current)));
        }
    }

    /** Reports the result of the current effect. */
    void report(WorkerEvent result) {
        call = null;
        unlessError(() -> next(result));
    }

    /** Other agents can act between the reading of a value and its report. */
    private void reportSoon(WorkerEvent result) {
        worker.soon(caller, () -> report(result));
    }

    /** An unexpected error can prevent the execution of an effect, or the report of its result. */
    private void unlessError(Runnable step) {
        int odds = worker.profile.errorOdds();
        if (odds == 0 || worker.random.nextInt(2 * odds) > 0) {
            step.run();
            return;
        }
        call = null;
        effect = null;
        worker.report(new WorkerEvent.Failed(this));
        worker.later(caller, FAILURE_PAUSE_NANOS, () -> next(WorkerEvent.NONE));
    }

    private void execute(Effect current) {
        switch (current) {
            case Effect.Check(List<Element> elements) -> check(List.copyOf(elements));
            case Effect.Handle _ -> Objects.requireNonNull(call).run();
            case Effect.Wait(long nanos) -> park(nanos);
            case Effect.Acknowledge ack -> acknowledge(ack);
            case Effect.AwaitAck ack -> await(ack);
            case Effect.Receive receive -> receive(receive, this::report);
            case Effect.ReadOrder _ ->
                worker.when(
                        caller,
                        calls.readOrder(),
                        strict -> report(new WorkerEvent.OrderRead(this, strict.orElse(null))));
            case Effect.ReadTraits(Element element) -> {
                QueueTraits traits = VirtualDelivery.of(element).traits();
                reportSoon((core, _) -> core.traitsRead(this, traits));
            }
            case Effect.Inspect inspect -> inspect(List.copyOf(inspect.elements()), inspect.keyBacklog());
            case Effect.ConfirmRelease(Element element) -> confirmRelease(element);
            case Effect.Return back -> giveBack(back);
            case Effect.GiveUp _ -> report(WorkerEvent.NONE);
            case Effect.Release release -> {
                worker.release(release);
                report(WorkerEvent.NONE);
            }
            case Effect.Renew renewal -> {
                worker.renew(renewal);
                report(WorkerEvent.NONE);
            }
            case Effect.Stop _ -> worker.stopped(this);
        }
    }

    private void check(List<Element> elements) {
        List<Standing> standings = elements.stream()
                .map(element -> VirtualDelivery.of(element).standing())
                .toList();
        reportSoon(new WorkerEvent.Checked(this, elements, standings));
    }

    private void inspect(List<Element> elements, int keyBacklog) {
        Standing first = VirtualDelivery.of(elements.getFirst()).standing();
        Growth growth = VirtualDelivery.of(elements.getLast())
                .growth(elements.stream().map(Element::id).toList(), keyBacklog, worker.profile.batchWaitNanos());
        reportSoon(new WorkerEvent.Inspected(this, elements, first, growth));
    }

    /** The acknowledgement of a wrapped delivery blocks. */
    private void acknowledge(Effect.Acknowledge ack) {
        VirtualDelivery first = VirtualDelivery.of(ack.elements().getFirst());
        CompletableFuture<WorkerCalls.Reply> reply = calls.acknowledge(ack.elements(), ack.withParts(), ack.withNext());
        first.pendingAck = reply;
        WorkerEvent sent = (core, _) -> core.sent(this);
        if (first.isWrapped) {
            worker.when(caller, reply, _ -> report(sent));
        } else {
            report(sent);
        }
    }

    private void await(Effect.AwaitAck ack) {
        VirtualDelivery first = VirtualDelivery.of(ack.elements().getFirst());
        CompletableFuture<WorkerCalls.Reply> pending = Objects.requireNonNull(first.pendingAck);
        first.pendingAck = null;
        worker.when(
                caller,
                pending,
                reply -> report(
                        ack.withParts()
                                ? new WorkerEvent.StepEnded(this, first, reply.verdict())
                                : new WorkerEvent.Settled(this, ack.elements(), reply.outcome())));
    }

    private void giveBack(Effect.Return back) {
        List<Element> elements = List.of(back.element());
        if (VirtualDelivery.of(back.element()).isSettled) {
            report(new WorkerEvent.Settled(this, elements, Outcome.DONE));
        } else {
            worker.when(
                    caller,
                    calls.giveBack(back),
                    reply -> report(new WorkerEvent.Settled(this, elements, reply.outcome())));
        }
    }

    private void confirmRelease(Element element) {
        worker.when(
                caller,
                calls.release(VirtualDelivery.of(element), 0),
                reply -> report(
                        reply.outcome().isTransient()
                                ? receiveFailed()
                                : new WorkerEvent.Released(element, Outcome.DONE)));
    }

    /** Receives, and passes on the event with the result. */
    void receive(Effect.Receive receive, Consumer<WorkerEvent> onResult) {
        if (isReceiveInterrupted) {
            onResult.accept(received(List.of()));
            return;
        } else if (worker.random.nextInt(300) < worker.profile.mishapPercent()) { // as when its codec is unavailable
            onResult.accept(receiveFailed());
            return;
        }
        WorkerCalls.Receiving started = calls.receive(receive);
        receiving = started;
        worker.when(caller, started.elements(), elements -> {
            receiving = null;
            onResult.accept(elements.map(this::received).orElseGet(this::receiveFailed));
        });
    }

    private WorkerEvent received(List<Element> elements) {
        QueueTraits traits = elements.isEmpty()
                ? QueueTraits.UNKNOWN
                : VirtualDelivery.of(elements.getFirst()).traits();
        boolean isAborted = isReceiveInterrupted || (call != null && call.isInterrupted());
        return new WorkerEvent.Received(this, elements, traits, isAborted);
    }

    private WorkerEvent receiveFailed() {
        return (core, now) -> core.receiveFailed(this, now);
    }

    // ---- waiting

    private void park(long nanos) {
        isParked = true;
        long parkedTurn = turn;
        if (nanos != Effect.Wait.FOREVER) {
            worker.later(caller, nanos, () -> {
                if (turn == parkedTurn) {
                    unpark();
                }
            });
        }
        if (kind == Role.TIMER) {
            worker.probeSleepers();
        }
    }

    void unpark() {
        if (isParked) {
            isParked = false;
            worker.soon(caller, () -> next(WorkerEvent.NONE));
        }
    }

    /** Ends its wait before any other agent can act. */
    void resume() {
        isParked = false;
        next(WorkerEvent.NONE);
    }

    boolean sleepsForever() {
        return isParked && effect instanceof Effect.Wait(long nanos) && nanos == Effect.Wait.FOREVER;
    }

    /** Whether it will ask for an effect without waiting for the core, the cluster or the listener. */
    boolean isAboutToAsk() {
        return effect == null || effect instanceof Effect.Release || (effect instanceof Effect.Wait && !isParked);
    }

    // ---- interrupts

    void interruptReceive() {
        if (effect instanceof Effect.Receive) {
            isReceiveInterrupted = true;
            if (receiving != null) {
                calls.withdraw(receiving);
            }
        }
    }

    void interruptForClose() {
        if (call != null) {
            var _ = call.interrupt(Verdict.INTERRUPTED);
        }
    }

    /** Returns whether this has interrupted its listener. */
    boolean interruptIfOverdue() {
        return call != null && call.isOverdue() && call.interrupt(Verdict.FAILED);
    }

    /** Returns whether this has retired it, because its listener has ignored the interrupt after a timeout. */
    boolean retireIfHung() {
        boolean isHung = !isReplaced && call != null && call.hasTimedOut();
        isReplaced |= isHung;
        return isHung;
    }

    @Override
    public String toString() {
        return kind + " " + caller;
    }
}
