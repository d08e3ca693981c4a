package io.ngrid.runtime.worker;

import io.ngrid.api.QueueConsumer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The open consumers that depend on a node. They are drained or closed together so that their grace periods overlap.
 * Thread-safe; no lock is held while waiting for a listener.
 *
 * @param <O> the type of the consumers' owners
 */
public final class Workers<O> {
    private final Map<QueueConsumer, O> owners = new ConcurrentHashMap<>();
    private boolean paused;
    private boolean drained;
    private boolean closed;

    /** Creates an empty, unpaused set of consumers. Each source of queues has one, so this also connects the API to this bundle. */
    public Workers() {
        RuntimeProvider.register();
    }

    /**
     * Tracks a consumer until it is closed. The consumer is paused if the others are paused, and closed if
     * {@link #closeAll} has been called.
     *
     * @param consumer a consumer that has not started receiving
     * @param owner the owner by which {@link #close} selects the consumer
     */
    public void add(QueueConsumer consumer, O owner) {
        if (!track(consumer, owner)) {
            consumer.close();
        }
    }

    private synchronized boolean track(QueueConsumer consumer, O owner) {
        if (closed) {
            return false;
        }
        owners.put(consumer, owner);
        if (consumer instanceof Consumption<?> consumption) {
            consumption.onTermination(() -> owners.remove(consumer));
            if (paused) {
                consumption.pause();
            }
        }
        return true;
    }

    /**
     * Returns whether an owner has an open consumer.
     *
     * @param owner the owner
     * @return {@code true} if it has at least one
     */
    public boolean hasAny(O owner) {
        return owners.containsValue(owner);
    }

    /**
     * Returns the queues that have a consumer which is not suspended.
     *
     * @return their names
     */
    public List<String> queues() {
        return consumptions(owners.keySet()).stream()
                .filter(consumption -> !consumption.isSuspended())
                .map(Consumption::queue)
                .distinct()
                .toList();
    }

    /**
     * Stops receiving, releases prefetched elements and starts the grace period of running listeners. Does not wait.
     */
    public synchronized void pause() {
        paused = true;
        consumptions(owners.keySet()).forEach(Consumption::pause);
    }

    /**
     * Pauses all consumers and waits until running listeners have settled their elements. A listener that exceeds its
     * grace period keeps running.
     */
    public void drain() {
        synchronized (this) {
            if (drained) {
                return;
            }
            pause();
        }
        boolean interrupted = Thread.interrupted(); // an earlier interrupt must not cause work to be repeated
        try {
            Consumption.awaitDrained(consumptions(owners.keySet()));
        } catch (InterruptedException e) {
            interrupted = true;
        }
        synchronized (this) {
            drained = paused;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Resumes receiving. */
    public synchronized void resume() {
        paused = false;
        drained = false;
        consumptions(owners.keySet()).forEach(Consumption::resume);
    }

    /** Closes all consumers, including those that are added later. */
    public void closeAll() {
        synchronized (this) {
            closed = true;
        }
        close(owner -> true);
    }

    /**
     * Closes consumers as {@link QueueConsumer#close} does. The grace period of a paused consumer started when it was
     * paused.
     *
     * @param selected selects the consumers by owner
     */
    public void close(Predicate<? super O> selected) {
        List<QueueConsumer> consumers = owners.entrySet().stream()
                .filter(entry -> selected.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        Consumption.closeAll(consumptions(consumers));
        for (QueueConsumer consumer : consumers) {
            // implemented by the application
            if (!(consumer instanceof Consumption) && owners.remove(consumer) != null) {
                consumer.close();
            }
        }
    }

    private static List<Consumption<?>> consumptions(Collection<QueueConsumer> consumers) {
        List<Consumption<?>> all = new ArrayList<>();
        for (QueueConsumer consumer : consumers) {
            if (consumer instanceof Consumption<?> consumption) {
                all.add(consumption);
            }
        }
        return all;
    }
}
