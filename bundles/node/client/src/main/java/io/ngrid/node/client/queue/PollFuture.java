package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.node.client.Operation;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The result of an asynchronous poll. Either the poll completes it, or the caller does, for example with {@code orTimeout}; in the second
 * case the poll is abandoned, and its elements become dead letters.
 *
 * @param <T> an element, or a list of elements
 */
final class PollFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    /** Null after the delivery, so that a caller that keeps this future does not keep the encoded elements too. */
    private volatile @Nullable Operation<?, ?> poll;

    private final AtomicBoolean claimed = new AtomicBoolean();

    PollFuture(Operation<?, ?> poll) {
        this.poll = poll;
    }

    /** Reserves this future for {@link #deliver} or {@link #deliverPartly}; false if the caller has completed it. */
    boolean claim() {
        return claimed.compareAndSet(false, true);
    }

    void deliver(T value) {
        abandonUnless(super.complete(value));
    }

    /** Completes it with an exception that carries the elements that could be decoded. */
    void deliverPartly(CodecException exception) {
        abandonUnless(super.completeExceptionally(exception));
    }

    /** {@code completeAsync} and {@code obtrudeValue} bypass the claim. */
    private void abandonUnless(boolean delivered) {
        Operation<?, ?> ended = poll;
        poll = null;
        if (!delivered && ended != null) {
            ended.abandon();
        }
    }

    /** Never cancels: the event loop may send the poll as soon as it is submitted. */
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return isCancelled();
    }

    @Override
    public boolean complete(T value) {
        return abandon() && super.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable error) {
        Objects.requireNonNull(error, "error");
        return abandon() && super.completeExceptionally(error);
    }

    private boolean abandon() {
        boolean first = claim();
        if (first) {
            abandonUnless(false);
        }
        return first;
    }
}
