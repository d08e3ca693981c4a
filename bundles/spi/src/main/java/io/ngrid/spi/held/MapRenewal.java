package io.ngrid.spi.held;

import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import io.ngrid.api.consumer.LeaseTimer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renews the held entries of one map in rounds. A round is one write, and the shortest lease determines the interval. */
final class MapRenewal {
    /** Limits the work between two rounds. */
    private static final int CHECKS_PER_TICK = 1_000;
    /** Half the limit of an operation. A round with more keys takes several writes. */
    private static final int MAX_WRITE_BYTES = 4 << 20;
    /** An upper bound on the encoded size of a lease without its key. */
    private static final int LEASE_BYTES = 24;

    private record Renewal(EntryHandle<?> entry, Lease lease) {}

    private final String map;
    private final HeldEntries all;
    private final Set<EntryHandle<?>> entries = ConcurrentHashMap.newKeySet();
    private final LeaseTimer rounds;
    private long shortestLease = Long.MAX_VALUE; // guarded by this

    // Only on the timer.
    private Iterator<EntryHandle<?>> unchecked = Collections.emptyIterator();

    MapRenewal(String map, HeldEntries all) {
        this.map = map;
        this.all = all;
        this.rounds = new LeaseTimer(shortestLease, all.clock.getAsLong());
    }

    synchronized void add(EntryHandle<?> entry) {
        entries.add(entry);
        shortestLease = Math.min(shortestLease, entry.leaseNanos());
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
        if (rounds.isDue(now) && node != null && !node.clusterId().isEmpty()) {
            long shortest = recomputeShortestLease();
            // An entry with a longer lease is left out if the next round is early enough for it.
            Predicate<EntryHandle<?>> due =
                    entry -> entry.age() >= (entry.leaseNanos() - shortest) / LeaseTimer.RENEWALS_PER_LEASE;
            var unused = rounds.renew(now, () -> renew(node, due, 0));
        }
        checkSome(node);
    }

    private synchronized long recomputeShortestLease() {
        entries.removeIf(EntryHandle::isFinished);
        shortestLease =
                entries.stream().mapToLong(EntryHandle::leaseNanos).min().orElse(Long.MAX_VALUE);
        rounds.setLease(shortestLease);
        return shortestLease;
    }

    private void checkSome(@Nullable EntryLeases node) {
        if (!unchecked.hasNext()) {
            unchecked = entries.iterator();
        }
        for (int i = 0; i < CHECKS_PER_TICK && unchecked.hasNext(); i++) {
            EntryHandle<?> entry = unchecked.next();
            if (entry.isFinished()) {
                unchecked.remove();
            } else if (entry.validLease(node) == null) {
                entry.removeIfClosed(removal -> all.removals.schedule(0, removal));
            }
        }
    }

    /** See {@link HeldEntries#renewAhead}. */
    CompletableFuture<?> renewAhead(long nanos) {
        return all.nodes.call(node -> renew(node, entry -> true, nanos));
    }

    private CompletableFuture<?> renew(EntryLeases node, Predicate<EntryHandle<?>> selected, long extraNanos) {
        List<List<Renewal>> writes = new ArrayList<>();
        long room = 0;
        for (EntryHandle<?> entry : entries) {
            Lease lease = selected.test(entry) ? entry.validLease(node) : null;
            if (lease != null) {
                int bytes = LEASE_BYTES + lease.key().length;
                if (bytes > room) {
                    writes.add(new ArrayList<>());
                    room = MAX_WRITE_BYTES;
                }
                room -= bytes;
                writes.get(writes.size() - 1)
                        .add(new Renewal(entry, new Lease(lease.key(), lease.version(), lease.nanos() + extraNanos)));
            }
        }
        return CompletableFuture.allOf(
                writes.stream().map(write -> send(node, write)).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<?> send(EntryLeases node, List<Renewal> write) {
        return node.renew(map, write.stream().map(Renewal::lease).toList()).thenAccept(positions -> {
            Set<Integer> missed = new HashSet<>(positions);
            for (int i = 0; i < write.size(); i++) {
                write.get(i).entry().renewed(write.get(i).lease().version(), !missed.contains(i));
            }
        });
    }
}
