package io.ngrid.camel;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.NGridException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Versioned;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.service.ServiceSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers message IDs in a map, for the routes of all nodes. An ID is a duplicate from {@link #add} until it is
 * removed or its time to live ends, whether or not it is confirmed. Stopping the repository keeps the IDs.
 *
 * <p>An eager consumer adds an ID before it processes the message. If its process dies then, the redelivered message
 * is dropped, and this repository logs a warning. A consumer that is not eager processes the message again.
 *
 * <p>Do not use it in a transacted JMS route. A rollback does not remove the ID, so the redelivered message is dropped.
 *
 * <p>This class is thread-safe. Its methods block. Except for {@link #remove}, they throw an {@link NGridException} if
 * the cluster is unavailable.
 *
 * @since 1.10
 */
public final class NGridIdempotentRepository extends ServiceSupport implements IdempotentRepository {
    private static final Logger LOG = LoggerFactory.getLogger(NGridIdempotentRepository.class);
    private static final String CONFIRMED = "confirmed";
    private static final Duration MAX_TTL = Duration.ofDays(366);
    private static final int MAX_REMEMBERED = 10_000;

    private final DistributedMap<String, String> ids;
    private final Expiry expiry;

    /** With a sequence, it identifies the call that has stored an ID. */
    private final String mark = "added " + Long.toHexString(UUID.randomUUID().getLeastSignificantBits()) + "/";

    private final AtomicLong sequence = new AtomicLong();

    /** Keys that an outage may have left in the map, although their messages were not processed. */
    private final Set<String> abandoned = boundedSet();

    /** The values that were logged, because a file consumer tries the same ID at every poll. */
    private final Set<String> reported = boundedSet();

    /**
     * Creates a repository. It does not contact the cluster.
     *
     * @param ids a map with the codec {@code string} for keys and values, which has no other use
     * @param ttl how long an ID is remembered after it was added, at most 366 days
     * @throws IllegalArgumentException if the time to live is out of range
     */
    public NGridIdempotentRepository(DistributedMap<String, String> ids, Duration ttl) {
        if (ttl.isNegative() || ttl.isZero() || ttl.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException("the time to live " + ttl + " of the idempotent repository " + ids.name()
                    + " is not allowed: choose a positive time of at most 366 days");
        }
        this.ids = ids;
        this.expiry = Expiry.after(ttl);
    }

    @Override
    public boolean add(String id) {
        String key = StoredKeys.of(id);
        String value = mark + sequence.incrementAndGet();
        // Even a refused insert is written to the log, and an eager file consumer adds each ID at every poll.
        String existing = ids.get(key);
        if (existing == null) {
            existing = insert(key, value);
        }
        boolean wasAbandoned = abandoned.remove(key);
        if (existing == null || existing.equals(value) || (wasAbandoned && existing.startsWith(mark))) {
            return true;
        }
        if (!existing.equals(CONFIRMED) && reported.add(existing)) {
            LOG.warn(
                    "event=camel_unconfirmed_duplicate map={} key={}: the message counts as a duplicate, but its first"
                            + " attempt is still running, has failed or has crashed. If it was not processed, remove"
                            + " the key and send it again",
                    ids.name(),
                    inLog(key));
        }
        return false;
    }

    /** The value is unique, so a second attempt finds out whether the first one has stored it. */
    private @Nullable String insert(String key, String value) {
        try {
            return ids.putIfAbsent(key, value, expiry);
        } catch (OutcomeUnknownException unknown) {
            try {
                return ids.putIfAbsent(key, value, expiry);
            } catch (NGridException e) {
                abandoned.add(key);
                unknown.addSuppressed(e);
                throw unknown;
            }
        }
    }

    @Override
    public boolean contains(String id) {
        return ids.containsKey(StoredKeys.of(id));
    }

    @Override
    public boolean confirm(String id) {
        String key = StoredKeys.of(id);
        Versioned<String> seen = ids.getVersioned(key);
        return seen.value() != null
                && (CONFIRMED.equals(seen.value())
                        || ids.replaceIfVersion(key, seen.version(), CONFIRMED, Expiry.KEEP));
    }

    /**
     * Removes an ID. If the cluster is unavailable, it logs a warning instead of throwing, because the file consumer of
     * Camel 4 would otherwise omit the rest of its cleanup, and never poll that file again.
     *
     * @param id the ID
     * @return whether the ID is known to have been removed
     */
    @Override
    public boolean remove(String id) {
        String key = StoredKeys.of(id);
        try {
            return ids.remove(key) != null;
        } catch (NGridException e) {
            abandoned.add(key);
            LOG.warn(
                    "event=camel_id_not_removed map={} key={}: if the key is in the map, other nodes drop its message"
                            + " as a duplicate",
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

    private static Set<String> boundedSet() {
        return Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                return size() > MAX_REMEMBERED;
            }
        }));
    }
}
