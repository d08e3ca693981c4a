package io.ngrid.spi.held;

import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Renewal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Packs the renewals of one map into as few writes as possible, and passes on their results. */
final class RenewalRound {
    /** Half the limit of an operation. A round with more keys takes several writes. */
    private static final int MAX_WRITE_BYTES = 4 << 20;

    /** An upper bound on the encoded size of a lease without its key. */
    private static final int LEASE_BYTES = 24;

    /** An upper bound on the encoded size of an owner without its name. */
    private static final int OWNER_BYTES = 48;

    private record Listed(EntryHandle<?> entry, Lease lease) {}

    /** The entries that one write lists for an owner. */
    private record Part(SharedLease owner, List<Listed> entries) {}

    private final String map;
    private final LongSupplier clock;
    private final long extraNanos;
    private final Map<SharedLease, List<Listed>> owned = new LinkedHashMap<>();

    /** @param extraNanos is added to each lease */
    RenewalRound(String map, LongSupplier clock, long extraNanos) {
        this.map = map;
        this.clock = clock;
        this.extraNanos = extraNanos;
    }

    void add(SharedLease owner) {
        owned.putIfAbsent(owner, new ArrayList<>());
    }

    void add(SharedLease owner, EntryHandle<?> entry, Lease lease) {
        owned.computeIfAbsent(owner, absent -> new ArrayList<>())
                .add(new Listed(entry, new Lease(lease.key(), lease.version(), lease.nanos() + extraNanos)));
    }

    boolean contains(SharedLease owner) {
        return owned.containsKey(owner);
    }

    CompletableFuture<?> send(EntryLeases node) {
        List<Part> owners = new ArrayList<>();
        owned.forEach((owner, entries) -> owners.add(new Part(owner, entries)));
        return CompletableFuture.allOf(
                pack(owners).stream().map(write -> send(node, write)).toArray(CompletableFuture[]::new));
    }

    private static List<List<Part>> pack(List<Part> parts) {
        List<List<Part>> writes = new ArrayList<>();
        long room = 0;
        for (Part part : parts) {
            List<Listed> entries = part.entries;
            int next = 0;
            do {
                long header = OWNER_BYTES + 3L * part.owner.owner.application().length();
                if (room < header + (next < entries.size() ? bytes(entries.get(next)) : 0) || writes.isEmpty()) {
                    writes.add(new ArrayList<>());
                    room = MAX_WRITE_BYTES;
                }
                room -= header;
                int first = next;
                while (next < entries.size() && (next == first || bytes(entries.get(next)) <= room)) {
                    room -= bytes(entries.get(next++));
                }
                writes.getLast().add(new Part(part.owner, entries.subList(first, next)));
            } while (next < entries.size());
        }
        return writes;
    }

    private static long bytes(Listed listed) {
        return LEASE_BYTES + (long) listed.lease.key().length;
    }

    private CompletableFuture<?> send(EntryLeases node, List<Part> write) {
        List<Renewal> renewals = write.stream()
                .map(part -> new Renewal(part.owner.owner, part.owner.owner.leaseNanos() + extraNanos, leases(part)))
                .toList();
        CompletableFuture<List<Integer>> result;
        try {
            result = node.renewOwners(map, renewals);
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return result.thenAccept(missed -> acknowledge(write, new HashSet<>(missed)))
                .whenComplete((done, error) -> write.forEach(part ->
                        part.entries.forEach(listed -> listed.entry.endListing(part.owner, listed.lease.version()))));
    }

    private static List<Lease> leases(Part part) {
        return part.entries.stream().map(Listed::lease).toList();
    }

    private void acknowledge(List<Part> write, Set<Integer> missed) {
        long now = clock.getAsLong();
        int position = 0;
        for (Part part : write) {
            SharedLease by = part.owner.renewed(now) ? part.owner : null;
            for (Listed listed : part.entries) {
                listed.entry.renewed(listed.lease.version(), !missed.contains(position++), by, now);
            }
        }
    }
}
