package io.ngrid.node.state;

import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.session.Producers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Steps of several parts that happen together or not at all [Q19], and actions of producers that repeat them [Q18]. */
final class CompositeExecution implements CompositeAction.Handler {
    private final Execution execution;
    private final long index;
    private final long now;

    CompositeExecution(Execution execution, long index, long now) {
        this.execution = execution;
        this.index = index;
        this.now = now;
    }

    /** All conditions come first, then the acks, whose room the offers may use; then the rest in its order. */
    @Override
    public Result execute(CompositeAction.Atomically action) {
        if (action.steps().isEmpty()) {
            return Execution.bad("a step without a part");
        }
        for (int i = 0; i < action.conditions().size(); i++) {
            CompositeAction.Condition condition = action.conditions().get(i);
            MapState map = execution.map(condition.map());
            if (map == null) {
                return Execution.unknownMap(condition.map());
            }
            StoredValue there = map.entries().get(new ByteKey(condition.key()));
            if ((there == null ? 0 : there.version()) != condition.version()) {
                return new Result.Step(Verdict.CHANGED, i);
            }
        }
        Execution.Savepoint before = execution.mark();
        List<Integer> order = new ArrayList<>();
        for (boolean acks : new boolean[] {true, false}) {
            for (int i = 0; i < action.steps().size(); i++) {
                if (action.steps().get(i) instanceof DeliveryAction.Ack == acks) {
                    order.add(i);
                }
            }
        }
        for (int position : order) {
            Result failure = failure(action.steps().get(position), position);
            if (failure != null) {
                execution.goBack(before);
                return failure;
            }
        }
        return new Result.Step(Verdict.DONE, 0);
    }

    private @Nullable Result failure(Action step, int position) {
        boolean isConditional = step instanceof MapAction.Put put && put.condition() != MapAction.Condition.ALWAYS
                || step instanceof MapAction.Remove remove && remove.version() != null;
        if (isConditional) {
            return Execution.bad("a part with a condition of its own");
        }
        Result result = step.execute(execution);
        if (result instanceof Result.Flag flag && !flag.value()) {
            return new Result.Step(step instanceof DeliveryAction.Ack ? Verdict.STALE : Verdict.FULL, position);
        }
        return result instanceof Result.Failed ? result : null;
    }

    /** A refusal has no effect, so it settles nothing; any other result does, also that there was no room. */
    @Override
    public Result execute(CompositeAction.Idempotent once) {
        if (once.sequence() < 1) {
            return Execution.bad("an action of a producer under sequence " + once.sequence());
        }
        Producers producers = execution.producers().forget(now);
        Producers.Producer before = producers.get(once.producer());
        String target = target(once.action());
        if (before != null && once.sequence() == before.sequence()) {
            return before.target().equals(target)
                    ? used(producers, once, before)
                    : Execution.refused(
                            Reason.NOT_ALLOWED,
                            "producer " + RejectionMessages.shortened(once.producer()) + " has used sequence "
                                    + once.sequence() + " for " + describe(before.target()) + ", not for "
                                    + describe(target));
        }
        if (before != null && once.sequence() < before.sequence()) {
            return Execution.refused(
                    Reason.SUPERSEDED,
                    "producer " + RejectionMessages.shortened(once.producer()) + " has gone on to sequence "
                            + before.sequence() + ", and nobody knows any more what became of " + once.sequence());
        }
        if (before == null && producers.last().size() >= Producers.MOST) {
            return tooManyProducers();
        }
        Result result = once.action().execute(execution);
        return result instanceof Result.Failed
                ? result
                : used(producers, once, new Producers.Producer(once.sequence(), target, result, index, now));
    }

    @Override
    public Result execute(RestoreAction.MergeProducers action) {
        Producers producers = execution.producers();
        for (SavedProducer next : action.producers()) {
            producers = producers.forget(now);
            Producers.Producer known = producers.get(next.name());
            if (known == null && producers.last().size() >= Producers.MOST) {
                return tooManyProducers();
            }
            if (known == null || known.sequence() < next.sequence()) {
                long usedAt = Math.max(now - next.idleNanos(), known == null ? Long.MIN_VALUE : known.time());
                producers = producers.with(
                        next.name(),
                        new Producers.Producer(
                                next.sequence(), next.target(), next.result(), producers.nextIndex(index), usedAt));
            }
        }
        execution.use();
        execution.store(producers);
        return new Result.Done();
    }

    private static Result tooManyProducers() {
        return Execution.refused(
                Reason.TOO_MANY, "there are " + Producers.MOST + " producers, and none is forgotten yet");
    }

    private Result used(Producers producers, CompositeAction.Idempotent once, Producers.Producer last) {
        execution.store(producers.with(
                once.producer(),
                new Producers.Producer(
                        last.sequence(), last.target(), last.result(), producers.nextIndex(index), now)));
        return last.result();
    }

    private static String target(Action action) {
        if (action instanceof QueueAction.Offer offer) {
            return offer.queue();
        }
        return action instanceof QueueAction.OfferDelayed offer ? offer.queue() : "";
    }

    private static String describe(String target) {
        return target.isEmpty() ? "a step of several parts" : "queue " + RejectionMessages.shortened(target);
    }
}
