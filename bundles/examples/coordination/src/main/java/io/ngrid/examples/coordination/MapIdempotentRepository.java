package io.ngrid.examples.coordination;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import java.time.Duration;
import java.util.UUID;
import org.apache.camel.Exchange;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.service.ServiceSupport;

/**
 * Remembers the IDs of processed messages for Camel routes on all nodes. Until an ID is confirmed, it is only claimed.
 * A claim expires, so the message of a crashed consumer can be processed again.
 */
public final class MapIdempotentRepository extends ServiceSupport implements IdempotentRepository {
    private static final String CONFIRMED = "confirmed";

    private final DistributedMap<String, String> ids;
    private final Duration claimTimeout;
    private final Duration retention;

    /**
     * Creates a repository.
     *
     * @param claimTimeout must exceed the longest processing time
     * @param retention how long duplicates of a processed message are dropped
     */
    public MapIdempotentRepository(DistributedMap<String, String> ids, Duration claimTimeout, Duration retention) {
        this.ids = ids;
        this.claimTimeout = claimTimeout;
        this.retention = retention;
    }

    @Override
    public boolean add(Exchange exchange, String id) {
        return claim(id, exchange.getExchangeId());
    }

    @Override
    public boolean add(String id) {
        return claim(id, UUID.randomUUID().toString());
    }

    private boolean claim(String id, String owner) {
        String existing = ids.putIfAbsent(id, owner, Expiry.after(claimTimeout));
        if (existing != null && !existing.equals(CONFIRMED)) {
            // Returning false would drop the message, although the claim's owner may have crashed.
            throw new IllegalStateException("message " + id + " is claimed by " + existing + "; retry later");
        }
        return existing == null;
    }

    @Override
    public boolean confirm(String id) {
        ids.put(id, CONFIRMED, retention);
        return true;
    }

    @Override
    public boolean contains(String id) {
        return CONFIRMED.equals(ids.get(id));
    }

    /** Releases the claim of a failed exchange, unless another exchange has taken over the ID. */
    @Override
    public boolean remove(Exchange exchange, String id) {
        return ids.remove(id, exchange.getExchangeId());
    }

    @Override
    public boolean remove(String id) {
        return ids.remove(id) != null;
    }

    @Override
    public void clear() {
        ids.clear();
    }
}
