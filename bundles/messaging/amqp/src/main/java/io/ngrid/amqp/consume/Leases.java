package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tracks the leases of one consumer, and renews them until they are settled. Use it only on the connection's loop. */
final class Leases implements PrefetchWindow.Held {
    /** A longer lease would keep the messages of a dead node's clients for more than 15 s. */
    private static final Duration MAX_LEASE = Duration.ofSeconds(10);

    private static final int MAX_NAME = 60;

    /** The room for the names and the ID in the text of a holder. */
    private static final int MAX_VARIABLE = 160;

    private final Client client;
    private final NodeAccess grid;
    private final Feed feed;
    private final String holder;
    private final Runnable onRevoked;
    private final SequencedSet<Lease> held = new LinkedHashSet<>();

    /** The valid leases of each group by sequence. The groups are in the order in which they were last followed. */
    private final Map<String, NavigableMap<Long, Lease>> groups = new LinkedHashMap<>();

    /** The groups whose next message the consumer does not want. */
    private final Set<String> unfollowed = new HashSet<>();

    private final CompletableFuture<@Nullable Void> empty = new CompletableFuture<>();
    /** Set from the start of a renewal until one succeeds. */
    private @Nullable Future<?> overdue;

    /** Null while there is nothing to renew. */
    private @Nullable Future<?> nextRenewal;

    private LeaseTimer timer;

    private long groupReturns;
    private int suspects;
    private int untaken;
    private int settling;
    private long untakenBytes;
    private boolean closed;

    Leases(Client client, NodeAccess grid, Feed feed, Runnable onRevoked) {
        this.onRevoked = onRevoked;
        this.client = client;
        this.grid = grid;
        this.feed = feed;
        this.timer = newTimer(client);
        GatewayNode node = grid.node();
        String id = "amqp-" + client.id() + (node == null ? "" : "@" + node.id().value());
        int max = Math.min(MAX_NAME, (MAX_VARIABLE - id.length()) / 2);
        this.holder = "AMQP client " + shortened(client.containerId(), max) + " (user " + shortened(client.user(), max)
                + ", connection " + id + ")";
    }

    /** Keeps the connection's ID within the length to which a holder is truncated. */
    private static String shortened(String name, int max) {
        return name.codePointCount(0, name.length()) <= max
                ? name
                : name.substring(0, name.offsetByCodePoints(0, max)) + "...";
    }

    /** Describes the client to operators. */
    String holder() {
        return holder;
    }

    Lease add(Delivery<byte[]> delivery, int size) {
        Lease lease = new Lease(delivery, size);
        held.add(lease);
        suspects += lease.isSuspect() ? 1 : 0;
        untaken++;
        untakenBytes += size;
        delivery.reportHolder(holder, held.size() == 1);
        if (lease.group != null) {
            groups.computeIfAbsent(lease.group, group -> new TreeMap<>()).put(delivery.sequence(), lease);
        }
        if (nextRenewal == null) {
            timer = newTimer(client);
            scheduleRenewal();
        }
        return lease;
    }

    /** Forgets a lease that has ended. */
    void remove(Lease lease) {
        if (held.remove(lease)) {
            suspects -= lease.isSuspect() ? 1 : 0;
            settling -= lease.settling ? 1 : 0;
            untaken -= lease.taken ? 0 : 1;
            untakenBytes -= lease.taken ? 0 : lease.size;
        }
        if (!held.isEmpty()) { // a client is taken to work on its oldest message, and to have prefetched the others
            held.getFirst().delivery.reportHolder(holder, true);
        }
        leaveGroup(lease);
        if (closed && held.isEmpty()) {
            empty.complete(null);
        }
    }

    private void leaveGroup(Lease lease) {
        NavigableMap<Long, Lease> group = groups.get(lease.group);
        if (group != null && group.remove(lease.delivery.sequence(), lease)) {
            removeIfEmpty(lease.group, group);
        }
    }

    /** Notes that an element returns to the queue, which takes the later ones of its group with it if the group is ordered. */
    void returning(Lease lease) {
        if (!lease.isOrdered()) {
            leaveGroup(lease);
            return;
        }
        NavigableMap<Long, Lease> group = groups.get(lease.group);
        if (group != null && group.remove(lease.delivery.sequence(), lease)) {
            Map<Long, Lease> later = group.tailMap(lease.delivery.sequence(), false);
            later.values().forEach(follower -> follower.stale = true);
            later.clear();
            removeIfEmpty(lease.group, group);
            groupReturns++;
        }
    }

    /** Returns a number that changes whenever a message of a group is returned. */
    long groupReturns() {
        return groupReturns;
    }

    /** Stops following a group until none of its messages is held. */
    void unfollow(@Nullable String group) {
        if (group != null && groups.containsKey(group)) {
            unfollowed.add(group);
        }
    }

    boolean hasGroups() {
        return groups.size() > unfollowed.size();
    }

    /** Returns the last delivery of as many groups as one call can follow. The groups take turns. */
    List<Delivery<byte[]>> lastOfGroups() {
        List<String> chosen = groups.keySet().stream()
                .filter(group -> !unfollowed.contains(group))
                .limit(DistributedQueue.MAX_RECEIVE)
                .toList();
        List<Delivery<byte[]>> last = new ArrayList<>();
        for (String name : chosen) {
            NavigableMap<Long, Lease> group = Objects.requireNonNull(groups.remove(name));
            groups.put(name, group);
            last.add(group.lastEntry().getValue().delivery);
        }
        return last;
    }

    List<DeliveryId> lastOfAllGroups() {
        return groups.entrySet().stream()
                .filter(group -> !unfollowed.contains(group.getKey()))
                .map(group -> group.getValue().lastEntry().getValue().delivery.id())
                .toList();
    }

    List<Lease> withClient() {
        return held.stream().filter(lease -> lease.withClient).toList();
    }

    /** Notes that the application has a message, or that the client has decided on it. */
    void take(Lease lease) {
        if (!lease.taken && held.contains(lease)) {
            untaken--;
            untakenBytes -= lease.size;
        }
        lease.taken = true;
    }

    /** Notes that a message waits only for its settlement. */
    void settle(Lease lease) {
        take(lease);
        settling += !lease.settling && held.contains(lease) ? 1 : 0;
        lease.settling = true;
    }

    @Override
    public int untaken() {
        return untaken;
    }

    @Override
    public int unfinished() {
        return held.size() - settling;
    }

    @Override
    public long untakenBytes() {
        return untakenBytes;
    }

    @Override
    public boolean hasSuspect() {
        return suspects > 0;
    }

    /** Whether no message that was leased earlier awaits the client's decision. */
    boolean isOldest(Lease lease) {
        return held.stream().takeWhile(other -> !other.equals(lease)).noneMatch(other -> other.withClient);
    }

    /** Whether the client has not yet decided on a later message of the same ordered group. */
    boolean hasUndecidedFollower(Lease lease) {
        NavigableMap<Long, Lease> group = groups.get(lease.group);
        return group != null
                && lease.isOrdered()
                && group.tailMap(lease.delivery.sequence(), false).values().stream()
                        .anyMatch(later -> later.withClient);
    }

    static Duration duration(Client client) {
        return Collections.min(List.of(client.config().get(AmqpSettings.LEASE), MAX_LEASE));
    }

    int size() {
        return held.size();
    }

    /** Returns a future that completes when the last lease has ended. No lease may be added afterwards. */
    CompletableFuture<?> close() {
        closed = true;
        if (held.isEmpty()) {
            empty.complete(null);
        }
        return empty;
    }

    private void removeIfEmpty(@Nullable String name, Map<Long, Lease> group) {
        if (group.isEmpty()) {
            groups.remove(name);
            unfollowed.remove(name);
        }
    }

    private static LeaseTimer newTimer(Client client) {
        return new LeaseTimer(duration(client).toNanos(), client.loop().nanoTime());
    }

    private void scheduleRenewal() {
        Future<?> previous = nextRenewal;
        long nanos = Math.max(0, timer.renewalDue() - client.loop().nanoTime());
        nextRenewal = client.loop().schedule(Duration.ofNanos(nanos), this::renew);
        if (previous != null) {
            previous.cancel(false);
        }
    }

    private void renew() {
        nextRenewal = null;
        // Renewing an ended lease again would excuse the expiries of later holders [Q45].
        List<Lease> all = held.stream().filter(lease -> !lease.ended).toList();
        if (all.isEmpty()) {
            cancelOverdue();
            return;
        }
        if (overdue == null) {
            // A node that is cut off does not learn what operators do on the others.
            overdue = client.loop().schedule(MAX_LEASE, () -> {
                held.forEach(lease -> lease.revoked = true);
                onRevoked.run();
            });
        }
        var _ = timer.renew(
                        client.loop().nanoTime(),
                        () -> grid.renew(node -> extend(node, all)).thenAcceptAsync(this::renewed, client.loop()))
                .whenCompleteAsync((_, failure) -> scheduleRenewal(), client.loop());
        scheduleRenewal();
    }

    private void cancelOverdue() {
        if (overdue != null) {
            overdue.cancel(false);
            overdue = null;
        }
    }

    /** Runs outside the loop. The result lists the leases that have ended. */
    private CompletableFuture<List<Lease>> extend(GatewayNode node, List<Lease> leases) {
        Duration duration = duration(client);
        DistributedQueue<byte[]> queue = feed.queue(node);
        List<CompletableFuture<Boolean>> valid = leases.stream()
                .map(lease -> ((GatewayDelivery) queue.resume(lease.delivery)).startRenewal(duration, MAX_LEASE))
                .toList();
        return CompletableFuture.allOf(valid.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> IntStream.range(0, leases.size())
                        .filter(i -> !valid.get(i).join())
                        .mapToObj(leases::get)
                        .toList());
    }

    private void renewed(List<Lease> stale) {
        cancelOverdue();
        stale.forEach(this::ended);
        if (!stale.isEmpty()) {
            onRevoked.run();
        }
    }

    /**
     * Removes an ended lease from its group, so that its release does not make the group's later leases stale. The renewal reports
     * those separately if they have ended too.
     */
    private void ended(Lease lease) {
        lease.ended = true;
        lease.stale = true;
        lease.revoked = true;
        leaveGroup(lease);
    }
}
