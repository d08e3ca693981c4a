package io.ngrid.spring;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.SharedTopic;
import io.ngrid.outbox.Outbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Offers and publishes elements if Spring's current transaction commits, under JDBC or JPA. It follows the rules of {@link Outbox}, and the
 * elements follow the commit without waiting for a poll.
 *
 * <pre>{@code
 * @Transactional
 * public void place(Order order) {
 *     orders.save(order);
 *     outbox.offer(shipments, order.id());
 * }
 * }</pre>
 *
 * <p>The starter creates this bean if the application has {@code ngrid-outbox} and a primary {@code DataSource}. Thread-safe.
 *
 * @since 1.12
 */
public class TransactionalOutbox implements SmartLifecycle, ApplicationContextAware, AutoCloseable {
    private interface Insert {
        void run(Connection connection) throws SQLException;
    }

    private final Grid grid;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private volatile Outbox outbox;
    private volatile boolean running;
    private volatile boolean closed;
    private @Nullable ApplicationContext context;
    private volatile BooleanSupplier declared = () -> false;
    private final Runnable wakeUp = () -> outbox().wakeUp();

    /**
     * Creates an outbox, which must become a bean. Its relay begins when the declared queues and subscriptions exist. An application with
     * several databases declares one for each.
     *
     * @param grid the node or client whose cluster receives the elements
     * @param dataSource the data source of the application's transaction manager
     * @since 1.13
     */
    public TransactionalOutbox(Grid grid, DataSource dataSource) {
        this.grid = grid;
        this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource()) // as a transaction manager does
                : dataSource;
        this.jdbc = new JdbcTemplate(this.dataSource);
        this.outbox = Outbox.start(grid, this.dataSource, () -> declared.getAsBoolean());
    }

    /** Equals {@link #TransactionalOutbox(Grid, DataSource)}. Programs that were compiled against 1.12 link to this signature. */
    public TransactionalOutbox(NGridNode node, DataSource dataSource) {
        this((Grid) node, dataSource);
    }

    /**
     * Like {@link #offer(DistributedQueue, Object, OfferOptions)}, without options.
     *
     * @param queue the queue
     * @param element the element
     * @param <E> the type of the elements
     */
    public <E> void offer(DistributedQueue<E> queue, E element) {
        offer(queue, element, OfferOptions.NONE);
    }

    /**
     * Offers an element if the current transaction commits; see {@link Outbox#offer(Connection, DistributedQueue, Object, OfferOptions)}.
     *
     * @param queue the queue
     * @param element the element
     * @param options its options
     * @param <E> the type of the elements
     * @throws IllegalTransactionStateException unless a transaction that can write to this outbox's data source is in progress
     * @throws org.springframework.dao.DataAccessException if the row cannot be inserted
     */
    public <E> void offer(DistributedQueue<E> queue, E element, OfferOptions options) {
        inTransaction(connection -> outbox.offer(connection, queue, element, options));
    }

    /**
     * Like {@link #publish(SharedTopic, Object, OfferOptions)}, without options.
     *
     * @param topic the topic
     * @param element the element
     * @param <E> the type of the elements
     */
    public <E> void publish(SharedTopic<E> topic, E element) {
        publish(topic, element, OfferOptions.NONE);
    }

    /**
     * Publishes an element if the current transaction commits, with the exceptions of {@link #offer(DistributedQueue, Object, OfferOptions)}.
     *
     * @param topic the topic
     * @param element the element
     * @param options its options
     * @param <E> the type of the elements
     */
    public <E> void publish(SharedTopic<E> topic, E element, OfferOptions options) {
        inTransaction(connection -> outbox.publish(connection, topic, element, options));
    }

    /** Equals {@link #publish(SharedTopic, Object)}. Programs that were compiled against 1.12 link to this signature. */
    public <E> void publish(DistributedTopic<E> topic, E element) {
        publish((SharedTopic<E>) topic, element);
    }

    /** Equals {@link #publish(SharedTopic, Object, OfferOptions)}. Programs that were compiled against 1.12 link to this signature. */
    public <E> void publish(DistributedTopic<E> topic, E element, OfferOptions options) {
        publish((SharedTopic<E>) topic, element, options);
    }

    /**
     * Cancels a job if the current transaction commits; see {@link Outbox#cancel}.
     *
     * @param queue the queue
     * @param job the ID with which the element was offered
     * @since 1.13
     */
    public void cancel(DistributedQueue<?> queue, JobId job) {
        inTransaction(connection -> outbox.cancel(connection, queue, job));
    }

    private void inTransaction(Insert insert) {
        TransactionWatch transaction = TransactionWatch.current();
        if (transaction == null || !transaction.isSeenFromStart()) {
            throw new IllegalTransactionStateException("the outbox needs an open transaction that can write, and whose"
                    + " manager is a bean; call it from a @Transactional method of another bean. In a"
                    + " @TransactionalEventListener, use the phase BEFORE_COMMIT, or REQUIRES_NEW");
        }
        if (!transaction.covers(dataSource)) {
            throw new IllegalTransactionStateException("the current transaction does not include the data source of"
                    + " this outbox; declare a TransactionalOutbox for the data source of its transaction manager."
                    + " With JTA, pass an enlisted connection to an Outbox");
        }
        jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            insert.run(connection);
            return true;
        });
        transaction.runAfterCommit(wakeUp);
    }

    private Outbox outbox() {
        return outbox;
    }

    @Override
    public synchronized void setApplicationContext(ApplicationContext owner) {
        context = owner;
    }

    /** Spring also stops and starts a test context that is not in use, which may share its database with others. */
    @Override
    public synchronized void start() {
        GridLifecycle lifecycle = context == null
                ? null
                : context.getBeanProvider(GridLifecycle.class).getIfAvailable();
        declared = () -> lifecycle == null || lifecycle.hasDeclared();
        if (closed) {
            outbox = Outbox.start(grid, dataSource, declared);
            closed = false;
        }
        running = true;
    }

    /** Stops the relay; see {@link Outbox#close}. */
    @Override
    public void stop() {
        running = false;
        close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** The relay stops after the web server and the workers, whose last transactions can add rows. */
    @Override
    public int getPhase() {
        return 0;
    }

    /** Stops the relay, even if the context has failed to start. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            outbox.close();
        }
    }
}
