package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.ServerTime;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.transaction.HeldMessage;
import io.ngrid.amqp.transaction.Marks;
import io.ngrid.amqp.transaction.Transaction;
import io.ngrid.amqp.transaction.Transactions;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Mark;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.ReceiverSettleMode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A link on which a client sends, to one destination or to that of each message. */
final class ProducerLink implements LinkHandler {
    /** How long the messages of a link that has ended may wait for a full queue or for the cluster. */
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(20);

    /** Transactions free memory only when they end, so those that wait for it could wait for each other. */
    private static final Duration TRANSACTION_MEMORY_WAIT = Duration.ofSeconds(10);

    /** How long messages for a full queue may keep an anonymous link without credit for its other addresses. */
    private static final Duration ANONYMOUS_WAIT = Duration.ofSeconds(1);

    private static final String LINK_FAILED = "A link on which it was sending has failed.";

    private static final Logger LOG = LoggerFactory.getLogger(ProducerLink.class);

    final Linger linger = new Linger();

    private final Client client;
    private final Destinations destinations;
    private final Transactions transactions;
    private final Receiver link;
    private final Producers producers;
    private final Credit credit;
    private final ServerTime serverTime;

    /** The messages that are not answered yet, except those of transactions. */
    private final SequencedMap<Send, SendPipeline> uncommitted = new LinkedHashMap<>();

    private final CompletableFuture<@Nullable Void> drained = new CompletableFuture<>();

    /** Null for an anonymous link. */
    private @Nullable Target target;

    private @Nullable Transaction latestTransaction;
    private @Nullable Future<?> memoryTimeout;

    /** The number of transactional messages whose destination is being looked up. */
    private int resolving;

    /** How many of an anonymous link's uncommitted messages do not count against its credit. */
    private int exempt;

    private int commitsWhileExempt;
    private @Nullable Future<?> exemption;

    private boolean awaitingRoom;
    private boolean warned;
    private boolean closed;

    ProducerLink(
            Client client, Destinations destinations, Transactions transactions, Receiver link, Producers producers) {
        this.client = client;
        this.destinations = destinations;
        this.transactions = transactions;
        this.link = link;
        this.producers = producers;
        this.credit = new Credit(link, client.dialect());
        this.serverTime = ServerTime.of(link.getSession(), client.loop());
    }

    ProducerLink open() {
        link.setSenderSettleMode(link.getRemoteSenderSettleMode());
        link.setReceiverSettleMode(ReceiverSettleMode.FIRST);
        client.onMessage(link, this::onMessage);
        client.onOversized(link, this::onOversized);
        client.onDiscarded(link, this::onDiscarded);

        var _ = destinations
                .target(link)
                .whenComplete((found, failure) -> client.loop(link).execute(() -> opened(found, failure)));
        return this;
    }

    private void opened(Optional<Target> found, @Nullable Throwable failure) {
        if (!isUsable()) {
            return;
        }
        if (failure != null) {
            client.refuse(link, Refusal.of(failure));
            return;
        }
        target = found.orElse(null);

        link.open();
        replenish();
    }

    /** Keeps the link, because Qpid JMS does not check the announced limit, and never replaces the producer of a context. */
    private void onOversized(IncomingDelivery delivery, Refusal refusal) {
        Transaction transaction = delivery.getRemoteState() instanceof TransactionalState state
                ? transactions.get(state.getTxnId())
                : null;
        refuse(delivery, transaction, refusal);
        replenish();
    }

    /** The client may send its commit before it learns that the link has ended. */
    private void onDiscarded(IncomingDelivery delivery) {
        if (delivery.getRemoteState() instanceof TransactionalState state) {
            transactions.find(state.getTxnId()).ifPresent(transaction -> transaction.failIfOpen(LINK_FAILED));
        }
    }

    private void onMessage(IncomingDelivery delivery, byte[] bytes) {
        credit.use(bytes.length);
        Transaction transaction = null;
        try {
            if (delivery.getRemoteState() instanceof TransactionalState state) {
                transaction = transactions.get(state.getTxnId());
                credit.expectTransaction();
            }
            latestTransaction = transaction;
            Message message = Message.parse(bytes);
            accept(delivery, message, transaction, mark(bytes));
        } catch (Refusal refusal) {
            refuse(delivery, transaction, refusal);
        }
        replenish();
    }

    private @Nullable Mark mark(byte[] message) {
        return client.dialect() == Dialect.NGRID_JMS
                        && Message.deliveryAnnotation(message, "x-opt-ngrid-send") instanceof byte[] mark
                ? Marks.decode(mark, client)
                : null;
    }

    private void accept(
            IncomingDelivery delivery, Message message, @Nullable Transaction transaction, @Nullable Mark mark) {
        String address = target == null ? message.to() : target.address();
        if (address == null) {
            throw new Refusal(AmqpError.INVALID_FIELD, "A message on a link without an address needs the field 'to'.");
        }
        CompletableFuture<Target> destination = target == null
                ? destinations.target(address, message.isToTopic())
                : CompletableFuture.completedFuture(target);
        HeldMessage held = new HeldMessage(message);
        Session session = link.getSession();
        if (transaction == null) {
            Send send = new Send(this, delivery, held, producers.afterCommits(session, address, destination), mark);
            SendPipeline pipeline = producers.pipeline(session, address);
            uncommitted.put(send, pipeline);
            serverTime.requested();
            pipeline.add(send);
            return;
        }
        transaction.add(
                new TransactionalSend(
                        client, held, destination, () -> producers.enqueue(session, address, transaction)),
                held);
        resolving++;
        var _ = destination.whenComplete((found, failure) -> client.loop(link).execute(() -> {
            resolving--;
            if (failure == null) {
                answer(delivery, Accepted.getInstance());
            } else {
                refuse(delivery, transaction, Refusal.of(failure));
            }
            replenish();
        }));
    }

    /**
     * Ends a message outside a transaction.
     *
     * @param refusal null if it was committed or dropped
     */
    void finished(Send send, @Nullable Refusal refusal) {
        uncommitted.remove(send);
        serverTime.answered();
        exempt = Math.min(exempt, uncommitted.size());

        if (refusal != null && isLateReply(send, refusal)) {
            client.count(ClientGateway.Counter.MESSAGES_REJECTED, 1);
            answer(send.delivery, new Rejected(refusal.error()));
        } else if (refusal != null) {
            refuse(send.delivery, null, refusal);
        } else if (!send.dropped) {
            client.count(ClientGateway.Counter.MESSAGES_IN, 1);
            answer(send.delivery, Accepted.getInstance());
        }
        if (closed && uncommitted.isEmpty()) {
            drained.complete(null);
        }
        replenish();
    }

    /** A requester that has left must not cost a service the link on which it answers all others. */
    private boolean isLateReply(Send send, Refusal refusal) {
        return isAnonymous()
                && Names.isTemporary(send.destination())
                && refusal.condition().equals(AmqpError.NOT_FOUND)
                && send.delivery.isRemotelySettled();
    }

    private void refuse(IncomingDelivery delivery, @Nullable Transaction transaction, Refusal refusal) {
        client.count(ClientGateway.Counter.MESSAGES_REJECTED, 1);
        if (transaction != null) {
            // Clients do not wait for the answer to such a message, and would commit the others without it.
            transaction.fail("One of its messages was refused: " + refusal.getMessage());
        } else if (closed) {
            warnOnce(refusal);
        }
        if (!Refusal.canReject(link) || (transaction == null && delivery.isRemotelySettled())) {
            client.refuse(link, refusal); // only the end of the link can tell this client
        } else {
            answer(delivery, new Rejected(refusal.error()));
        }
    }

    private void warnOnce(Refusal refusal) {
        if (!warned) {
            warned = true;
            LOG.warn(
                    "connection={} address=\"{}\" reason=\"{}\": a message was refused, and its client cannot be told. Further ones of this link are only counted",
                    client.id(),
                    Printable.of(address()),
                    refusal.getMessage());
        }
    }

    private <T extends Outcome & DeliveryState> void answer(IncomingDelivery delivery, T outcome) {
        if (isUsable()) {
            delivery.disposition(
                    delivery.getRemoteState() instanceof TransactionalState state
                            ? new TransactionalState()
                                    .setTxnId(state.getTxnId())
                                    .setOutcome(outcome)
                            : outcome,
                    true);
        }
    }

    /**
     * Ends the exemption of a message that has left a blocked pipeline. Each second commit still returns credit, so that the
     * link's other addresses need not wait for the whole backlog.
     */
    void leftBlockedPipeline(boolean committed) {
        if (committed) {
            cancel(exemption);
            exemption = null;
        }
        if (exempt > 0 && (!committed || ++commitsWhileExempt % 2 == 0)) {
            exempt--;
        }
    }

    boolean isAnonymous() {
        return target == null;
    }

    /** An anonymous link has other addresses, and a session that consumes may make room with its next commit. */
    private boolean allowsCredit() {
        return target == null
                || client.budget().allowsCredit(target.destination())
                || !link.getSession().senders().isEmpty();
    }

    private void replenish() {
        if (!isUsable() || awaitingRoom) {
            return;
        }
        int due = credit.due(uncommitted.size() - exempt + resolving, isAnonymous() && isBlocked());
        if (due == 0) {
            if (isAnonymous() && credit.outstanding() == 0 && exemption == null) {
                exemption = client.loop(link).schedule(ANONYMOUS_WAIT, this::exemptBlocked);
            }
        } else if (mayGrant()) {
            credit.grant(client.budget().hasRoom() ? due : 1);
            cancel(exemption);
            exemption = null;
        } else {
            awaitingRoom = true;
            memoryTimeout = client.loop().schedule(TRANSACTION_MEMORY_WAIT, this::starved);
            client.budget().await(() -> closed || mayGrant(), () -> {
                awaitingRoom = false;
                cancel(memoryTimeout);
                replenish();
            });
        }
    }

    private boolean mayGrant() {
        boolean hasRoom = client.budget().hasRoom() || (client.budget().holdsLittle() && credit.outstanding() == 0);
        return hasRoom && allowsCredit();
    }

    /** A queue that is being consumed returns credit in time, so its sender only slows down.  */
    private void exemptBlocked() {
        exemption = null;
        exempt = 0;
        uncommitted.forEach((send, pipeline) -> {
            if (pipeline.exempts(send)) {
                exempt++;
            }
        });
        replenish();
    }

    /** Whether the oldest uncommitted message waits. */
    private boolean isBlocked() {
        return !uncommitted.isEmpty()
                && !uncommitted.sequencedValues().getFirst().blocked().isEmpty();
    }

    private void starved() {
        if (latestTransaction != null && credit.outstanding() == 0 && allowsCredit()) {
            latestTransaction.failIfOpen("The server has no memory for it. Commit more often, or raise buffer.max.");
        }
        memoryTimeout = client.loop().schedule(TRANSACTION_MEMORY_WAIT, this::starved);
    }

    private static void cancel(@Nullable Future<?> timer) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private boolean isUsable() {
        return !closed && client.isOpen();
    }

    private String address() {
        return target == null ? "" : target.address();
    }

    /**
     * Commits what the client may regard as sent. That is everything after an orderly end, because JMS does not wait for
     * the answer to a non-persistent message. A client that has lost its link sends its unsettled messages again.
     */
    @Override
    public CompletionStage<?> close(End end) {
        closed = true;
        cancel(memoryTimeout);
        cancel(exemption);
        if (end == End.LOST) {
            if (latestTransaction != null) { // its client may commit without noticing that messages were discarded
                latestTransaction.failIfOpen(LINK_FAILED);
            }
            drop(send -> !send.delivery.isRemotelySettled());
        }
        if (uncommitted.isEmpty()) {
            drained.complete(null);
        } else {
            Future<?> timeout = client.loop().schedule(CLOSE_WAIT, this::giveUp);
            var _ = drained.whenComplete((_, failure) -> timeout.cancel(false));
        }
        // The link may own a temporary destination, to which its messages go.
        return drained.handle((_, failure) -> destinations.release(link, end))
                .thenCompose(released -> CompletableFuture.allOf(drained, released));
    }

    /** Drops the newest message first. A step may be reading the same messages on another thread, and must not store any after a gap. */
    private void drop(Predicate<Send> selected) {
        uncommitted.sequencedKeySet().reversed().stream().filter(selected).forEach(send -> send.dropped = true);
        uncommitted.values().forEach(SendPipeline::onDropped);
    }

    private void giveUp() {
        long count = uncommitted.keySet().stream().filter(send -> !send.dropped).count();
        drop(send -> true);
        if (count == 0) {
            drained.complete(null);
            return;
        }
        String reason = blocked().isEmpty() ? "the cluster does not answer" : blocked();
        client.count(ClientGateway.Counter.MESSAGES_REJECTED, count);
        LOG.warn(
                "connection={} address=\"{}\" dropped={} reason=\"{}\": the link has ended before its messages could be stored",
                client.id(),
                Printable.of(address()),
                count,
                Printable.message(reason));
        drained.completeExceptionally(new Refusal(
                AmqpError.RESOURCE_LIMIT_EXCEEDED, "The last " + count + " messages were not stored: " + reason));
    }

    private String blocked() {
        return uncommitted.values().stream()
                .map(SendPipeline::blocked)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse(awaitingRoom ? creditWithheldReason() : "");
    }

    private String creditWithheldReason() {
        return allowsCredit()
                ? "the connection has used its share of buffer.max"
                : "too many messages are waiting for its destination";
    }

    @Override
    public ClientLink describe() {
        ClientLink described = ClientLink.of(ClientLink.Role.PRODUCER, address())
                .withFlow(credit.outstanding(), uncommitted.size())
                .withBlocked(blocked());
        if (target == null) {
            return described;
        }
        return target.isTopic() ? described.withTopic(target.name()) : described.withQueue(target.name());
    }
}
