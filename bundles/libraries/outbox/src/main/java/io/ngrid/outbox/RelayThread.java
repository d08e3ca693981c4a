package io.ngrid.outbox;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.Printable;
import io.ngrid.runtime.Outboxes;
import io.ngrid.runtime.Passwords;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when the {@link Relay} runs, and reports its state. It is never interrupted, because that closes the files of an embedded database. */
final class RelayThread {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    /** Under load, this pause makes batches larger, so that the relay leaves the database to the application. */
    private static final long BATCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_MILLIS = 5_000;

    /** Every start and election has a short time without a quorum. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The interval between two counts is at least this multiple of their duration, because a large backlog makes them slow. */
    private static final int TOTALS_INTERVAL_FACTOR = 20;

    private final Grid grid;
    private final OutboxTable table;
    private final Admission admission;
    private final PendingCreations creations;
    private final Handover handover;
    private final Relay relay;
    private BooleanSupplier ready;
    private final Thread thread;

    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean commitExpected = new AtomicBoolean();
    private volatile boolean closed;

    private volatile OutboxTable.Totals totals = OutboxTable.Totals.EMPTY;
    private volatile List<String> blockedDestinations = List.of();
    private volatile @Nullable String problem;
    private volatile long passedNanos = System.nanoTime();
    private final Outboxes.Source source = this::status;

    private Relay.Next next = Relay.Next.WHEN_NEEDED;
    private long pollNanos = MIN_POLL_NANOS;
    private long pollDueNanos = System.nanoTime();
    private long failingSinceNanos;
    private @Nullable Class<?> loggedType;
    private long totalsDueNanos = System.nanoTime();
    private @Nullable String reportedCluster;

    RelayThread(Grid grid, DataSource dataSource, BooleanSupplier ready) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        // A DataSource that routes by a thread-local value must lead all threads of the relay to the same table.
        ThreadFactory factory = Thread.ofPlatform()
                .name("ngrid-outbox")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .factory();
        ThreadFactory withLoader = task -> {
            Thread created = factory.newThread(task);
            created.setContextClassLoader(loader);
            return created;
        };
        this.ready = ready;
        this.grid = grid;
        this.table = new OutboxTable(dataSource);
        this.admission = new Admission(grid, dataSource, withLoader);
        this.creations = new PendingCreations(grid);
        this.handover = new Handover(grid, table, admission, creations);
        this.relay = new Relay(grid, table, handover);
        this.thread = withLoader.newThread(this::run);
    }

    /** @throws ConfigurationException if the database is not supported */
    void start() {
        // A supported database has given its location. The relay reports any other failure, and retries.
        if (admission.checkAsync().join() instanceof ConfigurationException e && admission.location() == null) {
            throw new ConfigurationException(String.valueOf(e.getMessage()));
        }
        thread.start();
        Outboxes.add(grid, source);
        Relays.add(this);
    }

    Admission admission() {
        return admission;
    }

    PendingCreations creations() {
        return creations;
    }

    boolean serves(UUID cluster) {
        return grid.clusterId().filter(cluster::equals).isPresent();
    }

    void wakeUp() {
        signal(woken);
    }

    /** Makes the polls frequent for a while, because plain JDBC does not report a commit. */
    void expectCommit() {
        signal(commitExpected);
    }

    private void signal(AtomicBoolean flag) {
        if (!flag.get() && flag.compareAndSet(false, true)) {
            LockSupport.unpark(thread);
        }
    }

    void close() {
        closed = true;
        Relays.remove(this);
        Outboxes.remove(source);
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Outboxes.Status status() {
        OutboxTable.Totals current = totals;
        long age = current.rows() == 0 ? 0 : Math.max(0, System.currentTimeMillis() - current.oldestMillis());
        Table known = admission.table();
        return new Outboxes.Status(
                known == null ? null : known.identity(),
                current.rows(),
                age,
                current.refused(),
                blockedDestinations,
                current.absentCluster(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - passedNanos),
                problem);
    }

    private void run() {
        while (!closed) {
            try {
                pass();
                recovered();
                await();
            } catch (SQLException | RuntimeException | Error e) { // the rows depend on this thread
                failed(e);
                sleep(nextPollNanos());
                next = Relay.Next.WHEN_NEEDED;
                pollDueNanos = System.nanoTime();
            }
        }
        finish();
    }

    private void pass() throws SQLException {
        updateTotals();
        var _ = handover.admit();
        if (woken.getAndSet(false) || next != Relay.Next.WHEN_NEEDED || pollFindsRows()) {
            requireQuorum();
            next = relay.sendOrdinary();
        }
        if (relay.nanosUntilDelayed() <= 0) {
            requireQuorum();
            next = relay.sendDelayed() ? Relay.Next.AT_ONCE : next;
            blockedDestinations = relay.blockedDestinations();
        }
    }

    private boolean pollFindsRows() throws SQLException {
        long now = System.nanoTime();
        if (now - pollDueNanos < 0) {
            return false;
        }
        pollDueNanos = now + nextPollNanos();
        return table.hasRows();
    }

    /** A call would block, and the totals would become stale. */
    private void requireQuorum() {
        if (!grid.canServe()) {
            throw new NoQuorumException(grid.reason());
        } else if (!isReady()) {
            throw new NoQuorumException("the application has not created its queues and subscriptions yet");
        }
    }

    private boolean isReady() {
        if (!ready.getAsBoolean()) {
            return false;
        }
        ready = () -> true;
        return true;
    }

    private void updateTotals() throws SQLException {
        long start = System.nanoTime();
        if (start - totalsDueNanos >= 0) {
            totals = table.totals(handover.knownRows());
            if (!Objects.equals(totals.table(), admission.table())) { // an empty table would never show that otherwise
                handover.reset();
            }
            reportAbsent(totals.absentCluster());
            totalsDueNanos = start + Math.max(MAX_POLL_NANOS, TOTALS_INTERVAL_FACTOR * (System.nanoTime() - start));
            if (totals.refused() > 0) {
                relay.checkRetries();
            }
        }
    }

    private void reportAbsent(@Nullable String cluster) {
        if (cluster != null && !cluster.equals(reportedCluster)) {
            reportedCluster = cluster;
            LOG.warn(
                    "the outbox table has rows that another cluster has not sent for a minute. If this cluster has replaced"
                            + " that one, run: UPDATE ngrid_outbox SET cluster_id = '{}' WHERE cluster_id = '{}'",
                    grid.clusterId().orElseThrow(),
                    Printable.value(cluster));
        }
    }

    private void await() {
        switch (next) {
            case AT_ONCE -> {}
            case SOON -> sleep(BATCH_PAUSE_NANOS);
            case WHEN_NEEDED -> awaitCommit();
        }
    }

    private void awaitCommit() {
        while (!closed && !woken.get()) {
            long now = System.nanoTime();
            if (commitExpected.getAndSet(false)) {
                pollNanos = MIN_POLL_NANOS;
                pollDueNanos = now + Math.min(pollDueNanos - now, MIN_POLL_NANOS);
            }
            long remaining = Math.min(pollDueNanos - now, relay.nanosUntilDelayed());
            if (remaining <= 0) {
                return;
            }
            var _ = park(remaining);
        }
    }

    private long nextPollNanos() {
        long current = pollNanos;
        pollNanos = Math.min(2 * current, MAX_POLL_NANOS);
        return current;
    }

    private void sleep(long nanos) {
        for (long remaining = nanos; remaining > 0 && !closed; ) {
            remaining -= park(remaining);
        }
    }

    /** Returns the time that has passed. */
    private long park(long nanos) {
        long start = System.nanoTime();
        Thread.interrupted(); // otherwise parking would return at once
        LockSupport.parkNanos(this, nanos);
        return System.nanoTime() - start;
    }

    /** Without this pass, the rows of the last requests could wait until the application starts again. */
    private void finish() {
        try {
            if (loggedType == null && grid.canServe() && isReady() && table.hasRows()) {
                var _ = relay.sendOrdinary();
                handover.deleteSent();
            }
        } catch (SQLException | RuntimeException e) {
            LOG.info(
                    "the outbox has closed, and keeps its rows for the next relay: {}", Printable.message(describe(e)));
        }
    }

    private void failed(Throwable e) {
        handover.reset();
        Class<?> type = e instanceof SQLException ? SQLException.class : e.getClass();
        long now = System.nanoTime();
        failingSinceNanos = problem != null ? failingSinceNanos : now;
        String reason = describe(e);
        problem = reason;
        if (type.equals(loggedType)
                || closed
                || (e instanceof NoQuorumException && now - failingSinceNanos < QUIET_NANOS)) {
            return;
        }
        loggedType = type;
        if (e instanceof SQLException) {
            LOG.warn("the outbox cannot use its tables, and keeps trying: {}", Printable.message(reason));
        } else if (e instanceof NGridException) {
            LOG.warn("the outbox cannot send to the cluster, and keeps its rows: {}", Printable.message(reason));
        } else {
            LOG.error("the outbox has failed, and keeps trying", Printable.trace(e));
        }
    }

    /** A driver's message can contain the URL of the database. A pool's message only reports its timeout. */
    private String describe(Throwable e) {
        if (!(e instanceof SQLException sql)) {
            return e instanceof NGridException ? String.valueOf(e.getMessage()) : Passwords.mask(e.toString());
        }
        Location location = admission.location();
        boolean isMissing = String.valueOf(sql.getSQLState()).matches("42P01|42S0.");
        return (location == null ? "" : "in " + location + ": ")
                + Passwords.mask(e + (e.getCause() == null ? "" : "; caused by " + e.getCause()))
                + (isMissing ? ". Create the tables with a script in io/ngrid/outbox of ngrid-outbox.jar" : "");
    }

    private void recovered() {
        passedNanos = System.nanoTime();
        problem = null;
        if (loggedType != null) {
            loggedType = null;
            LOG.info("the outbox works again");
        }
    }
}
