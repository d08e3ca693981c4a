package io.ngrid.node.client.queue;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.ElementStamps;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.PendingReasons;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.ElementStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads one page of elements from this node's replica, while entries continue to be applied. Runs within a {@link ReplicaReader}. */
final class ReplicaPage {
    private static final long MAX_BYTES = 1 << 20;
    /** Ends a page without elements early enough for other searches to take their turn. */
    private static final int MAX_EXAMINED = 20_000;

    private static final long REASON_RANGE_BYTES = 128 << 10;
    /** Slightly less than four of the store's read buffers, so that it does not fill a fifth for a few bodies. */
    private static final long MAX_RANGE_BYTES = 1_000 << 10;
    /** The approximate size of a stored body's header, which counts towards a range. */
    private static final int HEADER_BYTES = 64;

    private static final ElementDecoder<byte[]> BYTES = (body, sequence, disposition) -> Envelope.payload(body);

    /** Chooses the elements of a page. */
    interface Selector {
        /** The lowest sequence to examine from the given one on, or {@link ElementStore#END}. */
        long candidate(ReadOnlyQueue queue, ReadOnlyQueue letters, long from);

        /** Whether to read a candidate that exists in a queue or its dead-letter queue. */
        boolean accepts(ReadOnlyQueue queue, ReadOnlyQueue holder, @Nullable DeliveryRecord record);
    }

    final List<ElementStore.Entry> entries = new ArrayList<>();
    /** The stored form of each entry, with its envelope. */
    final List<byte[]> bodies = new ArrayList<>();

    long next;
    /** Why the element at {@link #next} could not be read. Usually an entry that is being applied has just released it. */
    @Nullable
    StorageException failure;

    private final Ranges elements;
    private final Ranges reasons;
    private long bytes;
    private int examined;

    private ReplicaPage(Bodies store, long from) {
        elements = new Ranges(store);
        reasons = new Ranges(store);
        next = from;
    }

    static ReplicaPage read(
            Supplier<GridState> states,
            Bodies store,
            Function<GridState, ReadOnlyQueue> queue,
            Selector selector,
            long from) {
        ReplicaPage page = new ReplicaPage(store, from);
        GridState state = states.get();
        while (true) {
            try {
                page.fill(state, queue.apply(state), selector);
                return page;
            } catch (StorageException e) {
                GridState latest = states.get();
                if (latest.appliedIndex() == state.appliedIndex() || page.isFull()) {
                    page.failure = e;
                    return page;
                }
                state = latest;
            }
        }
    }

    private boolean isFull() {
        return entries.size() == ElementStore.MAX_PAGE || bytes >= MAX_BYTES || examined >= MAX_EXAMINED;
    }

    private void fill(GridState state, ReadOnlyQueue queue, Selector selector) {
        ReadOnlyQueue letters = state.deadLettersOf(queue);
        next = selector.candidate(queue, letters, next);
        while (next != ElementStore.END && !isFull()) {
            examined++;
            ReadOnlyQueue holder = queue.contains(next) ? queue : letters;
            DeliveryRecord record = holder.record(next);
            if ((record == null ? holder.contains(next) : !record.isDamaged())
                    && selector.accepts(queue, holder, record)) {
                add(state, queue, record);
            }
            next = selector.candidate(queue, letters, next + 1);
        }
    }

    private void add(GridState state, ReadOnlyQueue queue, @Nullable DeliveryRecord record) {
        Query query = new Query.Listing(queue.settings().name(), null, next, 1);
        // This lane limits the speed of a search, so an element without a stored reason is looked up by the thread that
        // examines it.
        Answer answer = record == null ? null : withReasons(state, query);
        byte[] body = elements.read(queue.created(), next, expectedBytes());
        entries.add(new ElementStore.Entry(
                new ListedElement<>(
                        () -> ((Answer.Listing) (answer == null ? state.query(query) : answer))
                                .items()
                                .getFirst(),
                        body,
                        BYTES),
                record != null && record.deadLetter() != null,
                record != null && record.status() == DeliveryRecord.Status.BLOCKED,
                ElementStamps.of(record),
                ElementStamps.afterUnblocking(record)));
        bodies.add(body);
        bytes += body.length;
    }

    private Answer withReasons(GridState state, Query query) {
        Answer answer = state.query(query);
        PendingReasons pending = PendingReasons.of(state, query, answer);
        return pending == null
                ? answer
                : pending.completed(pending.numbers().stream()
                        .map(number -> reasons.read(pending.key(), number, REASON_RANGE_BYTES))
                        .toList());
    }

    /** Estimates the stored size of the rest of the page. Each range costs a lookup, and bodies beyond the page would be read twice. */
    private long expectedBytes() {
        long average = Math.max(1, bytes / Math.max(1, entries.size()));
        long count = Math.min(ElementStore.MAX_PAGE - entries.size(), (MAX_BYTES - bytes) / average + 1);
        return Math.min(MAX_RANGE_BYTES, count * (average + HEADER_BYTES));
    }

    /** Reads a range of bodies from disk whenever the requested ones follow each other closely. */
    private static final class Ranges {
        private static final int MAX_GAP = 16;

        private final Bodies store;
        private Map<Long, byte[]> range = Map.of();
        private long rangeKey;
        private long last = Long.MAX_VALUE;

        Ranges(Bodies store) {
            this.store = store;
        }

        byte[] read(long key, long number, long rangeBytes) {
            byte[] body = key == rangeKey ? range.get(number) : null;
            if (body == null && number > last && number - last <= MAX_GAP && !store.inMemory(key, number)) {
                range = store.readAhead(key, number, rangeBytes, BodyFilter.ALL);
                rangeKey = key;
                body = range.get(number);
            }
            last = number;
            return body == null ? store.read(key, number) : body;
        }
    }
}
