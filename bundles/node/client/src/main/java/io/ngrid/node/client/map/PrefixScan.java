package io.ngrid.node.client.map;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.map.MapPageIterator.StoredEntry;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The stored entries whose keys start with a prefix, in key order. They come from this node's state, unless it lags or there is none. */
final class PrefixScan extends Spliterators.AbstractSpliterator<StoredEntry> {
    private final byte[] prefix;
    private final Supplier<@Nullable StoredEntry> following;

    /** The entry whose key equals the prefix. It is read separately, because both sources start after a key. */
    private @Nullable StoredEntry exact;

    private PrefixScan(byte[] prefix, @Nullable StoredEntry exact, Supplier<@Nullable StoredEntry> following) {
        super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
        this.prefix = prefix;
        this.exact = exact;
        this.following = following;
    }

    static Stream<StoredEntry> stream(String map, byte[] prefix, ClusterCalls calls, ClusterMap.Local local) {
        Answer.Value exact = calls.read(Answer.Value.class, new Query.Get(map, prefix));
        // A second read, because the index of the first may precede the caller's own asynchronous writes.
        long index = calls.commitIndex();
        GridState state = index > 0 ? local.stateIncluding(index) : null;
        MapState snapshot = state == null ? null : state.map(map);
        return StreamSupport.stream(
                snapshot == null
                        ? ofPages(prefix, exact, new MapPageIterator(map, calls, prefix))
                        : ofSnapshot(prefix, snapshot),
                false);
    }

    /** Pages through the leader's current entries. */
    static Stream<StoredEntry> stream(String map, byte[] prefix, ClusterCalls calls) {
        Answer.Value exact = calls.read(Answer.Value.class, new Query.Get(map, prefix));
        return StreamSupport.stream(ofPages(prefix, exact, new MapPageIterator(map, calls, prefix)), false);
    }

    private static PrefixScan ofPages(byte[] prefix, Answer.Value exact, MapPageIterator pages) {
        byte[] value = exact.value();
        return new PrefixScan(
                prefix,
                value == null ? null : new StoredEntry(prefix, value, exact.version()),
                () -> pages.hasNext() ? pages.next() : null);
    }

    private static PrefixScan ofSnapshot(byte[] prefix, MapState snapshot) {
        ByteKey key = new ByteKey(prefix);
        StoredValue exact = snapshot.entries().get(key);
        Iterator<Map.Entry<ByteKey, StoredValue>> entries = snapshot.entries().after(key);
        return new PrefixScan(
                prefix,
                exact == null ? null : stored(Map.entry(key, exact)),
                () -> entries.hasNext() ? stored(entries.next()) : null);
    }

    private static StoredEntry stored(Map.Entry<ByteKey, StoredValue> entry) {
        StoredValue value = entry.getValue();
        return new StoredEntry(entry.getKey().bytes(), value.value(), value.version());
    }

    @Override
    public boolean tryAdvance(Consumer<? super StoredEntry> action) {
        StoredEntry next = exact == null ? following.get() : exact;
        exact = null;
        if (next == null || !hasPrefix(next.key)) {
            return false;
        }
        action.accept(next);
        return true;
    }

    private boolean hasPrefix(byte[] key) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
