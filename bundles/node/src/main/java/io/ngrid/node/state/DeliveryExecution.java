package io.ngrid.node.state;

import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What an entry does with deliveries: hands elements out, takes them back, and moves what ends by itself [Q4] [Q7]. */
final class DeliveryExecution implements DeliveryAction.Handler {
    /** Most elements that one receive hands out, whatever it asks for. */
    static final int MAX_RECEIVE = 1_000;

    private static final String LEASE_ENDED = "its lease ended, and nobody had acknowledged it";
    private static final String RETRY_EXPIRED = "element.ttl expired before the next attempt";

    private static final Result DONE = new Result.Flag(true);
    private static final Result STALE = new Result.Flag(false);

    /** What becomes of an element by itself; part of the state hash, so the codes never change. */
    private enum Move {
        READY(1),
        EXPIRED(2),
        DEAD(3);

        private final int code;

        Move(int code) {
            this.code = code;
        }
    }

    private final Execution execution;
    private final long now;
    private final boolean keepsExpiredRetries;

    DeliveryExecution(Execution execution, int level, long now) {
        this.keepsExpiredRetries = level >= FeatureLevel.RETRY_EXPIRY;
        this.execution = execution;
        this.now = now;
    }

    // ---- handing out

    @Override
    public Result execute(DeliveryAction.Receive action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : receive(queue, action, execution.caller());
    }

    private Result receive(QueueState queue, DeliveryAction.Receive receive, String node) {
        if (!receive.isAllowed()) {
            return Execution.bad("a receive of " + receive.max() + " elements for " + receive.leaseNanos() + " ns");
        }
        List<Long> sequences = new ArrayList<>();
        List<Long> attempts = new ArrayList<>();
        int again = 0;
        QueueState after = queue;
        long receipt = queue.deliveries().totals().receipts() + 1;
        long end = Deadlines.roundUp(now + receive.leaseNanos());
        long next = queue.isBlocked() ? Long.MAX_VALUE : queue.readyFrom(0);
        while (next != Long.MAX_VALUE && sequences.size() < Math.min(receive.max(), MAX_RECEIVE)) {
            DeliveryRecord before = after.deliveries().records().get(next);
            boolean alone = isAlone(queue, before);
            if (alone && !sequences.isEmpty()) {
                break;
            }
            DeliveryRecord record = DeliveryRecord.inFlight(before, receipt, end, node);
            after = after.taken(next, record);
            sequences.add(next);
            attempts.add((long) record.attempts());
            again += record.attempts() > 1 ? 1 : 0;
            next = alone ? Long.MAX_VALUE : after.readyFrom(next);
        }
        if (sequences.isEmpty()) {
            return Result.Received.NOTHING;
        }
        execution.store(queue, after.with(after.deliveries().received(again)));
        return new Result.Received(queue.created(), receipt, sequences, attempts);
    }

    /** One that may kill its consumer shall not take others with it [Q10]. */
    private static boolean isAlone(QueueState queue, @Nullable DeliveryRecord before) {
        int most = queue.mostDeliveries();
        return most > 0 && before != null && before.attempts() > 0 && 2L * before.attempts() >= most;
    }

    /** What a repeated receive gets: what it got, as far as that is still valid [Q9]. */
    Result.Received stillValid(String name, Result.Received received) {
        QueueState queue = execution.queue(name);
        List<Long> sequences = new ArrayList<>();
        List<Long> attempts = new ArrayList<>();
        for (int i = 0; i < received.sequences().size(); i++) {
            long sequence = received.sequences().get(i);
            if (queue != null && valid(queue, received.queue(), sequence, received.receipt()) != null) {
                sequences.add(sequence);
                attempts.add(received.attempts().get(i));
            }
        }
        if (sequences.size() == received.sequences().size()) {
            return received;
        }
        return sequences.isEmpty()
                ? Result.Received.NOTHING
                : new Result.Received(received.queue(), received.receipt(), sequences, attempts);
    }

    private @Nullable DeliveryRecord valid(QueueState queue, long created, long sequence, long receipt) {
        DeliveryRecord record =
                queue.created() == created ? queue.deliveries().records().get(sequence) : null;
        boolean valid = record != null
                && record.place() == Status.IN_FLIGHT
                && record.receipt() == receipt
                && !execution.agenda().isOver(record.end(), now);
        return valid ? record : null;
    }

    // ---- taking back

    @Override
    public Result execute(DeliveryAction.Ack action) {
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return STALE;
        }
        execution.store(queue, gone(queue, id.sequence(), 1, 0));
        return DONE;
    }

    @Override
    public Result execute(DeliveryAction.Nack action) {
        if (action.delayNanos() < 0 || action.delayNanos() > DeliveryAction.MAX_DELAY_NANOS) {
            return Execution.bad("a delay of " + action.delayNanos() + " ns");
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return STALE;
        }
        giveBack(queue, id.sequence(), lease(queue, id), action.counted(), action.delayNanos(), action.reason());
        return DONE;
    }

    @Override
    public Result execute(DeliveryAction.Extend action) {
        if (action.leaseNanos() < 1 || action.leaseNanos() > DeliveryAction.MAX_LEASE_NANOS) {
            return Execution.bad("a lease of " + action.leaseNanos() + " ns");
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return STALE;
        }
        DeliveryRecord longer = lease(queue, id).extended(Deadlines.roundUp(now + action.leaseNanos()));
        execution.store(queue, queue.with(queue.deliveries().with(id.sequence(), longer)));
        return DONE;
    }

    @Override
    public Result execute(DeliveryAction.Reject action) {
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return STALE;
        }
        if (queue.deadLetters() == null) {
            giveBack(queue, id.sequence(), lease(queue, id), true, 0, "");
        } else {
            bury(queue, id.sequence(), lease(queue, id), action.reason());
        }
        return DONE;
    }

    /** Returns the delivery's queue, or null if the lease is no longer valid [Q4]. */
    private @Nullable QueueState leasedFrom(DeliveryRef id) {
        QueueState queue = execution.queue(id.queue());
        return queue == null || valid(queue, id.created(), id.sequence(), id.receipt()) == null ? null : queue;
    }

    private static DeliveryRecord lease(QueueState queue, DeliveryRef id) {
        return Objects.requireNonNull(queue.deliveries().records().get(id.sequence()));
    }

    private Move giveBack(
            QueueState queue, long sequence, DeliveryRecord record, boolean counted, long delay, String reason) {
        int attempts = counted ? record.attempts() : record.attempts() - 1;
        if (counted && queue.deadLettersAfter(attempts) != null) {
            bury(queue, sequence, record, reason);
            return Move.DEAD;
        }
        return comeBack(queue, sequence, record, attempts, delay, reason);
    }

    private Move comeBack(
            QueueState queue, long sequence, DeliveryRecord record, int attempts, long delay, String reason) {
        if (isExpired(queue, sequence, record)) {
            if (keepsExpiredRetries && (attempts > 0 || delay > 0 || record.place() == Status.RETURNED)) {
                bury(
                        queue,
                        sequence,
                        record.ready(attempts),
                        reason.isEmpty() ? RETRY_EXPIRED : RETRY_EXPIRED + ": " + reason);
                return Move.DEAD;
            }
            execution.store(queue, gone(queue, sequence, 0, 1));
            return Move.EXPIRED;
        }
        execution.store(
                queue,
                delay > 0
                        ? queue.with(queue.deliveries()
                                .with(sequence, record.returned(attempts, Deadlines.roundUp(now + delay))))
                        : queue.ready(sequence, record.ready(attempts)));
        return Move.READY;
    }

    private boolean isExpired(QueueState queue, long sequence, DeliveryRecord record) {
        return !record.lasting() && execution.agenda().isOver(queue.expiry(sequence), now);
    }

    /** Without an element that is not ready. */
    private QueueState gone(QueueState queue, long sequence, int acked, int expired) {
        execution.release(queue, sequence, sequence);
        return queue.with(queue.deliveries()
                .with(sequence, null)
                .withoutSizes(sequence, 1)
                .counted(acked, expired));
    }

    // ---- dead letters

    /** An element that is not ready becomes a dead letter: its record moves, its body stays where it is [Q13]. */
    private void bury(QueueState queue, long sequence, DeliveryRecord record, String reason) {
        QueueState letters = execution.deadLetters(queue);
        int size = queue.deliveries().sizes().get(sequence);
        DeliveryRecord letter = record.dead(DeliveryAction.shortened(reason), now, size);
        execution.store(
                queue, queue.with(queue.deliveries().with(sequence, null).withoutSizes(sequence, 1)));
        execution.store(letters, letters.ready(sequence, letter));
    }

    /** Elements that come as dead letters have sequences of their queue too, so that they can go back into it. */
    private Result bury(QueueState queue, DeliveryAction.AddDeadLetters action) {
        if (action.bodies().isEmpty() || queue.deadLetters() == null) {
            return action.bodies().isEmpty() ? Execution.bad("no dead letter") : hasLettersOfAnother(queue);
        }
        int count = action.bodies().size();
        long first = queue.tail();
        QueueState letters = execution.deadLetters(queue);
        for (int i = 0; i < count; i++) {
            int size = action.bodies().get(i).length;
            DeliveryRecord none = DeliveryRecord.redriven();
            letters = letters.ready(first + i, none.dead(DeliveryAction.shortened(action.reason()), now, size));
        }
        execution.put(new BodyChange.PutAll(queue.created(), first, PackedBodies.of(action.bodies())));
        execution.store(execution.deadLetters(queue), letters);
        execution.store(queue, queue.passed(count));
        return DONE;
    }

    @Override
    public Result execute(DeliveryAction.AddDeadLetters action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : bury(queue, action);
    }

    @Override
    public Result execute(DeliveryAction.Redrive action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : redrive(queue, action.max());
    }

    @Override
    public Result execute(DeliveryAction.RedrivePage action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null
                ? Execution.unknownQueue(action.queue())
                : redrive(queue, action.max(), action.from(), action.cutoff());
    }

    private static Result hasLettersOfAnother(QueueState queue) {
        return Execution.refused(
                Reason.NOT_ALLOWED,
                "queue " + queue.settings().name() + " has the dead letters of queue " + queue.origin()
                        + ": name that one");
    }

    private Result redrive(QueueState queue, int max) {
        Result result = redrive(queue, max, 0, Long.MAX_VALUE);
        return result instanceof Result.Redriven page ? new Result.Count(page.count()) : result;
    }

    private Result redrive(QueueState queue, int max, long from, long cutoff) {
        if (max < 1 || queue.deadLetters() == null) {
            return max < 1 ? Execution.bad("a redrive of " + max + " elements") : hasLettersOfAnother(queue);
        }
        QueueState letters = execution.deadLetters(queue);
        QueueState after = queue;
        QueueState rest = letters;
        int count = 0;
        long next = rest.readyFrom(from);
        for (int seen = 0; next != Result.Redriven.END && count < max && seen < MAX_RECEIVE; seen++) {
            DeliveryRecord record = rest.deliveries().records().get(next);
            DeliveryRecord.DeadLetter letter = record == null ? null : record.letter();
            if (letter == null || letter.time() <= cutoff) {
                int size = letter == null ? 0 : letter.size();
                if (!after.hasRoom(1, size)) {
                    next = Result.Redriven.END;
                    break;
                }
                rest = rest.withoutReady(next, 1);
                after = after.ready(next, DeliveryRecord.redriven()).withSize(next, size);
                count++;
            }
            next = rest.readyFrom(next + 1);
        }
        execution.store(letters, rest);
        execution.store(queue, after);
        return new Result.Redriven(count, next, Math.min(cutoff, now));
    }

    // ---- what ends by itself

    /** Moves what is due first in a queue, and says how much that was; not more than asked for. */
    int moveDue(QueueState queue, int most) {
        Node<DeliveryRecord> due = queue.deliveries().firstDue(now);
        return due == null ? expire(queue, most) : end(queue, due.key, due.value);
    }

    private int end(QueueState queue, long sequence, DeliveryRecord record) {
        Move move = record.place() == Status.IN_FLIGHT
                ? giveBack(queue, sequence, record, true, 0, LEASE_ENDED)
                : comeBack(queue, sequence, record, record.attempts(), 0, "");
        execution.moved(queue.created(), sequence, move.code);
        return 1;
    }

    /** Ready elements with one stamp go together, unless one of them lasts. */
    private int expire(QueueState queue, int most) {
        long first = queue.readyFrom(queue.deliveries().expiredBelow());
        Node<DeliveryRecord> known = queue.deliveries().records().ceiling(first);
        if (known != null && known.key == first && known.value.lasting()) {
            execution.store(queue, queue.with(queue.deliveries().expiredBelow(first + 1)));
            return 1;
        }
        if (keepsExpiredRetries && known != null && known.key == first && known.value.attempts() > 0) {
            QueueState waiting = queue.taken(first, known.value.returned(known.value.attempts(), now));
            execution.store(queue, waiting);
            return end(waiting, first, known.value);
        }
        long end = Math.min(queue.runEnd(first), queue.deliveries().stamps().nextStamp(first));
        end = Math.min(end, first + most);
        Node<DeliveryRecord> next = queue.deliveries().records().ceiling(first + 1);
        end = next == null ? end : Math.min(end, next.key);
        QueueState after = queue.withoutReady(first, end - first);
        execution.release(queue, first, end - 1);
        execution.store(
                queue, after.with(after.deliveries().counted(0, end - first).expiredBelow(end)));
        execution.moved(queue.created(), first, Move.EXPIRED.code);
        execution.moved(queue.created(), end, Move.EXPIRED.code);
        return (int) (end - first);
    }
}
