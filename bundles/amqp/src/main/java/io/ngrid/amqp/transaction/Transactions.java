package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** The open transactions of a connection. Use it only on the connection's loop. */
public final class Transactions {
    private final Client client;
    private final Grid grid;
    private final Map<Long, Transaction> open = new HashMap<>();
    private final Set<Session> possiblyInDoubt = new HashSet<>();
    private long lastId;

    /** Includes those that are being discharged. */
    private int unfinished;

    /** Creates the registry of a connection. */
    public Transactions(Client client, Grid grid) {
        this.client = client;
        this.grid = grid;
    }

    /** Opens the link of a transaction coordinator. */
    public LinkHandler coordinate(Receiver link) {
        return new CoordinatorLink(client, this, link).open();
    }

    /**
     * Returns an open transaction.
     *
     * @throws Refusal if the connection has none with this ID
     */
    public Transaction get(@Nullable Binary id) {
        Transaction transaction = open.get(number(id));
        if (transaction == null) {
            throw new Refusal(TransactionErrors.UNKNOWN_ID, "This connection has no open transaction with that ID.");
        }
        return transaction;
    }

    /**
     * Returns whether a session of Qpid JMS is in its first transaction, which may continue one from before a failover.
     * Its consumers must then keep some credit, so that a regular rollback can be recognized by its drain.
     */
    public boolean mayBeInDoubt(Session session) {
        return possiblyInDoubt.contains(session);
    }

    void beginFirst(Session session) {
        possiblyInDoubt.add(session);
    }

    /** Returns whether the session was in its first transaction. */
    boolean endFirst(Session session) {
        return possiblyInDoubt.remove(session);
    }

    Binary declare() {
        // Qpid JMS declares the next transaction of a session before the previous one is answered.
        int max = client.config().transactionsMax();
        if (open.size() >= max || unfinished >= 2 * max) {
            throw new Refusal(
                    AmqpError.RESOURCE_LIMIT_EXCEEDED,
                    "The connection has " + max + " open transactions. End some, or raise transactions.max.");
        }
        open.put(++lastId, new Transaction(client, grid));
        unfinished++;
        client.openTransactions(open.size());
        return new Binary(ByteBuffer.allocate(Long.BYTES).putLong(lastId).array());
    }

    /** Removes a transaction, so that it gets no further work. Call {@link #finished} afterwards. */
    Transaction discharge(Binary id) {
        Transaction transaction = get(id);
        open.remove(number(id));
        client.openTransactions(open.size());
        return transaction;
    }

    void finished() {
        unfinished--;
    }

    static long number(@Nullable Binary id) {
        return id == null || id.getLength() != Long.BYTES
                ? 0
                : ByteBuffer.wrap(id.asByteArray()).getLong();
    }
}
