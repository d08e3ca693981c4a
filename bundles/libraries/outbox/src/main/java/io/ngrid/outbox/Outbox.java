package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.api.SharedTopic;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Offers and publishes elements as part of a database transaction. Each call inserts a row into the table {@code ngrid_outbox}. After the
 * commit, a relay adds exactly one element for that row to the cluster, and deletes the row. After a rollback, there is no row and no element.
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * insertOrder(connection, order);
 * outbox.offer(connection, shipments, order.id());
 * connection.commit();
 * }</pre>
 *
 * <p>Every instance of an application starts its own outbox on the same table, and any of those in one cluster can relay its rows. Thread-safe.
 *
 * @since 1.12
 */
public final class Outbox implements AutoCloseable {
    private static final long CLUSTER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Grid grid;
    private final RelayThread relay;

    /** Whether a call has used the table of another relay. The first statement of each call would then often be in vain. */
    private volatile boolean isRouted;

    private Outbox(Grid grid, DataSource dataSource, BooleanSupplier ready) {
        this.grid = grid;
        this.relay = new RelayThread(grid, dataSource, ready);
    }

    /**
     * Starts a relay, and waits at most 10 seconds for its first contact with the database. Neither the database nor a quorum has to be available.
     *
     * @param grid the node or client whose cluster receives the elements
     * @param dataSource gives the relay its own connections to the database and schema of the application's connections
     * @return the outbox, which the application closes before the grid and the data source
     * @throws io.ngrid.api.ConfigurationException if the database is not PostgreSQL, MySQL, MariaDB or H2
     * @since 1.13
     */
    public static Outbox start(Grid grid, DataSource dataSource) {
        return start(grid, dataSource, () -> true);
    }

    /**
     * Starts a relay that sends nothing until the application is ready. Otherwise a publication that waits in the table could miss a
     * subscription that the application creates as soon as there is a quorum.
     *
     * @param grid the node or client whose cluster receives the elements
     * @param dataSource as for {@link #start(Grid, DataSource)}
     * @param ready is called by the relay's thread until it has returned {@code true} once; must not block
     * @return the outbox
     * @since 1.13
     */
    public static Outbox start(Grid grid, DataSource dataSource, BooleanSupplier ready) {
        Outbox outbox = new Outbox(
                Objects.requireNonNull(grid, "grid"),
                Objects.requireNonNull(dataSource, "dataSource"),
                Objects.requireNonNull(ready, "ready"));
        outbox.relay.start();
        return outbox;
    }

    /** Equals {@link #start(Grid, DataSource)}. Programs that were compiled against 1.12 link to this signature. */
    public static Outbox start(NGridNode node, DataSource dataSource) {
        return start((Grid) node, dataSource);
    }

    /** Equals {@link #start(Grid, DataSource, BooleanSupplier)}. Programs that were compiled against 1.12 link to this signature. */
    public static Outbox start(NGridNode node, DataSource dataSource, BooleanSupplier ready) {
        return start((Grid) node, dataSource, ready);
    }

    /**
     * Like {@link #offer(Connection, DistributedQueue, Object, OfferOptions)}, without options.
     *
     * @param connection a connection with an open transaction
     * @param queue the queue
     * @param element the element
     * @param <E> the type of the elements
     * @throws SQLException if the row cannot be inserted
     */
    public <E> void offer(Connection connection, DistributedQueue<E> queue, E element) throws SQLException {
        offer(connection, queue, element, OfferOptions.NONE);
    }

    /**
     * Offers an element if the connection's transaction commits. Needs no quorum, once the {@linkplain Grid#clusterId ID of the cluster} is known.
     *
     * @param connection a connection with an open transaction, which this method neither commits nor closes
     * @param queue the queue
     * @param element the element, which is encoded during this call
     * @param options its options; the delay and the time to live start when the element enters the queue
     * @param <E> the type of the elements
     * @throws SQLException if the row cannot be inserted
     * @throws IllegalStateException if the connection is in auto-commit mode, or if neither this outbox nor another running one of this process
     *     relays its table
     * @throws io.ngrid.api.ConfigurationException if the table serves only other clusters; the message has the statement that admits this one
     * @throws NoQuorumException if the ID of the cluster does not become known within 10 seconds
     * @throws IllegalArgumentException if the element and its options exceed 8,000,000 bytes, or if it would expire during its delay
     */
    public <E> void offer(Connection connection, DistributedQueue<E> queue, E element, OfferOptions options)
            throws SQLException {
        insert(connection, () -> queue.offering(element, options));
    }

    /**
     * Like {@link #publish(Connection, SharedTopic, Object, OfferOptions)}, without options.
     *
     * @param connection a connection with an open transaction
     * @param topic the topic
     * @param element the element
     * @param <E> the type of the elements
     * @throws SQLException if the row cannot be inserted
     * @since 1.13
     */
    public <E> void publish(Connection connection, SharedTopic<E> topic, E element) throws SQLException {
        publish(connection, topic, element, OfferOptions.NONE);
    }

    /**
     * Publishes an element if the connection's transaction commits, under the rules of
     * {@link #offer(Connection, DistributedQueue, Object, OfferOptions)}. It reaches the subscriptions that exist when it is relayed.
     *
     * @param connection a connection with an open transaction
     * @param topic the topic
     * @param element the element
     * @param options its options
     * @param <E> the type of the elements
     * @throws SQLException if the row cannot be inserted
     * @since 1.13
     */
    public <E> void publish(Connection connection, SharedTopic<E> topic, E element, OfferOptions options)
            throws SQLException {
        insert(connection, () -> topic.publishing(element, options));
    }

    /** Equals {@link #publish(Connection, SharedTopic, Object)}. Programs that were compiled against 1.12 link to this signature. */
    public <E> void publish(Connection connection, DistributedTopic<E> topic, E element) throws SQLException {
        publish(connection, (SharedTopic<E>) topic, element);
    }

    /** Equals {@link #publish(Connection, SharedTopic, Object, OfferOptions)}. Programs that were compiled against 1.12 link to this signature. */
    public <E> void publish(Connection connection, DistributedTopic<E> topic, E element, OfferOptions options)
            throws SQLException {
        publish(connection, (SharedTopic<E>) topic, element, options);
    }

    /**
     * Cancels a job if the connection's transaction commits, with the exceptions of
     * {@link #offer(Connection, DistributedQueue, Object, OfferOptions)}. The job can still start until the relay has sent the row. The calls for
     * one ID apply in their order, if each follows the commit of the previous one.
     *
     * @param connection a connection with an open transaction
     * @param queue the queue
     * @param job the ID with which the element was offered
     * @throws SQLException if the row cannot be inserted
     * @since 1.13
     */
    public void cancel(Connection connection, DistributedQueue<?> queue, JobId job) throws SQLException {
        UUID cluster = clusterFor(connection);
        AtomicPart.Cancel cancel = (AtomicPart.Cancel) queue.cancelling(job);
        var _ = insertRow(connection, new NewRow(cluster, cancel.queue(), NewRow.orderOf(job), RowContent.encode(job)));
    }

    /** Makes the relay read the table now. Without this call after a commit, the elements wait for its next poll. Does not block. */
    public void wakeUp() {
        relay.wakeUp();
    }

    /**
     * Stops the relay after a last pass, for which it waits at most 5 seconds. Another outbox relays the remaining rows, and those of later
     * calls.
     */
    @Override
    public void close() {
        relay.close();
    }

    private UUID clusterFor(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("the outbox needs an open transaction, but the connection is in auto-commit"
                    + " mode; call setAutoCommit(false) before the writes that the element belongs to");
        }
        return grid.clusterId().orElseGet(this::awaitCluster);
    }

    private void insert(Connection connection, Supplier<AtomicPart> encoder) throws SQLException {
        UUID cluster = clusterFor(connection);
        AtomicPart.OfferWithOptions offer = (AtomicPart.OfferWithOptions) encoder.get();
        requireDeliverable(offer.options());
        TraceHook hook = Tracing.hook();
        if (hook == null) {
            insertRow(connection, cluster, offer, offer.options());
        } else {
            insertTraced(
                    connection,
                    cluster,
                    offer,
                    hook.send(offer.queue(), List.of(offer.options().headers())));
        }
    }

    /** A node learns the ID from its files, however long that takes, or else when it joins. */
    private UUID awaitCluster() {
        long limit = TimeUnit.SECONDS.toNanos(Admission.WAIT_SECONDS);
        for (long since = System.nanoTime(); ; LockSupport.parkNanos(CLUSTER_POLL_NANOS)) {
            boolean isStarting = LocalNode.isIn(grid, NodeState.STARTING);
            Optional<UUID> cluster = grid.clusterId();
            if (cluster.isPresent()) {
                return cluster.get();
            } else if (isStarting) {
                since = System.nanoTime();
            }
            if (System.nanoTime() - since >= limit
                    || LocalNode.isIn(grid, NodeState.CLOSED)
                    || Thread.currentThread().isInterrupted()) {
                throw new NoQuorumException("not executed: the outbox cannot assign a row to a cluster before "
                        + LocalNode.describe(grid) + " has joined one: " + grid.reason());
            }
        }
    }

    /** The cluster would refuse these options only after the commit, when the caller can no longer react. */
    private static void requireDeliverable(OfferOptions options) {
        Duration timeToLive = options.timeToLive().orElse(null);
        if (timeToLive != null && timeToLive.compareTo(options.delay()) <= 0) {
            throw new IllegalArgumentException("a time to live of " + Printable.duration(timeToLive)
                    + " is not allowed: it must be longer than the delay of " + Printable.duration(options.delay()));
        }
    }

    private void insertRow(Connection connection, UUID cluster, AtomicPart.OfferWithOptions offer, OfferOptions options)
            throws SQLException {
        String order =
                options.jobId().map(NewRow::orderOf).or(options::orderingKey).orElse(null);
        NewRow row = new NewRow(cluster, offer.queue(), order, RowContent.encode(offer.element(), options));
        insertRow(connection, row).creations().addIfUnconfirmed(offer);
    }

    /** Returns the relay of the connection's table. */
    private RelayThread insertRow(Connection connection, NewRow row) throws SQLException {
        UUID cluster = row.cluster();
        RelayThread sender = relay;
        Table table = isRouted ? null : relay.admission().servingTable(cluster);
        if (table == null || !row.insertInto(connection, table)) {
            Relays.Target target = Relays.find(connection, relay, cluster);
            row.insert(connection, target.isConfirmed());
            sender = target.relay();
            if (!sender.equals(relay)) {
                isRouted = true;
            }
        }
        sender.expectCommit();
        return sender;
    }

    private void insertTraced(
            Connection connection, UUID cluster, AtomicPart.OfferWithOptions offer, TraceHook.Span span)
            throws SQLException {
        try {
            insertRow(connection, cluster, offer, Tracing.withHeaders(offer.options(), span));
        } catch (SQLException | RuntimeException e) {
            span.fail(e);
            throw e;
        } finally {
            span.end(null);
        }
    }
}
