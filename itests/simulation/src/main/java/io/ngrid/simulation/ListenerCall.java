package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;
import static io.ngrid.simulation.WorkerProfile.pick;

import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.KeyHold;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One call of the listener of a {@link VirtualWorker}. It works for a while, and then completes its elements in its usual style, or has a mishap. */
final class ListenerCall {
    private enum Mishap {
        THROWS,
        /** NGrid refuses its work because of a shortage. */
        IS_REFUSED,
        /** It runs until it is interrupted. */
        HANGS,
        /** It also ignores that interrupt for a while. */
        IGNORES_INTERRUPT,
        /** It releases an element with a delay. */
        HOLDS_KEY,
        /** One of its deliveries ends, which it does not notice. */
        LOSES_DELIVERY
    }

    private static final Mishap[] MISHAPS = {
        Mishap.THROWS,
        Mishap.THROWS,
        Mishap.THROWS,
        Mishap.IS_REFUSED,
        Mishap.IS_REFUSED,
        Mishap.HANGS,
        Mishap.IGNORES_INTERRUPT,
        Mishap.HOLDS_KEY,
        Mishap.HOLDS_KEY,
        Mishap.HOLDS_KEY,
        Mishap.LOSES_DELIVERY,
        Mishap.LOSES_DELIVERY,
        Mishap.LOSES_DELIVERY
    };

    private final VirtualWorker worker;
    private final VirtualAgent agent;
    private final WorkerProfile profile;
    private final SplittableRandom random;
    private final List<Element> elements;
    private final long startNanos;

    /** Those that differ from the verdict of the usual style. */
    private final Map<Element, Verdict> verdicts = new HashMap<>();

    /** The verdict that an interrupt implies. */
    private @Nullable Verdict interrupt;

    private @Nullable Runnable onInterrupt;

    ListenerCall(VirtualWorker worker, VirtualAgent agent, List<Element> elements) {
        this.worker = worker;
        this.agent = agent;
        this.profile = worker.profile;
        this.random = worker.random;
        this.elements = List.copyOf(elements);
        this.startNanos = worker.now();
    }

    void run() {
        work(random.nextLong(profile.handlingNanos()), () -> {
            if (random.nextInt(100) < profile.mishapPercent()) {
                suffer(pick(random, MISHAPS));
            } else if (profile.style() == WorkerProfile.Style.OWN_ACK) {
                acknowledge(any());
            } else {
                end(null);
            }
        });
    }

    private void work(long nanos, Runnable then) {
        worker.later(agent.caller, nanos, then);
    }

    private VirtualDelivery any() {
        return VirtualDelivery.of(elements.get(random.nextInt(elements.size())));
    }

    private void suffer(Mishap mishap) {
        switch (mishap) {
            case THROWS -> end(Verdict.FAILED);
            case IS_REFUSED -> end(Verdict.REFUSED);
            case HANGS -> hang(0);
            case IGNORES_INTERRUPT -> hang(random.nextLong(profile.leaseNanos()));
            case HOLDS_KEY -> release(any(), 1 + random.nextLong(millis(600)));
            case LOSES_DELIVERY -> {
                worker.calls.revoke(any());
                end(null);
            }
        }
    }

    private void hang(long afterInterruptNanos) {
        Runnable ending = () -> work(afterInterruptNanos, () -> end(null));
        if (interrupt == null) {
            onInterrupt = ending;
        } else {
            ending.run();
        }
    }

    private void release(VirtualDelivery delivery, long delayNanos) {
        KeyHold hold = delivery.key == null ? null : new KeyHold(delivery.key, worker.now() + delayNanos);
        if (hold != null) {
            worker.report(new WorkerEvent.HoldRequested(hold, delivery.ref));
        }
        worker.when(agent.caller, worker.calls.release(delivery, delayNanos), reply -> {
            if (hold != null) {
                worker.reportAndRelease(new WorkerEvent.HoldAnswered(hold, delivery.ref));
            }
            delivery.isSettled = reply.outcome() == Outcome.DONE || reply.outcome() == Outcome.STALE;
            end(delivery.isSettled ? null : Verdict.FAILED);
        });
    }

    /** Only the listener of single elements tells the core, which can then receive the next one early. */
    private void acknowledge(VirtualDelivery delivery) {
        boolean isSingle = profile.batchMax() == 1;
        Effect.Receive early = isSingle ? worker.listenerAcknowledges(agent, delivery) : null;
        CompletableFuture<WorkerCalls.Reply> ack =
                worker.calls.acknowledge(List.of(delivery), random.nextInt(3) == 0, early != null);
        Runnable await = () -> worker.when(agent.caller, ack, reply -> {
            boolean isDone = reply.outcome() == Outcome.DONE;
            if (isSingle) {
                worker.reportAndRelease((core, now) -> core.listenerAcknowledged(agent, isDone, now));
            }
            acknowledged(delivery, reply, isSingle && isDone);
        });
        if (early == null) {
            await.run();
        } else {
            agent.receive(early, result -> {
                worker.report(result);
                await.run();
            });
        }
    }

    /** A listener usually returns directly after its acknowledgement. */
    private void acknowledged(VirtualDelivery delivery, WorkerCalls.Reply reply, boolean reportsCalls) {
        delivery.isSettled = reply.outcome() == Outcome.DONE || reply.outcome() == Outcome.STALE;
        if (reply.outcome() != Outcome.DONE && (reply.step() == null || delivery.isSettled)) {
            end(Verdict.FAILED);
            return;
        } else if (!delivery.isSettled) {
            verdicts.put(delivery, reply.verdict());
        }
        work(random.nextInt(6) == 0 ? random.nextLong(millis(pick(random, 20, 700))) : 0, () -> {
            if (reportsCalls && random.nextInt(8) == 0) {
                worker.reportAndRelease((core, _) -> core.listenerCalls(agent));
            }
            end(random.nextInt(100) < profile.mishapPercent() / 3 ? Verdict.FAILED : null);
        });
    }

    /** @param thrown the verdict that its exception implies; null if it returns */
    private void end(@Nullable Verdict thrown) {
        Verdict failure = interrupt == null ? thrown : interrupt;
        if (failure == null) {
            agent.report(new WorkerEvent.Handled(
                    agent, elements, elements.stream().map(this::verdict).toList()));
        } else if (elements.size() == 1) {
            agent.report(new WorkerEvent.Handled(agent, elements, List.of(failure)));
        } else {
            List<Element> unsettled = elements.stream()
                    .filter(element -> !VirtualDelivery.of(element).isSettled)
                    .toList();
            agent.report(new WorkerEvent.BatchFailed(agent, elements, unsettled));
        }
    }

    private Verdict verdict(Element element) {
        if (VirtualDelivery.of(element).isSettled) {
            return Verdict.SETTLED;
        }
        boolean addsParts = profile.style() == WorkerProfile.Style.ADDED_PARTS && random.nextInt(8) > 0;
        return verdicts.getOrDefault(element, addsParts ? Verdict.DONE_WITH_PARTS : Verdict.DONE);
    }

    /** Returns false if it was interrupted before. */
    boolean interrupt(Verdict implied) {
        if (interrupt != null) {
            return false;
        }
        interrupt = implied;
        if (onInterrupt != null) {
            onInterrupt.run();
        }
        return true;
    }

    boolean isInterrupted() {
        return interrupt != null;
    }

    boolean hasTimedOut() {
        return interrupt == Verdict.FAILED;
    }

    boolean isOverdue() {
        return worker.now() - startNanos > profile.settings().handlingMax().toNanos();
    }
}
