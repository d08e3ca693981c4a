package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DrainException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.node.client.BatchTooLargeException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.Payloads;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves elements from a queue into a caller's collection. Each element is polled before it is added, because the
 * opposite order would duplicate elements under concurrent polls. If the collection throws, the rest of the batch
 * returns to the queue. The exception carries only the elements that the cluster has not taken back.
 */
final class QueueDrain<E> {
    static final int BATCH = 1_000;

    /** Each element is a write to such a target, and a batch can return only while few writes have followed its poll [S3]. */
    private static final int DISTRIBUTED_BATCH = 32;

    /** The number of elements for the next poll of a handle's drains. It follows the sizes that they have seen. Thread-safe. */
    static final class BatchSize {
        private static final long TARGET_BYTES =
                Math.min(GridClient.MAX_RECEIVE_BYTES, Runtime.getRuntime().maxMemory() / 32);
        private static final int MAX_GROWTH = 16;

        /** The first poll takes twice the target only if all its elements have the maximum size. */
        private volatile int next = (int) Math.max(1, 2 * TARGET_BYTES / Payloads.MAX_BYTES);

        void onPolled(List<byte[]> bodies) {
            int largest = bodies.stream().mapToInt(body -> body.length).max().orElse(0);
            long wanted = Math.min(TARGET_BYTES / Math.max(1, largest), Math.max(next, MAX_GROWTH * bodies.size()));
            next = Math.clamp(wanted, 1, BATCH);
        }
    }

    /** Polls elements from the head of the queue. */
    interface Source<E> {
        Taken<E> take(int max);
    }

    /**
     * Elements that were polled together.
     *
     * @param elements those that could be decoded
     * @param undecodable describes the others; null if there are none
     */
    record Taken<E>(List<E> elements, @Nullable CodecException undecodable, PolledBatch polled) {}

    private final String queue;
    private final Source<E> source;
    private final BatchSize size;
    private final Collection<? super E> target;

    QueueDrain(String queue, Source<E> source, BatchSize size, Collection<? super E> target) {
        this.queue = queue;
        this.source = source;
        this.size = size;
        this.target = target;
    }

    /**
     * Moves elements until the queue is empty or {@code max} is reached, and returns their number.
     *
     * @param max must not exceed the initial size of the queue, or a target that feeds back into the queue would loop
     *     forever
     */
    int run(int max) {
        target.addAll(List.of()); // an unmodifiable collection throws here, before anything is polled
        int drained = 0;
        while (drained < max) {
            Taken<E> batch = take(Math.min(max - drained, room()), drained);
            try {
                addToTarget(batch);
            } finally {
                batch.polled().close();
            }
            if (batch.elements().isEmpty() && batch.undecodable() == null) {
                break;
            }
            if (batch.undecodable() != null) {
                throw batch.undecodable();
            }
            drained += batch.elements().size();
        }
        return drained;
    }

    private Taken<E> take(int max, int drained) {
        int count = Math.min(max, size.next);
        try {
            return source.take(count);
        } catch (NotExecutedException e) {
            if (count > 1 && e instanceof BatchTooLargeException) {
                size.next = 1;
                return take(1, drained);
            }
            if (drained == 0) {
                throw e;
            }
            throw new DrainException(
                    drained + " elements were moved to the collection, and the others stay in queue " + queue + ": "
                            + e.getMessage(),
                    e,
                    List.of());
        }
    }

    /** Polls no more than a bounded target can accept, so that the rest stays in the queue. */
    private int room() {
        if (!(target instanceof BlockingQueue<?> bounded)) {
            return BATCH;
        }
        int remaining = bounded.remainingCapacity();
        if (remaining > 0) {
            return Math.min(remaining, bounded instanceof DistributedQueue<?> ? DISTRIBUTED_BATCH : BATCH);
        }
        if (bounded instanceof DistributedQueue<?>) {
            return 1; // it may drop its oldest element to make room
        }
        throw new DrainException(
                "the collection is full; the remaining elements stay in queue " + queue, null, List.of());
    }

    private void addToTarget(Taken<E> batch) {
        List<E> elements = batch.elements();
        for (int i = 0; i < elements.size(); i++) {
            try {
                target.add(elements.get(i));
            } catch (Throwable e) { // these are the only copies, and other JVM languages throw checked exceptions
                throw rejected(e, batch, i);
            }
        }
    }

    private DrainException rejected(Throwable cause, Taken<E> batch, int first) {
        PolledBatch.Returned returned = batch.polled().returnFrom(first);
        List<E> rest = batch.elements()
                .subList(first + returned.count(), batch.elements().size());
        DrainException exception = new DrainException(
                "the collection rejected an element of queue " + queue + ": " + Printable.value(cause)
                        + describe(returned, rest.size()),
                cause,
                rest);
        Stream.of(batch.undecodable(), returned.failure())
                .filter(Objects::nonNull)
                .forEach(exception::addSuppressed);
        return exception;
    }

    private static String describe(PolledBatch.Returned returned, int others) {
        String text = "";
        if (returned.count() > 0) {
            text = returned.deadLetters()
                    ? "; " + returned.count() + " polled elements have become dead letters, so redrive them"
                    : "; that element and the following ones stay in the queue";
        }
        if (others == 0) {
            return text;
        }
        return text + "; " + others + " polled elements "
                + (returned.failure() instanceof OutcomeUnknownException ? "may " : "")
                + "exist only in this exception (see elements())";
    }
}
