package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.destination.Lag;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.ServerTime;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.NGridException;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages from a queue to a link, while the client has credit and reads its socket. One read is in flight at a time, so
 * messages keep the queue's order. Use it only on the connection's loop.
 *
 * <p>Idle consumers have precedence over {@linkplain PrefetchWindow#isBusy busy} ones. {@link Contention} has these transitions:
 *
 * <pre>
 * from       to         when
 * COMPETING  YIELDING   the consumer has become busy, and its read has ended
 * YIELDING   YIELDED    PrefetchWindow.BUSY has passed since the consumer saw a ready element
 * YIELDED    YIELDING   the busy consumer starts its one read, which does not wait
 * any        COMPETING  an idle or draining consumer starts a read
 * </pre>
 */
final class Dispatcher {
    private static final Duration RETRY = Duration.ofMillis(500);

    /** If the cluster does not respond, a drain is answered after this time, so that the client does not close the link. */
    private static final Duration MAX_DRAIN = Duration.ofSeconds(20);

    /** A consumer keeps its turn if it grants credit again within this time after a drain. */
    private static final Duration MAX_CREDIT_WAIT = Duration.ofMillis(500);

    /** The messages of a read beyond this size are released. A read is sized by earlier messages, which may have been smaller. */
    private static final long MAX_OUTBOX_BYTES = 8 << 20;

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    /** How the consumer shares its queue with other consumers. */
    private enum Contention {
        /** The consumer was idle or draining at its latest read, so that read has the same rank as those of other consumers. */
        COMPETING,
        /** The consumer is busy or new. While it is busy, it only watches the queue, so that idle consumers get the next element. */
        YIELDING,
        /** Idle consumers have had time to take the element that this consumer has seen, so it may read once. */
        YIELDED
    }

    private final Client client;
    private final Sender link;
    private final Feed feed;
    private final QueueReader reader;
    private final Leases leases;
    private final Settler settler;
    private final Outbox outbox;
    private final GroupPrefetch groupPrefetch;
    private final BooleanSupplier paused;
    private final PrefetchWindow window;
    private final IdleDrain idleDrain;

    /** Whether {@code text.as.data} applies. A JMS client needs no conversion, and would pass the converted form on. */
    private final boolean textAsData;

    /** Completes when the next read may start: the previous one has been processed, or the awaited settlements have ended. */
    private CompletableFuture<?> reading = DONE;

    /** Completing this future makes the read in flight stop waiting for a message. The read can still return messages. */
    private CompletableFuture<@Nullable Void> stop = new CompletableFuture<>();

    private @Nullable Future<?> drainTimeout;

    /** Set while the waiting read continues without credit. */
    private @Nullable Future<?> creditTimeout;

    /** Counts the flow frames. Only a read that began after the latest one can end a drain. */
    private long flows;

    private String problem = "";
    private Contention contention = Contention.YIELDING;
    private boolean wakePending;
    private boolean awaitingSocket;
    private boolean closed;

    Dispatcher(
            Client client,
            NodeAccess grid,
            Sender link,
            Feed feed,
            QueueReader reader,
            Leases leases,
            Settler settler,
            BooleanSupplier paused,
            boolean paced) {
        this.client = client;
        this.link = link;
        this.feed = feed;
        this.reader = reader;
        this.leases = leases;
        this.settler = settler;
        this.paused = paused;
        this.textAsData = !client.dialect().isJms()
                && Addresses.covers(
                        client.config().get(AmqpSettings.TEXT_AS_DATA), Addresses.toAddress(feed.address()));
        this.window = new PrefetchWindow(
                client.loop(link),
                client.dialect(),
                leases,
                new LocalQueue(grid, feed),
                ServerTime.of(link.getSession(), client.loop())::nanos,
                paced,
                this::wake);
        this.idleDrain = new IdleDrain(
                client.loop(), grid, feed, link, () -> client.loop(link).execute(this::wake));
        this.outbox = new Outbox(client, link, settler);
        this.groupPrefetch =
                new GroupPrefetch(client, () -> reader.awaitFollower(leases.lastOfAllGroups()), this::wake);
    }

    private record LocalQueue(NodeAccess grid, Feed feed) implements PrefetchWindow.Source {
        @Override
        public long readyCount() {
            GatewayNode node = grid.node();
            return node == null ? 0 : node.readyCount(feed.name());
        }

        @Override
        public long lastReceipt() {
            GatewayNode node = grid.node();
            return node == null ? 0 : node.lastReceipt(feed.name());
        }
    }

    /** Reacts to a change of the link's credit or the session's window. */
    void onFlow() {
        flows++;
        if (link.getCredit() > 0) {
            cancelCreditTimeout();
        }
        idleDrain.flowed(link.isDraining(), link.isDraining() && hasTurn());
        if (link.isDraining()) {
            groupPrefetch.drain();
        }
        wake();
    }

    /**
     * Whether an idle JMS consumer waits for its turn, and will grant credit again right after a drain. One without a prefetch has a
     * single credit, and does not.
     */
    private boolean hasTurn() {
        return window.isPaced()
                && link.getCredit() > 1
                && contention == Contention.COMPETING
                && !stop.isDone()
                && !reading.isDone()
                && leases.size() == 0
                && settler.all().isDone();
    }

    /** Reacts to the client's decision on a message. */
    void onDecision(boolean inTransaction) {
        groupPrefetch.decided(inTransaction);
        wake();
    }

    /** Reacts to the client's first disposition of a message; see {@link PrefetchWindow#reported}. */
    void onProgress(boolean stillHeld) {
        window.reported(stillHeld);
    }

    /** See {@link PrefetchWindow#reportsTaking}. */
    boolean reportsTaking() {
        return window.reportsTaking();
    }

    /** Schedules one call of {@link #advance}, which runs after all frames that have arrived together. */
    void wake() {
        if (!wakePending) {
            wakePending = true;
            client.loop(link).execute(() -> {
                wakePending = false;
                advance();
            });
        }
    }

    private void advance() {
        if (closed || !client.isOpen()) {
            return;
        }
        outbox.write();
        if (link.getCredit() <= 0 || !client.budget().hasRoom()) {
            outbox.releaseLeased();
        }
        awaitSocket();
        watchDrain();
        if (link.isDraining() && window.demand() == 0) {
            drained(); // the client already has the only message that it may get
        }
        if (link.isDraining() && !paused.getAsBoolean() && idleDrain.findsNothingWhileWaiting()) {
            drained();
            awaitCredit();
        }
        if (idleDrain.isWaiting() || creditTimeout != null) {
            return;
        }
        if (!leases.hasGroups()) {
            groupPrefetch.clear();
        }
        boolean wants = outbox.isEmpty() && outbox.isOpen() && credit() > 0 && !paused.getAsBoolean();
        boolean follows = wants && leases.hasGroups() && groupPrefetch.isDue();
        boolean busy = wants && !link.isDraining() && window.isBusy();
        if (!wants || follows || link.isDraining() || isWaitObsolete(busy)) {
            stop.complete(null);
        }
        if (wants && reading.isDone() && link.isDraining() && idleDrain.findsNothing()) {
            drained();
        } else if (wants && reading.isDone()) {
            // A drain must see the messages that acknowledgements have freed in their groups.
            CompletableFuture<?> earlier = link.isDraining() ? settler.all() : settler.returns();
            reading = earlier.isDone() ? startRead(follows, busy) : earlier;
            var _ = reading.whenComplete((_, failure) -> wake());
        }
    }

    /** A consumer that has become busy must stop competing, and one that has become idle must stop yielding. */
    private boolean isWaitObsolete(boolean busy) {
        return switch (contention) {
            case COMPETING -> busy;
            case YIELDING -> !busy;
            case YIELDED -> false;
        };
    }

    private CompletableFuture<?> startRead(boolean follows, boolean busy) {
        if (follows) {
            return follow();
        }
        return busy && contention != Contention.YIELDED ? yieldToIdle() : read(busy);
    }

    private void awaitSocket() {
        if (!client.isWritable() && !awaitingSocket) {
            awaitingSocket = true;
            client.onWritable(() -> {
                awaitingSocket = false;
                wake();
            });
        }
    }

    private void watchDrain() {
        boolean draining = link.isDraining() && link.getCredit() > 0;
        if (draining && drainTimeout == null) {
            drainTimeout = client.loop(link).schedule(MAX_DRAIN, () -> {
                drainTimeout = null;
                drained();
                wake();
            });
        } else if (!draining) {
            cancelDrainTimeout();
        }
    }

    private void awaitCredit() {
        cancelCreditTimeout();
        creditTimeout = client.loop(link).schedule(MAX_CREDIT_WAIT, () -> {
            creditTimeout = null;
            wake();
        });
    }

    private void cancelCreditTimeout() {
        if (creditTimeout != null) {
            creditTimeout.cancel(false);
            creditTimeout = null;
        }
    }

    private void cancelDrainTimeout() {
        if (drainTimeout != null) {
            drainTimeout.cancel(false);
            drainTimeout = null;
        }
    }

    private void drained() {
        if (!closed && client.isOpen() && outbox.isEmpty() && link.isDraining()) {
            link.drained();
            idleDrain.drained(leases.size() == 0);
            cancelDrainTimeout();
        }
    }

    /**
     * Returns the size of the next read, which is one message if memory is short. Waiting for memory could deadlock, because the
     * connection's own sends may occupy it until this queue has room.
     */
    private int wanted() {
        // The window of a limited queue shrinks with time, so it can have closed since the decision to read.
        return client.budget().hasRoom() ? Math.max(1, credit()) : 1;
    }

    /** Returns the link's credit, limited by the prefetch window and by the backlog of a non-durable subscription. */
    private int credit() {
        Lag lag = feed.lag();
        int backlogRoom = lag == null || link.isDraining() ? Integer.MAX_VALUE : lag.room(leases.untakenBytes());
        return Math.min(Math.min(link.getCredit(), backlogRoom), window.room(link.isDraining()));
    }

    /**
     * Waits for a ready element, and then gives other consumers time to take it. An idle consumer on any node takes an element
     * immediately, so an element that remains shows that no consumer is idle.
     */
    private CompletableFuture<?> yieldToIdle() {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        stop = ended;
        contention = Contention.YIELDING;
        return reader.awaitReady(ended)
                .handleAsync(
                        (seen, failure) -> {
                            if (failure != null || !seen) {
                                return failure == null ? DONE : failed(failure);
                            }
                            Future<?> pause = client.loop().schedule(PrefetchWindow.BUSY, () -> endYield(ended));
                            return ended.whenComplete((_, never) -> pause.cancel(false));
                        },
                        client.loop())
                .thenCompose(next -> next)
                .whenCompleteAsync(this::refuseOnFailure, client.loop());
    }

    private void endYield(CompletableFuture<@Nullable Void> wait) {
        if (wait.complete(null)) {
            contention = Contention.YIELDED;
        }
    }

    private CompletableFuture<?> read(boolean busy) {
        boolean draining = link.isDraining();
        long flow = flows;
        int max = wanted();
        stop = draining || busy ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        contention = busy ? Contention.YIELDING : Contention.COMPETING;
        return handle(reader.read(max, stop), batch -> {
            boolean current = draining && flow == flows && !paused.getAsBoolean();
            if (current && batch.exhausted()) {
                drained();
            }
            CompletableFuture<?> taken = take(batch, false, max);
            if (current) {
                endDrainWithMessage();
            }
            return taken;
        });
    }

    /** A JMS client drains only to learn whether there is a message at all, or to stop its link. */
    private void endDrainWithMessage() {
        if (window.isPaced() && !outbox.isEmpty()) {
            outbox.write();
            drained();
        }
    }

    private CompletableFuture<?> follow() {
        long groupReturns = leases.groupReturns();
        int max = wanted();
        groupPrefetch.clear();
        return handle(reader.follow(leases.lastOfGroups(), max), batch -> {
            CompletableFuture<?> taken = take(batch, groupReturns != leases.groupReturns(), max);
            if (link.isDraining()) {
                endDrainWithMessage();
            }
            return taken;
        });
    }

    private CompletableFuture<?> handle(
            CompletableFuture<ReadResult> read, Function<ReadResult, CompletableFuture<?>> then) {
        return read.handleAsync(
                        (batch, failure) -> failure == null ? then.apply(batch) : failed(failure), client.loop())
                .thenCompose(next -> next)
                .whenCompleteAsync(this::refuseOnFailure, client.loop());
    }

    private void refuseOnFailure(@Nullable Object ignored, @Nullable Throwable failure) {
        if (failure != null) {
            client.refuse(link, Refusal.of(failure));
        }
    }

    /** Ends the link if its queue is gone, and otherwise tries again after a pause. */
    private CompletableFuture<?> failed(Throwable failure) {
        Throwable cause = Grid.cause(failure);
        if (closed) {
            return DONE;
        } else if (!(cause instanceof NGridException)) {
            return CompletableFuture.failedFuture(cause);
        }
        problem = String.valueOf(cause.getMessage());
        CompletableFuture<@Nullable Void> pause = new CompletableFuture<>();
        var _ = client.loop().schedule(RETRY, () -> pause.complete(null));
        return feed.verify().exceptionallyCompose(Dispatcher::onlyRefusal).thenCompose(_ -> pause);
    }

    private static <T> CompletableFuture<T> onlyRefusal(Throwable failure) {
        return Grid.cause(failure) instanceof Refusal
                ? CompletableFuture.failedFuture(failure)
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Sends or settles each message of a read. The read is {@code outdated} if a message of a group has returned to the queue
     * meanwhile. All its messages are then released, because they could overtake the returned one.
     */
    private CompletableFuture<?> take(ReadResult batch, boolean outdated, int max) {
        problem = "";
        boolean keepsOnlyOne = false;
        if (!batch.items().isEmpty()) {
            idleDrain.interrupt();
            Delivery<byte[]> first = batch.items().getFirst().delivery();
            if (first instanceof WorkerDelivery own) {
                keepsOnlyOne = window.setQueueLimit(own.traits().limit());
            }
            keepsOnlyOne |= first != null && window.received(first.id().receipt());
        }
        CompletableFuture<?> taken = DONE;
        long bytes = 0;
        int credit = closed || outdated || paused.getAsBoolean() ? 0 : Math.min(max, link.getCredit());
        if (keepsOnlyOne) {
            credit = Math.min(1, credit);
        }
        credit = Math.min(credit, window.demand()); // the read may have been sized before the limit was known
        Set<String> returnedGroups = new HashSet<>();
        for (ReadResult.Item item : batch.items()) {
            if (item.delivery() == null) {
                send(item.message(), null);
                continue;
            }
            Lease lease = leases.add(item.delivery(), item.message().size());
            if (item.fate() == ReadResult.Fate.RELEASE
                    || returnedGroups.contains(lease.group)
                    || credit <= 0
                    || bytes >= MAX_OUTBOX_BYTES) {
                giveBack(item, lease, returnedGroups);
            } else if (item.fate() == ReadResult.Fate.DISCARD) {
                taken = settler.ack(lease);
            } else if (item.fate() == ReadResult.Fate.EXPIRE) {
                taken = settler.expire(lease);
            } else {
                credit--;
                lease.alone = leases.untaken() == 1;
                lease.onDemand = window.isOnDemand();
                lease.expiryMillis = item.message().expiryMillis();
                bytes += item.message().size();
                taken = deliver(item.message(), lease, taken);
            }
        }
        if (!closed && !batch.items().isEmpty()) {
            groupPrefetch.found(link.isDraining());
        }
        return taken;
    }

    private void giveBack(ReadResult.Item item, Lease lease, Set<String> returnedGroups) {
        var _ = settler.release(lease);
        if (lease.group != null) {
            returnedGroups.add(lease.group);
            if (item.fate() == ReadResult.Fate.RELEASE) {
                leases.unfollow(lease.group);
            }
        }
    }

    /** A client that wants settled messages gets each at most once, so they are acknowledged first. */
    private CompletableFuture<?> deliver(Message message, Lease lease, CompletableFuture<?> earlier) {
        if (link.getSenderSettleMode() != SenderSettleMode.SETTLED) {
            send(message, lease);
            return earlier;
        }
        return settler.ack(lease).thenAccept(result -> {
            if (result != Settler.Result.STALE) {
                send(message, null);
            }
        });
    }

    private void send(Message message, @Nullable Lease lease) {
        if (!closed) {
            outbox.add(textAsData ? message.withTextAsData(feed.codec()) : message, lease);
            wake();
        }
    }

    /** Returns why the link gets no messages although it has credit, or an empty string. */
    String blocked() {
        return outbox.isEmpty() || link.getCredit() <= 0 ? problem : "the client does not read";
    }

    /** Stops dispatching. The result completes when the read in flight has ended, after which no lease is added. */
    CompletableFuture<?> close() {
        closed = true;
        stop.complete(null);
        groupPrefetch.cancel();
        window.cancel();
        cancelDrainTimeout();
        cancelCreditTimeout();
        outbox.close();
        return reading.handle((_, failure) -> true);
    }
}
