package io.ngrid.node.client.topic;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.client.LossCallback;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ownership of one temporary queue. It learns from the local replica what the queue has dropped, and notifies the application.
 *
 * @param <E> type of the elements
 */
final class OwnedQueue<E> implements TemporaryQueue<E> {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedQueue.class);

    final String bundle;
    private final TemporaryQueues owner;
    private final DistributedQueue<E> queue;
    private final boolean resumed;
    private final List<LossCallback> callbacks = new CopyOnWriteArrayList<>();
    private CompletableFuture<?> question = CompletableFuture.completedFuture(true); // only on the owner's timer
    private volatile long missed;
    private volatile boolean lost;
    private volatile boolean released;

    OwnedQueue(TemporaryQueues owner, DistributedQueue<E> queue, String bundle, boolean resumed) {
        this.resumed = resumed;
        this.owner = owner;
        this.queue = queue;
        this.bundle = bundle;
    }

    String name() {
        return queue.name();
    }

    @Override
    public DistributedQueue<E> queue() {
        return queue;
    }

    @Override
    public boolean isOpen() {
        return !lost && !released;
    }

    @Override
    public long missed() {
        return missed;
    }

    @Override
    public void onMissed(Runnable callback) {
        Objects.requireNonNull(callback, "callback");
        LossCallback added = new LossCallback(owner.listenerThreads, name(), callback, callback::run);
        callbacks.add(added);
        report(added);
    }

    private void report(LossCallback callback) {
        if (!released) {
            callback.report(missed + (lost ? 1 : 0));
        }
    }

    /** Compares this object with a state that the node has applied. Only on the owner's timer. */
    void check(GridState state) {
        ReadOnlyQueue found = state.queue(name());
        if (found == null) {
            askLeader();
        } else if (found.discarded() > missed) {
            if (missed == 0 && !resumed) { // the previous node has logged what it saw
                LOG.warn(
                        "event=elements_missed queue={} topic={}: elements were dropped, purged or failed too often. If the"
                                + " consumer is too slow, raise the capacity, or use a durable subscription",
                        name(),
                        Objects.requireNonNullElse(found.settings().deliveries().topic(), "-"));
            }
            missed = found.discarded();
        }
        boolean ended = lost; // read first, because another thread sets it
        callbacks.forEach(this::report);
        if (ended) {
            owner.remove(this); // only now, so that the notification is retried if no thread was available [D5]
        }
    }

    /**
     * The local state may be older than the creation, so only the leader can confirm that the queue is gone. The question is a renewal, because a
     * read could block the thread that renews the other queues.
     */
    private void askLeader() {
        if (!lost && question.isDone()) {
            question = owner.renew(List.of(name())).thenAccept(existing -> {
                if (existing == 0) {
                    lose();
                }
            });
        }
    }

    void lose() {
        if (isOpen()) {
            lost = true;
            LOG.warn(
                    "event=temporary_queue_lost queue={}: it was deleted, or this node could not renew it for {} s",
                    name(),
                    LEASE.toSeconds());
        }
    }

    /** Ends the ownership without deleting the queue. Returns whether the queue should still exist. */
    boolean release() {
        released = true;
        boolean exists = owner.remove(this) && !lost;
        callbacks.forEach(LossCallback::cancel);
        return exists;
    }

    @Override
    public void abandon() {
        release();
    }

    @Override
    public void close() {
        if (release()) {
            owner.delete(this);
        }
    }

    @Override
    public String toString() {
        return "TemporaryQueue[" + name() + "]";
    }
}
