package io.ngrid.services;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.Printable;
import io.ngrid.runtime.ResumableMap;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Threads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A subscription that survives node restarts. A dedicated thread waits for the next node of this container and resumes
 * the subscription on it.
 */
final class RebindingSubscription implements MapSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(RebindingSubscription.class);
    private static final long RETRY_DELAY_MILLIS = 1_000;
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE / 2);

    private final CallTarget map;
    private final CurrentNode nodes;
    private final MapListener<Object, Object> listener;
    private final Set<RebindingSubscription> open;
    private final Thread thread;
    /** The node of the subscription. A field, because a local variable or the thread's task would keep the first node on the heap. */
    private NGridNode node;

    private volatile MapSubscription current;
    private volatile boolean closed;

    /**
     * Starts following node restarts.
     *
     * @param first the subscription on {@code node}
     * @param open the set that contains this subscription until it is closed
     */
    RebindingSubscription(
            MapSubscription first,
            NGridNode node,
            CallTarget map,
            CurrentNode nodes,
            MapListener<Object, Object> listener,
            Set<RebindingSubscription> open) {
        this.current = first;
        this.map = map;
        this.nodes = nodes;
        this.listener = listener;
        this.open = open;
        this.node = node;
        this.thread = Threads.daemon("ngrid-services-listener-" + map.name(), this::follow);
        thread.setContextClassLoader(null);
        open.add(this);
        thread.start();
    }

    private void follow() {
        try {
            while (!closed) {
                try {
                    moveToNextNode();
                } catch (Error e) { // even waiting allocates
                    OutOfMemory.backOff(e);
                }
            }
        } catch (NodeClosedException | InterruptedException e) {
            LOG.debug("the listener of map {} has ended", map.name());
        } finally {
            current.close();
        }
    }

    private void moveToNextNode() throws InterruptedException {
        NGridNode next = nodes.await(node, System.nanoTime() + FOREVER.toNanos());
        try {
            resume(next);
            node = next;
        } catch (RuntimeException e) {
            LOG.warn(
                    "map={} state=listener_waits reason=\"{}\"; retrying",
                    map.name(),
                    Printable.message(e.getMessage()));
            Thread.sleep(RETRY_DELAY_MILLIS);
        }
    }

    @SuppressWarnings("unchecked")
    private void resume(NGridNode next) throws InterruptedException {
        current.close();
        current.awaitTermination(FOREVER); // calls of one listener must not overlap, even if one hangs
        DistributedMap<Object, Object> rebound = (DistributedMap<Object, Object>) map.resolve(next);
        rebound.sizeAsLong(); // wait for the cluster outside the lock, so that close() is not blocked
        synchronized (this) {
            if (!closed) {
                current = rebound instanceof ResumableMap<?, ?> && current instanceof ResumableMap.Subscription ended
                        ? ((ResumableMap<Object, Object>) rebound).resume(listener, ended)
                        : rebound.addListener(listener, current.position());
            }
        }
    }

    @Override
    public long index() {
        return current.index();
    }

    @Override
    public MapPosition position() {
        return current.position();
    }

    @Override
    public boolean awaitTermination(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        TimeUnit.NANOSECONDS.timedJoin(thread, TimeUnit.NANOSECONDS.convert(timeout));
        return (closed || !thread.isAlive()) && current.awaitTermination(timeout.minusNanos(System.nanoTime() - start));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        open.remove(this);
        current.close();
        thread.interrupt();
    }
}
