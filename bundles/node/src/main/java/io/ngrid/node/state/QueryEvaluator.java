package io.ngrid.node.state;

import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Evaluates queries against a state. Elements are located by position in O(1); a page of a map costs O(log n) plus its
 * length.
 */
final class QueryEvaluator {
    /** Upper bound on the elements or entries in one answer. */
    static final int MAX_ANSWER = 10_000;

    /** A page ends with the entry that brings its keys and values to this size. */
    static final int PAGE_BYTES = 1 << 20;

    private QueryEvaluator() {}

    static Answer answer(GridState state, Query query) {
        if (query instanceof Query.Get get) {
            MapState map = state.maps().get(get.map()).getOrNull();
            return map == null ? unknownMap(get.map()) : value(map, get.key());
        } else if (query instanceof Query.QueueSize size) {
            QueueState queue = state.queues().get(size.queue()).getOrNull();
            return queue == null ? unknownQueue(size.queue()) : new Answer.Count(queue.size());
        } else if (query instanceof Query.Browse browse) {
            QueueState queue = state.queues().get(browse.queue()).getOrNull();
            return queue == null ? unknownQueue(browse.queue()) : browse(queue, browse);
        } else if (query instanceof Query.BrowseFrom browse) {
            QueueState queue = state.queues().get(browse.queue()).getOrNull();
            return queue == null ? unknownQueue(browse.queue()) : from(queue, browse.sequence(), browse.max());
        } else if (query instanceof Query.QueueInfo info) {
            QueueState queue = state.queues().get(info.queue()).getOrNull();
            return queue == null ? unknownQueue(info.queue()) : new Answer.Queue(queue.settings(), queue.size());
        } else if (query instanceof Query.MapSize size) {
            MapState map = state.maps().get(size.map()).getOrNull();
            return map == null
                    ? unknownMap(size.map())
                    : new Answer.Count(map.entries().size());
        }
        if (query instanceof Query.Deliveries deliveries) {
            QueueState queue = state.queues().get(deliveries.queue()).getOrNull();
            return queue == null ? unknownQueue(deliveries.queue()) : DeliveryQueries.deliveries(state, queue);
        } else if (query instanceof Query.DeadLetters letters) {
            QueueState queue = state.queues().get(letters.queue()).getOrNull();
            return queue == null ? unknownQueue(letters.queue()) : DeliveryQueries.letters(state, queue, letters);
        }
        Query.MapPage page = (Query.MapPage) query;
        MapState map = state.maps().get(page.map()).getOrNull();
        return map == null ? unknownMap(page.map()) : page(map, page);
    }

    private static Answer value(MapState map, byte[] key) {
        StoredValue value = map.entries().get(new ByteKey(key));
        return value == null ? new Answer.Value(null, 0) : new Answer.Value(value.value(), value.version());
    }

    private static Answer browse(QueueState queue, Query.Browse browse) {
        if (browse.offset() < 0) {
            return invalid("an offset of " + browse.offset());
        }
        return from(queue, queue.readyAt(browse.offset()), browse.max());
    }

    private static Answer from(QueueState queue, long sequence, int max) {
        if (max < 1) {
            return invalid("at most " + max + " elements");
        }
        return new Answer.Elements(queue.created(), queue.readyFrom(sequence, Math.min(max, MAX_ANSWER)));
    }

    private static Answer page(MapState map, Query.MapPage page) {
        if (page.max() < 1) {
            return invalid("a page of " + page.max() + " entries");
        }
        byte[] after = page.after();
        Iterator<Map.Entry<ByteKey, StoredValue>> entries =
                map.entries().after(after == null ? null : new ByteKey(after));
        List<byte[]> keys = new ArrayList<>();
        List<byte[]> values = new ArrayList<>();
        List<Long> versions = new ArrayList<>();
        long bytes = 0;
        while (entries.hasNext() && keys.size() < Math.min(page.max(), MAX_ANSWER) && bytes < PAGE_BYTES) {
            Map.Entry<ByteKey, StoredValue> entry = entries.next();
            keys.add(entry.getKey().bytes());
            values.add(entry.getValue().value());
            versions.add(entry.getValue().version());
            bytes += entry.getKey().length() + entry.getValue().value().length;
        }
        return new Answer.Page(keys, values, versions);
    }

    private static Answer unknownQueue(String name) {
        return new Answer.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownQueue(name));
    }

    private static Answer unknownMap(String name) {
        return new Answer.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownMap(name));
    }

    private static Answer invalid(String what) {
        return new Answer.Failed(Reason.BAD_COMMAND, what);
    }
}
