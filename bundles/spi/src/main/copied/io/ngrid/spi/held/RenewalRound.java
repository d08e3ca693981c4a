package io.ngrid.spi.held;

import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import io.ngrid.api.consumer.EntryLeases.Renewal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Packs the renewals of one map into as few writes as possible, and passes on their results. */
final class RenewalRound {
    /** Half the limit of an operation. A round with more keys takes several writes. */
    private static final int MAX_WRITE_BYTES = 4 << 20;

    /** An upper bound on the encoded size of a lease without its key. */
    private static final int LEASE_BYTES = 24;

    /** An upper bound on the encoded size of an owner without its name. */
    private static final int OWNER_BYTES = 48;

    private record Listed(EntryHandle<?> entry, Lease lease) {}

    /** The entries that one write lists for an owner, or without one. */
    private record Part(@Nullable SharedLease owner, List<Listed> entries) {}

    private final String map;
    private final LongSupplier clock;
    private final long extraNanos;
    private final Map<SharedLease, List<Listed>> owned = new LinkedHashMap<>();
    private final List<Listed> unowned = new ArrayList<>();

    /** @param extraNanos is added to each lease */
    RenewalRound(String map, LongSupplier clock, long extraNanos) {
        this.map = map;
        this.clock = clock;
        this.extraNanos = extraNanos;
    }

    void add(SharedLease owner) {
        owned.putIfAbsent(owner, new ArrayList<>());
    }

    void add(@Nullable SharedLease owner, EntryHandle<?> entry, Lease lease) {
        (owner == null ? unowned : owned.computeIfAbsent(owner, absent -> new ArrayList<>()))
                .add(new Listed(entry, new Lease(lease.key(), lease.version(), lease.nanos() + extraNanos)));
    }

    boolean contains(@Nullable SharedLease owner) {
        return owner != null && owned.containsKey(owner);
    }

    CompletableFuture<?> send(EntryLeases node) {
        List<Part> owners = new ArrayList<>();
        owned.forEach((owner, entries) -> owners.add(new Part(owner, entries)));
        List<List<Part>> writes = pack(owners);
        if (!unowned.isEmpty()) {
            writes.addAll(pack(List.of(new Part(null, unowned))));
        }
        return CompletableFuture.allOf(
                writes.stream().map(write -> send(node, write)).toArray(CompletableFuture[]::new));
    }

    private static List<List<Part>> pack(List<Part> parts) {
        List<List<Part>> writes = new ArrayList<>();
        long room = 0;
        for (Part part : parts) {
            List<Listed> entries = part.entries;
            int next = 0;
            do {
                long header = part.owner == null
                        ? 0
                        : OWNER_BYTES + 3L * part.owner.owner.application().length();
                if (room < header + (next < entries.size() ? bytes(entries.get(next)) : 0) || writes.isEmpty()) {
                    writes.add(new ArrayList<>());
                    room = MAX_WRITE_BYTES;
                }
                room -= header;
                int first = next;
                while (next < entries.size() && (next == first || bytes(entries.get(next)) <= room)) {
                    room -= bytes(entries.get(next++));
                }
                writes.get(writes.size() - 1).add(new Part(part.owner, entries.subList(first, next)));
            } while (next < entries.size());
        }
        return writes;
    }

    private static long bytes(Listed listed) {
        return LEASE_BYTES + (long) listed.lease.key().length;
    }

    private CompletableFuture<?> send(EntryLeases node, List<Part> write) {
        List<Renewal> renewals = new ArrayList<>();
        for (Part part : write) {
            if (part.owner != null) {
                renewals.add(new Renewal(part.owner.owner, part.owner.owner.leaseNanos() + extraNanos, leases(part)));
            }
        }
        CompletableFuture<List<Integer>> result;
        try {
            result = renewals.isEmpty() ? node.renew(map, leases(write.get(0))) : node.renewOwners(map, renewals);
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
            SharedLease by = part.owner != null && part.owner.renewed(now) ? part.owner : null;
            for (Listed listed : part.entries) {
                listed.entry.renewed(listed.lease.version(), !missed.contains(position++), by, now);
            }
        }
    }
}
