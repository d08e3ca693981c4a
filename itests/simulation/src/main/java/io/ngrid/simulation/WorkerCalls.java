package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;

import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.AttemptCount;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of one {@link VirtualWorker} with the same actions and methods of the client as a real worker. Its futures never fail: they
 * complete with the outcome.
 */
final class WorkerCalls {
    /**
     * The end of an acknowledgement, return or renewal.
     *
     * @param step the verdict, if the call was an atomic step and has one
     */
    record Reply(Outcome outcome, Result.@Nullable Verdict step) {
        /** What becomes of an element after a step with parts. */
        Verdict verdict() {
            if (step == null) {
                return outcome == Outcome.NOT_EXECUTED ? Verdict.REFUSED : Verdict.FAILED;
            }
            return switch (step) {
                case DONE, KEPT, STALE -> Verdict.SETTLED;
                case DUPLICATE -> Verdict.DONE;
                case FULL, KEY_FULL, CHANGED, LOCK_LOST -> Verdict.UNFINISHED;
            };
        }
    }

    /** A receive in flight. Its call is the future that an interrupt withdraws. */
    record Receiving(CompletableFuture<WriteResult> call, CompletableFuture<Optional<List<Element>>> elements) {}

    private final WorkerWorkload workload;
    private final WorkerMonitor monitor;
    private final StepCases cases;
    private final SimulatedNode node;
    private final GridClient client;
    private final String queue;
    private final WorkerProfile profile;
    private final SplittableRandom random;
    private final long worker;
    private final long timeoutNanos;
    private Result.@Nullable Received lastReceived;

    WorkerCalls(
            WorkerWorkload workload,
            SimulatedNode node,
            GridClient client,
            String queue,
            WorkerProfile profile,
            SplittableRandom random) {
        this.workload = workload;
        this.monitor = workload.cluster().monitor().workers;
        this.cases = new StepCases(workload.cluster(), queue);
        this.node = node;
        this.client = client;
        this.queue = queue;
        this.profile = profile;
        this.random = random;
        this.worker = workload.nextNumber();
        this.timeoutNanos = workload.timeoutNanos();
    }

    private long now() {
        return client.leaseClock().getAsLong();
    }

    /** The elements are absent if the receive has failed. A real worker repeats a long receive in such pieces, and the core does so here. */
    Receiving receive(Effect.Receive effect) {
        // The nanoseconds identify the receive in the log.
        DeliveryAction.Receive receive =
                new DeliveryAction.Receive(queue, effect.max(), profile.leaseNanos() + workload.nextNumber());
        var _ = monitor.calling(worker, receive);
        cases.receiving();
        long calledNanos = now();
        CompletableFuture<WriteResult> call = effect.waitNanos() > 0
                ? client.receiveWaiting(receive, Math.min(effect.waitNanos(), timeoutNanos), timeoutNanos)
                : client.writeBlocking(receive, timeoutNanos);
        return new Receiving(call, track(call.handle((done, error) -> {
            if (error == null && done.result() instanceof Result.Received received) {
                return Optional.of(deliveries(received, done, calledNanos));
            }
            return error instanceof CancellationException ? Optional.of(List.of()) : Optional.empty();
        })));
    }

    void withdraw(Receiving receiving) {
        client.withdraw(receiving.call());
    }

    private List<Element> deliveries(Result.Received received, WriteResult response, long calledNanos) {
        lastReceived = received.sequences().isEmpty() ? null : received;
        VirtualDelivery.Timing timing = new VirtualDelivery.Timing(
                calledNanos, calledNanos + Math.min(response.unsentNanos(), now() - calledNanos));
        List<Element> deliveries = new ArrayList<>();
        for (int i = 0; i < received.sequences().size(); i++) {
            DeliveryRef ref = new DeliveryRef(
                    queue, received.queue(), received.sequences().get(i), received.receipt());
            int attempt = AttemptCount.attempt(received.attempts().get(i));
            deliveries.add(new VirtualDelivery(
                    client, profile, ref, attempt, response.bodies().get(i), timing));
        }
        return deliveries;
    }

    /** Whether the queue is strict; absent if it has not answered. The replica answers if it shows the latest receive. */
    CompletableFuture<Optional<Boolean>> readOrder() {
        GridState replica = client.state();
        Query info = new Query.QueueInfo(queue);
        if (lastReceived != null && replica != null && DeliveryStanding.isLeased(replica, queue, lastReceived)) {
            return CompletableFuture.completedFuture(isStrict(replica.query(info)));
        }
        return track(client.read(info, timeoutNanos)
                .handle((read, error) -> error == null ? isStrict(read.answer()) : Optional.empty()));
    }

    private static Optional<Boolean> isStrict(Answer answer) {
        return answer instanceof Answer.Queue info
                ? Optional.of(Boolean.TRUE.equals(info.settings().deliveries().strict()))
                : Optional.empty();
    }

    CompletableFuture<Reply> acknowledge(List<Element> elements, boolean withParts, boolean withNext) {
        VirtualDelivery first = VirtualDelivery.of(elements.getFirst());
        boolean joinsNext = withNext && !first.isWrapped;
        if (withParts) {
            return step(stepWithParts(first.ref), joinsNext).thenApply(cases.stepSent());
        } else if (elements.size() == 1) {
            return settle(first, new DeliveryAction.Ack(first.ref), joinsNext).thenApply(cases.ackSent(first));
        }
        List<Action> acks = elements.stream()
                .<Action>map(element -> new DeliveryAction.Ack(VirtualDelivery.of(element).ref))
                .toList();
        return step(new CompositeAction.Atomically(List.of(), acks), joinsNext).thenApply(cases.groupSent(elements));
    }

    private CompositeAction.Atomically stepWithParts(DeliveryRef delivery) {
        // The addition precedes the offer, so that a full queue must undo it.
        List<Action> parts = new ArrayList<>(List.of(
                new DeliveryAction.Ack(delivery),
                new MapAction.Add(WorkerMonitor.EFFECTS, bytes(WorkerMonitor.effectOf(delivery)), 1, 0, true)));
        if (random.nextBoolean()) {
            UUID dedupKey = random.nextBoolean() ? null : new UUID(0, random.nextInt(2));
            parts.add(new QueueAction.OfferWith(WorkerWorkload.RESULTS, bytes("result"), dedupKey, 0));
        }
        // That key is never written, so only version 0 holds.
        CompositeAction.Condition condition =
                new CompositeAction.Condition(WorkerMonitor.EFFECTS, bytes("absent"), random.nextInt(10) == 0 ? 1 : 0);
        return new CompositeAction.Atomically(List.of(condition), parts);
    }

    private CompletableFuture<Reply> step(CompositeAction.Atomically step, boolean withNext) {
        WorkerMonitor.Call call = monitor.calling(worker, step);
        return track(write(step, withNext).handle((done, error) -> {
            if (error == null && done.result() instanceof Result.Step result) {
                monitor.answered(call, result);
                return new Reply(outcomeOf(result.verdict()), result.verdict());
            } else if (error == null || error instanceof NotExecutedException) {
                monitor.refused(call);
            } else if (WorkerMonitor.isDone(call)) {
                cases.unansweredButApplied();
            }
            return new Reply(outcomeOf(error), null);
        }));
    }

    /** A wrapper has no way to return an element without holding its key. */
    CompletableFuture<Reply> giveBack(Effect.Return back) {
        VirtualDelivery delivery = VirtualDelivery.of(back.element());
        long delayNanos = back.delay().toNanos();
        if (delivery.isWrapped && !back.counted()) {
            return release(delivery, delayNanos);
        }
        String reason = back.counted() ? "the listener has failed" : "";
        return settle(delivery, new DeliveryAction.Nack(delivery.ref, delayNanos, back.counted(), reason), false);
    }

    /** A delay also holds the key, from the feature level that has that action. */
    CompletableFuture<Reply> release(VirtualDelivery delivery, long delayNanos) {
        boolean holds = delayNanos > 0 && delivery.key != null && client.level() >= ReplayLevels.FAIR_QUEUES;
        return settle(
                delivery,
                holds
                        ? new DeliveryAction.Release(delivery.ref, delayNanos)
                        : new DeliveryAction.Nack(delivery.ref, delayNanos, false, ""),
                false);
    }

    /** Ends a delivery without the worker's knowledge, as the expiry of its lease does. */
    void revoke(VirtualDelivery delivery) {
        workload.calls().write(node, new DeliveryAction.Nack(delivery.ref, 0, true, "the delivery was revoked"));
    }

    CompletableFuture<Reply> renew(VirtualDelivery delivery) {
        long sentNanos = now();
        Action extend = new DeliveryAction.Extend(delivery.ref, profile.leaseNanos());
        CompletableFuture<WriteResult> call =
                delivery.isWrapped ? client.write(extend, timeoutNanos) : client.renew(extend, profile.leaseNanos());
        return track(call.handle((done, error) -> {
            Outcome outcome = outcomeOf(done, error);
            if (outcome == Outcome.DONE) {
                delivery.extended(sentNanos);
            } else if (outcome == Outcome.STALE) {
                delivery.end();
            }
            return new Reply(outcome, null);
        }));
    }

    private CompletableFuture<Reply> settle(VirtualDelivery delivery, Action action, boolean withNext) {
        return track(write(action, withNext).handle((done, error) -> {
            if (error == null) {
                delivery.end();
            }
            return new Reply(outcomeOf(done, error), null);
        }));
    }

    /** Faults rarely hit a settlement in flight, so some get a timeout that leaves their outcome unknown. */
    private CompletableFuture<WriteResult> write(Action action, boolean withNext) {
        boolean isHasty = random.nextInt(200) < profile.mishapPercent();
        long nanos =
                isHasty ? 1 + random.nextLong(WorkerProfile.millis(WorkerProfile.pick(random, 2, 30))) : timeoutNanos;
        return withNext ? client.writeWithNext(action, nanos) : client.write(action, nanos);
    }

    private static Outcome outcomeOf(Result.Verdict verdict) {
        return switch (verdict) {
            case DONE, KEPT -> Outcome.DONE;
            case STALE -> Outcome.STALE;
            case FULL, KEY_FULL, CHANGED, DUPLICATE, LOCK_LOST -> Outcome.FAILED;
        };
    }

    private static Outcome outcomeOf(WriteResult done, @Nullable Throwable error) {
        if (error == null && done.result() instanceof Result.Flag flag) {
            return flag.value() ? Outcome.DONE : Outcome.STALE;
        }
        return outcomeOf(error);
    }

    /** The outcome of a call without the expected kind of result. */
    private static Outcome outcomeOf(@Nullable Throwable error) {
        return switch (error) {
            case NotExecutedException _ -> Outcome.NOT_EXECUTED;
            case OutcomeUnknownException _ -> Outcome.UNKNOWN;
            case null, default -> Outcome.FAILED;
        };
    }

    private <T> CompletableFuture<T> track(CompletableFuture<T> call) {
        workload.calls().track(node, call, _ -> {}, () -> {});
        return call;
    }
}
