package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Envelope;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches pages of element bodies that were read from disk before they were requested. The first hit in a page loads the next,
 * larger one, so a consumer that drains a backlog in order never waits for the disk. Bodies are immutable, so a page is never
 * stale. Event loop only.
 *
 * <p>A backlog is delivered in one pass for each priority [Q38], so each priority of a queue has its own pages.
 */
final class ReadAhead {
    private static final long MIN_PAGE_BYTES = 64 << 10;
    private static final long MAX_PAGE_BYTES = 4 << 20;

    /** A generous estimate of the heap used by a cached body, excluding its bytes. A record's header is of similar size. */
    private static final int ENTRY_BYTES = 96;

    /** The bodies of one priority in one queue. It exists while it has a page or loads one. */
    private static final class Pass {
        final long queue;
        final int priority;

        /** By {@link Page#first}. Each is also in {@link ReadAhead#pages}. */
        final NavigableMap<Long, Page> pages = new TreeMap<>();

        /** At most one load is in progress. */
        boolean loading;

        /** The size of the last load, from which that of the next one is derived. */
        long requestedBytes;

        /** The highest sequence from which a miss wanted a page during the current load. */
        long wanted;

        /** The values of {@link #loads} at its last load, and at its last hit or its queue's last miss. */
        long loadedAt;

        long usedAt;

        Pass(long queue, int priority) {
            this.queue = queue;
            this.priority = priority;
        }

        @Nullable
        Page pageAt(long sequence) {
            Map.Entry<Long, Page> floor = pages.floorEntry(sequence);
            return floor != null && sequence <= floor.getValue().last ? floor.getValue() : null;
        }
    }

    private static final class Page {
        final Pass pass;

        /** Never empty. Its sequences are between {@link #first} and {@link #last}, and can have gaps. */
        final Map<Long, byte[]> bodies;

        /** The sequence from which the page was requested, which need not have a body. */
        final long first;

        final long last;
        final long heapBytes;

        /** Whether the next page has been requested. */
        boolean continued;

        Page(Pass pass, long first, Map<Long, byte[]> bodies) {
            this.pass = pass;
            this.bodies = bodies;
            this.first = first;
            this.last = Collections.max(bodies.keySet());
            this.heapBytes = bodies.values().stream()
                    .mapToLong(body -> (long) body.length + ENTRY_BYTES)
                    .sum();
        }
    }

    private final Bodies bodies;
    private final Lane reader;
    private final Lane loop;
    private final long maxBytes;

    /** No list is empty, and each has at most one pass per priority. */
    private final Map<Long, List<Pass>> byQueue = new HashMap<>();

    /** All pages, oldest first. */
    private final SequencedSet<Page> pages = new LinkedHashSet<>();

    /** The number of passes in {@link #byQueue}. */
    private int passes;

    /** The number of loads so far, which serves as the clock of the passes. */
    private long loads;

    /** The sum over {@link #pages}. It exceeds {@link #maxBytes} only while there is a single page. */
    private long heapBytes;

    /** @param maxBytes the limit for all pages together */
    ReadAhead(Bodies bodies, Lane reader, Lane loop, long maxBytes) {
        this.bodies = bodies;
        this.reader = reader;
        this.loop = loop;
        this.maxBytes = maxBytes;
    }

    /** Selects the bodies of one priority. */
    static BodyFilter filter(int priority) {
        return (data, from, to) -> Envelope.priority(data, from, to) == priority;
    }

    /** Returns a cached body, or null. */
    byte @Nullable [] get(long queue, long sequence) {
        for (Pass pass : passesOf(queue)) {
            Page page = pass.pageAt(sequence);
            byte[] body = page == null ? null : page.bodies.get(sequence);
            if (page != null && body != null) {
                hit(page, sequence);
                return body;
            }
        }
        return null;
    }

    private void hit(Page page, long sequence) {
        Pass pass = page.pass;
        page.continued = page.continued
                || pass.pageAt(page.last + 1) != null
                || load(pass, page.last + 1, 2 * pass.requestedBytes);
        pass.usedAt = loads;
        // This page stays, because elements with ordering keys are requested slightly out of order.
        Page previous = sequence == page.last ? pass.pageAt(page.first - 1) : null;
        if (previous != null) {
            remove(previous);
        }
    }

    boolean isLoading(long queue) {
        return passesOf(queue).stream().anyMatch(pass -> pass.loading);
    }

    /**
     * Starts reading ahead after a miss.
     *
     * @param readBytes the size of the read that missed, which predicts that of the next one
     * @param priority that of the first body that missed
     */
    void missed(long queue, long nextSequence, long readBytes, int priority) {
        List<Pass> all = byQueue.computeIfAbsent(queue, unused -> new ArrayList<>());
        Pass pass =
                all.stream().filter(each -> each.priority == priority).findAny().orElse(null);
        long bytes = 2 * readBytes;
        if (pass == null) {
            for (Pass earlier : all) { // its consumers are as fast with this priority
                bytes = Math.max(bytes, earlier.requestedBytes);
            }
            pass = new Pass(queue, priority);
            all.add(pass);
            passes++;
        }
        all.forEach(each -> each.usedAt = loads); // the read ended at its first miss, and may have wanted any of them
        if (pass.pageAt(nextSequence) == null && !load(pass, nextSequence, bytes)) {
            pass.wanted = Math.max(pass.wanted, nextSequence);
        }
    }

    private List<Pass> passesOf(long queue) {
        return byQueue.getOrDefault(queue, List.of());
    }

    /** Returns false if another load of this pass is in progress. */
    private boolean load(Pass pass, long from, long wantedBytes) {
        if (pass.loading) {
            return false;
        }
        pass.loading = true;
        pass.wanted = 0;
        for (Pass other : List.copyOf(passesOf(pass.queue))) {
            if (other != pass && other.usedAt < pass.loadedAt) { // it has ended, or waits for this one
                List.copyOf(other.pages.values()).forEach(this::remove);
            }
        }
        // The pages of a queue that has been drained remain until they are evicted, but do not compete for room.
        long active = Math.max(1, Math.min(passes, loads - pass.loadedAt));
        pass.loadedAt = loads++;
        // Each pass needs room for three pages, which take up to twice their size on the heap.
        long share = maxBytes / (6 * active);
        long bytes = Math.max(MIN_PAGE_BYTES, Math.min(wantedBytes, Math.min(share, MAX_PAGE_BYTES)));
        pass.requestedBytes = bytes;
        reader.execute(() -> {
            Map<Long, byte[]> found = bodies.readAhead(pass.queue, from, bytes, filter(pass.priority));
            Page page = found.isEmpty() ? null : new Page(pass, from, found);
            loop.execute(() -> loaded(pass, page));
        });
        return true;
    }

    private void loaded(Pass pass, @Nullable Page page) {
        pass.loading = false;
        if (page == null) {
            forgetIfEmpty(pass);
            return;
        }
        Page replaced = pass.pages.put(page.first, page);
        if (replaced != null) {
            remove(replaced);
        }
        pages.add(page);
        heapBytes += page.heapBytes;
        while (heapBytes > maxBytes && pages.size() > 1) {
            remove(pages.getFirst());
        }
        if (pass.wanted > page.last) { // concurrent consumers have overtaken it
            load(pass, pass.wanted, 4 * pass.requestedBytes);
        }
    }

    private void remove(Page page) {
        pages.remove(page);
        heapBytes -= page.heapBytes;
        page.pass.pages.remove(page.first, page);
        forgetIfEmpty(page.pass);
    }

    private void forgetIfEmpty(Pass pass) {
        if (pass.pages.isEmpty() && !pass.loading) {
            passes--;
            byQueue.computeIfPresent(pass.queue, (queue, all) -> {
                all.remove(pass);
                return all.isEmpty() ? null : all;
            });
        }
    }
}
