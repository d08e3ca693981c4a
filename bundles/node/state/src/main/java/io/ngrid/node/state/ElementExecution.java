package io.ngrid.node.state;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.QueueState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes an operator's actions on single elements [Q23], and pauses queues [Q24]. */
final class ElementExecution implements ElementAction.Handler {
    private static final Result DONE = new Result.Done();

    private final Execution execution;
    private final QueueExecution queues;

    ElementExecution(Execution execution, QueueExecution queues) {
        this.execution = execution;
        this.queues = queues;
    }

    @Override
    public Result execute(ElementAction.Delete action) {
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

    @Override
    public Result execute(ElementAction.Cancel action) {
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

    @Override
    public Result execute(ElementAction.Retry action) {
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

    @Override
    public Result execute(ElementAction.DeliverNow action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        long sequence = action.sequence();
        if (holder(queue, sequence) == null) {
            return missing(queue, sequence);
        }
        DeliveryRecord record = queue.record(sequence);
        if (record != null && record.status() == Status.BLOCKED) {
            return wrongState(queue, sequence, "waits for an earlier element with its ordering key");
        }
        if (record == null || (record.status() != Status.DELAYED && record.status() != Status.RETURNED)) {
            return wrongState(queue, sequence, "is not delayed");
        }
        if (execution.expiry().isTtlExpired(queue.expiry(sequence, record), execution.now())) {
            return wrongState(queue, sequence, "has exceeded element.ttl; move it to keep it");
        }
        execution.store(queue, queue.ready(sequence, record.ready(record.attempts())));
        return DONE;
    }

    @Override
    public Result execute(ElementAction.Move action) {
        QueueState queue = execution.queue(action.queue());
        QueueState target = execution.queue(action.target());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        long sequence = action.sequence();
        QueueState holder = queue.created() == action.created() ? holder(queue, sequence) : null;
        if (holder == null) {
            return missing(queue, sequence);
        }
        if (target == null) {
            return wrongState(
                    queue,
                    sequence,
                    "cannot be moved, because there is no queue " + RejectionMessages.truncate(action.target()));
        }
        if (target.origin() != null || target.isTopic()) {
            return QueueExecution.rejectOffer(target);
        }
        if (!canDecode(target.settings(), queue.settings())) {
            return wrongState(
                    queue,
                    sequence,
                    "cannot be moved to " + action.target() + ": the target must have codec "
                            + queue.settings().codec()
                            + (queue.settings().classes().isEmpty()
                                    ? " and no class list"
                                    : " and a class list that starts with this queue's"));
        }
        Execution.Savepoint savepoint = execution.savepoint();
        remove(holder, sequence);
        QueueState destination = Objects.requireNonNull(execution.queue(action.target()));
        if (!destination.hasRoom(1, action.body().length)) { // not even drop-oldest may lose an element for a move
            execution.rollBack(savepoint);
            return wrongState(queue, sequence, "does not fit, because queue " + action.target() + " is full");
        }
        Result offered = queues.execute(new QueueAction.OfferWith(action.target(), action.body(), null, 0));
        if (offered instanceof Result.Failed) {
            execution.rollBack(savepoint);
            return offered;
        }
        return new Result.Count(destination.tail());
    }

    @Override
    public Result execute(ElementAction.Pause action) {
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
