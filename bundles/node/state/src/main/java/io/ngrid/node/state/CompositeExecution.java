package io.ngrid.node.state;

import io.ngrid.api.JobId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.session.Producers;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Executes atomic steps [Q19] and the actions of idempotent producers [Q18]. */
final class CompositeExecution {
    private final Execution execution;
    private final int level;
    private final long index;
    private final long now;

    CompositeExecution(Execution execution, int level, long index, long now) {
        this.level = level;
        this.execution = execution;
        this.index = index;
        this.now = now;
    }

    Result run(CompositeAction action) {
        return switch (action) {
            case CompositeAction.Atomically step -> execute(step);
            case CompositeAction.Idempotent once -> execute(once);
            case CompositeAction.OfferEach each -> execute(each);
            case CompositeAction.CheckCodec check -> execute(check);
            case CompositeAction.RecordMark mark -> execute(mark);
            case CompositeAction.Fence fence -> execute(fence);
        };
    }

    /**
     * Checks the conditions, then executes the acks, so that offers can use the room they free, and then the other
     * actions in order.
     */
    private Result execute(CompositeAction.Atomically action) {
        if (action.steps().isEmpty() && (action.conditions().isEmpty() || level < ReplayLevels.EXPECTING_STEPS)) {
            return Execution.invalid("an atomic step without actions");
        }
        for (int i = 0; i < action.conditions().size(); i++) {
            CompositeAction.Condition condition = action.conditions().get(i);
            MapState map = execution.map(condition.map());
            if (map == null) {
                return Execution.unknownMap(condition.map());
            }
            StoredValue current = execution.entry(map, new ByteKey(condition.key()));
            if ((current == null ? 0 : current.version()) != condition.version()) {
                return new Result.Step(Verdict.CHANGED, i);
            }
        }
        List<Action> steps = action.steps();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof CompositeAction.RecordMark marked
                    && !execution.producers().marks().isOpen(marked.mark())) {
                return new Result.Step(Verdict.DUPLICATE, i);
            }
        }
        Execution.Savepoint before = execution.savepoint();
        Result failure = firstFailure(steps, CompositeExecution::isCheck);
        failure = failure != null ? failure : acknowledge(steps);
        // A duplicate takes precedence over a full queue, even in an earlier part [Q26].
        failure = failure != null
                ? failure
                : firstFailure(
                        steps,
                        step -> step instanceof QueueAction.OfferWith offer
                                && !offer.duplicateOmitted()
                                && execution.isDuplicate(offer));
        failure = failure != null
                ? failure
                : firstFailure(
                        steps,
                        step -> !(isCheck(step)
                                || step instanceof DeliveryAction.Ack
                                || step instanceof CompositeAction.RecordMark));
        // Last, because a savepoint does not include the marks.
        failure = failure != null ? failure : firstFailure(steps, step -> step instanceof CompositeAction.RecordMark);
        if (failure != null) {
            execution.rollBack(before);
            return failure;
        }
        return new Result.Step(Verdict.DONE, 0);
    }

    /** Several acks change their queue in place. A new editor copies what it changes, so the savepoint stays intact. */
    private @Nullable Result acknowledge(List<Action> steps) {
        if (steps.size() > 1 && steps.get(1) instanceof DeliveryAction.Ack second) {
            execution.edit(second.delivery().queue());
        }
        Result failure = firstFailure(steps, step -> step instanceof DeliveryAction.Ack);
        execution.edit(null);
        return failure;
    }

    private static boolean isCheck(Action step) {
        return step instanceof LockAction.Check || step instanceof CompositeAction.CheckCodec;
    }

    /** A missing queue is reported by the offer to it. */
    private Result execute(CompositeAction.CheckCodec action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null || queue.settings().codec().equals(action.codec())
                ? new Result.Done()
                : Execution.rejected(
                        Reason.OTHER_SETTINGS, RejectionMessages.subject(action.queue()) + " has another codec");
    }

    private Result execute(CompositeAction.RecordMark action) {
        Producers producers = execution.producers();
        execution.store(producers.with(producers.marks().committed(action.mark(), now)));
        return new Result.Done();
    }

    private Result execute(CompositeAction.Fence action) {
        Producers producers = execution.producers();
        execution.store(producers.with(producers.marks().fenced(action.mark(), now)));
        return new Result.Count(producers.marks().outcome(action.mark(), now).ordinal());
    }

    private Result execute(CompositeAction.OfferEach action) {
        Execution.Savepoint before = execution.savepoint();
        List<Result.Offered> results = new ArrayList<>();
        for (QueueAction.OfferWith offer : action.offers()) {
            Result result = execution.run(offer);
            if (!(result instanceof Result.Offered offered)
                    || offered.verdict() == Verdict.FULL
                    || offered.verdict() == Verdict.KEY_FULL) {
                execution.rollBack(before);
                return result instanceof Result.Failed ? result : new Result.OfferedEach(List.of());
            }
            results.add(offered);
        }
        Set<List<Object>> addedLater = new HashSet<>();
        for (int i = results.size() - 1; i >= 0; i--) { // drop-oldest may have dropped an earlier one for a later one
            QueueAction.OfferWith offer = action.offers().get(i);
            QueueState queue = Objects.requireNonNull(execution.queue(offer.queue()));
            Result.Offered offered = results.get(i);
            if (offered.verdict() == Verdict.DONE
                    && !queue.isTopic()
                    && !isReplaced(offer, addedLater)
                    && !queue.contains(offered.sequence())) {
                execution.rollBack(before);
                return new Result.OfferedEach(List.of());
            }
        }
        return new Result.OfferedEach(results);
    }

    /** Whether a later offer of a batch has added an element with the job ID of this one. Records that ID. */
    private boolean isReplaced(QueueAction.OfferWith offer, Set<List<Object>> addedLater) {
        JobId job = Envelope.announcesJob(offer.element())
                ? execution.envelope(offer.element()).jobId().orElse(null)
                : null;
        return job != null && !addedLater.add(List.of(offer.queue(), job));
    }

    /** Executes the selected steps in order, up to the first that fails. */
    private @Nullable Result firstFailure(List<Action> steps, Predicate<Action> selected) {
        for (int i = 0; i < steps.size(); i++) {
            Result failure = selected.test(steps.get(i)) ? failure(steps.get(i), i) : null;
            if (failure != null) {
                return failure;
            }
        }
        return null;
    }

    private @Nullable Result failure(Action step, int position) {
        if (step instanceof MapAction.OnKey write && isConditional(write)) {
            return Execution.invalid("a conditional action inside an atomic step");
        }
        Result result = execution.run(step);
        if (result instanceof Result.Offered offered
                && offered.verdict() != Verdict.DONE
                && offered.verdict() != Verdict.KEPT) {
            boolean omitted = offered.verdict() == Verdict.DUPLICATE
                    && step instanceof QueueAction.OfferWith offer
                    && offer.duplicateOmitted();
            return omitted ? null : new Result.Step(offered.verdict(), position);
        }
        if (step instanceof LockAction.Check && result.isNoOp()) {
            return new Result.Step(Verdict.LOCK_LOST, position);
        }
        if (result instanceof Result.Flag flag && !flag.value()) {
            return new Result.Step(step instanceof DeliveryAction.Ack ? Verdict.STALE : Verdict.FULL, position);
        }
        return result instanceof Result.Failed ? result : null;
    }

    private static boolean isConditional(MapAction.OnKey write) {
        return switch (write) {
            case MapAction.Put put -> put.condition() != MapAction.Condition.ALWAYS;
            case MapAction.PutWithExpiry expiring -> isConditional(expiring.put());
            case MapAction.Remove remove -> remove.version() != null;
            case MapAction.PutWithTtl _ -> false;
        };
    }

    /** A rejection has no effect and does not consume the sequence. Any other result does, including a full queue. */
    private Result execute(CompositeAction.Idempotent action) {
        if (action.sequence() < 1) {
            return Execution.invalid("a producer action with sequence " + action.sequence());
        }
        Producers producers = execution.producers().evictExpired(now);
        Producers.Producer before = producers.get(action.producer());
        String target = target(action.action());
        if (before != null && action.sequence() == before.sequence()) {
            return before.target().equals(target)
                    ? recordUse(producers, action, before)
                    : Execution.rejected(
                            Reason.NOT_ALLOWED,
                            "producer " + RejectionMessages.truncate(action.producer()) + " has used sequence "
                                    + action.sequence() + " for " + describe(before.target()) + ", not for "
                                    + describe(target));
        }
        if (before != null && action.sequence() < before.sequence()) {
            return Execution.rejected(
                    Reason.SUPERSEDED,
                    "producer " + RejectionMessages.truncate(action.producer()) + " has advanced to sequence "
                            + before.sequence() + ", so the outcome is no longer known for sequence "
                            + action.sequence());
        }
        if (before == null && producers.last().size() >= Producers.MAX_PRODUCERS) {
            return tooManyProducers();
        }
        Result result = execution.run(action.action());
        return result instanceof Result.Failed
                ? result
                : recordUse(producers, action, new Producers.Producer(action.sequence(), target, result, index, now));
    }

    Result execute(RestoreAction.MergeProducers action) {
        Producers producers = execution.producers();
        for (SavedProducer next : action.producers()) {
            producers = producers.evictExpired(now);
            Producers.Producer known = producers.get(next.name());
            if (known == null && producers.last().size() >= Producers.MAX_PRODUCERS) {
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
        execution.markUsed();
        execution.store(producers);
        return new Result.Done();
    }

    private static Result tooManyProducers() {
        return Execution.rejected(
                Reason.TOO_MANY, "there are " + Producers.MAX_PRODUCERS + " producers, and none has expired yet");
    }

    private Result recordUse(Producers producers, CompositeAction.Idempotent action, Producers.Producer last) {
        execution.store(producers.with(
                action.producer(),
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
        return target.isEmpty() ? "an atomic step" : "queue " + RejectionMessages.truncate(target);
    }
}
