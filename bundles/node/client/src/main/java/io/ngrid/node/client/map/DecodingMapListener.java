package io.ngrid.node.client.map;

import io.ngrid.api.CodecException;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.CodecUnavailableException;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.ListenerThreads;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the changes of a map and delivers each one until the listener returns normally.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
final class DecodingMapListener<K, V> implements MapSubscription, MapWatch.Sink {
    private static final Logger LOG = LoggerFactory.getLogger(DecodingMapListener.class);

    private static final ListenerThread.Call SKIP = () -> {};

    private final MapEntryCodec<K, V> payloads;
    private final MapListener<? super K, ? super V> listener;
    private final ListenerThread thread;
    private final MapWatch.Subscription subscription;
    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** The current change, ready to deliver. Listener thread only. */
    private ListenerThread.Call decoded = SKIP;

    DecodingMapListener(
            ListenerThreads threads,
            String map,
            MapEntryCodec<K, V> payloads,
            MapListener<? super K, ? super V> listener,
            Function<MapWatch.Sink, MapWatch.Subscription> subscribe) {
        this.payloads = payloads;
        this.listener = listener;
        this.thread = new ListenerThread(threads, map, listener, this::deliver, this::unsubscribe);
        this.subscription = subscribe.apply(this);
        thread.signal();
        thread.start();
    }

    @Override
    public void signal() {
        thread.signal();
    }

    private void deliver() {
        try {
            subscription.deliverPending();
        } catch (InterruptedException closed) {
            unsubscribe();
        }
    }

    private void unsubscribe() {
        subscription.close();
    }

    @Override
    public void accept(MapChange change) throws InterruptedException {
        backoff.reset();
        for (int failures = 1; !attempt(change); failures++) {
            thread.reportFailures(failures);
            if (!thread.backOff(Duration.ofNanos(backoff.nextNanos()))) {
                throw new InterruptedException("the listener is closed");
            }
        }
        thread.reportFailures(0);
        decoded = SKIP;
    }

    /** Makes two calls, because the subscription may be closed while the codec runs. */
    private boolean attempt(MapChange change) {
        Supplier<String> retry = () -> "map=" + change.map() + " index=" + change.index() + " will be redelivered";
        return thread.call(() -> decoded = decode(change), retry) && thread.call(decoded, retry);
    }

    /** A change that cannot be decoded is skipped, because a retry would fail again. */
    private ListenerThread.Call decode(MapChange change) {
        byte[] keyBytes = change.key();
        byte[] valueBytes = change.value();
        if (keyBytes == null) {
            return () -> listener.onClear(change.index());
        }
        try {
            K key = payloads.decodeKey(keyBytes);
            if (valueBytes == null) {
                return () -> listener.onRemove(key, change.index());
            }
            V value = payloads.decodeValue(valueBytes);
            return () -> listener.onPut(key, value, change.index());
        } catch (CodecException e) {
            if (CodecUnavailableException.causeOf(e) != null) {
                throw e; // the change is intact, and is retried until the codec returns
            }
            LOG.error(
                    "event=listener_skips map={} index={}: the change cannot be decoded on this node",
                    change.map(),
                    change.index(),
                    Printable.trace(e));
            return SKIP;
        }
    }

    @Override
    public long index() {
        return subscription.index();
    }

    @Override
    public MapPosition position() {
        return subscription.position();
    }

    @Override
    public boolean awaitTermination(Duration timeout) throws InterruptedException {
        return thread.awaitTermination(timeout);
    }

    @Override
    public void close() {
        thread.close();
    }

    @Override
    public String toString() {
        return listener.getClass().getName();
    }
}
