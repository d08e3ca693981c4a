package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.transaction.RoomWait;
import io.ngrid.amqp.transaction.Step;
import io.ngrid.amqp.transaction.UncommittedMessages;
import io.ngrid.api.AtomicPart;
import io.ngrid.spi.callback.LogLimiter;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.GatewayNode.Turn;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.StepResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the messages of one session for one address, in the order of their arrival and whatever their links. Use it
 * only on the connection's loop.
 *
 * <p>One atomic step is in flight at a time, and the next takes what has arrived meanwhile. A later message therefore
 * cannot overtake one that has found its queue full. A step that fails is halved until the message at fault is alone.
 */
final class SendPipeline {
    private static final int MAX_BATCH = 1_000;
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** A blocked step is repeated after this time without a wake, because a filter or limit may have changed. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(SendPipeline.class);
    private static final LogLimiter REJECTIONS = new LogLimiter(1);

    private final Client client;
    private final Grid grid;
    private final Runnable onEmpty;
    private final ArrayDeque<Send> sends = new ArrayDeque<>();
    private final RoomWait room;
    private final UncommittedMessages uncommitted;
    private int batchLimit = MAX_BATCH;

    /** The number of leading messages that are in a step. */
    private int inFlight;

    private boolean running;

    /** Whether an anonymous link has stopped counting the messages against its credit since the last commit. */
    private boolean stalled;

    /** The reason why the pipeline waits. It stays set while the pipeline commits only in turns that the leader grants. */
    private Step.@Nullable Blocked blocked;

    SendPipeline(Client client, Grid grid, Runnable onEmpty) {
        this.client = client;
        this.grid = grid;
        this.onEmpty = onEmpty;
        this.room = new RoomWait(client.loop(), grid);
        this.uncommitted = new UncommittedMessages(client, grid, this::rejectExcess);
    }

    /** Adds a message. The pipeline must not have reported that it is empty. */
    void add(Send send) {
        sends.add(send);
        uncommitted.add(send.message);
        if (!running) {
            running = true;
            client.loop().execute(() -> next(null)); // after the other messages of the same read
        }
        rejectExcess();
    }

    /** Rejects the newest messages while the waiting messages exceed their limit. */
    private void rejectExcess() {
        while (blocked != null && sends.size() > inFlight) {
            Send newest = sends.getLast();
            if (!newest.isRejectable() || !uncommitted.isExceeded(stalled && newest.producer.isAnonymous())) {
                return;
            }
            Refusal refusal = new Refusal(
                    AmqpError.RESOURCE_LIMIT_EXCEEDED,
                    "The message was not stored. " + UncommittedMessages.refusal(blocked.reason()));
            REJECTIONS.warn(
                    LOG, "connection=" + client.id() + " event=amqp_send_rejected: " + refusal.getMessage(), null);
            remove(sends.removeLast(), refusal);
        }
    }

    private void remove(Send send, @Nullable Refusal refusal) {
        uncommitted.remove(send.message);
        if (blocked != null) {
            send.producer.leftBlockedPipeline(refusal == null);
        }
        send.producer.finished(send, refusal);
        send.ended.complete(null);
    }

    /** Returns a future that completes when the messages so far have been stored, refused or given up. */
    CompletableFuture<?> flushed() {
        return CompletableFuture.allOf(sends.stream().map(send -> send.ended).toArray(CompletableFuture<?>[]::new));
    }

    /** Returns why the first message waits, or an empty string. */
    String blocked() {
        return blocked == null ? "" : blocked.reason();
    }

    /** Returns whether a message of an anonymous link may stop counting against its credit, because it waits. */
    boolean exempts(Send send) {
        stalled = blocked != null;
        return stalled && (send.isRejectable() || !uncommitted.isExceeded(true));
    }

    /** Notes that some messages were given up, so that they do not keep their memory until the queue has room. */
    void onDropped() {
        room.end();
    }

    private void next(@Nullable Turn turn) {
        while (!sends.isEmpty() && sends.getFirst().dropped) {
            remove(sends.removeFirst(), null);
        }
        if (sends.isEmpty()) {
            onEmpty.run();
        } else if (!sends.getFirst().target.isDone()) {
            var _ = sends.getFirst().target.whenCompleteAsync((target, failure) -> next(turn), client.loop());
        } else {
            List<Send> batch = batch(turn == null ? batchLimit : Math.min(batchLimit, turn.room()));
            inFlight = batch.size();
            var _ = Step.run(grid, turn, node -> isQuick(node, batch), (node, codecs) -> content(node, codecs, batch))
                    .thenCompose(outcome -> explained(outcome, batch))
                    .thenAcceptAsync(outcome -> attempted(outcome, batch), client.loop());
        }
    }

    private List<Send> batch(long limit) {
        List<Send> batch = new ArrayList<>();
        long size = 0;
        for (Send send : sends) {
            size += send.message.size();
            if (!batch.isEmpty() && (batch.size() == limit || size > MAX_BATCH_BYTES || !send.target.isDone())) {
                break;
            }
            batch.add(send);
        }
        return batch;
    }

    private static boolean isQuick(GatewayNode node, List<Send> batch) {
        return Step.isSmall(
                        batch.size(),
                        batch.stream().mapToLong(send -> send.message.size()).sum())
                && batch.stream().allMatch(send -> send.isQuick(node));
    }

    private static Step.Content content(GatewayNode node, Map<String, String> codecs, List<Send> batch) {
        List<AtomicPart> parts = new ArrayList<>(batch.size());
        List<Mark> marks = new ArrayList<>();
        for (Send send : batch) {
            AtomicPart part = send.part(node, codecs);
            if (part != null) {
                parts.add(part);
                if (send.mark != null) {
                    marks.add(send.mark);
                }
            }
        }
        return new Step.Content(parts, marks, batch.stream().anyMatch(send -> send.refusal != null));
    }

    /** Replaces the refusal of a single message with a more specific one, such as the deletion of its destination. */
    private static CompletableFuture<Step.Outcome> explained(Step.Outcome outcome, List<Send> batch) {
        if (outcome instanceof Step.Refused && batch.size() == 1) {
            return batch.getFirst()
                    .target
                    .thenCompose(Target::verify)
                    .handle((_, failure) -> failure != null && Grid.cause(failure) instanceof Refusal refusal
                            ? new Step.Refused(refusal)
                            : outcome);
        }
        return CompletableFuture.completedFuture(outcome);
    }

    private void attempted(Step.Outcome outcome, List<Send> batch) {
        inFlight = 0;
        switch (outcome) {
            case Step.Committed _ -> committed(batch);
            case Step.Blocked obstacle -> blocked(obstacle, batch);
            case Step.Repeated _, Step.Refused _
            when batch.size() > 1 -> {
                batchLimit = batch.size() / 2;
                next(null);
            }
            case Step.Repeated _ -> committed(batch);
            case Step.Refused(Refusal reason) -> {
                finish(batch, reason);
                next(null);
            }
            case Step.Unknown(Refusal reason) -> {
                client.abort(reason);
                sends.forEach(send -> send.dropped = true); // a later message must not follow a gap
                next(null);
            }
        }
    }

    private void committed(List<Send> batch) {
        batchLimit = Math.min(MAX_BATCH, 2 * batchLimit);
        room.committed();
        stalled = false;
        finish(batch, null);
        StepResult.Full full = blocked == null ? null : blocked.full();
        if (blocked != null
                && full != null
                && !sends.isEmpty()
                && !sends.getFirst().dropped
                && sends.getFirst().destination().equals(full.destination())) {
            room.start(blocked, MAX_WAIT, this::next); // a step without a turn would probably be written in vain
            return;
        }
        blocked = null;
        uncommitted.waitFor(null);
        // A client that waits for each answer has no further message here.
        Linger.Wait wait = sends.isEmpty() || sends.size() >= batchLimit || isLarge(sends.getFirst())
                ? null
                : sends.getFirst().producer.linger.afterCommit(batch.size(), sends.size());
        if (wait == null) {
            next(null);
        } else {
            nextAfter(wait);
        }
    }

    private void blocked(Step.Blocked obstacle, List<Send> batch) {
        blocked = obstacle;
        uncommitted.waitFor(obstacle.full() == null ? batch.getFirst().destination() : obstacle.destination());
        rejectExcess();
        int fitting = obstacle.full() == null ? 0 : obstacle.full().fitting();
        // Without a position, the first message may fit, or may not be for the subscription that is full.
        boolean unknown = batch.size() > 1
                && (obstacle.full() == null
                        || !obstacle.full().queue().equals(obstacle.full().destination()));
        batchLimit = unknown ? batch.size() / 2 : Math.max(1, fitting);
        if (fitting > 0 || unknown || sends.isEmpty() || sends.getFirst().dropped) {
            next(null);
        } else {
            room.start(obstacle, MAX_WAIT, this::next);
        }
    }

    /** Waiting for more large messages gains nothing: they fill a batch quickly, and their bytes cost more than their commit. */
    private static boolean isLarge(Send send) {
        return send.message.size() > MAX_BATCH_BYTES / Linger.ENOUGH;
    }

    private void nextAfter(Linger.Wait wait) {
        var _ = client.loop().schedule(Linger.CHECK_INTERVAL, () -> {
            if (wait.check(sends.size())) {
                nextAfter(wait);
            } else {
                next(null);
            }
        });
    }

    private void finish(List<Send> batch, @Nullable Refusal refusal) {
        for (Send send : batch) {
            remove(sends.removeFirst(), refusal == null ? send.refusal : refusal);
        }
    }
}
