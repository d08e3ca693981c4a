package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Slice;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches pages of element bodies that were read from disk before they were requested. The first hit in a page loads the next,
 * larger one, so a consumer that drains a backlog in order never waits for the disk. Bodies are immutable, so a page is never
 * stale. Event loop only.
 *
 * <p>A backlog is delivered in one pass for each priority [Q38], so a page has only the bodies of the priority that was requested
 * last. A miss within such a page shows that the queue is read by sequence, and the following pages then have all bodies.
 */
final class ReadAhead {
    private static final long MIN_PAGE_BYTES = 64 << 10;
    private static final long MAX_PAGE_BYTES = 4 << 20;

    /** A generous estimate of the heap used by a cached body, excluding its bytes. A record's header is of similar size. */
    private static final int ENTRY_BYTES = 96;

    private static final int ANY_PRIORITY = -1;

    private static final class Page {
        final long queue;
        final Map<Long, byte[]> bodies;
        final long first;
        final long last;
        final int priority;
        final long requestedBytes;
        final long heapBytes;

        /** Whether the next page has been requested. */
        boolean continued;

        Page(long queue, long first, int priority, Map<Long, byte[]> bodies, long requestedBytes) {
            this.priority = priority;
            this.queue = queue;
            this.bodies = bodies;
            this.requestedBytes = requestedBytes;
            this.first = first;
            this.last = Collections.max(bodies.keySet());
            this.heapBytes = bodies.values().stream()
                    .mapToLong(body -> (long) body.length + ENTRY_BYTES)
                    .sum();
        }

        boolean hasAllOf(int wanted) {
            return priority == ANY_PRIORITY || priority == wanted;
        }
    }

    private final Bodies bodies;
    private final Lane reader;
    private final Lane loop;
    private final long maxBytes;

    private final Map<Long, NavigableMap<Long, Page>> byQueue = new HashMap<>();

    /** All pages, oldest first. */
    private final Set<Page> pages = new LinkedHashSet<>();

    /** Queues with a load in progress. */
    private final Set<Long> loading = new HashSet<>();

    private long heapBytes;

    /** @param maxBytes the limit for all pages together */
    ReadAhead(Bodies bodies, Lane reader, Lane loop, long maxBytes) {
        this.bodies = bodies;
        this.reader = reader;
        this.loop = loop;
        this.maxBytes = maxBytes;
    }

    /** Returns a cached body, or null. */
    byte @Nullable [] get(long queue, long sequence) {
        Page page = pageAt(queue, sequence);
        byte[] body = page == null ? null : page.bodies.get(sequence);
        if (page != null && body != null) {
            page.continued = page.continued
                    || pageAt(queue, page.last + 1) != null
                    || load(queue, page.last + 1, page.priority, 2 * page.requestedBytes);
            // This page stays, because elements with ordering keys are requested slightly out of order.
            Page previous = sequence == page.last ? pageAt(queue, page.first - 1) : null;
            if (previous != null) {
                remove(previous);
            }
        }
        return body;
    }

    boolean isLoading(long queue) {
        return loading.contains(queue);
    }

    /**
     * Starts reading ahead after a miss.
     *
     * @param readBytes the size of the read that missed, which predicts that of the next one
     * @param priority that of the last body that it read
     */
    void missed(long queue, long nextSequence, long readBytes, int priority) {
        Page page = pageAt(queue, nextSequence);
        if (page != null && page.hasAllOf(priority)) {
            return;
        }
        for (Page other : List.copyOf(
                byQueue.getOrDefault(queue, Collections.emptyNavigableMap()).values())) {
            if (!other.hasAllOf(page == null ? priority : ANY_PRIORITY)) {
                remove(other); // it would hide the new pages
            }
        }
        load(queue, nextSequence, page == null ? priority : ANY_PRIORITY, 2 * readBytes);
    }

    private @Nullable Page pageAt(long queue, long sequence) {
        NavigableMap<Long, Page> ofQueue = byQueue.get(queue);
        Map.Entry<Long, Page> floor = ofQueue == null ? null : ofQueue.floorEntry(sequence);
        return floor != null && sequence <= floor.getValue().last ? floor.getValue() : null;
    }

    /** Returns false if another load of this queue is in progress. */
    private boolean load(long queue, long from, int priority, long wantedBytes) {
        if (!loading.add(queue)) {
            return false;
        }
        // Each queue needs room for three pages, which take up to twice their size on the heap.
        long share = maxBytes / (6L * Math.max(loading.size(), byQueue.size()));
        long bytes = Math.max(MIN_PAGE_BYTES, Math.min(wantedBytes, Math.min(share, MAX_PAGE_BYTES)));
        BodyFilter filter = priority == ANY_PRIORITY
                ? BodyFilter.ALL
                : (data, start, end) -> Envelope.priority(new Slice(data, start, end)) == priority;
        reader.execute(() -> {
            Map<Long, byte[]> found = bodies.readAhead(queue, from, bytes, filter);
            Page page = found.isEmpty() ? null : new Page(queue, from, priority, found, bytes);
            loop.execute(() -> {
                loading.remove(queue);
                if (page != null) {
                    add(page);
                }
            });
        });
        return true;
    }

    private void add(Page page) {
        Page replaced =
                byQueue.computeIfAbsent(page.queue, queue -> new TreeMap<>()).put(page.first, page);
        if (replaced != null) {
            remove(replaced);
        }
        pages.add(page);
        heapBytes += page.heapBytes;
        while (heapBytes > maxBytes && pages.size() > 1) {
            remove(pages.iterator().next());
        }
    }

    private void remove(Page page) {
        pages.remove(page);
        heapBytes -= page.heapBytes;
        byQueue.computeIfPresent(page.queue, (queue, ofQueue) -> {
            ofQueue.remove(page.first, page);
            return ofQueue.isEmpty() ? null : ofQueue;
        });
    }
}
