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
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads bodies for answers: at once on the event loop if all are in memory, otherwise on the reader lane. That one reads on behind a
 * few elements, since old ones are asked for in their order; so most of them cost no turn of another thread.
 */
public final class ElementReader {
    private static final int FEW = 16;
    private static final long AHEAD_BYTES = 64 << 10;
    private static final int AHEAD_QUEUES = 64;
    private static final long RETRY_NANOS = 100_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(ElementReader.class);

    private final Bodies bodies;
    private final Lane reader;
    private final Lane apply;
    private final Lane loop;

    /** What was read ahead, by queue, the one used last at the end. Event loop only. */
    private final Map<Long, Map<Long, byte[]>> ahead = new LinkedHashMap<>(AHEAD_QUEUES, 0.75f, true);

    /** Queues that are being read ahead. Event loop only. */
    private final Set<Long> readingAhead = new HashSet<>();

    /** Reads that failed in a shortage [D3]. {@link Answers} bounds their number. Event loop only. */
    private final List<Runnable> deferred = new ArrayList<>();

    private String shortage = "";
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
     * @param sequences the elements' sequences
     * @param maxBytes stop behind the element that passes this bound; at least one body is read
     * @param done told the bodies, on the event loop
     * @param failed told why they cannot be read, on the event loop, when that knows the state in which they may have been
     *     released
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
        byte[] known = sequences.size() == 1 ? takeAhead(queue, sequences.get(0)) : null;
        if (known != null) {
            done.accept(List.of(known));
            return;
        }
        boolean readsOn = sequences.size() <= FEW && readingAhead.add(queue);
        reader.execute(() -> {
            readNow(queue, sequences, maxBytes, false, done, failed);
            if (readsOn) {
                Map<Long, byte[]> next = bodies.readAhead(queue, sequences.get(sequences.size() - 1) + 1, AHEAD_BYTES);
                loop.execute(() -> keepAhead(queue, next));
            }
        });
    }

    /** Why reads are deferred; empty if none is. Event loop only. */
    public String shortage() {
        return shortage;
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
            shortage = "";
            LOG.info("event=reads_resumed");
        }
    }

    private void defer(Runnable read, UnfinishedException cause) {
        if (shortage.isEmpty()) {
            LOG.warn("event=reads_deferred reason=\"{}\"; retrying", cause.getMessage());
        }
        shortage = String.valueOf(cause.getMessage());
        deferred.add(read);
    }

    private byte @Nullable [] takeAhead(long queue, long sequence) {
        Map<Long, byte[]> bodiesAhead = ahead.get(queue);
        return bodiesAhead == null ? null : bodiesAhead.remove(sequence);
    }

    private void keepAhead(long queue, Map<Long, byte[]> next) {
        readingAhead.remove(queue);
        ahead.put(queue, new HashMap<>(next));
        if (ahead.size() > AHEAD_QUEUES) {
            ahead.remove(ahead.keySet().iterator().next());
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
            // the apply lane releases bodies in the middle of its turn, at the end of which it tells the event loop why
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
