package io.ngrid.node.client;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OperationId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.worker.StepOutcomes;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.StepResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Combines several parts into one atomic action, and maps its result back to the parts [Q19]. */
public final class AtomicSteps {
    private final GridClient client;
    private final long timeoutNanos;
    private final boolean traced;

    public AtomicSteps(GridClient client, long timeoutNanos) {
        this(client, timeoutNanos, true);
    }

    private AtomicSteps(GridClient client, long timeoutNanos, boolean traced) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.traced = traced;
    }

    /** For the node's own steps, whose elements belong to no caller's trace. */
    public static AtomicSteps untraced(GridClient client, long timeoutNanos) {
        return new AtomicSteps(client, timeoutNanos, false);
    }

    /**
     * Executes all parts or none.
     *
     * @param id makes the step idempotent; may be null
     */
    public AtomicResult run(@Nullable OperationId id, List<? extends AtomicPart> parts) {
        return start(id, parts, false).get();
    }

    /**
     * Sends a step like {@link #run}.
     *
     * @param withNext see {@link GridClient#writeWithNext}
     * @return blocks for the result, once and on any thread
     */
    public Supplier<AtomicResult> start(@Nullable OperationId id, List<? extends AtomicPart> parts, boolean withNext) {
        SplitParts prepared = prepare(parts);
        if (prepared.publishes()) {
            awaitSelectors(parts);
        }
        ProvisionalParts provisional = new ProvisionalParts(parts, client, timeoutNanos);
        SplitParts split = selected(provisional.isEmpty() ? prepared : split(provisional.resolve()));
        Action action = id == null
                ? split.action()
                : new CompositeAction.Idempotent(id.producer(), id.sequence(), split.action());
        Function<Action, Supplier<GridClient.WriteResult>> write =
                step -> ClusterCalls.startWrite(client, step, split.names, timeoutNanos, withNext);
        SendTrace trace = startTrace(action);
        Supplier<GridClient.WriteResult> response = trace == null ? write.apply(action) : trace.start(action, write);
        return () -> {
            AtomicResult result;
            try {
                result = split.result(Failures.expect(Result.Step.class, verified(split.steps, response.get())));
            } catch (RuntimeException e) {
                StepOutcomes.failed(parts, e);
                throw e;
            }
            // DONE for an ID can be the stored result of another step [Q18], so the worker must still return its
            // element.
            StepOutcomes.record(parts, id != null && result.isDone() ? null : result.status());
            return result;
        };
    }

    private GridClient.WriteResult verified(List<Action> steps, GridClient.WriteResult response) {
        if (!DuplicateSteps.hasSeveralKeys(steps)) {
            return response;
        }
        try {
            return DuplicateSteps.verify(client, steps, response, timeoutNanos).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? (RuntimeException) cause.fillInStackTrace() : e;
        }
    }

    private void awaitSelectors(List<? extends AtomicPart> parts) {
        try {
            client.selectors().catchUp(timeoutNanos);
        } catch (RuntimeException e) {
            StepOutcomes.failed(parts, e);
            throw e;
        }
    }

    private @Nullable SendTrace startTrace(Action action) {
        return traced ? SendTrace.start(action, client) : null;
    }

    /** The asynchronous form of {@link #run}. */
    public CompletableFuture<AtomicResult> runAsync(List<? extends AtomicPart> given) {
        List<AtomicPart> parts = List.copyOf(given);
        SplitParts split = prepare(parts);
        CompositeAction.Atomically action = split.action();
        SendTrace trace = startTrace(action);
        return trace == null
                ? submit(parts, split, action.bytes(), null)
                : trace.runAsync(() -> submit(parts, split, action.bytes(), trace));
    }

    private CompletableFuture<AtomicResult> submit(
            List<AtomicPart> parts, SplitParts split, long bytes, @Nullable SendTrace trace) {
        ProvisionalParts provisional = new ProvisionalParts(parts, client, timeoutNanos);
        List<Prerequisite> selectors = split.publishes() ? client.selectors().prepare(timeoutNanos) : List.of();
        Supplier<CompositeAction.Atomically> step = () -> {
            CompositeAction.Atomically action = selected(provisional.isEmpty() ? split : split(provisional.resolved()))
                    .action();
            return trace == null ? action : (CompositeAction.Atomically) trace.addTo(action);
        };
        Function<GridClient.WriteResult, AtomicResult> mapping = response -> {
            AtomicResult result = split.result(Failures.expect(Result.Step.class, response));
            StepOutcomes.record(parts, result.status());
            return result;
        };
        Operation<GridClient.WriteResult, AtomicResult> operation =
                operation(step, bytes, null, trace == null ? mapping : trace.endingBefore(mapping));
        var _ = operation.whenComplete((result, error) -> {
            if (error instanceof RuntimeException failure) {
                StepOutcomes.failed(parts, failure);
            }
        });
        return start(operation, split.names, () -> Prerequisite.both(provisional.prepare(), selectors));
    }

    /**
     * See {@link io.ngrid.spi.gateway.GatewayNode#step}.
     *
     * @param turn see {@link GridClient#writeInTurn}
     */
    public CompletableFuture<StepResult> runForGateway(
            List<? extends AtomicPart> parts,
            Map<String, String> codecs,
            List<Mark> marks,
            @Nullable CompletableFuture<GridClient.WriteResult> turn) {
        SplitParts split = selected(prepare(parts));
        CompositeAction.Atomically unmarked = split.action();
        List<Action> steps = new ArrayList<>(unmarked.steps());
        steps.replaceAll(this::redirectedIfDeadLetter);
        codecs.forEach((queue, codec) -> steps.add(new CompositeAction.CheckCodec(queue, codec)));
        marks.forEach(mark -> steps.add(new CompositeAction.RecordMark(mark)));
        CompositeAction.Atomically step = new CompositeAction.Atomically(unmarked.conditions(), steps);
        return start(
                operation(() -> step, step.bytes(), turn, response -> StepResults.of(step, response, client.state())),
                split.names,
                List::of);
    }

    /** Only gateways may add to a dead-letter queue [Q49]. */
    private Action redirectedIfDeadLetter(Action step) {
        GridState state = client.state();
        if (state == null || !(step instanceof QueueAction.OfferWith offer)) {
            return step;
        }
        ReadOnlyQueue queue = state.queue(offer.queue());
        String origin = queue == null ? null : queue.origin();
        return origin == null ? step : new DeliveryAction.SendDeadLetter(origin, offer.element());
    }

    private <T> Operation<GridClient.WriteResult, T> operation(
            Supplier<CompositeAction.Atomically> finalStep,
            long bytes,
            @Nullable CompletableFuture<GridClient.WriteResult> turn,
            Function<GridClient.WriteResult, T> mapping) {
        return new Operation<>(
                client,
                bytes,
                timeoutNanos,
                remaining -> {
                    CompositeAction.Atomically step = finalStep.get();
                    CompletableFuture<GridClient.WriteResult> call =
                            turn == null ? client.write(step, remaining) : client.writeInTurn(step, turn, remaining);
                    return DuplicateSteps.hasSeveralKeys(step.steps())
                            ? call.thenCompose(
                                    response -> DuplicateSteps.verify(client, step.steps(), response, timeoutNanos))
                            : call;
                },
                mapping,
                client.callbacks());
    }

    private <T> CompletableFuture<T> start(
            Operation<GridClient.WriteResult, T> operation,
            List<String> names,
            Supplier<List<Prerequisite>> prerequisites) {
        if (operation.admit()) {
            client.order().send(client, operation, names, prerequisites.get(), null);
        }
        return operation;
    }

    private SplitParts prepare(List<? extends AtomicPart> parts) {
        StepOutcomes.begin(parts);
        if (parts.isEmpty() || parts.size() > NGridNode.MAX_PARTS) {
            throw new IllegalArgumentException(
                    "a step of " + parts.size() + " parts is not allowed: 1 to " + NGridNode.MAX_PARTS);
        }
        SplitParts split = split(parts);
        split.names.forEach(client.selectors()::opened);
        return split;
    }

    private SplitParts split(List<? extends AtomicPart> parts) {
        SplitParts split = new SplitParts(parts);
        Payloads.checkStep(split.action());
        split.rejectRepeatedKeys();
        return split;
    }

    private SplitParts selected(SplitParts split) {
        split.addUnmatched(client.selectors());
        return split;
    }

    static String describe(String target) {
        return Names.isTopic(target) ? "topic " + Names.unqualified(target) : "queue " + target;
    }

    /** The parts, split into conditions and steps, with the original position of each. */
    private static final class SplitParts {
        private final List<CompositeAction.Condition> conditions = new ArrayList<>();
        private final List<Integer> conditionParts = new ArrayList<>();
        private final List<Action> steps = new ArrayList<>();
        private final List<Integer> stepParts = new ArrayList<>();

        /** The queues, topics and maps that the parts write or expect. */
        private final List<String> names = new ArrayList<>();

        SplitParts(List<? extends AtomicPart> parts) {
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i) instanceof AtomicPart.Expect expect) {
                    conditions.add(new CompositeAction.Condition(expect.map(), expect.key(), expect.version()));
                    conditionParts.add(i);
                    names.add(expect.map());
                } else {
                    steps.add(step(parts.get(i)));
                    stepParts.add(i);
                }
            }
        }

        private Action step(AtomicPart part) {
            return switch (part) {
                case AtomicPart.Ack ack -> {
                    DeliveryId id = ack.delivery();
                    yield new DeliveryAction.Ack(new DeliveryRef(ack.queue(), id.queue(), id.sequence(), id.receipt()));
                }
                case AtomicPart.Offer offer -> {
                    names.add(offer.queue());
                    List<byte[]> bodies = List.of(Envelope.plain(offer.element()));
                    yield offer.delay().isZero()
                            ? new QueueAction.Offer(offer.queue(), bodies)
                            : new QueueAction.OfferDelayed(offer.queue(), bodies, DurationLimits.delay(offer.delay()));
                }
                case AtomicPart.Put put -> {
                    names.add(put.map());
                    yield new MapAction.Put(put.map(), put.key(), put.value(), MapAction.Condition.ALWAYS, 0);
                }
                case AtomicPart.OfferWithOptions offer -> {
                    names.add(offer.queue());
                    QueueAction.OfferWith action = OptionActions.offer(offer.queue(), offer.element(), offer.options());
                    yield offer.options().isDuplicateOmitted() && action.dedupKey() != null
                            ? action.withDuplicateOmitted()
                            : action;
                }
                case AtomicPart.PutWithExpiry expiring ->
                    OptionActions.put((MapAction.Put) step(expiring.put()), expiring.expiry());
                case AtomicPart.Add add -> {
                    names.add(add.map());
                    yield OptionActions.add(add);
                }
                case AtomicPart.Cancel cancel -> {
                    names.add(cancel.queue());
                    yield OptionActions.cancel(cancel.queue(), cancel.job());
                }
                case AtomicPart.Holding holding -> new LockAction.Check(holding.lock(), holding.token());
                case AtomicPart.Remove remove -> {
                    names.add(remove.map());
                    yield new MapAction.Remove(remove.map(), remove.key(), null);
                }
                case AtomicPart.Expect _ -> throw new IllegalStateException("a condition is not a step: " + part);
            };
        }

        /** A step that repeats a deduplication key would always be a duplicate, and a worker would acknowledge its element without any output. */
        void rejectRepeatedKeys() {
            Set<List<Object>> keys = new HashSet<>();
            for (Action step : steps) {
                if (step instanceof QueueAction.OfferWith offer
                        && offer.dedupKey() != null
                        && !keys.add(List.of(offer.queue(), offer.dedupKey()))
                        && !offer.duplicateOmitted()) {
                    throw new IllegalArgumentException("two parts of a step offer to "
                            + describe(offer.queue())
                            + " with the same deduplication key");
                }
            }
        }

        boolean publishes() {
            return names.stream().anyMatch(Names::isTopic);
        }

        void addUnmatched(PublicationSelectors selectors) {
            Collections.copy(steps, ((CompositeAction.Atomically) selectors.apply(action())).steps());
        }

        CompositeAction.Atomically action() {
            return new CompositeAction.Atomically(conditions, steps);
        }

        AtomicResult result(Result.Step step) {
            return switch (step.verdict()) {
                case DONE -> AtomicResult.DONE;
                case CHANGED -> new AtomicResult(AtomicResult.Status.CHANGED, conditionParts.get(step.position()));
                case KEPT -> throw new IllegalStateException("a step returned " + step);
                case FULL, KEY_FULL -> new AtomicResult(AtomicResult.Status.FULL, stepParts.get(step.position()));
                case DUPLICATE -> new AtomicResult(AtomicResult.Status.DUPLICATE, stepParts.get(step.position()));
                case LOCK_LOST -> new AtomicResult(AtomicResult.Status.LOCK_LOST, stepParts.get(step.position()));
                case STALE ->
                    throw Failures.staleDelivery(((DeliveryAction.Ack) steps.get(step.position())).delivery());
            };
        }
    }
}
