package io.ngrid.node.client.map;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.map.MapPageIterator.StoredEntry;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the entries for a {@link BulkRemoval} through a view. Each operation returns whether it has removed any. */
final class ViewRemovals<K, V> {
    private final MapHandle<K, V> map;
    private final GridClient client;
    private final ClusterCalls calls;

    ViewRemovals(MapHandle<K, V> map, GridClient client, ClusterCalls calls) {
        this.map = map;
        this.client = client;
        this.calls = calls;
    }

    boolean keysIf(Predicate<? super K> filter) {
        return run(map.pages(), (bulk, entry) -> {
            if (filter.test(map.payloads().decodeKey(entry.key))) {
                addKey(bulk, entry.key, sizeOf(entry));
                bulk.send(); // a filter that reads the map must see the earlier removals
            }
        });
    }

    boolean unchangedIf(Predicate<StoredEntry> filter) {
        return run(map.pages(), (bulk, entry) -> {
            if (filter.test(entry)) {
                addEntry(bulk, entry, value -> Arrays.equals(value, entry.value));
                bulk.send();
            }
        });
    }

    boolean keys(Collection<?> keys) {
        Function<Object, byte[]> encoder = map.payloads().keyEncoder();
        return run(keys.iterator(), (bulk, key) -> {
            byte[] encoded = encoder.apply(key);
            long bytes = map.knownBytes(encoded);
            addKey(bulk, encoded, bytes > 0 ? bytes : encoded.length + BulkRemoval.UNKNOWN_BYTES);
        });
    }

    /** Sends as late as possible, because each read would wait for the commit of the removal before it. */
    boolean entries(Collection<?> entries) {
        Function<Object, byte[]> encoder = map.payloads().keyEncoder();
        return run(entries.iterator(), (bulk, object) -> {
            if (object instanceof Map.Entry<?, ?> entry && entry.getKey() != null && entry.getValue() != null) {
                MapEntryCodec<K, V>.ValueMatcher matcher = map.payloads().matcher(entry.getValue());
                byte[] key = encoder.apply(entry.getKey());
                Answer.Value current = calls.read(Answer.Value.class, new Query.Get(map.name(), key));
                byte[] value = current.value();
                if (value != null && matcher.matches(value)) {
                    addEntry(bulk, new StoredEntry(key, value, current.version()), matcher::matches);
                }
            }
        });
    }

    private <T> boolean run(Iterator<T> candidates, BiConsumer<BulkRemoval, T> choose) {
        try (BulkRemoval bulk = new BulkRemoval(client, calls.timeoutNanos())) {
            while (candidates.hasNext()) {
                choose.accept(bulk, candidates.next());
            }
            return bulk.complete();
        }
    }

    private void addKey(BulkRemoval bulk, byte[] key, long bytes) {
        bulk.add(new MapAction.Remove(map.name(), key, null), bytes, () -> false);
    }

    /** An entry with another or an unknown version is still removed if its value matches. */
    private void addEntry(BulkRemoval bulk, StoredEntry entry, Predicate<byte @Nullable []> matches) {
        bulk.add(
                new MapAction.Remove(map.name(), entry.key, entry.version),
                sizeOf(entry),
                () -> map.replaceWhile(entry.key, null, matches, null));
    }

    private static long sizeOf(StoredEntry entry) {
        return (long) entry.key.length + entry.value.length;
    }
}
