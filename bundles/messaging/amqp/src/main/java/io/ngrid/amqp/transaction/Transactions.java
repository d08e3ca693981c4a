package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** The open transactions of a connection. Use it only on the connection's loop. */
public final class Transactions {
    private final Client client;
    private final Grid grid;
    private final TransactionIds ids;
    private final QpidBuffers buffers;
    private final Map<Binary, Transaction> open = new HashMap<>();

    private long lastId;

    /** Includes those that are being discharged. */
    private int unfinished;

    /** Creates the registry of a connection. */
    public Transactions(Client client, Grid grid, TransactionIds ids) {
        this.ids = ids;
        this.buffers = new QpidBuffers(client);
        this.client = client;
        this.grid = grid;
    }

    /** Opens the link of a transaction coordinator. */
    public LinkHandler coordinate(Receiver link) {
        return new CoordinatorLink(client, this, ids, link).open();
    }

    /**
     * Returns an open transaction.
     *
     * @throws Refusal if the connection has none with this ID
     */
    public Transaction get(@Nullable Binary id) {
        return find(id).orElseThrow(() ->
                new Refusal(TransactionErrors.UNKNOWN_ID, "This connection has no open transaction with that ID."));
    }

    /** Returns a transaction if it is open. */
    public Optional<Transaction> find(@Nullable Binary id) {
        return Optional.ofNullable(open.get(id));
    }

    /** Returns what watches the buffers of this connection's consumers. */
    public QpidBuffers buffers() {
        return buffers;
    }

    void declare(Binary id) {
        // Qpid JMS declares the next transaction of a session before the previous one is answered.
        int max = client.config().get(AmqpSettings.TRANSACTIONS_MAX);
        if (open.size() >= max || unfinished >= 2 * max) {
            throw new Refusal(
                    AmqpError.RESOURCE_LIMIT_EXCEEDED,
                    "The connection has " + max + " open transactions. End some, or raise transactions.max.");
        }
        open.put(
                id,
                new Transaction(
                        client,
                        grid,
                        client.dialect() == Dialect.NGRID_JMS ? Marks.decode(id.asByteArray(), client) : null));
        unfinished++;
        client.openTransactions(open.size());
    }

    Binary nextId(TransactionIds.Stream stream) {
        return client.dialect() == Dialect.NGRID_JMS
                ? stream.next()
                : new Binary(ByteBuffer.allocate(Long.BYTES).putLong(++lastId).array());
    }

    /** Removes a transaction, so that it gets no further work. Call {@link #finished} afterwards. */
    Transaction discharge(Binary id) {
        Transaction transaction = get(id);
        open.remove(id);
        client.openTransactions(open.size());
        return transaction;
    }

    void finished() {
        unfinished--;
    }
}
