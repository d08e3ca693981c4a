package io.ngrid.services;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.callback.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary subscription that survives node restarts. The node that owns it renews its lease and runs its callbacks; this
 * class passes both to each next node of the container.
 */
final class RebindingTemporaryQueue implements TemporaryQueue<Object> {
    private static final Logger LOG = LoggerFactory.getLogger(RebindingTemporaryQueue.class);
    private static final long RETRY_DELAY_MILLIS = 200;

    private final DistributedQueue<Object> queue;
    private final CurrentNode nodes;
    private final Function<NGridNode, TemporaryQueue<?>> resume;
    private final Runnable onClose;

    // Guarded by this.
    private final List<Callback> callbacks = new ArrayList<>();
    private NGridNode owner;
    private NGridNode nextOwner;
    private TemporaryQueue<?> ownership;
    private long missed;
    private boolean lost;
    private boolean closed;
    private boolean abandoned;

    /**
     * Creates an instance, which follows the nodes once it is passed to {@link CurrentNode#keep}.
     *
     * @param first the ownership on {@code node}
     * @param queue the proxy for its queue
     * @param resume continues the ownership on another node, and blocks
     * @param onClose closes the workers of the queue
     */
    RebindingTemporaryQueue(
            TemporaryQueue<?> first,
            NGridNode node,
            DistributedQueue<Object> queue,
            CurrentNode nodes,
            Function<NGridNode, TemporaryQueue<?>> resume,
            Runnable onClose) {
        this.ownership = first;
        this.owner = node;
        this.nextOwner = node;
        this.queue = queue;
        this.nodes = nodes;
        this.resume = resume;
        this.onClose = onClose;
    }

    /** Starts to pass the ownership to a node, unless that has happened. Does not block. */
    synchronized void moveTo(NGridNode node) {
        if (node != nextOwner && node == nodes.get()) {
            nextOwner = node;
            startThread(() -> resumeOn(node));
        }
    }

    private void startThread(Runnable body) {
        Thread thread = Threads.repeating("ngrid-services-" + queue.name(), body);
        thread.setContextClassLoader(null);
        thread.start();
    }

    private void resumeOn(NGridNode node) {
        while (node == nodes.get()) {
            try {
                adopt(node, resume.apply(node));
                return;
            } catch (RuntimeException e) { // the node reports why it cannot serve
                LOG.debug("queue={} is not resumed yet: {}", queue.name(), Printable.message(e.getMessage()));
            }
            try {
                Thread.sleep(RETRY_DELAY_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void adopt(NGridNode node, TemporaryQueue<?> resumed) {
        synchronized (this) {
            if (node != nextOwner) {
                return;
            }
            update();
            owner = node;
            ownership = resumed;
            if (abandoned) {
                resumed.abandon();
                return;
            }
            if (!closed) {
                callbacks.forEach(resumed::onMissed);
                return;
            }
        }
        nodes.forget(this);
        resumed.close();
    }

    /** The ownership on a node that has stopped is not open either. A node is unbound before it stops. */
    private void update() {
        missed = Math.max(missed, ownership.missed());
        lost |= !closed && !ownership.isOpen() && owner == nodes.get();
    }

    @Override
    public DistributedQueue<Object> queue() {
        return queue;
    }

    @Override
    public synchronized boolean isOpen() {
        update();
        return !closed && !lost;
    }

    @Override
    public synchronized long missed() {
        update();
        return missed;
    }

    @Override
    public synchronized void onMissed(Runnable callback) {
        Callback added = new Callback(Objects.requireNonNull(callback, "callback"));
        callbacks.add(added);
        ownership.onMissed(added);
    }

    @Override
    public void abandon() {
        onClose.run();
        TemporaryQueue<?> last;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            abandoned = true;
            last = ownership;
        }
        nodes.forget(this);
        last.abandon();
    }

    @Override
    public void close() {
        onClose.run();
        NGridNode node;
        TemporaryQueue<?> last;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            node = owner;
            last = ownership;
        }
        if (node == nodes.get()) { // otherwise the next node deletes it
            nodes.forget(this);
        }
        if (node.canServe()) {
            last.close();
        } else { // a container that stops without a quorum must not wait for one timeout per subscription
            startThread(last::close);
        }
    }

    @Override
    public String toString() {
        return "TemporaryQueue[" + queue.name() + "]";
    }

    /** Each node reports all that was ever missed, so this passes on only what is new. */
    private final class Callback implements Runnable {
        private final Runnable target;
        private long reportedMissed;
        private boolean reportedLoss;

        Callback(Runnable target) {
            this.target = target;
        }

        @Override
        public void run() {
            synchronized (RebindingTemporaryQueue.this) {
                update();
                if (closed || (missed == reportedMissed && lost == reportedLoss)) {
                    return;
                }
                reportedMissed = missed;
                reportedLoss = lost;
            }
            Thread.currentThread().setContextClassLoader(target.getClass().getClassLoader());
            target.run();
        }
    }
}
