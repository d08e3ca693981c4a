package io.ngrid.node.client.remote;

import io.ngrid.api.OverloadedException;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects that a client follows, and the calls that wait for their views [K6]. Event loop only, except {@link #catalog}. */
final class Followed {
    private record Waiter(ObjectName object, long index, long deadline, CompletableFuture<?> known) {}

    private final Consumer<ClientFrame.Up> out;
    private final Consumer<Runnable> completions;
    private final Consumer<Locks> locksChanged;

    /** The lowest index that the next view of each object must have. Another relay may be behind the last one. */
    private final Map<ObjectName, Long> indexes = new LinkedHashMap<>();

    private final Map<String, Integer> lockUsers = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private int followedLocks;
    private Locks locks = Locks.NONE;
    private volatile FollowedCatalog catalog = FollowedCatalog.EMPTY;

    /** @param out drops frames while there is no connection */
    Followed(Consumer<ClientFrame.Up> out, Consumer<Runnable> completions, Consumer<Locks> locksChanged) {
        this.out = out;
        this.completions = completions;
        this.locksChanged = locksChanged;
    }

    CatalogView catalog() {
        return catalog;
    }

    void follow(ObjectName object, long index, long deadline, CompletableFuture<?> known) {
        if (catalog.indexOf(object.kind() == ObjectName.Kind.MAP, object.name()) >= Math.max(1, index)) {
            completions.accept(() -> known.complete(null));
        } else if (indexes.containsKey(object) || makeRoom()) {
            waiters.add(new Waiter(object, index, deadline, known));
            out.accept(new ClientFrame.Follow(object, indexes.merge(object, index, Math::max)));
        } else {
            RuntimeException failure = new OverloadedException("not executed: the client is opening "
                    + ClientLimits.MAX_FOLLOWED_OBJECTS + " queues, topics and maps at once");
            completions.accept(() -> known.completeExceptionally(failure));
        }
    }

    /** No call closes a queue or map, so the oldest view goes. Its handles then open their object again, as after a deletion. */
    private boolean makeRoom() {
        if (indexes.size() - followedLocks < ClientLimits.MAX_FOLLOWED_OBJECTS) {
            return true;
        }
        Set<ObjectName> awaited = waiters.stream().map(Waiter::object).collect(Collectors.toSet());
        ObjectName oldest = indexes.keySet().stream()
                .filter(object -> object.kind() != ObjectName.Kind.LOCK && !awaited.contains(object))
                .findFirst()
                .orElse(null);
        if (oldest != null) {
            indexes.remove(oldest);
            out.accept(new ClientFrame.Unfollow(oldest));
            catalog = catalog.with(new ClientFrame.View(oldest, 0, new ObjectView.Absent()));
        }
        return oldest != null;
    }

    void followLock(String name) {
        if (lockUsers.merge(name, 1, Integer::sum) == 1 && followedLocks < ClientLimits.MAX_FOLLOWED_LOCKS) {
            ObjectName lock = new ObjectName(ObjectName.Kind.LOCK, name);
            followedLocks++;
            indexes.put(lock, 0L);
            out.accept(new ClientFrame.Follow(lock, 0));
        }
    }

    void unfollowLock(String name) {
        ObjectName lock = new ObjectName(ObjectName.Kind.LOCK, name);
        if (lockUsers.computeIfPresent(name, (_, users) -> users == 1 ? null : users - 1) == null
                && indexes.remove(lock) != null) {
            followedLocks--;
            out.accept(new ClientFrame.Unfollow(lock));
            publish(locks.without(name));
        }
    }

    void onConnected() {
        indexes.forEach((object, index) -> out.accept(new ClientFrame.Follow(object, index)));
    }

    /** The indexes of a dropped cluster mean nothing in the next one [M1]. */
    void onOtherCluster() {
        catalog = catalog.cleared();
        indexes.replaceAll((_, _) -> 0L);
        waiters.replaceAll(waiter -> new Waiter(waiter.object, 0, waiter.deadline, waiter.known));
        publish(Locks.NONE);
    }

    void onView(ClientFrame.View view) {
        ObjectName object = view.object();
        Long wanted = indexes.get(object);
        if (wanted == null || view.index() < wanted) {
            return; // the relay sends another one for the later request
        }
        indexes.put(object, view.index());
        if (object.kind() == ObjectName.Kind.LOCK) {
            LockState lock = view.view() instanceof ObjectView.OfLock of ? of.lock() : null;
            publish(lock == null ? locks.without(object.name()) : locks.with(object.name(), lock));
            return;
        }
        if (view.view() instanceof ObjectView.Absent) {
            indexes.remove(object);
        }
        catalog = catalog.with(view);
        end(waiter -> waiter.object.equals(object), null);
    }

    private void publish(Locks changed) {
        locks = changed;
        locksChanged.accept(changed);
    }

    /** Fails the waits that have timed out, and returns the next deadline. */
    long tick(long now, long limit, Supplier<RuntimeException> error) {
        end(waiter -> waiter.deadline - now <= 0, error);
        long next = limit;
        for (Waiter waiter : waiters) {
            next = waiter.deadline - next < 0 ? waiter.deadline : next;
        }
        return next;
    }

    void close(Supplier<RuntimeException> error) {
        end(_ -> true, error);
    }

    private void end(Predicate<Waiter> selected, @Nullable Supplier<RuntimeException> error) {
        waiters.removeIf(waiter -> {
            boolean ends = selected.test(waiter);
            if (ends) {
                RuntimeException failure = error == null ? null : error.get();
                completions.accept(() -> {
                    var _ = failure == null ? waiter.known.complete(null) : waiter.known.completeExceptionally(failure);
                });
            }
            return ends;
        });
    }
}
