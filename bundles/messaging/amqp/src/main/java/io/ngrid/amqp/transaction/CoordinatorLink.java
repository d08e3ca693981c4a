package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.ServerTime;
import io.ngrid.api.ClientLink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.DecoderState;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.jspecify.annotations.Nullable;

/** Answers the declarations and discharges of a client. The transactions of a link end with it. */
final class CoordinatorLink implements LinkHandler {
    private static final int CREDIT = 100;

    private final Client client;
    private final Transactions transactions;
    private final Receiver link;
    private final TransactionIds ids;
    private final TransactionIds.Stream stream;
    private final Set<Binary> declared = new HashSet<>();
    private final Set<Transaction> discharging = new HashSet<>();
    private boolean hasDeclared;
    private boolean hasDischarged;
    private boolean firstRolledBack;
    private boolean closed;

    CoordinatorLink(Client client, Transactions transactions, TransactionIds ids, Receiver link) {
        this.ids = ids;
        this.stream = ids.borrow();
        this.client = client;
        this.transactions = transactions;
        this.link = link;
    }

    CoordinatorLink open() {
        transactions.buffers().coordinated(link.getSession(), this::hasWork);
        link.setSource(link.getRemoteSource());
        link.setTarget(new Coordinator()
                .setCapabilities(
                        Symbol.valueOf("amqp:local-transactions"),
                        Symbol.valueOf("amqp:multi-txns-per-ssn"),
                        Symbol.valueOf("amqp:multi-ssns-per-txn")));
        client.onMessage(link, this::onMessage);
        link.open();
        link.addCredit(CREDIT);
        return this;
    }

    private void onMessage(IncomingDelivery delivery, byte[] bytes) {
        Object request = decode(bytes);
        try {
            if (request instanceof Declare declare) {
                declare(delivery, declare);
            } else if (request instanceof Discharge discharge) {
                discharge(delivery, discharge);
            } else {
                throw new Refusal(AmqpError.DECODE_ERROR, "A coordinator accepts only declare and discharge.");
            }
        } catch (Refusal refusal) {
            reject(delivery, refusal);
        }
    }

    private void declare(IncomingDelivery delivery, Declare declare) {
        if (declare.getGlobalId() != null) {
            throw new Refusal(AmqpError.NOT_IMPLEMENTED, "NGrid supports only local transactions, not XA.");
        }
        if (firstRolledBack) {
            firstRolledBack = false;
            transactions.buffers().firstRolledBack(link.getSession());
        }
        // The first declaration is always answered, because a failover of Qpid JMS would wait for it forever.
        if (hasDeclared && transactions.buffers().parks(link.getSession())) {
            return;
        }
        Binary id = transactions.nextId(stream);
        transactions.declare(id);
        declared.add(id);
        hasDeclared = true;
        answer(delivery, new Declared().setTxnId(id));
    }

    private boolean hasWork() {
        return !discharging.isEmpty()
                || declared.stream().map(transactions::get).anyMatch(Transaction::hasWork);
    }

    private void discharge(IncomingDelivery delivery, Discharge discharge) {
        transactions.buffers().discharging(link.getSession());
        if (transactions.buffers().parks(link.getSession())) {
            return;
        }
        Binary id = discharge.getTxnId();
        if (!declared.remove(id)) {
            throw new Refusal(TransactionErrors.UNKNOWN_ID, "This link has no open transaction with that ID.");
        }
        firstRolledBack = !hasDischarged && discharge.getFail();
        hasDischarged = true;
        Transaction transaction = transactions.discharge(id);
        discharging.add(transaction);
        ServerTime serverTime = ServerTime.of(link.getSession(), client.loop());
        serverTime.requested();
        CompletableFuture<@Nullable Refusal> outcome = discharge.getFail()
                ? transaction.rollBack(Work.Cause.FAILURE).thenApply(_ -> null)
                : transaction.commit();
        var _ = outcome.thenAcceptAsync(
                refusal -> {
                    discharging.remove(transaction);
                    serverTime.answered();
                    transactions.finished();
                    if (refusal == null) {
                        answer(delivery, Accepted.getInstance());
                    } else {
                        reject(delivery, refusal);
                    }
                },
                client.loop());
    }

    private void reject(IncomingDelivery delivery, Refusal refusal) {
        if (Refusal.canReject(link)) {
            answer(delivery, new Rejected(refusal.error()));
        } else {
            client.refuse(link, refusal);
        }
    }

    private void answer(IncomingDelivery delivery, DeliveryState state) {
        if (!closed && client.isOpen()) {
            delivery.disposition(state, true);
            if (link.getCredit() <= CREDIT / 2) {
                link.addCredit(CREDIT - link.getCredit());
            }
        }
    }

    private static @Nullable Object decode(byte[] bytes) {
        Decoder decoder = CodecFactory.getDefaultDecoder();
        DecoderState state = decoder.newDecoderState();
        ProtonBuffer buffer = ProtonBufferAllocator.defaultAllocator().copy(bytes);
        try {
            while (buffer.isReadable()) {
                if (decoder.readObject(buffer, state) instanceof AmqpValue<?> body) {
                    return body.getValue();
                }
            }
            return null;
        } catch (RuntimeException e) {
            throw new Refusal(AmqpError.DECODE_ERROR, "The message to the coordinator is malformed.", e);
        }
    }

    @Override
    public CompletionStage<?> close(End end) {
        closed = true;
        transactions.buffers().ended(link.getSession());
        if (end != End.LOST && discharging.isEmpty()) {
            ids.release(stream);
        }
        Work.Cause cause = end == End.LOST ? Work.Cause.LOSS : Work.Cause.FAILURE;
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (Binary id : declared) {
            ends.add(transactions.discharge(id).rollBack(cause));
            transactions.finished();
        }
        declared.clear();
        // A client that closes in an orderly way may not have waited for the answer to its commit.
        discharging.forEach(
                transaction -> ends.add(end == End.LOST ? transaction.rollBack(cause) : transaction.ended()));
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public @Nullable ClientLink describe() {
        return null;
    }
}
