package io.ngrid.spi.held;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.Printable;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Owner;
import io.ngrid.runtime.EntryLeases.Stored;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An application whose held entries end together. In the cluster, it has one owner for each map, length of lease and policy [Q55]. Thread-safe. */
public final class EntryOwner {
    private record Kind(String map, long leaseNanos, boolean resumes) {}

    final HeldEntries all;
    private final String application;
    private final Set<EntryHandle<?>> held = ConcurrentHashMap.newKeySet();
    private final Map<Kind, SharedLease> leases = new ConcurrentHashMap<>();

    /** The first half of the ID of each of its owners. Zero until it has one, because every service proxy has an instance. */
    private final AtomicLong prefix = new AtomicLong();

    /** The last handle whose map is known to exist. */
    private volatile WeakReference<@Nullable Object> created = new WeakReference<>(null);

    private volatile boolean released;
    private volatile boolean used;

    /**
     * Creates an owner without entries.
     *
     * @param application the name of its bundle; empty in plain Java
     */
    public EntryOwner(HeldEntries all, String application) {
        this.all = all;
        this.application = application;
    }

    /**
     * Implements {@link DistributedMap#hold}.
     *
     * @param map encodes the values, and must stay usable as long as the handle
     */
    @SuppressWarnings("ReferenceEquality")
    public <K, V> HeldEntry<V> hold(DistributedMap<K, V> map, K key, V value, Duration lease, LossPolicy policy) {
        Objects.requireNonNull(policy, "policy");
        if (lease.compareTo(DistributedLock.MIN_LEASE) < 0 || lease.compareTo(DistributedLock.MAX_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "lease = " + Printable.duration(lease) + " is not allowed: 1 second to 1 hour");
        }
        if (released) {
            throw new IllegalStateException("cannot hold an entry: the bundle has stopped or released map " + map.name()
                    + "; get the map again");
        }
        Function<V, byte[]> encoder = next -> ((AtomicPart.Put) map.putting(key, next)).value();
        create(map);
        AtomicPart.Put put = (AtomicPart.Put) map.putting(key, value);
        return all.nodes.call(node -> {
            EntryHandle<V> entry =
                    new EntryHandle<>(this, put.map(), policy, putFirst(node, put, lease, policy), encoder);
            if (!add(entry)) { // this owner ended during the write
                entry.close();
            }
            return entry;
        });
    }

    /** A part that is made without a cluster neither creates its map nor has its final bytes. A read creates the map. */
    private void create(DistributedMap<?, ?> map) {
        if (created.get() != map) {
            var _ = map.sizeAsLong();
            created = new WeakReference<>(map);
        }
    }

    private EntryState<SharedLease> putFirst(EntryLeases node, AtomicPart.Put put, Duration lease, LossPolicy policy) {
        Lease requested = new Lease(put.key(), EntryLeases.ANY_VERSION, lease.toNanos());
        boolean resumes = policy == LossPolicy.HOLD_AGAIN;
        String cluster = node.awaitClusterId();
        SharedLease by = sharedLease(put.map(), requested.nanos(), resumes);
        long version = node.put(put.map(), requested, put.value(), by.owner);
        Stored stored = resumes ? node.find(put.map(), requested) : null;
        return new EntryState<>(
                policy,
                stored == null ? null : stored.codecs(),
                new EntryState.Put(cluster, requested, put.value()),
                version,
                by,
                all.clock.getAsLong());
    }

    /** The same for a dynamic proxy, with the arguments of its call. */
    @SuppressWarnings("unchecked")
    public HeldEntry<?> hold(DistributedMap<?, ?> proxy, @Nullable Object[] arguments) {
        return hold(
                (DistributedMap<Object, Object>) proxy,
                Objects.requireNonNull(arguments[0], "key"),
                Objects.requireNonNull(arguments[1], "value"),
                (Duration) Objects.requireNonNull(arguments[2], "lease"),
                arguments.length > 3
                        ? (LossPolicy) Objects.requireNonNull(arguments[3], "policy")
                        : LossPolicy.GIVE_UP);
    }

    /** Starts to renew an entry. Returns false if this owner has ended, in which case the caller must close the entry. */
    private boolean add(EntryHandle<?> entry) {
        used = true;
        held.add(entry);
        return all.add(entry) && !released;
    }

    void forget(EntryHandle<?> entry) {
        held.remove(entry);
    }

    /** The current owner in the cluster for some entries. It replaces one that has timed out. */
    SharedLease sharedLease(String map, long leaseNanos, boolean resumes) {
        long now = all.clock.getAsLong();
        return leases.compute(
                new Kind(map, leaseNanos, resumes),
                (kind, current) -> current != null && !current.hasTimedOut(now)
                        ? current
                        : new SharedLease(
                                new Owner(newId(), application, leaseNanos),
                                resumes,
                                now,
                                ended -> leases.remove(kind, ended)));
    }

    private UUID newId() {
        UUID random = UUID.randomUUID();
        prefix.compareAndSet(0, random.getMostSignificantBits());
        return new UUID(prefix.get(), random.getLeastSignificantBits());
    }

    /** Whether the owner of a stored entry is or was one of this application's. */
    boolean hasWritten(@Nullable Stored stored) {
        UUID owner = stored == null ? null : stored.owner();
        return owner != null && owner.getMostSignificantBits() == prefix.get();
    }

    boolean hasEnded() {
        return released || all.isClosed();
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
