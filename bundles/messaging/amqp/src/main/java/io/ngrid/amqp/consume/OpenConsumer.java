package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.transaction.Transaction;
import io.ngrid.amqp.transaction.Transactions;
import io.ngrid.amqp.transaction.Work;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.jspecify.annotations.Nullable;

/** An open consumer or browser. It passes the link's events to the dispatcher and the outcome handler. Use it only on the connection's loop. */
final class OpenConsumer {
    /** Tells NGrid's factory that {@link PrefetchWindow} limits the link in bytes, so that it can grant more credit. */
    private static final Symbol LIMITS_PREFETCH = Symbol.valueOf("ngrid-limits-prefetch");

    private final Client client;
    private final Transactions transactions;
    private final Sender link;
    private final Feed feed;
    private final Leases leases;
    private final Settler settler;
    private final OutcomeHandler outcomes;
    private final Dispatcher dispatcher;
    private final Outcome defaultOutcome;

    /** The stale messages of groups that transactions have received since the last commit. */
    private final Set<Long> receivedInVain = new HashSet<>();

    /** Whether the client has drained the link, and has given no credit since. */
    private boolean stopped;

    private boolean closed;

    OpenConsumer(Client client, Grid grid, Transactions transactions, Sender link, Feed feed) {
        this.client = client;
        this.transactions = transactions;
        this.link = link;
        this.feed = feed;
        RefusedElements refused = new RefusedElements();
        QueueReader reader = feed.isBrowsing()
                ? new BrowsingReader(grid, feed)
                : new LeasingReader(grid, feed, Leases.duration(client), refused);
        leases = new Leases(client, grid, feed, () -> client.loop(link).execute(this::revoke));
        settler = new Settler(client, grid, feed, leases, refused);
        outcomes = new OutcomeHandler(client, feed, leases, settler, refused, this::resume);
        dispatcher = new Dispatcher(
                client,
                grid,
                link,
                feed,
                reader,
                leases,
                settler,
                outcomes::isPaused,
                client.dialect().isJms() && competes(link, feed));
        defaultOutcome = Objects.requireNonNullElse(link.getSource().getDefaultOutcome(), OutcomeHandler.FAILED);
    }

    /** Whether other consumers could take the messages that this one prefetches. */
    private static boolean competes(Sender link, Feed feed) {
        Symbol[] capabilities =
                link.getRemoteSource() == null ? null : link.getRemoteSource().getCapabilities();
        boolean isShared = capabilities != null && List.of(capabilities).contains(Symbol.valueOf("shared"));
        return !feed.isBrowsing()
                && (isShared || !Names.isTemporary(feed.name()))
                && link.getRemoteSenderSettleMode() != SenderSettleMode.SETTLED;
    }

    OpenConsumer open() {
        link.getSource().setDefaultOutcome(defaultOutcome);
        link.setSenderSettleMode(link.getRemoteSenderSettleMode());
        link.setReceiverSettleMode(link.getRemoteReceiverSettleMode());
        link.creditStateUpdateHandler(client.guarded(link, _ -> onFlow()));
        link.deliveryStateUpdatedHandler(client.guarded(link, this::onDisposition));
        if (client.dialect() == Dialect.NGRID_JMS && competes(link, feed)) {
            Map<Symbol, Object> properties = new HashMap<>(Objects.requireNonNullElse(link.getProperties(), Map.of()));
            properties.put(LIMITS_PREFETCH, true);
            link.setProperties(properties);
        }
        link.open();
        onFlow(); // credit may have come with the attach
        return this;
    }

    private void onFlow() {
        if (!closed) {
            stopped = link.isDraining() || (stopped && link.getCredit() <= 0);
            transactions.buffers().flowed(link);
        }
        dispatcher.onFlow();
    }

    private void resume() {
        dispatcher.wake();
    }

    /** Tells NGrid's factory which messages to skip. They stay unsettled, because its application may just have taken one. */
    private void revoke() {
        if (closed || !client.isOpen() || client.dialect() != Dialect.NGRID_JMS) {
            return;
        }
        for (OutgoingDelivery delivery : link.unsettled()) {
            Lease lease = delivery.getLinkedResource(Lease.class);
            if (lease != null && lease.revoked && !lease.taken && delivery.getState() == null) {
                delivery.disposition(Released.getInstance(), false);
            }
        }
    }

    private void onDisposition(OutgoingDelivery delivery) {
        DeliveryState state = delivery.getRemoteState();
        Outcome outcome = outcome(state);
        Lease lease = delivery.getLinkedResource(Lease.class);
        if (closed) {
            return;
        }
        if (outcome == null && !delivery.isRemotelySettled()) {
            if (client.dialect() == Dialect.NGRID_JMS && lease != null && lease.withClient && !lease.taken) {
                leases.take(lease);
                dispatcher.onProgress(true);
                dispatcher.onDecision(true);
            }
            return;
        }
        if (lease != null
                && lease.withClient
                && lease.rolledBackIn != null
                && lease.rolledBackIn.equals(transactionId(delivery))) {
            // The client has not decided again, so the rollback takes effect once it settles.
            if (delivery.isRemotelySettled()) {
                lease.withClient = false;
                var _ = outcomes.rollBack(lease, Work.Cause.FAILURE);
            }
        } else if (lease != null && lease.withClient) {
            decide(delivery, lease, Objects.requireNonNullElse(outcome, defaultOutcome));
        }
        if ((lease == null || delivery.isRemotelySettled()) && !delivery.isSettled()) {
            delivery.settle();
        }
    }

    /** In AMQP, a delivery that is still unsettled stays with its client after a rollback. */
    private boolean retain(OutgoingDelivery delivery, Lease lease) {
        lease.withClient = !closed && client.isOpen() && !delivery.isRemotelySettled() && !lease.stale;
        lease.rolledBackIn = transactionId(delivery);
        return lease.withClient;
    }

    private static @Nullable Binary transactionId(OutgoingDelivery delivery) {
        return delivery.getRemoteState() instanceof TransactionalState state ? state.getTxnId() : null;
    }

    private static @Nullable Outcome outcome(@Nullable DeliveryState state) {
        if (state instanceof TransactionalState transactional) {
            return transactional.getOutcome();
        }
        return state instanceof Outcome outcome ? outcome : null;
    }

    private void decide(OutgoingDelivery delivery, Lease lease, Outcome outcome) {
        Transaction transaction = delivery.getRemoteState() instanceof TransactionalState state
                ? transactions.get(state.getTxnId())
                : null;
        boolean wasTaken = lease.taken;
        boolean isSkipped =
                lease.revoked && !wasTaken && outcome instanceof Released && client.dialect() == Dialect.NGRID_JMS;
        lease.withClient = false;
        leases.take(lease);
        if (!wasTaken && !isSkipped && !(outcome instanceof Released && stopped)) {
            dispatcher.onProgress(transaction != null);
        }
        transactions.buffers().decided(link, delivery, transaction != null);
        Consumer<Settler.Result> confirm = result -> confirm(delivery, outcome, result);
        if (transaction == null) {
            if (delivery.isRemotelySettled() && outcome instanceof Accepted) {
                settler.ackWithNext(lease);
            } else if (!delivery.isRemotelySettled() || !applyForJms(lease, outcome, wasTaken)) {
                var _ = outcomes.apply(lease, outcome).thenAccept(confirm);
            }
            outcomes.returnDeferred();
        } else {
            transaction.add(
                    new TransactionalOutcome(
                            feed, leases, outcomes, lease, outcome, confirm, () -> retain(delivery, lease)),
                    null);
        }
        if (isSkipped) { // a skipped message does not show how the application acknowledges
            dispatcher.wake();
        } else {
            dispatcher.onDecision(transaction != null);
        }
        if (transaction != null && lease.stale && lease.group != null && client.dialect() != Dialect.NGRID_JMS) {
            endIfRepeated(lease);
        }
    }

    /** Applies an outcome to which a JMS client gives a special meaning. Returns false if it has none. */
    private boolean applyForJms(Lease lease, Outcome outcome, boolean wasTaken) {
        if (wasTaken && outcome instanceof Released) {
            outcomes.interrupt(lease);
        } else if ((wasTaken || client.dialect() == Dialect.NGRID_JMS)
                && outcome instanceof Modified modified
                && modified.isDeliveryFailed()
                && !modified.isUndeliverableHere()) {
            outcomes.recover(lease);
        } else if (outcome instanceof Released
                && !stopped
                && transactions.buffers().releasesOnException(link)
                && leases.isOldest(lease)) {
            outcomes.listenerFailed(lease);
        } else {
            return false;
        }
        return true;
    }

    /**
     * A client that keeps its prefetched messages after a rollback receives stale ones of a group. The transaction that
     * takes the last of them and the first valid one rolls back too, which makes the new prefetch stale. Only a new
     * connection ends that cycle.
     */
    private void endIfRepeated(Lease lease) {
        if (!receivedInVain.add(lease.delivery.sequence())) {
            transactions.buffers().reset("has prefetched a group of " + feed.address() + " out of order");
        }
    }

    /** Tells a client that has left a delivery unsettled whether its outcome has taken effect. */
    private void confirm(OutgoingDelivery delivery, Outcome outcome, Settler.Result result) {
        if (result == Settler.Result.APPLIED && outcome instanceof Accepted && !receivedInVain.isEmpty()) {
            receivedInVain.clear();
        }
        if (closed || !client.isOpen() || delivery.isSettled() || delivery.isRemotelySettled()) {
            return;
        }
        if (result == Settler.Result.UNKNOWN) {
            client.abort(new Refusal(
                    ConnectionError.CONNECTION_FORCED,
                    "The outcome of a settlement is unknown. Connect again; the message may be delivered again."));
        } else {
            boolean applied = result == Settler.Result.APPLIED;
            delivery.disposition(applied ? (DeliveryState) outcome : OutcomeHandler.FAILED, true);
        }
    }

    /** Returns a future that completes when the client's decisions have taken effect, and its other messages have returned. */
    CompletableFuture<?> close(End end) {
        closed = true;
        transactions.buffers().closed(link);
        CompletableFuture<?> returned = outcomes.close(end, dispatcher.reportsTaking());
        return CompletableFuture.allOf(dispatcher.close(), returned)
                .thenComposeAsync(_ -> settler.all(), client.loop());
    }

    /** After the close, returns a future that completes when no transaction holds a message either. */
    CompletableFuture<?> released() {
        return leases.close();
    }

    ClientLink describe() {
        return ClientLink.of(feed.isBrowsing() ? ClientLink.Role.BROWSER : ClientLink.Role.CONSUMER, feed.address())
                .withQueue(feed.name())
                .withTopic(feed.topic())
                .withSelector(feed.selector().text())
                .withFlow(Math.max(0, link.getCredit()), leases.size())
                .withBlocked(dispatcher.blocked());
    }
}
