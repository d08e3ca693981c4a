package io.ngrid.node.client.session;

import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for an element or for free capacity, in order, and the counts last reported to the leader [S5].
 */
final class WaitingCalls {
    private static final WriteResult EMPTY_POLL = new WriteResult(new Result.Polled(0, List.of()), List.of());
    private static final WriteResult NOTHING_RECEIVED = new WriteResult(Result.Received.NOTHING, List.of());
    private static final WriteResult FULL = new WriteResult(new Result.Flag(false), List.of());
    private static final WriteResult FULL_WITH_OPTIONS =
            new WriteResult(new Result.Offered(Result.Verdict.FULL, 0), List.of());

    record Key(String queue, boolean room) {}

    private final Map<Key, TreeMap<Long, PendingWrite>> lists = new LinkedHashMap<>();
    private final Map<Key, Integer> reported = new LinkedHashMap<>();
    private Set<Key> changed = new LinkedHashSet<>();
    private OrderedMap<String, Integer> counts = OrderedMap.empty();
    private long first;
    private long last;

    /**
     * Appends a call. One that has waited for an element before goes to the front, so that a failed proposal does not
     * cost it its turn. One that waits for capacity goes to the back again, because the next may need less.
     */
    void add(PendingWrite call) {
        Key key = listOf(call);
        call.position = call.goesFirst || (call.waitedBefore && !key.room) ? --first : ++last;
        call.waitedBefore = true;
        call.owner.onWaiting(call);
        lists.computeIfAbsent(key, k -> new TreeMap<>()).put(call.position, call);
        changed(key, 1);
    }

    void remove(PendingWrite call) {
        Key key = listOf(call);
        TreeMap<Long, PendingWrite> list = lists.get(key);
        if (list == null || list.remove(call.position) != call) {
            throw new IllegalStateException("call " + call.id + " is not waiting for " + key);
        }
        if (list.isEmpty()) {
            lists.remove(key);
        }
        changed(key, -1);
    }

    private void changed(Key key, int calls) {
        changed.add(key);
        String queue = Request.Interest.queueOf(key.queue);
        int count = Objects.requireNonNullElse(counts.get(queue), 0) + calls;
        counts = count == 0 ? counts.remove(queue) : counts.put(queue, count);
    }

    @Nullable
    PendingWrite first(String queue, boolean room) {
        TreeMap<Long, PendingWrite> list = lists.get(new Key(queue, room));
        return list == null ? null : list.firstEntry().getValue();
    }

    void clear() {
        lists.clear();
        counts = OrderedMap.empty();
        resetReported();
    }

    /** Called for a new connection, on which the leader knows of no waiting calls. */
    void resetReported() {
        reported.clear();
        changed.clear();
        changed.addAll(lists.keySet());
    }

    /** Sends the counts that have changed since the last report. */
    void reportChanges(Consumer<Request> leader) {
        for (Key key : changed) {
            TreeMap<Long, PendingWrite> list = lists.get(key);
            int waiters = list == null ? 0 : list.size();
            Integer previous = waiters == 0 ? reported.remove(key) : reported.put(key, waiters);
            if ((previous == null ? 0 : previous) != waiters) {
                leader.accept(new Request.Interest(key.queue(), key.room(), waiters));
            }
        }
        if (!changed.isEmpty()) {
            changed = new LinkedHashSet<>(); // clearing would visit every slot that a leader change has added [Q35]
        }
    }

    int listCount() {
        return lists.size();
    }

    /** The number of waiting calls by queue name. */
    OrderedMap<String, Integer> counts() {
        return counts;
    }

    static boolean waitsForRoom(PendingWrite call) {
        return call.action instanceof QueueAction.Adding;
    }

    /** The result of a call whose wait has expired. */
    static WriteResult expiredResult(PendingWrite call) {
        if (waitsForRoom(call)) {
            return call.action instanceof QueueAction.OfferWith ? FULL_WITH_OPTIONS : FULL;
        }
        return call.action instanceof DeliveryAction.Receive ? NOTHING_RECEIVED : EMPTY_POLL;
    }

    static String queue(PendingWrite call) {
        if (call.action instanceof DeliveryAction.Receive receive) {
            return receive.queue();
        }
        return switch ((QueueAction) call.action) {
            case QueueAction.Adding offer -> offer.queue();
            case QueueAction.Poll poll -> poll.queue();
            case QueueAction.Move _, QueueAction.Clear _ ->
                throw new IllegalStateException("only polls, receives and offers wait, not " + call.action);
        };
    }

    private static Key listOf(PendingWrite call) {
        return call.waitsApart ? new Key(Request.Interest.ofPolls(queue(call)), false) : key(call);
    }

    static Key key(PendingWrite call) {
        return new Key(queue(call), waitsForRoom(call));
    }
}
