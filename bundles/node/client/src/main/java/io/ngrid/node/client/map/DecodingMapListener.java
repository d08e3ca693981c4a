package io.ngrid.node.client.map;

import io.ngrid.api.CodecException;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.Printable;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.runtime.CodecUnavailableException;
import io.ngrid.runtime.ResumableMap;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.ListenerThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the changes of a map and delivers each one until the listener returns normally. A new value that cannot be decoded counts as
 * a failure until its key changes again, because skipping it would leave the listener with a stale one.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
final class DecodingMapListener<K, V> implements ResumableMap.Subscription, MapWatch.Sink {
    private static final Logger LOG = LoggerFactory.getLogger(DecodingMapListener.class);

    private static final ListenerThread.Call SKIP = () -> {};

    private static final Duration LEADER_RETRY_DELAY = Duration.ofSeconds(1);

    /** How soon a listener that waits at an undecodable value notices that the key has changed. */
    private static final long SUPERSEDED_CHECK_NANOS = Duration.ofMillis(250).toNanos();

    private record Event<K, V>(
            MapEvent.Kind kind,
            K key,
            @Nullable V value,
            @Nullable V previousValue,
            long index) implements MapEvent<K, V> {}

    private final String map;
    private final Supplier<CompletableFuture<GridClient.ReadResult>> leaderRead;
    private final boolean needsPreviousValues;
    private final MapEntryCodec<K, V> payloads;
    private final MapListener<? super K, ? super V> listener;
    private final @Nullable RememberedKeys keys;
    private final ListenerThread thread;
    private final MapWatch.Subscription subscription;
    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** The current change, ready to deliver. Listener thread only. */
    private ListenerThread.Call decoded = SKIP;

    /** The current change, if its last attempt could not decode it. Listener thread only. */
    private @Nullable MapChange undecodable;

    /** Whether to ask the leader for its commit index. Listener thread only. */
    private boolean needsCommitIndex;

    private volatile boolean leaderReadFailed;

    DecodingMapListener(
            ListenerThreads threads,
            String map,
            MapEntryCodec<K, V> payloads,
            MapListener<? super K, ? super V> listener,
            @Nullable List<byte[]> knownKeys,
            Supplier<CompletableFuture<GridClient.ReadResult>> leaderRead,
            Function<MapWatch.Sink, MapWatch.Subscription> subscribe) {
        this.payloads = payloads;
        this.listener = listener;
        this.keys = RememberedKeys.of(listener, knownKeys);
        this.map = map;
        this.leaderRead = leaderRead;
        this.needsPreviousValues = listener instanceof MapEventListener;
        this.needsCommitIndex = listener instanceof MapEventListener;
        this.thread = new ListenerThread(threads, map, listener, this::deliver, this::unsubscribe);
        this.subscription = subscribe.apply(this);
        thread.signal();
        thread.start();
    }

    @Override
    public boolean needsPreviousValues() {
        return needsPreviousValues;
    }

    @Override
    public @Nullable RememberedKeys keys() {
        return keys;
    }

    @Override
    public @Nullable List<byte[]> rememberedKeys() {
        return keys == null ? null : keys.all();
    }

    @Override
    public void signal() {
        thread.signal();
    }

    private void deliver() {
        try {
            if (needsCommitIndex) {
                requestCommitIndex();
                needsCommitIndex = false;
            }
            subscription.deliverPending();
            if (leaderReadFailed && thread.backOff(LEADER_RETRY_DELAY)) {
                leaderReadFailed = false;
                needsCommitIndex = true;
                signal();
            }
        } catch (InterruptedException closed) {
            unsubscribe();
        }
    }

    /** Only the leader knows whether this node is current. Local changes are delivered while it cannot be reached. */
    private void requestCommitIndex() {
        var _ = leaderRead.get().whenComplete((read, error) -> {
            if (error == null) {
                subscription.reportCaughtUpFrom(read.index());
            } else {
                LOG.debug("a listener of map {} waits for a leader", map, error);
                leaderReadFailed = true;
                signal();
            }
        });
    }

    private void unsubscribe() {
        subscription.close();
    }

    @Override
    public void accept(MapChange change) throws InterruptedException {
        repeatUntilHandled(() -> attempt(change));
        decoded = SKIP;
    }

    @Override
    public void caughtUp(long index) throws InterruptedException {
        repeatUntilHandled(() -> thread.call(
                () -> ((MapEventListener<?, ?>) listener).onCaughtUp(index),
                () -> "map=" + map + " onCaughtUp will be repeated"));
    }

    private void repeatUntilHandled(BooleanSupplier attempt) throws InterruptedException {
        backoff.reset();
        for (int failures = 1; !attempt.getAsBoolean(); failures++) {
            thread.reportFailures(failures);
            pause(backoff.nextNanos());
        }
        thread.reportFailures(0);
    }

    private void pause(long nanos) throws InterruptedException {
        MapChange blocking = undecodable;
        undecodable = null;
        long slice = blocking == null ? nanos : SUPERSEDED_CHECK_NANOS;
        long remaining = nanos;
        do {
            if (!thread.backOff(Duration.ofNanos(Math.min(slice, remaining)))) {
                throw new InterruptedException("the listener is closed");
            }
            remaining -= slice;
        } while (remaining > 0 && blocking != null && !subscription.isSuperseded(blocking));
    }

    /** Makes two calls, because the subscription may be closed while the codec runs. */
    private boolean attempt(MapChange change) {
        Supplier<String> retry = () -> "map=" + change.map() + " index=" + change.index() + " will be redelivered";
        return thread.call(() -> decoded = decode(change), retry) && thread.call(decoded, retry);
    }

    private ListenerThread.Call decode(MapChange change) {
        byte[] keyBytes = change.key();
        byte[] valueBytes = change.value();
        if (keyBytes == null && keys != null) {
            throw new IllegalStateException("the removals from map " + map + " since the position of listener " + this
                    + " are unknown, and it does not override onClear. Override that method, or discard the listener's"
                    + " copy and add it at MapPosition.START");
        }
        if (keyBytes == null) {
            return () -> listener.onClear(change.index());
        }
        try {
            K key = payloads.decodeKey(keyBytes);
            V value = valueBytes == null ? null : payloads.decodeValue(valueBytes);
            V previous = decodePrevious(change);
            return eventCall(listener, change, key, value, previous);
        } catch (CodecException e) {
            if (CodecUnavailableException.causeOf(e) != null) {
                throw e; // the change is intact, and is retried until the codec returns
            }
            // The listener has never received a key that cannot be decoded, so it loses nothing with its removal.
            if (valueBytes != null && !subscription.isSuperseded(change)) {
                undecodable = change;
                throw e;
            }
            LOG.debug("map={} index={}: skipping an undecodable change", map, change.index(), Printable.trace(e));
            return SKIP;
        }
    }

    /** Names the listener's type arguments, which may be supertypes of the map's. */
    private static <A, B> ListenerThread.Call eventCall(
            MapListener<A, B> listener, MapChange change, A key, @Nullable B value, @Nullable B previous) {
        if (listener instanceof MapEventListener<A, B> events) {
            return () -> events.onChange(new Event<>(change.kind(), key, value, previous, change.index()));
        }
        return value == null
                ? () -> listener.onRemove(key, change.index())
                : () -> listener.onPut(key, value, change.index());
    }

    /** The change that replaces an undecodable value must still be delivered. */
    private @Nullable V decodePrevious(MapChange change) {
        byte[] bytes = change.previous();
        try {
            return bytes == null ? null : payloads.decodeValue(bytes);
        } catch (CodecException e) {
            if (CodecUnavailableException.causeOf(e) != null) {
                throw e;
            }
            LOG.debug("map={} index={}: the previous value cannot be decoded", map, change.index(), Printable.trace(e));
            return null;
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
