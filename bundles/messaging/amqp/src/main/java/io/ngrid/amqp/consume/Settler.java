package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Settlement;
import io.ngrid.spi.gateway.Settlement.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the leases of one consumer in the cluster. One batch is in flight at a time, so decisions take effect in order.
 * Use it only on the connection's loop, where its futures also complete.
 *
 * <p>{@link State} has these transitions:
 *
 * <pre>
 * from               to          when
 * IDLE               SETTLING    a decision arrives
 * SETTLING           DEFERRABLE  a call starts that has no urgent decision
 * DEFERRABLE         SETTLING    that call ends, or the settler flushes it
 * SETTLING           AWAITED     a caller of all() has to wait; a deferrable call is flushed first
 * SETTLING, AWAITED  IDLE        a batch ends, and no decision is waiting
 * </pre>
 */
final class Settler {
    private static final Duration RETRY = Duration.ofMillis(250);
    private static final Logger LOG = LoggerFactory.getLogger(Settler.class);

    /** The result of a decision in the cluster. */
    enum Result {
        APPLIED,
        /** The decision had no effect, because the lease was no longer valid. */
        STALE,
        /** The cluster has not confirmed the decision, but may have applied it. */
        UNKNOWN
    }

    private enum State {
        /** Every decision has its result. */
        IDLE,
        /** A batch is about to start, is in flight, or waits for a retry. */
        SETTLING,
        /** The node may delay the call in flight until its next write, so that both share an fsync. */
        DEFERRABLE,
        /** A caller waits for {@link Settler#all}, so no call is deferrable until the settler is idle. */
        AWAITED
    }

    private static final class Decision {
        final Lease lease;
        final Settlement settlement;
        final CompletableFuture<Result> future = new CompletableFuture<>();
        final boolean urgent;

        @Nullable
        Result result;

        /** Whether a failed attempt may have been applied, and so may be the reason why the lease has ended. */
        boolean uncertain;

        Decision(Lease lease, Settlement settlement, boolean urgent) {
            this.urgent = urgent;
            this.lease = lease;
            this.settlement = settlement;
        }

        /** Records the result of one attempt. A failed attempt leaves the decision open. */
        void ended(Settlement.Result call) {
            if (call.failure() != null) {
                uncertain |= !(call.failure() instanceof NotExecutedException);
            } else if (call.applied() || settlement.kind().returns()) { // the end of its lease returns an element too
                result = Result.APPLIED;
            } else {
                result = uncertain ? Result.UNKNOWN : Result.STALE;
            }
        }
    }

    private final Client client;
    private final NodeAccess grid;
    private final Feed feed;
    private final Leases leases;
    private final RefusedElements refused;
    private final ArrayDeque<Decision> waiting = new ArrayDeque<>();
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> latestReturn = latest;
    private State state = State.IDLE;

    Settler(Client client, NodeAccess grid, Feed feed, Leases leases, RefusedElements refused) {
        this.client = client;
        this.grid = grid;
        this.feed = feed;
        this.leases = leases;
        this.refused = refused;
    }

    CompletableFuture<Result> ack(Lease lease) {
        return lease.stale ? discardStale(lease) : add(lease, Kind.ACK, Duration.ZERO, "");
    }

    /** Like {@link #ack}, for a client that does not wait for the result. The acknowledgement can then share the fsync of the next write. */
    void ackWithNext(Lease lease) {
        CompletableFuture<?> earlier = latest;
        var _ = lease.stale
                ? discardStale(lease)
                : add(lease, new Settlement(lease.delivery, Kind.ACK, Duration.ZERO, ""), false);
        // A temporary queue ends with its connection, so all() need not wait for this acknowledgement.
        // It can then share the write that deletes the queue.
        if (!lease.stale
                && lease.group == null
                && Names.isTemporary(feed.name())
                && feed.topic().isEmpty()) {
            latest = earlier;
        }
    }

    /** Makes an element a dead letter. An element of a dead-letter queue stays there, and this link does not get it again. */
    CompletableFuture<Result> reject(Lease lease, String reason) {
        if (lease.stale) {
            return discardStale(lease);
        }
        if (feed.holdsDeadLetters()) {
            refused.add(lease.delivery.sequence());
        }
        return add(lease, Kind.REJECT, Duration.ZERO, reason);
    }

    /** Returns an element to its queue, and counts its attempt. */
    CompletableFuture<Result> fail(Lease lease, Duration delay, String reason) {
        return giveBack(lease, Kind.FAIL, delay, reason);
    }

    /** Returns an element that the application may have seen, without counting its attempt. */
    CompletableFuture<Result> interrupt(Lease lease, Duration delay, String reason) {
        return giveBack(lease, Kind.INTERRUPT, delay, reason);
    }

    /** Returns an element whose client has disappeared, without counting its attempt. */
    CompletableFuture<Result> lose(Lease lease, String reason) {
        return giveBack(lease, Kind.LOSE, Duration.ZERO, reason);
    }

    CompletableFuture<Result> expire(Lease lease) {
        return lease.stale
                ? discardStale(lease)
                : add(lease, Kind.EXPIRE, Duration.ZERO, "it had expired when it was delivered");
    }

    CompletableFuture<Result> release(Lease lease) {
        return giveBack(lease, Kind.RELEASE, Duration.ZERO, "");
    }

    /** Returns a future that completes when all decisions so far have been applied, except acknowledgements in a temporary queue. */
    CompletableFuture<?> all() {
        if (!latest.isDone()) {
            flush();
            state = State.AWAITED;
        }
        return latest;
    }

    private void flush() {
        if (state != State.DEFERRABLE) {
            return;
        }
        state = State.SETTLING;
        GatewayNode node = grid.node();
        if (node != null) {
            node.flush();
        }
    }

    /** Like {@link #all}, for the decisions that return elements. */
    CompletableFuture<?> returns() {
        return latestReturn;
    }

    private CompletableFuture<Result> discardStale(Lease lease) {
        return release(lease).thenApply(result -> Result.STALE);
    }

    private CompletableFuture<Result> giveBack(Lease lease, Kind kind, Duration delay, String reason) {
        leases.returning(lease);
        CompletableFuture<Result> result = add(lease, kind, delay, reason);
        latestReturn = result;
        return result;
    }

    private CompletableFuture<Result> add(Lease lease, Kind kind, Duration delay, String reason) {
        return add(
                lease,
                new Settlement(
                        lease.delivery, kind, delay, reason.isEmpty() ? "" : reason + " [" + leases.holder() + "]"),
                true);
    }

    private CompletableFuture<Result> add(Lease lease, Settlement settlement, boolean urgent) {
        leases.settle(lease);
        Decision decision = new Decision(lease, settlement, urgent);
        if (urgent || waiting.size() == Grid.MAX_QUICK) {
            flush();
        }
        waiting.add(decision);
        latest = decision.future;
        if (state == State.IDLE) {
            state = State.SETTLING;
            // The batch starts later, so that it includes all dispositions that have arrived together.
            client.loop().execute(this::next);
        }
        return decision.future;
    }

    private void next() {
        List<Decision> batch = new ArrayList<>();
        while (!waiting.isEmpty() && batch.size() < NGridNode.MAX_PARTS) {
            batch.add(waiting.removeFirst());
        }
        if (batch.isEmpty()) {
            state = State.IDLE;
        } else {
            attempt(batch, oneLeaseFromNow());
        }
    }

    private long oneLeaseFromNow() {
        return client.loop().nanoTime()
                + client.config().get(AmqpSettings.LEASE).toNanos();
    }

    private void attempt(List<Decision> batch, long deadline) {
        List<Decision> open =
                batch.stream().filter(decision -> decision.result == null).toList();
        List<Settlement> settlements =
                open.stream().map(decision -> decision.settlement).toList();
        boolean mayWait = state != State.AWAITED && open.stream().noneMatch(decision -> decision.urgent);
        if (mayWait) {
            state = State.DEFERRABLE;
        }
        var _ = grid.call(open.size(), node -> node.settle(feed.name(), settlements, mayWait))
                .whenCompleteAsync(
                        (results, failure) ->
                                attempted(batch, deadline, failure == null ? record(open, results) : failure),
                        client.loop());
    }

    /** Records the result of each decision, and returns the first failure, if any. */
    private static @Nullable Throwable record(List<Decision> decisions, List<Settlement.Result> results) {
        Throwable failure = null;
        for (int i = 0; i < decisions.size(); i++) {
            decisions.get(i).ended(results.get(i));
            failure = failure != null ? failure : results.get(i).failure();
        }
        return failure;
    }

    private void attempted(List<Decision> batch, long deadline, @Nullable Throwable failure) {
        if (state == State.DEFERRABLE) {
            state = State.SETTLING;
        }
        // A client relies on its acknowledgements for as long as its connection lives.
        long limit = client.isOpen() ? oneLeaseFromNow() : deadline;
        if (failure != null
                && isTemporary(Grid.cause(failure))
                && limit - client.loop().nanoTime() > 0) {
            var _ = client.loop().schedule(RETRY, () -> attempt(batch, limit));
            return;
        }
        if (failure != null) {
            LOG.warn(
                    "connection={} queue={} reason=\"{}\": messages could not be settled; they return when their leases end",
                    client.id(),
                    feed.name(),
                    Printable.message(String.valueOf(Grid.cause(failure).getMessage())));
        }
        batch.forEach(decision -> leases.remove(decision.lease));
        batch.forEach(
                decision -> decision.future.complete(Objects.requireNonNullElse(decision.result, Result.UNKNOWN)));
        next();
    }

    /** A closed node is replaced by the next one, unless the server is stopping. */
    private boolean isTemporary(Throwable failure) {
        return failure instanceof NodeClosedException
                ? !client.isServerClosing()
                : failure instanceof OutcomeUnknownException || failure instanceof NotExecutedException;
    }
}
