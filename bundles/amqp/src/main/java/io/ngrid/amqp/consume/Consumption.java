package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.transaction.Transaction;
import io.ngrid.amqp.transaction.Transactions;
import io.ngrid.api.ClientLink;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.jspecify.annotations.Nullable;

/** An open consumer or browser. It passes the events of its link to its parts. Use it only on the connection's loop. */
final class Consumption {
    private final Client client;
    private final Transactions transactions;
    private final Sender link;
    private final Feed feed;
    private final Leases leases;
    private final Settler settler;
    private final Outcomes outcomes;
    private final Dispatcher dispatcher;
    private final Outcome defaultOutcome;

    /** The stale messages of groups that transactions have received since the last commit. */
    private final Set<Long> receivedInVain = new HashSet<>();

    private boolean closed;

    Consumption(Client client, Grid grid, Transactions transactions, Sender link, Feed feed) {
        this.client = client;
        this.transactions = transactions;
        this.link = link;
        this.feed = feed;
        Exclusions exclusions = new Exclusions();
        Reader reader = feed.isBrowsing()
                ? new BrowsingReader(grid, feed)
                : new LeasingReader(grid, feed, client.config().lease(), exclusions);
        leases = new Leases(client, grid, feed);
        settler = new Settler(client, grid, feed, leases, exclusions);
        outcomes = new Outcomes(client, feed, leases, settler, exclusions, this::resume);
        dispatcher = new Dispatcher(
                client,
                link,
                feed,
                reader,
                leases,
                settler,
                outcomes::isPaused,
                () -> transactions.mayBeInDoubt(link.getSession()));
        defaultOutcome = Objects.requireNonNullElse(link.getSource().getDefaultOutcome(), Outcomes.FAILED);
    }

    Consumption open() {
        link.getSource().setDefaultOutcome(defaultOutcome);
        link.setSenderSettleMode(link.getRemoteSenderSettleMode());
        link.setReceiverSettleMode(link.getRemoteReceiverSettleMode());
        link.creditStateUpdateHandler(client.guarded(link, ignored -> dispatcher.onFlow()));
        link.deliveryStateUpdatedHandler(client.guarded(link, this::onDisposition));
        link.open();
        dispatcher.onFlow(); // credit may have come with the attach
        return this;
    }

    private void resume() {
        dispatcher.wake();
    }

    private void onDisposition(OutgoingDelivery delivery) {
        DeliveryState state = delivery.getRemoteState();
        Outcome outcome = outcome(state);
        if (closed || (outcome == null && !delivery.isRemotelySettled())) {
            return;
        }
        Lease lease = delivery.getLinkedResource(Lease.class);
        if (lease != null && lease.withClient) {
            decide(delivery, lease, Objects.requireNonNullElse(outcome, defaultOutcome));
        }
        if ((lease == null || delivery.isRemotelySettled()) && !delivery.isSettled()) {
            delivery.settle();
        }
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
        lease.withClient = false;
        Consumer<Settler.Result> confirm = result -> confirm(delivery, outcome, result);
        if (transaction == null) {
            var unused = outcomes.apply(lease, outcome).thenAccept(confirm);
        } else {
            transaction.add(new TransactionalOutcome(feed, leases, outcomes, lease, outcome, confirm), null);
        }
        dispatcher.onDecision(transaction != null);
        if (transaction != null && lease.stale && lease.group != null) {
            endIfRepeated(lease);
        }
    }

    /**
     * A client that keeps its prefetched messages after a rollback receives stale ones of a group. The transaction that
     * takes the last of them and the first valid one rolls back too, which makes the new prefetch stale. Only a new
     * connection ends that cycle.
     */
    private void endIfRepeated(Lease lease) {
        if (!receivedInVain.add(lease.delivery.sequence())) {
            client.abort(new Refusal(
                    ConnectionError.CONNECTION_FORCED,
                    "After a rollback, the prefetched messages of a group of " + feed.address()
                            + " are out of order. Connect again."));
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
            delivery.disposition(applied ? (DeliveryState) outcome : Outcomes.FAILED, true);
        }
    }

    /** Returns a future that completes when the client's decisions have taken effect, and its other messages have returned. */
    CompletableFuture<?> close(End end) {
        closed = true;
        outcomes.close(end);
        return dispatcher.close().thenComposeAsync(ignored -> settler.all(), client.loop());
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
