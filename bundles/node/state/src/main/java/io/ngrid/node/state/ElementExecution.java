package io.ngrid.node.state;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.view.ElementStore.Change;
import io.ngrid.spi.view.ElementStore.Stamped;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Executes an operator's actions on elements [Q23], and pauses queues [Q24]. */
final class ElementExecution {
    private static final Result DONE = new Result.Done();

    private final Execution execution;
    private final QueueExecution queues;

    ElementExecution(Execution execution, QueueExecution queues) {
        this.execution = execution;
        this.queues = queues;
    }

    Result run(ElementAction action) {
        return switch (action) {
            case ElementAction.Delete delete -> execute(delete);
            case ElementAction.Cancel cancel -> execute(cancel);
            case ElementAction.CancelJob cancel -> execute(cancel);
            case ElementAction.Retry retry -> execute(retry);
            case ElementAction.DeliverNow deliver -> execute(deliver);
            case ElementAction.Move move -> execute(move);
            case ElementAction.Pause pause -> execute(pause);
            case ElementAction.Bulk bulk -> execute(bulk);
            // These amend a stored result, and get here only if their session has none.
            case ElementAction.ReturnDamaged _, ElementAction.ReturnPolled _ ->
                Execution.invalid("there is no result from which to return elements");
            case ElementAction.ReturnRest _ -> new Result.Flag(false);
        };
    }

    private Result execute(ElementAction.Delete action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        QueueState holder = holder(queue, action.sequence());
        if (holder != null) {
            remove(holder, action.sequence());
        }
        return new Result.Flag(holder != null);
    }

    private Result execute(ElementAction.Cancel action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        DeliveryRecord record = queue.record(action.sequence());
        boolean waiting = queue.origin() == null
                && queue.contains(action.sequence())
                && (record == null || record.status() != Status.IN_FLIGHT);
        if (waiting) {
            remove(queue, action.sequence());
        }
        return new Result.Flag(waiting);
    }

    private Result execute(ElementAction.CancelJob action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        return queue.origin() == null
                ? queues.keyed().cancel(queue, action.job())
                : Execution.rejected(
                        Result.Reason.NOT_ALLOWED,
                        "queue " + action.queue() + " is the dead-letter queue of " + queue.origin()
                                + ", so it has no jobs to cancel");
    }

    private Result execute(ElementAction.Retry action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        long sequence = action.sequence();
        QueueState letters = holder(queue, sequence);
        if (letters == null) {
            return missing(queue, sequence);
        }
        QueueState origin = letters.origin() == null ? null : execution.queue(letters.origin());
        if (origin == null) {
            return wrongState(queue, sequence, "is not a dead letter");
        }
        DeliveryRecord record = letters.record(sequence);
        if (record != null && record.status() == Status.IN_FLIGHT) {
            return wrongState(queue, sequence, "is leased to a consumer of the dead-letter queue on " + record.node());
        }
        DeliveryRecord.DeadLetter letter = record == null ? null : record.deadLetter();
        int size = letter == null ? 0 : letter.size();
        String conflict = jobConflict(letters, sequence, origin);
        if (conflict != null) {
            return wrongState(queue, sequence, conflict);
        }
        if (!origin.hasRoom(1, size)) {
            return wrongState(
                    queue,
                    sequence,
                    "does not fit, because queue " + origin.settings().name() + " is full");
        }
        execution.store(letters, letters.without(sequence));
        execution.store(origin, execution.redriven(origin, sequence, record, size));
        return DONE;
    }

    private Result execute(ElementAction.DeliverNow action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        long sequence = action.sequence();
        if (holder(queue, sequence) == null) {
            return missing(queue, sequence);
        }
        DeliveryRecord record = queue.record(sequence);
        if (record != null && record.isDamaged()) {
            return wrongState(queue, sequence, RejectionMessages.damaged());
        }
        if (record != null && record.status() == Status.BLOCKED) {
            return wrongState(queue, sequence, "waits for " + execution.blocker(queue, record));
        }
        long key = record == null ? 0 : record.orderingKey();
        QueueState released = KeyDeliveries.withoutHold(queue, key, execution.now()); // [Q59]
        if (queue.isReady(sequence) && KeyDeliveries.heldUntil(queue, key) > execution.now()) {
            execution.store(queue, released);
            return DONE;
        }
        if (record == null || (record.status() != Status.DELAYED && record.status() != Status.RETURNED)) {
            return wrongState(queue, sequence, "is not delayed");
        }
        if (execution.expiry().isTtlExpired(QueueTimes.expiry(queue, sequence, record), execution.now())) {
            return wrongState(queue, sequence, "has exceeded element.ttl; move it to keep it");
        }
        DeliveryRecord ready =
                record.ready(record.attempts()).dueAt(Math.min(record.options().due(), execution.now()));
        execution.store(queue, KeyOrder.requeued(execution.due(released, sequence, record), sequence, ready));
        return DONE;
    }

    private Result execute(ElementAction.Move action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        long sequence = action.sequence();
        QueueState holder = queue.created() == action.created() ? holder(queue, sequence) : null;
        if (holder == null) {
            return missing(queue, sequence);
        }
        Result unsuitable = checkTarget(queue, action.target(), predicate -> wrongState(queue, sequence, predicate));
        if (unsuitable != null) {
            return unsuitable;
        }
        String conflict = jobConflict(holder, sequence, Objects.requireNonNull(execution.queue(action.target())));
        if (conflict != null) {
            return wrongState(queue, sequence, conflict);
        }
        DeliveryRecord record = holder.record(sequence);
        boolean wasDead = holder.origin() != null || (record != null && record.ttlExempt());
        long delay = remainingDelay(holder, record);
        Execution.Savepoint savepoint = execution.savepoint();
        remove(holder, sequence);
        QueueState destination = Objects.requireNonNull(execution.queue(action.target()));
        if (!destination.hasRoom(1, action.body().length)) { // not even drop-oldest may lose an element for a move
            execution.rollBack(savepoint);
            return wrongState(queue, sequence, "does not fit, because queue " + action.target() + " is full");
        }
        if (wasDead && queues.keyed().addExempt(destination, Slice.of(action.body()), delay)) {
            return new Result.Count(destination.tail());
        }
        Result offered =
                queues.keyed().offer(new QueueAction.OfferWith(action.target(), action.body(), null, delay), true);
        if (offered instanceof Result.Failed failed) {
            execution.rollBack(savepoint);
            return delay > 0 && failed.reason() == Result.Reason.NOT_ALLOWED
                    ? Execution.rejected(
                            failed.reason(),
                            "element " + sequence + " of queue " + action.queue() + " keeps its delay in a move, but "
                                    + failed.message() + ". End its delay first, or choose a target with a longer TTL")
                    : offered;
        }
        return new Result.Count(destination.tail());
    }

    /** Says why the job ID of an element keeps it out of a queue, or returns null [Q62]. */
    private static @Nullable String jobConflict(QueueState holder, long sequence, QueueState target) {
        DeliveryRecord record = holder.record(sequence);
        if (record != null && record.isSuperseded()) {
            return "has been replaced or cancelled while it was in flight";
        }
        long current =
                record == null ? 0 : Jobs.current(target, record.options().job());
        return current == 0 || (current == sequence && target.created() == holder.created())
                ? null
                : "has the job ID of element " + current + " of queue "
                        + target.settings().name() + "; cancel that job first, or delete this element";
    }

    /** The rest of the delay of an offer or a retry. That of a dead letter concerns only the consumers of the dead-letter queue. */
    private long remainingDelay(QueueState holder, @Nullable DeliveryRecord record) {
        if (execution.level() < ReplayLevels.KEPT_PLACES
                || holder.origin() != null
                || record == null
                || record.status() == Status.IN_FLIGHT
                || record.deadline() == DeliveryRecord.NO_DEADLINE) {
            return 0;
        }
        return Math.clamp(record.deadline() - execution.now(), 0, DeliveryAction.MAX_DELAY_NANOS);
    }

    private Result execute(ElementAction.Pause action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        if (queue.origin() != null) {
            return Execution.rejected(
                    Result.Reason.NOT_ALLOWED,
                    "queue " + action.queue() + " is the dead-letter queue of " + queue.origin()
                            + " and cannot be paused or resumed");
        }
        execution.markUsed();
        execution.store(queue, queue.paused(action.paused()));
        return DONE;
    }

    private Result execute(ElementAction.Bulk action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null || queue.created() != action.created()) {
            return Execution.rejected(
                    Result.Reason.DELETED,
                    "queue " + RejectionMessages.truncate(action.queue()) + " was deleted after the search began");
        }
        Result unsuitable = action.change() != Change.MOVE
                ? null
                : checkTarget(
                        queue,
                        action.target(),
                        predicate -> Execution.rejected(
                                Result.Reason.NOT_ALLOWED, "elements of queue " + action.queue() + " " + predicate));
        if (unsuitable != null) {
            return unsuitable;
        }
        // All are compared first, because changing an element can change the next one with its ordering key.
        int[] confirmed = IntStream.range(0, action.elements().size())
                .filter(position -> isConfirmed(queue, action.elements().get(position), action.change()))
                .toArray();
        Execution.Savepoint savepoint = execution.savepoint();
        long changed = 0;
        for (int position : confirmed) {
            if (hasJobConflict(action, action.elements().get(position).sequence())) {
                continue;
            }
            Result result = run(single(action, position));
            if (result instanceof Result.Failed) {
                execution.rollBack(savepoint);
                return result;
            }
            changed += result.isNoOp() ? 0 : 1;
        }
        return new Result.Count(changed);
    }

    /** An earlier element of the same action may have taken the ID. */
    private boolean hasJobConflict(ElementAction.Bulk action, long sequence) {
        QueueState queue = Objects.requireNonNull(execution.queue(action.queue()));
        QueueState holder = action.change() == Change.DELETE ? null : holder(queue, sequence);
        String name = action.change() == Change.MOVE
                ? action.target()
                : Objects.requireNonNullElse(queue.origin(), action.queue());
        return holder != null && jobConflict(holder, sequence, Objects.requireNonNull(execution.queue(name))) != null;
    }

    private boolean isConfirmed(QueueState queue, Stamped element, Change change) {
        QueueState holder = holder(queue, element.sequence());
        if (holder == null) {
            return false;
        }
        DeliveryRecord record = holder.record(element.sequence());
        boolean retriable = holder.origin() != null && (record == null || record.status() != Status.IN_FLIGHT);
        return ElementStamps.matches(record, element.stamp()) && (retriable || change != Change.RETRY);
    }

    private static ElementAction single(ElementAction.Bulk action, int position) {
        long sequence = action.elements().get(position).sequence();
        return switch (action.change()) {
            case RETRY -> new ElementAction.Retry(action.queue(), sequence);
            case MOVE ->
                new ElementAction.Move(
                        action.queue(),
                        action.created(),
                        sequence,
                        action.target(),
                        action.bodies().get(position));
            case DELETE -> new ElementAction.Delete(action.queue(), sequence);
        };
    }

    /** Returns null if a queue can receive the elements of another. */
    private @Nullable Result checkTarget(QueueState source, String name, Function<String, Result> rejection) {
        QueueState target = execution.queue(name);
        if (target == null) {
            return rejection.apply("cannot be moved, because there is no queue " + RejectionMessages.truncate(name));
        }
        if (target.origin() != null || target.isTopic()) {
            return QueueExecution.rejectOffer(target);
        }
        return canDecode(target.settings(), source.settings())
                ? null
                : rejection.apply("cannot be moved to " + name + ": the target must have codec "
                        + source.settings().codec()
                        + (source.settings().classes().isEmpty()
                                ? " and no class list"
                                : " and a class list that starts with this queue's"));
    }

    /** Kryo identifies classes by position. An empty list leaves the positions unknown, so it matches only another empty one. */
    private static boolean canDecode(QueueSettings target, QueueSettings source) {
        List<String> needed = source.classes();
        List<String> known = target.classes();
        return target.codec().equals(source.codec())
                && (needed.isEmpty()
                        ? known.isEmpty()
                        : known.size() >= needed.size()
                                && known.subList(0, needed.size()).equals(needed));
    }

    /** The queue itself or its dead-letter queue, whichever contains the element. */
    private @Nullable QueueState holder(QueueState queue, long sequence) {
        if (queue.contains(sequence)) {
            return queue;
        }
        QueueState letters = queue.deadLetters() == null ? null : execution.deadLetters(queue);
        return letters != null && letters.contains(sequence) ? letters : null;
    }

    private void remove(QueueState holder, long sequence) {
        execution.release(holder, sequence, sequence);
        execution.store(holder, holder.without(sequence));
    }

    private static Result missing(QueueState queue, long sequence) {
        return wrongState(queue, sequence, "does not exist; it may have been consumed, moved or deleted");
    }

    private static Result wrongState(QueueState queue, long sequence, String predicate) {
        return Execution.rejected(
                Result.Reason.WRONG_STATE,
                "element " + sequence + " of queue " + queue.settings().name() + " " + predicate);
    }
}
