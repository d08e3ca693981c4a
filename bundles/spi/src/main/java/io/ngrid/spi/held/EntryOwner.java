package io.ngrid.spi.held;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An application whose held entries end together. Thread-safe. */
public final class EntryOwner {

    final HeldEntries all;
    private final Set<EntryHandle<?>> held = ConcurrentHashMap.newKeySet();
    private volatile boolean released;
    private volatile boolean used;

    /** Creates an owner without entries. */
    public EntryOwner(HeldEntries all) {
        this.all = all;
    }

    /**
     * Implements {@link DistributedMap#hold}.
     *
     * @param map encodes the values, and must stay usable as long as the handle
     */
    public <K, V> HeldEntry<V> hold(DistributedMap<K, V> map, K key, V value, Duration lease) {
        if (lease.compareTo(DistributedLock.MIN_LEASE) < 0 || lease.compareTo(DistributedLock.MAX_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "lease = " + Printable.duration(lease) + " is not allowed: 1 second to 1 hour");
        }
        if (released) {
            throw new IllegalStateException("cannot hold an entry: the bundle has stopped or released map " + map.name()
                    + "; get the map again");
        }
        Function<V, AtomicPart.Put> encoder = next -> (AtomicPart.Put) map.putting(key, next);
        AtomicPart.Put put = encoder.apply(value);
        EntryHandle<V> entry = all.nodes.call(node -> {
            String cluster = node.awaitClusterId();
            long version =
                    node.put(put.map(), new Lease(put.key(), EntryLeases.ANY_VERSION, lease.toNanos()), put.value());
            return new EntryHandle<>(this, cluster, put.map(), new Lease(put.key(), version, lease.toNanos()), encoder);
        });
        used = true;
        held.add(entry);
        if (!all.add(entry) || released) { // it ended during the write
            entry.close();
        }
        return entry;
    }

    /** The same for a dynamic proxy, with the arguments of its call. */
    @SuppressWarnings("unchecked")
    public HeldEntry<?> hold(DistributedMap<?, ?> proxy, @Nullable Object[] arguments) {
        return hold(
                (DistributedMap<Object, Object>) proxy,
                Objects.requireNonNull(arguments[0], "key"),
                Objects.requireNonNull(arguments[1], "value"),
                (Duration) Objects.requireNonNull(arguments[2], "lease"));
    }

    void forget(EntryHandle<?> entry) {
        held.remove(entry);
    }

    boolean hasEnded() {
        return released || all.timer.isClosed();
    }

    /** Whether it has ever held an entry. Even a lost one can still have a callback to run. */
    public boolean isUsed() {
        return used;
    }

    /** Starts to remove all entries, and refuses new ones. */
    public void release() {
        released = true;
        EntryHandle.closeAll(List.copyOf(held), 0);
    }
}
