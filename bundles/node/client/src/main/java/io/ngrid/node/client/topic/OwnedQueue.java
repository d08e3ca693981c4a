package io.ngrid.node.client.topic;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.callback.ListenerThread;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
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
    private final List<Callback> callbacks = new CopyOnWriteArrayList<>();
    private final AtomicBoolean asking = new AtomicBoolean();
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
        Callback added = new Callback(Objects.requireNonNull(callback, "callback"));
        callbacks.add(added);
        added.notifyIfBehind();
    }

    /** Compares this object with a state that the node has applied. Only on the owner's timer. */
    void check(GridState state) {
        QueueState found = state.queue(name());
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
        callbacks.forEach(Callback::notifyIfBehind);
        if (lost) {
            owner.remove(this); // only now, so that the notification is retried if no thread was available [D5]
        }
    }

    /** The local state may be older than the creation, so only the leader can confirm that the queue is gone. */
    private void askLeader() {
        if (!lost && asking.compareAndSet(false, true)) {
            try {
                var unused = owner.client
                        .read(new Query.QueueSize(name()), owner.timeoutNanos)
                        .whenComplete((read, error) -> {
                            asking.set(false);
                            if (error == null && read.isUnknownName()) {
                                lose();
                            }
                        });
            } catch (RuntimeException | Error e) {
                asking.set(false);
                throw e;
            }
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
        callbacks.forEach(Callback::close);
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

    /** An application's callback. It has a thread only while there is something to report. */
    private final class Callback {
        private final Runnable target;

        // Guarded by this.
        private @Nullable ListenerThread thread;
        private long reportedMissed;
        private boolean reportedLoss;

        Callback(Runnable target) {
            this.target = target;
        }

        synchronized void notifyIfBehind() {
            if (thread == null && isBehind()) {
                ListenerThread created = new ListenerThread(owner.listenerThreads, name(), target, this::run, () -> {});
                created.signal();
                created.start();
                thread = created;
            }
        }

        private boolean isBehind() {
            return !released && (missed > reportedMissed || lost != reportedLoss);
        }

        private void run() {
            ListenerThread current;
            synchronized (this) {
                current = thread;
            }
            if (current == null) {
                return; // closed meanwhile
            }
            while (advance()) {
                current.call(target::run, () -> "the notification is not repeated");
            }
            current.close();
        }

        /** Returns whether there is something new to report. If not, the next notification starts another thread. */
        private synchronized boolean advance() {
            if (!isBehind()) {
                thread = null;
                return false;
            }
            reportedMissed = missed;
            reportedLoss = lost;
            return true;
        }

        void close() {
            ListenerThread running;
            synchronized (this) {
                running = thread;
                thread = null;
            }
            if (running != null) {
                running.close();
            }
        }
    }
}
