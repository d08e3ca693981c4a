package io.ngrid.runtime.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryId;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A core whose agents a test steps one effect at a time. Elements are named by their sequence, and effects are compared as text. */
final class ScriptedWorker {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    final Agent handler = new Agent(Role.HANDLER);
    final Agent receiver = new Agent(Role.RECEIVER);
    final Agent acknowledger = new Agent(Role.ACKNOWLEDGER);
    final Agent timer = new Agent(Role.TIMER);
    final WorkerCore core;

    long now;
    boolean isWrapped;
    QueueTraits traits = QueueTraits.UNKNOWN;

    @Nullable
    String key;

    private final long leaseNanos;
    private final Map<Integer, Element> latest = new HashMap<>();
    private long receipts;

    /** Ends with an idle handler, and with a receiver that knows that the queue is not strict. */
    ScriptedWorker(ConsumerSettings settings, int batchMax, long batchWaitNanos) {
        this.core = new WorkerCore(settings, batchMax, batchWaitNanos, new SplittableRandom(1), 0);
        this.leaseNanos = settings.lease().toNanos();
        core.orderRead(receiver, false, 0);
        expect(handler, "wait");
    }

    ScriptedWorker(ConsumerSettings settings) {
        this(settings, 1, 0);
    }

    Element element(int sequence) {
        return Objects.requireNonNull(latest.get(sequence));
    }

    /** Answers a receive, and the question for the order that can follow it. */
    void deliver(Agent agent, int... sequences) {
        List<Element> elements = new ArrayList<>();
        receipts++;
        for (int sequence : sequences) {
            DeliveryId id = new DeliveryId(1, sequence, receipts);
            Element element = new Element(id, 1, key, isWrapped, 0, new LeaseTimer(leaseNanos, now));
            latest.put(sequence, element);
            elements.add(element);
        }
        core.received(agent, elements, traits, false, now);
        if (agent.mustReadOrder) {
            core.orderRead(agent, false, now);
        }
    }

    /** Lets the receiver receive. */
    void prefetch(int... sequences) {
        assertThat(next(receiver)).startsWith("receive");
        deliver(receiver, sequences);
    }

    /** Lets a handler start the given elements. */
    void start(Agent agent, String sequences) {
        expect(agent, "check " + sequences);
        assertThat(core.checked(agent, Collections.nCopies(sequences.split(" ").length, Standing.HELD), now))
                .isZero();
        expect(agent, "handle " + sequences);
    }

    /** Ends the call of the handler, on a queue without a backlog. */
    void finish(Verdict... verdicts) {
        core.handled(handler, List.of(verdicts), now);
        if (handler.finished != null) {
            core.traitsRead(handler, traits);
        }
    }

    void confirm(int... sequences) {
        IntStream.of(sequences).forEach(sequence -> core.released(element(sequence), Outcome.DONE));
    }

    void expect(Agent agent, String effect) {
        assertThat(next(agent)).isEqualTo(effect);
    }

    String next(Agent agent) {
        return switch (core.next(agent, now)) {
            case Effect.Check(List<Element> elements) -> "check " + text(elements);
            case Effect.Handle(List<Element> elements) -> "handle " + text(elements);
            case Effect.Wait(long nanos) -> nanos == Effect.Wait.FOREVER ? "wait" : "wait " + nanos / MILLI;
            case Effect.Receive(int max, long waitNanos) -> "receive " + max + " for " + waitNanos / MILLI;
            case Effect.Acknowledge ack -> "ack " + text(ack.elements()) + (ack.withNext() ? " with next" : "");
            case Effect.AwaitAck ack -> "await " + text(ack.elements());
            case Effect.Return back -> (back.counted() ? "nack " : "back off ") + text(List.of(back.element()));
            case Effect.GiveUp giveUp -> "give up " + text(List.of(giveUp.element()));
            case Effect.ReadTraits _ -> "read traits";
            case Effect.ReadOrder _ -> "read order";
            case Effect.Inspect inspect -> "inspect " + text(inspect.elements());
            case Effect.Release(List<Element> elements) -> "release " + text(elements);
            case Effect.ConfirmRelease(Element element) -> "confirm " + text(List.of(element));
            case Effect.Renew renewal -> "renew " + text(renewal.elements());
            case Effect.Stop _ -> "stop";
        };
    }

    /** The timer's next effect at a given time, apart from its checks. */
    String timerAt(long time) {
        now = time;
        String effect = next(timer);
        return effect.startsWith("check") ? next(timer) : effect;
    }

    private static String text(List<Element> elements) {
        return elements.stream().map(element -> "" + element.id.sequence()).collect(Collectors.joining(" "));
    }
}
