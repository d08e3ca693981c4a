package io.ngrid.node.loop.relay;

import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.ObjectName;
import io.ngrid.node.client.remote.ObjectView;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.spi.FeatureLevel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends clients the latest view of each object that they follow, when it has changed and their socket has room [K6]. Event loop only. */
final class ViewPublisher {
    static final int MAX_PER_CLIENT = ClientLimits.MAX_FOLLOWED_OBJECTS + ClientLimits.MAX_FOLLOWED_LOCKS;
    static final int MAX_TOTAL = 250_000;

    /** What each client may follow even beyond the total, which others have used up. */
    private static final int RESERVE_PER_CLIENT = 100;

    private static final long CATALOG_NANOS = 100_000_000L;

    /** Locks are compared in each turn, unless so many are followed that this would take much of the event loop's time. */
    private static final long NANOS_PER_LOCK = 2_000;

    private static final class Follower {
        final long id;
        final RelayedClient client;
        final ObjectName object;
        long index;

        @Nullable
        ObjectView sent;

        Follower(long id, RelayedClient client, ObjectName object) {
            this.id = id;
            this.client = client;
            this.object = object;
        }
    }

    private static final class Followers {
        final Set<Follower> all = new LinkedHashSet<>();

        /** Null if it has not been compared yet. */
        @Nullable
        ObjectView latest;

        private LockQueue queue = LockQueue.EMPTY;

        /** The members of {@link #queue}. A search of its list for each follower would take quadratic time. */
        private Set<String> waiting = Set.of();

        /** A client needs only the first waiter and itself, so that the arrival of another waiter does not change its view. */
        @SuppressWarnings("ReferenceEquality") // a queue is immutable, and equals would take linear time
        ObjectView viewOf(@Nullable LockState lock, String client) {
            if (lock == null || lock.queue().isEmpty()) {
                return new ObjectView.OfLock(lock);
            }
            if (lock.queue() != queue) {
                queue = lock.queue();
                waiting = new HashSet<>(queue.nodes());
            }
            String first = queue.nodes().getFirst();
            List<String> known =
                    waiting.contains(client) && !first.equals(client) ? List.of(first, client) : List.of(first);
            return new ObjectView.OfLock(lock.with(new LockQueue(known, queue.reservedUntil())));
        }
    }

    private final long unsentBytes;
    private final BiConsumer<RelayedClient, ClientFrame.View> out;
    private final Map<RelayedClient, Map<ObjectName, Follower>> byClient = new HashMap<>();
    private final Map<ObjectName, Followers> catalog = new LinkedHashMap<>();
    private final Map<ObjectName, Followers> locks = new LinkedHashMap<>();

    /** The followers that wait for the replica to reach their index. */
    private final TreeSet<Follower> early =
            new TreeSet<>(Comparator.<Follower>comparingLong(each -> each.index).thenComparingLong(each -> each.id));

    private final Map<RelayedClient, SequencedSet<Follower>> due = new LinkedHashMap<>();
    private long lastId;
    private int size;
    private long catalogIndex;
    private long catalogNanos;
    private @Nullable Locks comparedLocks;
    private long locksNanos;

    ViewPublisher(ClientLimits limits, BiConsumer<RelayedClient, ClientFrame.View> out, long now) {
        this.unsentBytes = limits.unsentBytes();
        this.out = out;
        catalogNanos = now;
        locksNanos = now;
    }

    /** @throws IllegalArgumentException at a limit */
    void follow(RelayedClient client, ObjectName object, long index) {
        unfollow(client, object);
        Map<ObjectName, Follower> own = byClient.computeIfAbsent(client, _ -> new LinkedHashMap<>());
        if (own.size() >= MAX_PER_CLIENT || (size >= MAX_TOTAL && own.size() >= RESERVE_PER_CLIENT)) {
            throw new IllegalArgumentException("more open queues, topics, maps and locks than the limit of "
                    + MAX_PER_CLIENT + " for a client, or of " + MAX_TOTAL + " for all clients of a node");
        }
        Follower follower = new Follower(++lastId, client, object);
        follower.index = index;
        own.put(object, follower);
        table(object).computeIfAbsent(object, _ -> new Followers()).all.add(follower);
        early.add(follower);
        size++;
    }

    private Map<ObjectName, Followers> table(ObjectName object) {
        return object.kind() == ObjectName.Kind.LOCK ? locks : catalog;
    }

    void unfollow(RelayedClient client, ObjectName object) {
        Map<ObjectName, Follower> own = byClient.get(client);
        Follower follower = own == null ? null : own.remove(object);
        if (follower != null) {
            size--;
            early.remove(follower);
            table(object)
                    .computeIfPresent(
                            object, (_, others) -> others.all.remove(follower) && others.all.isEmpty() ? null : others);
            Set<Follower> unsent = due.get(client);
            if (unsent != null) {
                unsent.remove(follower);
            }
        }
    }

    void remove(RelayedClient client) {
        List.copyOf(byClient.getOrDefault(client, Map.of()).keySet()).forEach(object -> unfollow(client, object));
        byClient.remove(client);
        due.remove(client);
    }

    /** Checks all views of a client again, after its permissions have changed. */
    void recheck(RelayedClient client) {
        byClient.getOrDefault(client, Map.of()).values().forEach(this::markDue);
    }

    private void markDue(Follower follower) {
        if (!early.contains(follower)) {
            due.computeIfAbsent(follower.client, _ -> new LinkedHashSet<>()).add(follower);
        }
    }

    /** Sends the views that are due, and returns the latest time for the next call. */
    @SuppressWarnings("ReferenceEquality") // the state is immutable, so unchanged locks are the same object
    long publish(GridState state, long now, long limit) {
        long next = limit;
        while (!early.isEmpty() && early.first().index <= state.appliedIndex()) {
            markDue(early.removeFirst());
        }
        if (state.locks() != comparedLocks && !locks.isEmpty()) {
            if (locksNanos - now <= 0) {
                compare(locks, object -> new ObjectView.OfLock(state.locks().get(object.name())));
                comparedLocks = state.locks();
                locksNanos = now + locks.size() * NANOS_PER_LOCK;
            } else if (locksNanos - next < 0) {
                next = locksNanos;
            }
        }
        if (state.appliedIndex() != catalogIndex && catalogNanos - now <= 0) {
            compare(catalog, object -> ObjectView.of(state, object, FeatureLevel.LATEST));
            catalogIndex = state.appliedIndex();
            catalogNanos = now + CATALOG_NANOS;
        }
        for (RelayedClient client : due.isEmpty() ? List.<RelayedClient>of() : List.copyOf(due.keySet())) {
            SequencedSet<Follower> followers = Objects.requireNonNull(due.get(client));
            while (!followers.isEmpty() && client.unwritten < unsentBytes) {
                send(followers.removeFirst(), state);
            }
            if (followers.isEmpty()) {
                due.remove(client);
            }
        }
        return next;
    }

    private void compare(Map<ObjectName, Followers> objects, Function<ObjectName, ObjectView> current) {
        objects.forEach((object, followers) -> {
            ObjectView view = current.apply(object);
            if (!view.equals(followers.latest)) {
                followers.latest = view;
                followers.all.forEach(this::markDue);
            }
        });
    }

    private void send(Follower follower, GridState state) {
        RelayedClient client = follower.client;
        ObjectName object = follower.object;
        Followers all = Objects.requireNonNull(table(object).get(object));
        ObjectView view;
        if (!client.permissions.mayFollow(object)) {
            view = new ObjectView.Absent();
        } else if (object.kind() == ObjectName.Kind.LOCK) {
            LockState lock = state.locks().get(object.name());
            view = all.viewOf(lock, Objects.requireNonNull(client.member).node().value());
            all.latest = new ObjectView.OfLock(lock).equals(all.latest) ? all.latest : null;
        } else {
            ObjectView fresh = ObjectView.of(
                    state, object, Objects.requireNonNull(client.hello).level());
            // An object can change and change back between two comparisons. The next one must then reach this follower
            // too.
            all.latest = fresh.equals(all.latest) ? all.latest : null;
            view = Objects.requireNonNullElse(all.latest, fresh);
        }
        if (!view.equals(follower.sent)) {
            follower.sent = view;
            out.accept(client, new ClientFrame.View(object, state.appliedIndex(), view));
        }
        if (view instanceof ObjectView.Absent) {
            unfollow(client, object);
        }
    }
}
