package io.ngrid.node.client.map;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.CodecException;
import io.ngrid.api.Expiry;
import io.ngrid.api.SharedMap;
import io.ngrid.api.ValueUpdate;
import io.ngrid.api.Versioned;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.DurationLimits;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.view.Audit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a map that need no replica. {@link ClusterMap} completes it for a node, and {@link RemoteMap} for a client.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public abstract sealed class MapHandle<K, V> implements SharedMap<K, V> permits ClusterMap, RemoteMap {
    final String name;
    final MapEntryCodec<K, V> payloads;
    final GridClient client;
    final ClusterCalls calls;
    private final UpdateTurns turns;
    private final Audit audit;
    private final Set<K> keySet = new MapViews.Keys<>(this);
    private final Collection<V> values = new MapViews.Values<>(this);
    private final Set<Entry<K, V>> entrySet = new MapViews.Entries<>(this);

    MapHandle(
            String name,
            MapEntryCodec<K, V> payloads,
            GridClient client,
            ClusterCalls calls,
            UpdateTurns turns,
            Audit audit) {
        this.name = name;
        this.payloads = payloads;
        this.client = client;
        this.calls = calls;
        this.turns = turns;
        this.audit = audit;
    }

    /** Starts an iteration. */
    abstract MapPageIterator pages();

    abstract Stream<MapPageIterator.StoredEntry> scan(byte[] prefix);

    /** The memory that an entry uses, or 0 if that is unknown. Does not block. */
    abstract long knownBytes(byte[] key);

    /** Encodes the key of a part, which can also be created without a cluster, and on any thread. */
    abstract byte[] partKey(K key);

    @Override
    public String name() {
        return name;
    }

    // ---- single-key operations

    @Override
    public @Nullable V get(Object key) {
        return value(calls.read(getQuery(key)));
    }

    @Override
    public @Nullable V put(K key, V value) {
        return previousValue(calls.write(putAction(key, value, MapAction.Condition.ALWAYS)));
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        return previousValue(calls.write(putAction(key, value, MapAction.Condition.ABSENT)));
    }

    @Override
    public @Nullable V replace(K key, V value) {
        return previousValue(calls.write(putAction(key, value, MapAction.Condition.PRESENT)));
    }

    @Override
    public @Nullable V remove(Object key) {
        return previousValue(calls.write(new MapAction.Remove(name, payloads.encodeKey(key), null)));
    }

    @Override
    public Versioned<V> getVersioned(K key) {
        Answer.Value answer = calls.read(Answer.Value.class, getQuery(key));
        byte[] value = answer.value();
        return value == null
                ? new Versioned<>(null, 0)
                : new Versioned<>(payloads.decodeValue(value), answer.version());
    }

    @Override
    public boolean replaceIfVersion(K key, long version, V value) {
        return calls.write(Result.Previous.class, putIfVersion(key, version, value))
                .done();
    }

    @Override
    public boolean replaceIfVersion(K key, long version, V value, Expiry expiry) {
        return calls.write(Result.Previous.class, OptionActions.put(putIfVersion(key, version, value), expiry))
                .done();
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value, Expiry expiry) {
        return previousValue(calls.write(OptionActions.put(putAction(key, value, MapAction.Condition.ABSENT), expiry)));
    }

    @Override
    public @Nullable V merge(
            K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function, Expiry expiry) {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(function, "function");
        Objects.requireNonNull(expiry, "expiry");
        return update(
                payloads.encodeKey(key),
                put -> OptionActions.put(put, expiry),
                current -> current == null ? value : function.apply(current, value));
    }

    @Override
    public AtomicPart putting(K key, V value, Expiry expiry) {
        return new AtomicPart.PutWithExpiry(
                (AtomicPart.Put) putting(key, value), Objects.requireNonNull(expiry, "expiry"));
    }

    private MapAction.Put putIfVersion(K key, long version, V value) {
        MapAction.Condition condition = version == 0 ? MapAction.Condition.ABSENT : MapAction.Condition.VERSION;
        MapAction.Put put = putAction(key, value, condition);
        return new MapAction.Put(name, put.key(), put.value(), condition, version);
    }

    @Override
    public @Nullable V put(K key, V value, Duration ttl) {
        MapAction.Put put = putAction(key, value, MapAction.Condition.ALWAYS);
        long nanos = DurationLimits.ttl(ttl);
        return previousValue(calls.write(new MapAction.PutWithTtl(put, nanos)));
    }

    @Override
    public AtomicPart putting(K key, V value) {
        byte[] encoded = partKey(key);
        return new AtomicPart.Put(
                name, encoded, calls.encodeForPart(false, level -> payloads.encodeValue(value, encoded, level)));
    }

    @Override
    public AtomicPart removing(K key) {
        return new AtomicPart.Remove(name, partKey(key));
    }

    @Override
    public AtomicPart expecting(K key, long version) {
        return new AtomicPart.Expect(name, partKey(key), version);
    }

    @Override
    public CompletableFuture<@Nullable V> getAsync(K key) {
        return calls.readAsync(
                calls.byKeyLevel(level -> new Query.Get(name, payloads.encodeKey(key, level))), this::value);
    }

    @Override
    public CompletableFuture<@Nullable V> putAsync(K key, V value) {
        return calls.writeAsync(
                calls.byKeyLevel(level -> putAction(key, value, MapAction.Condition.ALWAYS, level)),
                this::previousValue);
    }

    @Override
    public CompletableFuture<@Nullable V> putIfAbsentAsync(K key, V value) {
        return calls.writeAsync(
                calls.byKeyLevel(level -> putAction(key, value, MapAction.Condition.ABSENT, level)),
                this::previousValue);
    }

    @Override
    public CompletableFuture<@Nullable V> removeAsync(K key) {
        return calls.writeAsync(
                calls.byKeyLevel(level -> new MapAction.Remove(name, payloads.encodeKey(key, level), null)),
                this::previousValue);
    }

    // ---- counters and leases

    @Override
    public long addAndGet(K key, long delta, Expiry expiry) {
        MapAction.Add add = OptionActions.add(addition(() -> payloads.encodeKey(key), delta, expiry));
        return calls.write(Result.Count.class, add).value();
    }

    @Override
    public AtomicPart adding(K key, long delta, Expiry expiry) {
        return addition(() -> partKey(key), delta, expiry);
    }

    private AtomicPart.Add addition(Supplier<byte[]> key, long delta, Expiry expiry) {
        payloads.requireCounters();
        byte[] encoded = key.get();
        Payloads.checkTogether(encoded, MapAction.Add.digits(Long.MIN_VALUE)); // or the entry could not be restored
        return new AtomicPart.Add(name, encoded, delta, Objects.requireNonNull(expiry, "expiry"));
    }

    @Override
    public boolean touch(K key, Duration ttl) {
        Action touch = new MapAction.Touch(
                name, List.of(new Lease(payloads.encodeKey(key), EntryLeases.ANY_VERSION, DurationLimits.ttl(ttl))));
        return calls.write(Result.Touched.class, touch).missed().isEmpty();
    }

    // ---- optimistic updates: functions and equals run on the calling thread

    @Override
    public boolean remove(Object key, @Nullable Object value) {
        Objects.requireNonNull(key, "key");
        if (value == null) {
            return false;
        }
        return replaceMatching(payloads.matcher(value), payloads.encodeKey(key), null);
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        MapEntryCodec<K, V>.ValueMatcher matcher = payloads.matcher(oldValue);
        byte[] encoded = payloads.encodeKey(key);
        return replaceMatching(matcher, encoded, payloads.encodeValue(newValue, encoded));
    }

    /** If the current value matches, replaces it with {@code next}, or removes it for null. */
    private boolean replaceMatching(MapEntryCodec<K, V>.ValueMatcher matcher, byte[] key, byte @Nullable [] next) {
        return replaceWhile(key, null, matcher::matches, next);
    }

    /** The first attempt uses {@code known} instead of a read. */
    boolean replaceWhile(
            byte[] key,
            OptimisticUpdate.@Nullable Current known,
            Predicate<byte @Nullable []> matches,
            byte @Nullable [] next) {
        try (OptimisticUpdate update = newUpdate(key)) {
            OptimisticUpdate.Current current = known == null ? update.read() : known;
            while (matches.test(current.value())) {
                if (update.takeTurn() && update.write(current, next)) {
                    return true;
                }
                current = update.read();
            }
            return false;
        }
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return update(payloads.encodeKey(key), put -> put, current -> function.apply(key, current));
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return updateIfPresent(payloads.encodeKey(key), null, current -> function.apply(key, current));
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(function, "function");
        return update(
                payloads.encodeKey(key),
                put -> put,
                current -> current == null ? value : function.apply(current, value));
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        byte[] encoded = payloads.encodeKey(key);
        try (OptimisticUpdate update = newUpdate(encoded)) {
            while (true) {
                OptimisticUpdate.Current current = update.read();
                if (current.value() != null) {
                    return payloads.decodeValue(current.value());
                }
                if (update.takeTurn()) {
                    V next = function.apply(key);
                    if (update.write(current, encodeOrNull(null, next, encoded))) {
                        return next;
                    }
                }
            }
        }
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        MapPageIterator pages = pages();
        while (pages.hasNext()) {
            MapPageIterator.StoredEntry entry = pages.next();
            K key = payloads.decodeKey(entry.key);
            updateIfPresent(
                    entry.key,
                    new OptimisticUpdate.Current(entry.value, entry.version),
                    current -> Objects.requireNonNull(function.apply(key, current), "the function's value"));
        }
    }

    /** Sets a key to the function's result, or removes it for null. */
    private @Nullable V update(
            byte[] key, Function<MapAction.Put, Action> withExpiry, Function<@Nullable V, @Nullable V> function) {
        try (OptimisticUpdate update = new OptimisticUpdate(name, calls, turns, key, withExpiry)) {
            update.takeTurn();
            while (true) {
                OptimisticUpdate.Current current = update.read();
                byte[] value = current.value();
                ValueUpdate<V> stored = value == null ? null : payloads.decodeForUpdate(value);
                V next = function.apply(stored == null ? null : stored.value());
                if (update.write(current, encodeOrNull(stored, next, key))) {
                    return next;
                }
            }
        }
    }

    /** Like {@link #update}, but leaves an absent key alone. The first attempt uses {@code known} instead of a read. */
    private @Nullable V updateIfPresent(
            byte[] key, OptimisticUpdate.@Nullable Current known, Function<V, @Nullable V> function) {
        try (OptimisticUpdate update = newUpdate(key)) {
            OptimisticUpdate.Current current = known == null ? update.read() : known;
            while (true) {
                byte[] value = current.value();
                if (value == null) {
                    return null;
                }
                if (update.takeTurn()) {
                    ValueUpdate<V> stored = payloads.decodeForUpdate(value);
                    V next = function.apply(stored.value());
                    if (update.write(current, encodeOrNull(stored, next, key))) {
                        return next;
                    }
                }
                current = update.read();
            }
        }
    }

    private byte @Nullable [] encodeOrNull(@Nullable ValueUpdate<V> stored, @Nullable V value, byte[] key) {
        if (value == null) {
            return null;
        }
        return stored == null ? payloads.encodeValue(value, key) : payloads.encodeReplacement(stored, value, key);
    }

    private OptimisticUpdate newUpdate(byte[] key) {
        return new OptimisticUpdate(name, calls, turns, key, put -> put);
    }

    // ---- bulk operations

    /** Encodes all entries first, so that an invalid one fails the call before anything is written. */
    @Override
    public void putAll(Map<? extends K, ? extends V> map) {
        List<Encoded> entries = new ArrayList<>();
        Function<Object, byte[]> keys = payloads.keyEncoder();
        map.forEach((key, value) -> {
            byte[] encoded = keys.apply(key);
            entries.add(new Encoded(encoded, payloads.encodeValue(value, encoded)));
        });
        for (List<Encoded> chunk : Payloads.chunks(entries, Encoded::size)) {
            MapAction.PutAll put = new MapAction.PutAll(
                    name,
                    chunk.stream().map(Encoded::key).toList(),
                    chunk.stream().map(Encoded::value).toList());
            calls.write(Result.Done.class, put);
        }
    }

    private record Encoded(byte[] key, byte[] value) {
        long size() {
            return Payloads.size(key) + Payloads.size(value);
        }
    }

    @Override
    public void clear() {
        audit.run("map-clear", name, "cleared", () -> calls.write(Result.Done.class, new MapAction.ClearMap(name)));
    }

    @Override
    public long sizeAsLong() {
        return calls.size();
    }

    @Override
    public int size() {
        return (int) Math.min(sizeAsLong(), Integer.MAX_VALUE);
    }

    @Override
    public boolean isEmpty() {
        return sizeAsLong() == 0;
    }

    @Override
    public boolean containsKey(Object key) {
        return calls.read(Answer.Value.class, getQuery(key)).value() != null;
    }

    @Override
    public boolean containsValue(Object value) {
        MapEntryCodec<K, V>.ValueMatcher matcher = payloads.matcher(value);
        MapPageIterator pages = pages();
        while (pages.hasNext()) {
            if (matcher.matches(pages.next().value)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Stream<Entry<K, V>> entriesWithPrefix(K prefix) {
        return scan(payloads.encodePrefix(prefix))
                .map(entry -> Map.entry(payloads.decodeKey(entry.key), payloads.decodeValue(entry.value)));
    }

    @Override
    public Set<K> keySet() {
        return keySet;
    }

    @Override
    public Collection<V> values() {
        return values;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return entrySet;
    }

    /** Compares entries, as {@link Map#equals} specifies, in one pass over this map. */
    @Override
    public boolean equals(@Nullable Object object) {
        if (object == this) {
            return true;
        }
        if (!(object instanceof Map<?, ?> other)) {
            return false;
        }
        int count = 0;
        for (Entry<K, V> entry : entrySet) {
            if (!entry.getValue().equals(value(other, entry.getKey()))) {
                return false;
            }
            count++;
        }
        return count == other.size();
    }

    private static @Nullable Object value(Map<?, ?> other, Object key) {
        try {
            return other.get(key);
        } catch (ClassCastException | NullPointerException | CodecException e) { // a map with keys of another type
            return null;
        }
    }

    @Override
    public int hashCode() {
        return entrySet.hashCode();
    }

    // ---- used by the views

    MapEntryCodec<K, V> payloads() {
        return payloads;
    }

    ViewRemovals<K, V> removals() {
        return new ViewRemovals<>(this, client, calls);
    }

    boolean contains(Object key, Object value) {
        return payloads.matcher(value)
                .matches(calls.read(Answer.Value.class, getQuery(key)).value());
    }

    void set(MapPageIterator.StoredEntry entry, V value) {
        byte[] bytes = payloads.encodeReplacement(payloads.decodeForUpdate(entry.value), value, entry.key);
        MapAction.Put put = new MapAction.Put(name, entry.key, bytes, MapAction.Condition.ALWAYS, 0);
        calls.write(Result.Previous.class, put);
        entry.value = bytes;
        entry.version = 0;
    }

    /** Removes a key regardless of its value. Returns false if it was absent. */
    boolean removeKey(byte[] key) {
        return calls.write(Result.Previous.class, new MapAction.Remove(name, key, null))
                .done();
    }

    /** Removes an entry unless its value has changed since it was read. */
    boolean removeUnchanged(MapPageIterator.StoredEntry entry) {
        return replaceWhile(
                entry.key,
                entry.version == 0 ? null : new OptimisticUpdate.Current(entry.value, entry.version),
                value -> Arrays.equals(value, entry.value),
                null);
    }

    // ---- encoding and decoding

    private @Nullable V value(GridClient.ReadResult read) {
        byte[] value = Failures.expect(Answer.Value.class, read).value();
        return value == null ? null : payloads.decodeValue(value);
    }

    private @Nullable V previousValue(GridClient.WriteResult response) {
        return payloads.decodePrevious(Failures.expect(Result.Previous.class, response));
    }

    private Query.Get getQuery(Object key) {
        return new Query.Get(name, payloads.encodeKey(key));
    }

    private MapAction.Put putAction(K key, V value, MapAction.Condition condition) {
        byte[] encoded = payloads.encodeKey(key);
        return new MapAction.Put(name, encoded, payloads.encodeValue(value, encoded), condition, 0);
    }

    /** Encodes for a given feature level of the keys. */
    private MapAction.Put putAction(K key, V value, MapAction.Condition condition, int keyLevel) {
        byte[] encoded = payloads.encodeKey(key, keyLevel);
        byte[] bytes = payloads.encodeValue(value, encoded, calls.level());
        return new MapAction.Put(name, encoded, bytes, condition, 0);
    }
}
