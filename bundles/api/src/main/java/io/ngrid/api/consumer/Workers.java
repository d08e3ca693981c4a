package io.ngrid.api.consumer;

import io.ngrid.api.QueueConsumer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The open consumers that depend on a node. They are drained or closed together, so their grace times overlap. Thread-safe; no lock is
 * held while a listener is awaited.
 *
 * @param <O> type of the consumers' owners
 */
public final class Workers<O> {
    private final Map<QueueConsumer, O> owners = new ConcurrentHashMap<>();
    private boolean paused;
    private boolean drained;
    private boolean closed;

    /** Starts without consumers, and not paused. */
    public Workers() {}

    /**
     * Tracks a consumer until it is closed. While the others are paused, it is paused too; after {@link #closeAll}, it is closed.
     *
     * @param consumer a consumer that has not started to receive
     * @param owner what selects it in {@link #close}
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
     * Whether an owner has a consumer.
     *
     * @param owner the owner
     * @return true if one is open
     */
    public boolean hasAny(O owner) {
        return owners.containsValue(owner);
    }

    /** Stops receiving, releases prefetched elements and starts the grace time of running listeners. Does not wait. */
    public synchronized void pause() {
        paused = true;
        consumptions(owners.keySet()).forEach(Consumption::pause);
    }

    /** Pauses, and waits until running listeners have settled their elements. A listener that exceeds its grace time keeps running. */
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

    /** Lets the consumers receive again. */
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
     * Closes consumers, as {@link QueueConsumer#close} does. The grace time of a paused consumer has begun at the pause.
     *
     * @param selected selects them by owner
     */
    public void close(Predicate<? super O> selected) {
        List<QueueConsumer> consumers = owners.entrySet().stream()
                .filter(entry -> selected.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        Consumption.closeAll(consumptions(consumers));
        for (QueueConsumer consumer : consumers) {
            if (!(consumer instanceof Consumption) && owners.remove(consumer) != null) { // an application's own class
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
