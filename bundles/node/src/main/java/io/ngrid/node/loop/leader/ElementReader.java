package io.ngrid.node.loop.leader;

import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads element bodies for responses: inline on the event loop if all are in memory, otherwise on the reader lane.
 * After a small read, the lane also reads ahead, because old elements are requested in order. Most reads then need no
 * thread switch.
 */
public final class ElementReader {
    private static final int MAX_READ_AHEAD_BATCH = 16;
    private static final long READ_AHEAD_BYTES = 64 << 10;
    private static final int MAX_CACHED_QUEUES = 64;
    private static final long RETRY_NANOS = 100_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(ElementReader.class);

    private final Bodies bodies;
    private final Lane reader;
    private final Lane apply;
    private final Lane loop;

    /** Bodies that were read ahead, by queue, in LRU order. Event loop only. */
    private final Map<Long, Map<Long, byte[]>> cache = new LinkedHashMap<>(MAX_CACHED_QUEUES, 0.75f, true);

    /** Queues with a read-ahead in progress. Event loop only. */
    private final Set<Long> readingAhead = new HashSet<>();

    /** Reads that failed in a shortage [D3]. {@link ResponseSender} bounds their number. Event loop only. */
    private final List<Runnable> deferred = new ArrayList<>();

    private @Nullable String shortage;
    private boolean retrying;
    private long retriedNanos;

    public ElementReader(Bodies bodies, Lane reader, Lane apply, Lane loop) {
        this.bodies = bodies;
        this.reader = reader;
        this.apply = apply;
        this.loop = loop;
    }

    /**
     * Reads bodies. Event loop only.
     *
     * @param queue the queue's creation index
     * @param maxBytes stops after the element that exceeds this size; at least one body is read
     * @param done receives the bodies, on the event loop
     * @param failed receives the error, on the event loop, after the loop has seen any state that released the bodies
     */
    void read(
            long queue,
            List<Long> sequences,
            long maxBytes,
            Consumer<List<byte[]>> done,
            Consumer<StorageException> failed) {
        if (sequences.stream().allMatch(sequence -> bodies.inMemory(queue, sequence))) {
            readNow(queue, sequences, maxBytes, true, done, failed);
            return;
        }
        byte[] cached = sequences.size() == 1 ? takeCached(queue, sequences.get(0)) : null;
        if (cached != null) {
            done.accept(List.of(cached));
            return;
        }
        boolean readsAhead = sequences.size() <= MAX_READ_AHEAD_BATCH && readingAhead.add(queue);
        reader.execute(() -> {
            readNow(queue, sequences, maxBytes, false, done, failed);
            if (readsAhead) {
                Map<Long, byte[]> next =
                        bodies.readAhead(queue, sequences.get(sequences.size() - 1) + 1, READ_AHEAD_BYTES);
                loop.execute(() -> addToCache(queue, next));
            }
        });
    }

    /** The shortage that makes reads wait, if any. Event loop only. */
    public Optional<String> shortage() {
        return Optional.ofNullable(shortage);
    }

    /** Retries the deferred reads. Needs no timer, because heartbeats wake the event loop. */
    public void tick(long now) {
        if (deferred.isEmpty()) {
            retriedNanos = now;
        } else if (!retrying && now - retriedNanos >= RETRY_NANOS) {
            retrying = true;
            retriedNanos = now;
            List<Runnable> reads = List.copyOf(deferred);
            deferred.clear();
            reader.execute(() -> {
                reads.forEach(Runnable::run);
                loop.execute(this::retried);
            });
        }
    }

    private void retried() {
        retrying = false;
        if (deferred.isEmpty()) {
            shortage = null;
            LOG.info("event=reads_resumed");
        }
    }

    private void defer(Runnable read, UnfinishedException cause) {
        if (shortage == null) {
            LOG.warn("event=reads_deferred reason=\"{}\"; retrying", cause.getMessage());
        }
        shortage = String.valueOf(cause.getMessage());
        deferred.add(read);
    }

    private byte @Nullable [] takeCached(long queue, long sequence) {
        Map<Long, byte[]> cachedBodies = cache.get(queue);
        return cachedBodies == null ? null : cachedBodies.remove(sequence);
    }

    private void addToCache(long queue, Map<Long, byte[]> next) {
        readingAhead.remove(queue);
        cache.put(queue, new HashMap<>(next));
        if (cache.size() > MAX_CACHED_QUEUES) {
            cache.remove(cache.keySet().iterator().next());
        }
    }

    private void readNow(
            long queue,
            List<Long> sequences,
            long maxBytes,
            boolean onLoop,
            Consumer<List<byte[]>> done,
            Consumer<StorageException> failed) {
        List<byte[]> found = new ArrayList<>(sequences.size());
        long bytes = 0;
        try {
            for (long sequence : sequences) {
                if (bytes >= maxBytes) {
                    break;
                }
                byte[] body = bodies.read(queue, sequence);
                found.add(body);
                bytes += body.length;
            }
        } catch (UnfinishedException e) {
            loop.execute(() -> defer(() -> readNow(queue, sequences, maxBytes, false, done, failed), e));
            return;
        } catch (StorageException e) {
            // The apply lane releases bodies in the middle of a task and publishes the new state at its end, so queue
            // the failure after that task.
            apply.execute(() -> loop.execute(() -> failed.accept(e)));
            return;
        }
        if (onLoop) {
            done.accept(found);
        } else {
            loop.execute(() -> done.accept(found));
        }
    }
}
