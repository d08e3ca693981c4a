package io.ngrid.camel;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.NGridException;
import io.ngrid.api.NotExecutedException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.camel.CamelContext;
import org.apache.camel.CamelContextAware;
import org.apache.camel.Exchange;
import org.apache.camel.Ordered;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.apache.camel.support.service.ServiceSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers message IDs in a map, for the routes of all nodes. An ID is a duplicate from the completion of its exchange
 * until it is removed or its time to live ends. Stopping the repository keeps the IDs.
 *
 * <p>An eager consumer or file endpoint <em>claims</em> an ID before it processes the message. A claim is a
 * {@linkplain DistributedMap#hold held entry} with a lease of 10 seconds, so it ends with its process, and the redelivered
 * message is then processed. Another copy waits for the outcome for up to a minute, and then fails. A file endpoint skips
 * a claimed file until its next poll.
 *
 * <p>A transacted route is refused with a {@link ConfigurationException}, because Camel confirms an ID before the commit.
 *
 * <p>This class is thread-safe. Its methods block. Except for {@link #remove}, they throw an {@link NGridException} if
 * the cluster is unavailable.
 *
 * @since 1.10
 */
public final class NGridIdempotentRepository extends ServiceSupport implements IdempotentRepository, CamelContextAware {
    private static final Logger LOG = LoggerFactory.getLogger(NGridIdempotentRepository.class);
    private static final String CONFIRMED = "confirmed";
    private static final Duration MAX_TTL = Duration.ofDays(366);

    /** Outlasts the claim of a dead process, so that the message that was redelivered for it does not fail. */
    private static final Duration MAX_WAIT = Claims.RESERVATION.multipliedBy(2);

    private static final long MAX_PAUSE_MILLIS = 250;

    private final DistributedMap<String, String> ids;
    private final Duration ttl;
    private final Duration maxWait;
    private final Claims claims;
    private final TransactedRoutes transacted;
    private final Passes passes = new Passes(this);
    private volatile @Nullable CamelContext context;

    /**
     * Creates a repository. It does not contact the cluster.
     *
     * @param ids a map with the codec {@code string} for keys and values, which has no other use
     * @param ttl how long an ID is remembered after its exchange has completed, at most 366 days
     * @throws IllegalArgumentException if the time to live is out of range
     */
    public NGridIdempotentRepository(DistributedMap<String, String> ids, Duration ttl) {
        this(ids, ttl, MAX_WAIT);
    }

    NGridIdempotentRepository(DistributedMap<String, String> ids, Duration ttl, Duration maxWait) {
        if (ttl.isNegative() || ttl.isZero() || ttl.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException("the time to live " + ttl + " of the idempotent repository " + ids.name()
                    + " is not allowed: choose a positive time of at most 366 days");
        }
        this.ids = ids;
        this.ttl = ttl;
        this.maxWait = maxWait;
        this.claims = new Claims(ids);
        this.transacted = new TransactedRoutes(this, ids.name());
    }

    @Override
    public synchronized void setCamelContext(CamelContext camel) {
        context = camel;
        if (!camel.getLifecycleStrategies().contains(transacted)) {
            camel.addLifecycleStrategy(transacted);
            camel.addLifecycleStrategy(passes);
        }
    }

    @Override
    public @Nullable CamelContext getCamelContext() {
        return context;
    }

    /**
     * Stores an ID as completed. If the caller is the poll of an eager file endpoint, it only claims the ID.
     *
     * @param id the ID
     * @return {@code false} if the ID is completed or claimed
     */
    @Override
    public boolean add(String id) {
        String key = StoredKeys.of(id);
        // Even a refused insert is written to the log, and an eager file consumer adds each ID at every poll.
        if (ids.get(key) != null) {
            return false;
        }
        return FilePolls.isCaller()
                ? claims.tryClaim(key, null) != null
                : Claims.insert(ids, key, "added " + UUID.randomUUID(), Expiry.after(ttl));
    }

    /**
     * Claims an ID for an exchange. If another exchange has claimed it, this method waits for the outcome.
     *
     * @param exchange the exchange
     * @param id the ID
     * @return {@code false} if the ID is completed, the same unit of work has already processed it successfully, or the
     *     exchange is marked for rollback
     * @throws NotExecutedException if the other exchange has not ended within a minute, or the thread is interrupted
     * @throws ConfigurationException if the exchange is transacted
     */
    @Override
    public boolean add(Exchange exchange, String id) {
        transacted.check(exchange);
        String key = StoredKeys.of(id);
        Passes.Pass pass = Passes.take(exchange);
        if (Passes.isRolledBack(exchange)) { // a consumer that is not eager adds the ID after the work
            return false;
        }
        Claims.Owner self =
                new Claims.Owner(exchange.getExchangeId(), exchange.getUnitOfWork(), new AtomicReference<>(pass));
        long end = System.nanoTime() + maxWait.toNanos();
        for (long pause = 5; ; pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
            Claims.Owner owner = claims.owner(key);
            if (owner != null && owner.includes(exchange)) {
                Passes.Pass earlier = Objects.requireNonNull(owner.pass().get());
                Passes.State state = earlier.state;
                if (state == Passes.State.SUCCEEDED) {
                    return false;
                }
                // A parallel part of the unit of work waits for a running pass. A nested consumer would wait for
                // itself.
                if (state == Passes.State.RUNNING
                        ? earlier.exchangeId.equals(pass.exchangeId)
                        : owner.pass().compareAndSet(earlier, pass)) {
                    return true;
                }
            }
            String value = ids.get(key);
            if (Claims.isCompleted(value)) {
                return false;
            }
            if (FilePolls.isCaller()) { // a read lock, which Camel may release after its exchange
                return value == null && claims.tryClaim(key, null) != null;
            }
            Claims.Claim claim = value == null ? claims.tryClaim(key, self) : null;
            if (claim != null) {
                endWithExchange(exchange, key, claim, pass.keepsFailedId);
                return true;
            }
            if (System.nanoTime() - end >= 0) {
                throw stillClaimed(key, "for more than " + maxWait.toSeconds() + " s");
            }
            try {
                TimeUnit.MILLISECONDS.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw stillClaimed(key, "when this thread was interrupted");
            }
        }
    }

    private NotExecutedException stillClaimed(String key, String when) {
        return new NotExecutedException("not executed: another exchange was processing the ID " + inLog(key)
                + " of the idempotent repository " + ids.name() + " " + when + ". Deliver this copy again later");
    }

    /**
     * Ends a claim that Camel has left: that of a rolled-back exchange, or that of a failed one with
     * {@code removeOnFailure(false)}, whose ID must stay.
     */
    private void endWithExchange(Exchange exchange, String key, Claims.Claim claim, boolean keepsFailedId) {
        UnitOfWork work = exchange.getUnitOfWork();
        if (work == null) {
            return;
        }
        work.addSynchronization(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange done) {
                if (Passes.isRolledBack(done) && !keepsFailedId) {
                    claims.release(key, claim);
                } else if (claim.equals(claims.get(key))) {
                    complete(key, claim);
                }
            }

            @Override
            public int getOrder() {
                return Ordered.LOWEST;
            }
        });
    }

    /**
     * Returns whether an ID is completed or claimed.
     *
     * @param id the ID
     * @return whether the map has the ID
     */
    @Override
    public boolean contains(String id) {
        return ids.containsKey(StoredKeys.of(id));
    }

    /**
     * Returns whether an ID is completed. A consumer that is not eager drops the message in that case.
     *
     * @param exchange the exchange
     * @param id the ID
     * @return {@code false} if the ID is absent or only claimed
     * @throws ConfigurationException if the exchange is transacted
     */
    @Override
    public boolean contains(Exchange exchange, String id) {
        transacted.check(exchange);
        return Claims.isCompleted(ids.get(StoredKeys.of(id)));
    }

    @Override
    public boolean confirm(String id) {
        String key = StoredKeys.of(id);
        Claims.Claim claim = claims.get(key);
        if (claim != null) {
            complete(key, claim);
            return true;
        }
        return Claims.isCompleted(ids.get(key));
    }

    /**
     * Completes an ID, unless the exchange is marked for rollback.
     *
     * @param exchange the exchange
     * @param id the ID
     * @return {@code false} if the exchange is marked for rollback, or the ID is neither claimed here nor completed
     */
    @Override
    public boolean confirm(Exchange exchange, String id) {
        if (!Passes.isRolledBack(exchange)) {
            return confirm(id);
        }
        String key = StoredKeys.of(id);
        Claims.Claim claim = claims.get(key);
        if (claim != null && (claim.owner() == null || claim.owner().work() == null)) {
            claims.release(key, claim); // Any other claim ends with its unit of work.
        }
        return false;
    }

    private void complete(String key, Claims.Claim claim) {
        try {
            ids.put(key, CONFIRMED, ttl);
        } finally {
            claims.release(key, claim);
        }
    }

    /**
     * Removes a completed ID, or ends the claim of this repository. If the cluster is unavailable, it logs a warning
     * instead of throwing, because the file consumer of Camel 4 would otherwise omit the rest of its cleanup, and never
     * poll that file again.
     *
     * @param id the ID
     * @return whether the claim has ended, or the ID is known to have been removed
     */
    @Override
    public boolean remove(String id) {
        String key = StoredKeys.of(id);
        if (claims.release(key, claims.get(key))) {
            return true;
        }
        try {
            String value = ids.get(key);
            return Claims.isCompleted(value) && ids.remove(key, value);
        } catch (NGridException e) {
            LOG.warn(
                    "event=camel_id_not_removed map={} key={}: if an exchange has completed with this ID, it stays a"
                            + " duplicate",
                    ids.name(),
                    inLog(key),
                    e);
            return false;
        }
    }

    @Override
    public void clear() {
        ids.clear();
    }

    private static String inLog(String key) {
        return key.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
