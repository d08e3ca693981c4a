package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Result;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads element bodies for responses: inline on the event loop if they are in memory or have been {@linkplain ReadAhead read
 * ahead}, otherwise on the reader lane.
 */
public final class ElementReader {
    private static final long READ_AHEAD_BYTES =
            Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** From this many consecutive elements on, reading a range is cheaper than seeking each. */
    private static final int MIN_RANGE = 4;

    /** The same holds if that many elements are among this many sequences. */
    private static final int MAX_SPAN = 100;

    private static final long RANGE_BYTES = 64 << 10;
    private static final byte[] NO_BODY = {};
    private static final long RETRY_NANOS = 100_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(ElementReader.class);

    private final Bodies bodies;
    private final Lane reader;
    private final Lane apply;
    private final Lane loop;

    private final ReadAhead readAhead;
    private final DeliveredSizes sizes = new DeliveredSizes();

    /** Reads that failed in a shortage [D3]. {@link ResponseSender} and {@link BodyOmission} bound their number. Event loop only. */
    private final List<Runnable> deferred = new ArrayList<>();

    private @Nullable String shortage;
    private boolean retrying;
    private long retriedNanos;

    public ElementReader(Bodies bodies, Lane reader, Lane apply, Lane loop) {
        this.bodies = bodies;
        this.reader = reader;
        this.apply = apply;
        this.loop = loop;
        this.readAhead = new ReadAhead(bodies, reader, loop, READ_AHEAD_BYTES);
    }

    /**
     * Reads bodies. Event loop only.
     *
     * @param queue the queue's creation index
     * @param sequences in any order
     * @param maxBytes stops after the element that exceeds this size; at least one body is read
     * @param done receives the bodies, on the event loop
     * @param failed receives the error, on the event loop, after the loop has seen any state that released the bodies
     */
    public void read(
            long queue,
            List<Long> sequences,
            long maxBytes,
            Consumer<List<byte[]>> done,
            Consumer<StorageException> failed) {
        new Read(queue, sequences, maxBytes, done, failed).start(true);
    }

    DeliveredSizes sizes() {
        return sizes;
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

    /** A read in progress, which passes between the event loop and the reader lane. */
    private final class Read {
        private final long queue;
        private final List<Long> sequences;
        private final long maxBytes;
        private final Consumer<List<byte[]>> done;
        private final Consumer<StorageException> failed;
        private final List<byte[]> found = new ArrayList<>();
        private long bytes;

        Read(
                long queue,
                List<Long> sequences,
                long maxBytes,
                Consumer<List<byte[]>> done,
                Consumer<StorageException> failed) {
            this.queue = queue;
            this.sequences = sequences;
            this.maxBytes = maxBytes;
            this.done = done;
            this.failed = failed;
        }

        void start(boolean mayAwaitPage) {
            if (!attempt(this::readFromMemory)) {
                return;
            }
            if (isComplete()) {
                finish();
            } else if (mayAwaitPage && readAhead.isLoading(queue)) {
                reader.execute(() -> loop.execute(() -> start(false))); // runs after the page has been added
            } else {
                reader.execute(this::finishOnReader);
            }
        }

        private void readFromMemory() {
            while (!isComplete()) {
                long sequence = sequences.get(found.size());
                byte[] body = sequence == Result.Polled.RETURNED
                        ? NO_BODY
                        : bodies.inMemory(queue, sequence)
                                ? bodies.read(queue, sequence)
                                : readAhead.get(queue, sequence);
                if (body == null) {
                    return;
                }
                add(body);
            }
        }

        private void finishOnReader() {
            int missed = found.size();
            if (attempt(this::readFromDisk)) {
                loop.execute(() -> {
                    int last = found.size() - 1;
                    readAhead.missed(queue, sequences.get(last) + 1, bytes, priorityAt(Math.min(missed, last)));
                    finish();
                });
            }
        }

        private void finish() {
            for (int i = 0; i < found.size(); i++) {
                sizes.record(queue, sequences.get(i), found.get(i).length);
            }
            done.accept(found);
        }

        private void readFromDisk() {
            Map<Long, byte[]> range = Map.of();
            while (!isComplete()) {
                int at = found.size();
                long sequence = sequences.get(at);
                long span = at + MIN_RANGE <= sequences.size() ? sequences.get(at + MIN_RANGE - 1) - sequence + 1 : 0;
                boolean consecutive = span == MIN_RANGE;
                // Sequences that are close but not consecutive usually belong to one priority.
                boolean close = at > 0 && span > MIN_RANGE && span <= MAX_SPAN;
                if ((consecutive || close) && !range.containsKey(sequence) && !bodies.inMemory(queue, sequence)) {
                    BodyFilter filter = consecutive ? BodyFilter.ALL : ReadAhead.filter(priorityAt(at - 1));
                    range = bodies.readAhead(queue, sequence, RANGE_BYTES, filter);
                }
                byte[] body = sequence == Result.Polled.RETURNED ? NO_BODY : range.get(sequence);
                add(body != null ? body : bodies.read(queue, sequence));
            }
        }

        private int priorityAt(int position) {
            byte[] body = found.get(position);
            return Envelope.priority(body, 0, body.length);
        }

        /** Returns false if the step failed, and the read has been deferred or ended. */
        private boolean attempt(Runnable step) {
            try {
                step.run();
                return true;
            } catch (UnfinishedException e) {
                loop.execute(() -> defer(this::finishOnReader, e));
            } catch (StorageException e) {
                // The apply lane releases bodies in the middle of a task and publishes the new state at its end, so
                // queue the failure after that task.
                apply.execute(() -> loop.execute(() -> failed.accept(e)));
            }
            return false;
        }

        private void add(byte[] body) {
            found.add(body);
            bytes += body.length;
        }

        private boolean isComplete() {
            return found.size() == sequences.size() || bytes >= maxBytes;
        }
    }
}
