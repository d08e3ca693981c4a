package org.apache.camel.support.processor.idempotent;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.camel.NGridIdempotentRepository;
import io.ngrid.itests.camel.SharedNode;
import java.time.Duration;
import java.util.UUID;
import org.apache.camel.Exchange;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.service.ServiceSupport;

/** Precedes Camel's class of this name on the class path, so that Camel's tests and file consumers use NGrid. */
public class MemoryIdempotentRepository extends ServiceSupport implements IdempotentRepository {
    private final DistributedMap<String, String> ids =
            SharedNode.GRID.map("ids-" + UUID.randomUUID(), Codecs.string(), Codecs.string());
    private final IdempotentRepository ngrid = new NGridIdempotentRepository(ids, Duration.ofHours(1));

    /** Camel's tests override only the methods without an exchange, so the calls must pass through those. */
    private final ThreadLocal<Exchange> adding = new ThreadLocal<>();

    public static IdempotentRepository memoryIdempotentRepository() {
        return new MemoryIdempotentRepository();
    }

    public static IdempotentRepository memoryIdempotentRepository(int ignoredSize) {
        return new MemoryIdempotentRepository();
    }

    public static IdempotentRepository memoryIdempotentRepositoryFifo(int ignoredSize) {
        return new MemoryIdempotentRepository();
    }

    public int getCacheSize() {
        return ids.size();
    }

    @Override
    public boolean add(String key) {
        Exchange exchange = adding.get();
        return exchange == null ? ngrid.add(key) : ngrid.add(exchange, key);
    }

    @Override
    public boolean contains(String key) {
        return ngrid.contains(key);
    }

    @Override
    public boolean remove(String key) {
        return ngrid.remove(key);
    }

    @Override
    public boolean confirm(String key) {
        return ngrid.confirm(key);
    }

    @Override
    public boolean add(Exchange exchange, String key) {
        adding.set(exchange);
        try {
            return add(key);
        } finally {
            adding.remove();
        }
    }

    @Override
    public boolean contains(Exchange exchange, String key) {
        return ngrid.contains(exchange, key);
    }

    @Override
    public void clear() {
        ngrid.clear();
    }
}
