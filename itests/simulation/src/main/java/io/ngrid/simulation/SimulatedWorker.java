package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes the calls of a worker, whose threads cannot be simulated. It never waits for an acknowledgement before it receives again. It ends after a
 * few rounds, when it gets no element, or when its node stops.
 */
final class SimulatedWorker {
    enum Style {
        /** One element at a time, with an atomic step that waits for the next receive. */
        JOINED_STEP,
        /** An atomic step for each element of a batch, all in flight together. */
        PIPELINED_STEPS,
        /** One step with the acknowledgements of a batch. If it fails, they are sent separately. */
        GROUPED_ACKS
    }

    /** What the workers of a run share. */
    interface Context {
        SimulatedCluster cluster();

        CoordinationCalls calls();

        long timeoutNanos();

        boolean isStopped();

        /** A number that no earlier call has returned. */
        long nextNumber();
    }

    private static final long MILLI = 1_000_000;
    private static final int BATCH = 6;
    private static final int ROUNDS = 5;

    /** Real workers acknowledge and receive on different threads. */
    private static final long HANDLER_THREAD = 200;

    private static final long RECEIVER_THREAD = 201;

    private final Context context;
    private final SimulatedCluster cluster;
    private final InvariantMonitor monitor;
    private final SimulatedNode node;
    private final GridClient client;
    private final int starts;
    private final String queue;
    private final Style style;
    private final SplittableRandom random;
    private final long number;
    private int rounds;
    private int stepsInFlight;

    SimulatedWorker(Context context, SimulatedNode node, String queue, Style style, SplittableRandom random) {
        this.context = context;
        this.cluster = context.cluster();
        this.monitor = cluster.monitor();
        this.node = node;
        this.client = node.client();
        this.starts = node.starts();
        this.queue = queue;
        this.style = style;
        this.random = random;
        this.number = context.nextNumber();
    }

    void start() {
        receive(HANDLER_THREAD);
    }

    private boolean isRunning() {
        return !context.isStopped() && node.isUp() && !node.isPaused() && node.starts() == starts;
    }

    private void receive(long thread) {
        // The nanoseconds identify the receive in the log. The shorter lease often ends while its elements are handled.
        long leaseNanos = (random.nextInt(6) == 0 ? 40 : 1_500) * MILLI + context.nextNumber();
        DeliveryAction.Receive receive =
                new DeliveryAction.Receive(queue, style == Style.JOINED_STEP ? 1 : BATCH, leaseNanos);
        monitor.workers.calling(number, receive);
        CompletableFuture<WriteResult> call = on(
                thread,
                () -> random.nextBoolean()
                        ? client.receiveWaiting(receive, 300 * MILLI, context.timeoutNanos())
                        : client.write(receive, context.timeoutNanos()));
        context.calls().track(node, call, done -> received(done.result()), () -> {});
    }

    private void received(Result result) {
        if (result instanceof Result.Received batch && !batch.sequences().isEmpty()) {
            List<DeliveryRef> deliveries = batch.sequences().stream()
                    .map(sequence -> new DeliveryRef(queue, batch.queue(), sequence, batch.receipt()))
                    .toList();
            cluster.time().at(cluster.time().now() + random.nextInt(80) * MILLI, () -> handled(deliveries));
        }
    }

    private void handled(List<DeliveryRef> deliveries) {
        if (!isRunning()) {
            return;
        }
        if (style == Style.GROUPED_ACKS) {
            acknowledgeTogether(deliveries);
        } else {
            deliveries.forEach(this::acknowledgeWithParts);
        }
        if (++rounds < ROUNDS) {
            receive(random.nextBoolean() ? HANDLER_THREAD : RECEIVER_THREAD);
        }
    }

    private void acknowledgeWithParts(DeliveryRef delivery) {
        // The addition precedes the offer, so that a full queue must undo it.
        List<Action> parts = new ArrayList<>(List.of(
                new DeliveryAction.Ack(delivery),
                new MapAction.Add(WorkerMonitor.EFFECTS, bytes(WorkerMonitor.effectOf(delivery)), 1, 0, true)));
        if (random.nextInt(3) == 0) {
            UUID dedupKey = random.nextBoolean() ? null : new UUID(0, random.nextInt(2));
            parts.add(new QueueAction.OfferWith(WorkerWorkload.RESULTS, bytes("result"), dedupKey, 0));
        }
        // That key is never written, so only version 0 holds.
        CompositeAction.Condition condition =
                new CompositeAction.Condition(WorkerMonitor.EFFECTS, bytes("absent"), random.nextInt(10) == 0 ? 1 : 0);
        boolean withNext = style == Style.JOINED_STEP || random.nextBoolean();
        boolean precedesReceive = style == Style.JOINED_STEP && rounds + 1 < ROUNDS;
        boolean pipelined = style == Style.PIPELINED_STEPS && stepsInFlight >= 2;
        long epoch = monitor.states.latest().appliedEpoch();
        submit(new CompositeAction.Atomically(List.of(condition), parts), withNext, verdict -> {
            if (precedesReceive) {
                verdict.ifPresent(this::reachedBeforeReceive);
            }
            if (pipelined && verdict.isPresent()) {
                monitor.reached(
                        monitor.states.latest().appliedEpoch() > epoch
                                ? CoordinationCase.STEPS_PIPELINED_ACROSS_FAILOVER
                                : CoordinationCase.STEPS_PIPELINED);
            }
            if (verdict.isEmpty() || verdict.get() == Verdict.FULL || verdict.get() == Verdict.CHANGED) {
                release(delivery);
            } else if (verdict.get() == Verdict.DUPLICATE) {
                settle(new DeliveryAction.Ack(delivery), valid -> {});
            }
        });
    }

    private void reachedBeforeReceive(Verdict verdict) {
        monitor.reached(
                switch (verdict) {
                    case FULL -> CoordinationCase.JOINED_STEP_FULL;
                    case CHANGED -> CoordinationCase.JOINED_STEP_CHANGED;
                    case DUPLICATE -> CoordinationCase.JOINED_STEP_DUPLICATE;
                    case STALE -> CoordinationCase.JOINED_STEP_STALE;
                    default -> CoordinationCase.JOINED_STEP_DONE;
                });
        if (verdict == Verdict.FULL || verdict == Verdict.DUPLICATE) {
            if (queue.equals(KeyMonitor.QUEUE)) {
                monitor.reached(CoordinationCase.JOINED_STEP_UNDONE_WITH_KEYS);
            } else if (monitor.deliveries.isStrict()) {
                monitor.reached(CoordinationCase.JOINED_STEP_UNDONE_IN_STRICT_QUEUE);
            }
        }
    }

    private void acknowledgeTogether(List<DeliveryRef> deliveries) {
        if (random.nextInt(4) == 0) { // makes one of them stale
            release(deliveries.get(random.nextInt(deliveries.size())));
        }
        List<Action> acks =
                deliveries.stream().<Action>map(DeliveryAction.Ack::new).toList();
        submit(new CompositeAction.Atomically(List.of(), acks), random.nextBoolean(), verdict -> {
            if (verdict.isEmpty() || verdict.get() != Verdict.DONE) {
                CoordinationCase fallback = verdict.isEmpty()
                        ? CoordinationCase.ACKS_SEPARATED_AFTER_ERROR
                        : CoordinationCase.ACKS_SEPARATED_AFTER_STALE;
                acks.forEach(ack -> settle(ack, valid -> {
                    if (valid || verdict.isEmpty()) {
                        monitor.reached(fallback);
                    }
                }));
            } else if (acks.size() > 1) {
                monitor.reached(CoordinationCase.ACKS_GROUPED);
            }
        });
    }

    /** The verdict is empty if the step was refused, or its outcome is unknown. */
    private void submit(CompositeAction.Atomically step, boolean withNext, Consumer<Optional<Verdict>> onEnd) {
        WorkerMonitor.Call call = monitor.workers.calling(number, step);
        stepsInFlight++;
        CompletableFuture<Optional<Verdict>> verdict = on(
                        HANDLER_THREAD,
                        () -> withNext
                                ? client.writeWithNext(step, context.timeoutNanos())
                                : client.write(step, context.timeoutNanos()))
                .handle((done, error) -> {
                    stepsInFlight--;
                    if (error == null && done.result() instanceof Result.Step result) {
                        monitor.workers.answered(call, result);
                        return Optional.of(result.verdict());
                    } else if (error == null || error instanceof NotExecutedException) {
                        monitor.workers.refused(call);
                    } else if (WorkerMonitor.isDone(call)) {
                        monitor.reached(CoordinationCase.STEP_UNANSWERED_BUT_APPLIED);
                    }
                    return Optional.empty();
                });
        context.calls().track(node, verdict, onEnd, () -> {});
    }

    private void release(DeliveryRef delivery) {
        settle(new DeliveryAction.Nack(delivery, 0, random.nextBoolean(), "the step has failed"), valid -> {});
    }

    private void settle(Action settlement, Consumer<Boolean> onAnswer) {
        if (isRunning()) {
            context.calls()
                    .write(node, settlement, result -> onAnswer.accept(result.equals(new Result.Flag(true))), () -> {});
        }
    }

    private <T> T on(long thread, Supplier<T> call) {
        long before = cluster.caller();
        cluster.caller(thread);
        try {
            return call.get();
        } finally {
            cluster.caller(before);
        }
    }
}
