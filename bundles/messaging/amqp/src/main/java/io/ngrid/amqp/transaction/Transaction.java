package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.NGridNode;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * A local transaction, which collects its work in memory and commits it as one atomic step. Use it only on the
 * connection's loop.
 *
 * <p>The server can roll a transaction back at any time. It then discards further sends, and reports the reason when the
 * client commits.
 */
public final class Transaction {
    /** How long a commit waits for a full queue, unless {@code transaction.timeout} is shorter. */
    private static final Duration MAX_COMMIT_WAIT = Duration.ofSeconds(30);

    /** A shortage of memory that lasts this long is not a burst of sends that the cluster is about to commit. */
    private static final Duration SHORTAGE_TIMEOUT = Duration.ofSeconds(1);

    private final Client client;
    private final Grid grid;
    private final @Nullable Mark mark;
    private final RoomWait room;
    private final UncommittedMessages uncommitted;
    private final List<HeldMessage> messages = new ArrayList<>();
    private final List<Work> work = new ArrayList<>();
    private final CompletableFuture<@Nullable Refusal> outcome = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> failed = new CompletableFuture<>();
    private CompletableFuture<?> undone = CompletableFuture.completedFuture(null);
    private long bytes;
    private @Nullable Future<?> timeout;
    private boolean watchingMemory;
    private boolean committing;
    private boolean hasReturnedMessages;
    private Work.Cause cause = Work.Cause.FAILURE;

    /** Why it must not commit. A step that has waited for a node reads it on another thread. */
    private volatile @Nullable Refusal failure;

    /** @param mark recorded with its commit, if its client may ask for the outcome */
    Transaction(Client client, Grid grid, @Nullable Mark mark) {
        this.mark = mark;
        this.client = client;
        this.grid = grid;
        this.room = new RoomWait(client.loop(), grid);
        this.uncommitted = new UncommittedMessages(client, grid, room::end);
    }

    /**
     * Adds work. A transaction that has failed keeps its received messages until its client ends it, because otherwise they would be
     * delivered to it again and again.
     *
     * @param message the message that the work sends, if any
     */
    public void add(Work next, @Nullable HeldMessage message) {
        if (failure != null) {
            if (message == null) {
                work.add(next);
            } else {
                var _ = next.rolledBack(Work.Cause.OBSTACLE);
            }
            return;
        }
        work.add(next);
        if (message != null) {
            bytes += message.size();
            messages.add(message);
            uncommitted.add(message);
            uncommitted.relieveConnection();
            watchMemory();
        }

        if (work.size() > NGridNode.MAX_PARTS) {
            fail("It has more than " + NGridNode.MAX_PARTS + " sent and received messages. Commit more often.");
        } else if (bytes > Step.MAX_BYTES) {
            fail("Its messages have more than 8 MiB. Commit more often.");
        } else if (timeout == null && message != null) { // only sent messages occupy memory
            Duration limit = client.config().get(AmqpSettings.TRANSACTION_TIMEOUT);
            timeout = client.loop()
                    .schedule(
                            limit,
                            () -> fail("It has held a sent message for longer than transaction.timeout, which is "
                                    + limit.toMillis() + " ms."));
        }
    }

    /** Open transactions free their memory only when they end, so they must never wait for each other's. */
    private void watchMemory() {
        if (watchingMemory || !uncommitted.causesShortage()) {
            return;
        }
        watchingMemory = true;
        var _ = client.loop().schedule(SHORTAGE_TIMEOUT, () -> {
            watchingMemory = false;
            if (committing) {
                return;
            }
            if (uncommitted.causesShortage() && !uncommitted.trySpill()) {
                failIfOpen(
                        "The server has neither memory nor a temporary file for it. Commit more often, raise buffer.max, or check the server's java.io.tmpdir.");
            }
            watchMemory();
        });
    }

    /**
     * Rolls the transaction back, unless a commit that is in flight succeeds.
     *
     * @param reason a sentence for the client
     */
    public void fail(String reason) {
        fail(reason, Work.Cause.FAILURE);
    }

    private void fail(String reason, Work.Cause why) {
        if (failure == null) {
            cause = why;
            failure = new Refusal(rollbackCondition(), "The transaction was rolled back. " + reason);
            failed.complete(null);
            room.end();
            if (!committing) {
                hasReturnedMessages = work.size() > messages.size();
                undone = undo();
            }
        }
    }

    /**
     * Qpid JMS tells its application that a commit is in doubt if it fails with the standard condition, and that it was
     * rolled back if it fails with any other.
     */
    private Symbol rollbackCondition() {
        return client.dialect().isJms() ? AmqpError.PRECONDITION_FAILED : TransactionErrors.TRANSACTION_ROLLBACK;
    }

    /** Rolls the transaction back for a reason that its messages have not caused, unless the client has asked for the commit. */
    public void failIfOpen(String reason) {
        if (!committing) {
            fail(reason, client.isOpen() ? Work.Cause.OBSTACLE : Work.Cause.LOSS);
        }
    }

    boolean hasWork() {
        return !work.isEmpty();
    }

    /** Rolls back, and returns a future that completes when the received messages have been dealt with. */
    CompletableFuture<?> rollBack(Work.Cause why) {
        fail("Its client has ended it.", why);
        if (!committing && !outcome.isDone()) {
            finishFailed(why == Work.Cause.LOSS ? why : laterCause());
        }
        return outcome;
    }

    /** Commits, and returns a future of null, or of the reason for the rollback. It completes on the loop. */
    CompletableFuture<@Nullable Refusal> commit() {
        if (failure != null) {
            finishFailed(laterCause());
            return outcome;
        }
        committing = true;
        cancelTimeout();
        Duration wait =
                Collections.min(List.of(MAX_COMMIT_WAIT, client.config().get(AmqpSettings.TRANSACTION_TIMEOUT)));
        long deadline = System.nanoTime() + wait.toNanos();
        CompletableFuture<?> prepared = all(Work::prepared);
        if (!prepared.isDone()) {
            timeout = client.loop()
                    .schedule(
                            wait,
                            () -> fail(
                                    "Its commit has waited in vain for its destinations, or for earlier messages of its session.",
                                    Work.Cause.OBSTACLE));
        }
        var _ = CompletableFuture.anyOf(prepared, failed)
                .whenCompleteAsync(
                        (_, error) -> {
                            cancelTimeout();
                            if (failure != null) {
                                abort(failure);
                            } else if (error == null) {
                                attempt(null, deadline);
                            } else {
                                abort(Refusal.of(error));
                            }
                        },
                        client.loop());
        return outcome;
    }

    /** Returns a future that completes when a commit or rollback has ended. */
    public CompletableFuture<?> ended() {
        return outcome;
    }

    private void attempt(GatewayNode.@Nullable Turn turn, long deadline) {
        List<Work> all = List.copyOf(work);
        boolean small = Step.isSmall(all.size(), bytes);
        var _ = Step.run(
                        grid,
                        turn,
                        node -> small && all.stream().allMatch(next -> next.isQuick(node)),
                        (node, codecs) -> new Step.Content(
                                parts(node, codecs, all), mark == null ? List.of() : List.of(mark), false))
                .thenAcceptAsync(result -> attempted(result, deadline), client.loop());
    }

    private List<AtomicPart> parts(GatewayNode node, Map<String, String> codecs, List<Work> all) {
        Refusal reason = failure;
        if (reason != null) {
            throw reason;
        }
        List<AtomicPart> parts = new ArrayList<>(all.size());
        for (Work next : all) {
            AtomicPart part = next.part(node, codecs);
            if (part != null) {
                parts.add(part);
            }
        }
        return parts;
    }

    private void await(Step.Blocked blocked, long deadline) {
        uncommitted.waitFor(blocked.destination());
        long left = deadline - System.nanoTime();
        if (left <= 0 || failure != null) {
            abort("Its commit has waited in vain: " + blocked.reason(), Work.Cause.OBSTACLE);
        } else if (uncommitted.isExceeded(false)) {
            abort(UncommittedMessages.refusal(blocked.reason()), Work.Cause.OBSTACLE);
        } else {
            room.start(blocked, Duration.ofNanos(left), turn -> attempt(turn, deadline));
        }
    }

    private void attempted(Step.Outcome result, long deadline) {
        switch (result) {
            case Step.Committed _ -> finish(ClientGateway.Counter.COMMITS, release(Work::committed), null);
            case Step.Blocked blocked -> await(blocked, deadline);
            case Step.Refused(Refusal reason) -> retryOrAbort(reason, deadline);
            case Step.Repeated _ -> abort("Its client has been told that it did not commit.", Work.Cause.OBSTACLE);
            case Step.Unknown(Refusal reason) -> {
                client.abort(reason);
                cause = Work.Cause.OBSTACLE;
                // If the step was committed, its deliveries are stale, and returning them has no effect.
                var _ = undo().whenCompleteAsync((_, _) -> outcome.complete(reason), client.loop());
            }
        }
    }

    private void retryOrAbort(Refusal refusal, long deadline) {
        if (failure != null) {
            abort(refusal);
            return;
        }
        List<Work> all = List.copyOf(work);
        var _ = grid.idempotent(node -> {
                    node.catchUp();
                    boolean changed = false;
                    for (Work next : all) {
                        changed |= next.omitIfObsolete(node);
                    }
                    return changed;
                })
                .whenCompleteAsync(
                        (changed, error) -> {
                            if (error == null && changed) {
                                attempt(null, deadline);
                            } else {
                                abort(refusal);
                            }
                        },
                        client.loop());
    }

    private void abort(Refusal refusal) {
        boolean stale = refusal.getCause() instanceof StaleDeliveryException;
        abort(String.valueOf(refusal.getMessage()), stale ? Work.Cause.OBSTACLE : Work.Cause.FAILURE);
    }

    private void abort(String reason, Work.Cause why) {
        fail(reason, why);
        finish(ClientGateway.Counter.ROLLBACKS, undo(), failure);
    }

    /**
     * The cause for the messages that were settled after the failure. They may be those that the failure has already returned. If it has
     * returned none, they count, because a client may settle a message only after the send that it has caused.
     */
    private Work.Cause laterCause() {
        return hasReturnedMessages ? Work.Cause.OBSTACLE : cause;
    }

    private void finishFailed(Work.Cause later) {
        CompletableFuture<?> returned = release(each -> each.rolledBack(later));
        finish(ClientGateway.Counter.ROLLBACKS, CompletableFuture.allOf(undone, returned), failure);
    }

    private CompletableFuture<?> undo() {
        return release(each -> each.rolledBack(cause));
    }

    private void finish(ClientGateway.Counter counter, CompletableFuture<?> effects, @Nullable Refusal result) {
        committing = true; // so that it is finished only once
        client.count(counter, 1);
        var _ = effects.whenCompleteAsync((_, error) -> outcome.complete(result), client.loop());
    }

    private CompletableFuture<?> release(Function<Work, CompletableFuture<?>> end) {
        cancelTimeout();
        CompletableFuture<?> effects = all(end);
        work.clear();
        uncommitted.waitFor(null);
        messages.forEach(uncommitted::remove);
        messages.clear();
        bytes = 0;
        return effects;
    }

    private CompletableFuture<?> all(Function<Work, CompletableFuture<?>> call) {
        return CompletableFuture.allOf(work.stream().map(call).distinct().toArray(CompletableFuture<?>[]::new));
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
