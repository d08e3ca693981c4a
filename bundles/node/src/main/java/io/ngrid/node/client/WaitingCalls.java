package io.ngrid.node.client;

import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.QueueAction;
import io.ngrid.node.state.Result;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls that wait for an element or for room, in order, and what the leader was told of them [S5]. */
final class WaitingCalls {
    private static final GridClient.Done EMPTY_POLL = new GridClient.Done(new Result.Polled(0, List.of()), List.of());
    private static final GridClient.Done NOTHING_RECEIVED = new GridClient.Done(Result.Received.NOTHING, List.of());
    private static final GridClient.Done FULL = new GridClient.Done(new Result.Flag(false), List.of());

    private record Key(String queue, boolean room) {}

    private final Map<Key, TreeMap<Long, PendingWrite>> lists = new LinkedHashMap<>();
    private final Map<Key, Integer> told = new LinkedHashMap<>();
    private final Set<Key> changed = new LinkedHashSet<>();
    private long first;
    private long last;

    /**
     * Joins at the end. A call that has waited for an element before joins in front, so that a vain proposal costs it no turn. Of
     * those that wait for room, another may need less.
     */
    void join(PendingWrite call) {
        Key key = key(call);
        call.position = call.waitedBefore && !key.room ? --first : ++last;
        call.waitedBefore = true;
        lists.computeIfAbsent(key, k -> new TreeMap<>()).put(call.position, call);
        changed.add(key);
    }

    void leave(PendingWrite call) {
        Key key = key(call);
        TreeMap<Long, PendingWrite> list = lists.get(key);
        if (list == null || list.remove(call.position) != call) {
            throw new IllegalStateException("call " + call.id + " does not wait for " + key);
        }
        if (list.isEmpty()) {
            lists.remove(key);
        }
        changed.add(key);
    }

    @Nullable
    PendingWrite first(String queue, boolean room) {
        TreeMap<Long, PendingWrite> list = lists.get(new Key(queue, room));
        return list == null ? null : list.firstEntry().getValue();
    }

    /** A new connection: nobody there knows of any waiting call. */
    void forgetTold() {
        told.clear();
        changed.clear();
        changed.addAll(lists.keySet());
    }

    /** Says what has changed since it was last said. */
    void tell(Consumer<Request> leader) {
        for (Key key : changed) {
            TreeMap<Long, PendingWrite> list = lists.get(key);
            int waiters = list == null ? 0 : list.size();
            Integer before = waiters == 0 ? told.remove(key) : told.put(key, waiters);
            if ((before == null ? 0 : before) != waiters) {
                leader.accept(new Request.Interest(key.queue(), key.room(), waiters));
            }
        }
        changed.clear();
    }

    /** How many calls wait, by queue. */
    Map<String, Integer> counts() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        lists.forEach((key, list) -> counts.merge(key.queue(), list.size(), Integer::sum));
        return counts;
    }

    static boolean waitsForRoom(PendingWrite call) {
        return call.action instanceof QueueAction.Offer;
    }

    /** What a call is told that has waited in vain. */
    static GridClient.Done vain(PendingWrite call) {
        if (waitsForRoom(call)) {
            return FULL;
        }
        return call.action instanceof DeliveryAction.Receive ? NOTHING_RECEIVED : EMPTY_POLL;
    }

    static String queue(PendingWrite call) {
        if (call.action instanceof QueueAction.Offer offer) {
            return offer.queue();
        }
        if (call.action instanceof QueueAction.Poll poll) {
            return poll.queue();
        }
        if (call.action instanceof DeliveryAction.Receive receive) {
            return receive.queue();
        }
        throw new IllegalStateException("only polls, receives and offers wait, not " + call.action);
    }

    private static Key key(PendingWrite call) {
        return new Key(queue(call), waitsForRoom(call));
    }
}
