package io.ngrid.node.state;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.Turns;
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

    private QueryEvaluator() {}

    static Answer answer(GridState state, Query query, int pageBytes) {
        return switch (query) {
            case Query.OnMap read -> {
                MapState map = state.map(read.map());
                yield map == null
                        ? new Answer.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownMap(read.map()))
                        : answer(state, map, read, pageBytes);
            }
            case Query.OnQueue read -> {
                ReadOnlyQueue queue = state.queue(read.queue());
                yield queue == null
                        ? new Answer.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownQueue(read.queue()))
                        : answer(state, queue, read);
            }
        };
    }

    private static Answer answer(GridState state, MapState map, Query.OnMap query, int pageBytes) {
        return switch (query) {
            case Query.Get get -> {
                StoredValue value = map.entries().get(new ByteKey(get.key()));
                yield value == null || state.expiry().isExpired(value, state.time(), state.level())
                        ? new Answer.Value(null, 0)
                        : new Answer.Value(value.value(), value.version());
            }
            case Query.SmallMap small ->
                isSmall(map)
                        ? page(map, new Query.MapPage(small.map(), null, MAX_ANSWER), Integer.MAX_VALUE)
                        : new Answer.Count(state.appliedIndex());
            case Query.MapSize _ -> new Answer.Count(map.size());
            case Query.MapPage page -> page(map, page, pageBytes);
        };
    }

    private static Answer answer(GridState state, ReadOnlyQueue queue, Query.OnQueue query) {
        return switch (query) {
            case Query.QueueSize _ -> new Answer.Count(queue.size());
            case Query.Drainable _ ->
                new Answer.Count(queue.size() + queue.held().blocked());
            case Query.Browse browse ->
                browse.offset() < 0
                        ? invalid("an offset of " + browse.offset())
                        : browse.max() < 1
                                ? invalid("at most " + browse.max() + " elements")
                                : new Answer.Elements(
                                        queue.created(),
                                        queue.inDeliveryOrder(browse.offset(), Math.min(browse.max(), MAX_ANSWER)));
            case Query.Head _ -> {
                long head = Turns.head(queue, state.time());
                yield new Answer.Elements(queue.created(), head == Turns.NONE ? List.of() : List.of(head));
            }
            case Query.BrowseFrom browse -> from(queue, browse.sequence(), browse.max());
            case Query.BrowseAfter browse -> after(queue, browse);
            case Query.QueueInfo _ -> new Answer.Queue(queue.settings(), queue.size());
            case Query.Listing listing ->
                listing.max() < 1
                        ? invalid("at most " + listing.max() + " elements")
                        : ElementQueries.list(state, queue, listing);
            case Query.Delayed delayed ->
                delayed.max() < 1
                        ? invalid("at most " + delayed.max() + " elements")
                        : ElementQueries.delayed(state, queue, delayed);
            case Query.Job job -> ElementQueries.job(state, queue, job);
            case Query.Chosen chosen -> ElementQueries.chosen(state, queue, chosen);
            case Query.StackTrace _ -> new Answer.Value(null, 0); // PendingReasons adds it

            case Query.Remembers remembers -> new Answer.Count(Deduplication.remembers(queue, remembers.key()) ? 1 : 0);
            case Query.Sequences page ->
                page.offset() < 0
                        ? invalid("an offset of " + page.offset())
                        : Query.Sequences.answer(
                                queue.created(),
                                queue.isBlocked()
                                        ? List.of()
                                        : queue.inDeliveryOrder(page.offset(), Query.Sequences.PAGE));
            case Query.Paused _ -> new Answer.Count(queue.isPaused() ? 1 : 0);
            case Query.Deliveries _ -> DeliveryQueries.deliveries(state, queue);
            case Query.DeadLetters letters -> DeliveryQueries.letters(state, queue, letters);
        };
    }

    private static Answer from(ReadOnlyQueue queue, long sequence, int max) {
        if (max < 1) {
            return invalid("at most " + max + " elements");
        }
        return new Answer.Elements(queue.created(), queue.readyFrom(sequence, Math.min(max, MAX_ANSWER)));
    }

    private static Answer after(ReadOnlyQueue queue, Query.BrowseAfter browse) {
        if (browse.max() < 1 || browse.priority() < 0 || browse.priority() > OfferOptions.MAX_PRIORITY) {
            return invalid("at most " + browse.max() + " elements after priority " + browse.priority());
        }
        return new Answer.Elements(
                queue.created(),
                queue.inDeliveryOrderAfter(browse.priority(), browse.sequence(), Math.min(browse.max(), MAX_ANSWER)));
    }

    private static boolean isSmall(MapState map) {
        Iterator<Map.Entry<ByteKey, StoredValue>> entries = map.entries().after(null);
        long bytes = 0;
        while (entries.hasNext() && bytes <= Query.SmallMap.MAX_BYTES) {
            Map.Entry<ByteKey, StoredValue> entry = entries.next();
            bytes += entry.getKey().length() + entry.getValue().value().length + Long.BYTES;
        }
        return bytes <= Query.SmallMap.MAX_BYTES;
    }

    private static Answer page(MapState map, Query.MapPage page, int pageBytes) {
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
        while (entries.hasNext() && keys.size() < Math.min(page.max(), MAX_ANSWER) && bytes < pageBytes) {
            Map.Entry<ByteKey, StoredValue> entry = entries.next();
            keys.add(entry.getKey().bytes());
            values.add(entry.getValue().value());
            versions.add(entry.getValue().version());
            bytes += entry.getKey().length() + entry.getValue().value().length;
        }
        return new Answer.Page(keys, values, versions);
    }

    private static Answer invalid(String message) {
        return new Answer.Failed(Reason.BAD_COMMAND, message);
    }
}
