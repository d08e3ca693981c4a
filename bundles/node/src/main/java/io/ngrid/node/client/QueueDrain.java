package io.ngrid.node.client;

import io.ngrid.api.CodecException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DrainException;
import io.ngrid.api.Printable;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Moves elements of a queue into a caller's collection. An element is taken first and added then, since it would be doubled
 * the other way round while others take too; so what the collection refuses goes to the caller in the exception.
 */
final class QueueDrain<E> {
    static final int BATCH = 1_000;

    /** Takes elements from the head of the queue. */
    interface Source<E> {
        Taken<E> take(int max);
    }

    /**
     * Elements that were taken together.
     *
     * @param elements those that could be decoded
     * @param undecodable tells of the others; null if there are none
     */
    record Taken<E>(List<E> elements, @Nullable CodecException undecodable) {}

    private final String queue;
    private final Source<E> source;
    private final Collection<? super E> target;

    QueueDrain(String queue, Source<E> source, Collection<? super E> target) {
        this.queue = queue;
        this.source = source;
        this.target = target;
    }

    /**
     * Moves elements until there are none.
     *
     * @param max how many at most: no more than there are when it begins, or a target that leads back to the queue would
     *     keep it busy for ever
     * @return how many the target has got
     */
    int run(int max) {
        target.addAll(List.of()); // a collection that cannot be changed refuses this too, before anything is taken
        int drained = 0;
        while (drained < max) {
            Taken<E> batch = source.take(Math.min(max - drained, room()));
            if (batch.elements().isEmpty() && batch.undecodable() == null) {
                break;
            }
            handOver(batch);
            if (batch.undecodable() != null) {
                throw batch.undecodable();
            }
            drained += batch.elements().size();
        }
        return drained;
    }

    /** No more than a bounded target has room for: the others stay in the queue. */
    private int room() {
        if (!(target instanceof BlockingQueue<?> bounded)) {
            return BATCH;
        }
        int room = bounded.remainingCapacity();
        if (room > 0) {
            return Math.min(room, BATCH);
        }
        if (bounded instanceof DistributedQueue<?>) {
            return 1; // it may drop its oldest element for it
        }
        throw new DrainException(
                "the collection is full: what it did not take stays in queue " + queue, null, List.of());
    }

    private void handOver(Taken<E> batch) {
        List<E> elements = batch.elements();
        for (int i = 0; i < elements.size(); i++) {
            try {
                target.add(elements.get(i));
            } catch (RuntimeException | Error e) { // an Error too: the elements are nowhere else
                throw refused(e, elements.subList(i, elements.size()), batch.undecodable());
            }
        }
    }

    private DrainException refused(Throwable cause, List<E> rest, @Nullable CodecException undecodable) {
        DrainException told = new DrainException(
                "the collection refused an element of queue " + queue + ": " + Printable.value(cause) + "; "
                        + rest.size() + " that were taken for it are in this exception (elements) and nowhere else",
                cause,
                rest);
        if (undecodable != null) {
            told.addSuppressed(undecodable);
        }
        return told;
    }
}
