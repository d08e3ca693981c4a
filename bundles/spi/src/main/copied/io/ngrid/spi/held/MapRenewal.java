package io.ngrid.spi.held;

import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.LeaseTimer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renews the held entries of one map in rounds, whose interval follows from the shortest lease. A round renews the owners, and lists only the
 * entries that no owner has confirmed [Q55].
 */
final class MapRenewal {
    /** Limits the work between two rounds. */
    private static final int CHECKS_PER_TICK = 1_000;

    private final String map;
    private final HeldEntries all;
    private final Set<EntryHandle<?>> entries = ConcurrentHashMap.newKeySet();
    private final Set<EntryHandle<?>> unconfirmed = ConcurrentHashMap.newKeySet();
    private final Set<SharedLease> owners = ConcurrentHashMap.newKeySet();
    private final LeaseTimer rounds;

    private long shortestLease = Long.MAX_VALUE; // guarded by this

    // Only on the timer.
    private Iterator<EntryHandle<?>> unchecked = Collections.emptyIterator();

    MapRenewal(String map, HeldEntries all) {
        this.map = map;
        this.all = all;
        this.rounds = new LeaseTimer(shortestLease, all.clock.getAsLong());
    }

    /** Adds an entry, or one that was written again. */
    synchronized void add(EntryHandle<?> entry) {
        entries.add(entry);
        unconfirmed.add(entry);
        shortestLease = Math.min(shortestLease, entry.leaseNanos);
        rounds.setLease(shortestLease);
    }

    Stream<EntryHandle<?>> entries() {
        return entries.stream();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    void tick() {
        EntryLeases node = all.nodes.current();
        long now = all.clock.getAsLong();
        boolean timedOut = dropEndedOwners(now);
        if (node != null && !node.clusterId().isEmpty() && rounds.isDue(now)) {
            long shortest = recomputeShortestLease();
            // A longer lease is left out if the next round is early enough for it.
            BiPredicate<Long, Long> due = (age, lease) -> age >= (lease - shortest) / LeaseTimer.RENEWALS_PER_LEASE;
            var _ = rounds.renew(now, () -> renew(node, due, 0));
        }
        if (timedOut) { // all its entries are lost at once, which must be reported before the outage ends
            unchecked = entries.iterator();
        }
        check(node, timedOut ? Integer.MAX_VALUE : CHECKS_PER_TICK);
    }

    /** Returns whether an owner that still had entries has timed out. */
    private boolean dropEndedOwners(long now) {
        boolean timedOut = false;
        for (SharedLease owner : owners) {
            boolean unused = owner.handles.get() == 0;
            timedOut |= !unused && !owner.isReleased() && owner.hasJustLapsed(now);
            if (unused || owner.isReleased() || owner.hasTimedOut(now)) {
                owners.remove(owner);
                owner.drop();
            }
        }
        return timedOut;
    }

    private long recomputeShortestLease() {
        for (EntryHandle<?> entry : unconfirmed) {
            // An update adds its entry after it has changed the handle, so the second check misses none.
            if (!entry.needsListing() && unconfirmed.remove(entry) && entry.needsListing()) {
                unconfirmed.add(entry);
            }
        }
        synchronized (this) {
            shortestLease = LongStream.concat(
                            owners.stream().mapToLong(owner -> owner.owner.leaseNanos()),
                            unconfirmed.stream().mapToLong(entry -> entry.leaseNanos))
                    .min()
                    .orElse(Long.MAX_VALUE);
            rounds.setLease(shortestLease);
            return shortestLease;
        }
    }

    private void check(@Nullable EntryLeases node, int max) {
        if (!unchecked.hasNext()) {
            unchecked = entries.iterator();
        }
        for (int i = 0; i < max && unchecked.hasNext(); i++) {
            EntryHandle<?> entry = unchecked.next();
            if (entry.tick(node)) {
                unchecked.remove();
                unconfirmed.remove(entry);
            }
        }
    }

    /** See {@link HeldEntries#renewAhead}. */
    CompletableFuture<?> renewAhead(long nanos) {
        return all.nodes.call(node -> renew(node, (age, lease) -> true, nanos));
    }

    /** @param due decides by the time since the last renewal, and the lease */
    private CompletableFuture<?> renew(EntryLeases node, BiPredicate<Long, Long> due, long extraNanos) {
        long now = all.clock.getAsLong();
        RenewalRound round = new RenewalRound(map, all.clock, extraNanos);
        for (SharedLease owner : owners) {
            if (!owner.isReleased() && !owner.hasTimedOut(now) && due.test(owner.age(now), owner.owner.leaseNanos())) {
                round.add(owner);
            }
        }
        for (EntryHandle<?> entry : unconfirmed) {
            Lease lease = entry.leaseToList(node);
            SharedLease owner = lease == null ? null : entry.joinOwner();
            if (lease == null || owner == null) {
                continue;
            }
            owners.add(owner);
            if ((round.contains(owner) || due.test(entry.age(), lease.nanos())) && entry.startListing(owner)) {
                round.add(owner, entry, lease);
            }
        }
        return round.send(node);
    }
}
