package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.assertSameBlobs;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.threadedEach;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Limits.MAP_ENTRY_OVERHEAD;
import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_ENTRY_TTL;
import static io.ngrid.itests.sizes.Limits.MAX_MAPS_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Maps with large keys and large values. */
final class MapScenarios {
    private static final Expiry EXPIRY = Expiry.after(MAX_ENTRY_TTL);

    private MapScenarios() {}

    static void singleEntries(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Blob key = step.inputs.blob(step.inputs.between(0, MAX_BYTES));
        assertEntryRefused(map, key, step.inputs.blob(MAX_BYTES - key.size() + 1));
        Blob largeKey = step.inputs.blob(MAX_BYTES + 1);
        assertEntryRefused(map, largeKey, Blob.EMPTY);
        assertRefused(() -> map.get(largeKey));
        assertRefused(() -> map.remove(largeKey));
        assertRefused(() -> map.put(key, Blob.EMPTY, MAX_ENTRY_TTL.plusMillis(1)));
        map.putAll(Map.of());
        assertThat(map.isEmpty()).isTrue();

        writeAndRead(step, map, key, step.inputs.blob(MAX_BYTES - key.size()));
        writeAndRead(step, map, Blob.EMPTY, Blob.EMPTY);
    }

    private static void assertEntryRefused(DistributedMap<Blob, Blob> map, Blob key, Blob value) {
        assertRefused(() -> map.put(key, value));
        assertRefused(() -> map.put(key, value, MAX_ENTRY_TTL));
        assertRefused(() -> map.putAsync(key, value).join());
        assertRefused(() -> map.putIfAbsent(key, value));
        assertRefused(() -> map.putIfAbsent(key, value, EXPIRY));
        assertRefused(() -> map.putIfAbsentAsync(key, value).join());
        assertRefused(() -> map.putAll(Map.of(key, value)));
        assertRefused(() -> map.replace(key, value));
        assertRefused(() -> map.replaceIfVersion(key, 0, value));
        assertRefused(() -> map.compute(key, (k, old) -> value));
        assertRefused(() -> map.merge(key, value, (old, given) -> given));
    }

    private static void writeAndRead(Step step, DistributedMap<Blob, Blob> map, Blob key, Blob value) {
        Blob other = value.changed();
        assertThat(map.putIfAbsent(key, value, EXPIRY)).isNull();
        assertThat(map.put(key, other, MAX_ENTRY_TTL)).isEqualTo(value);
        step.disrupt();
        assertThat(map.replace(key, value)).isEqualTo(other);
        assertThat(map.replace(key, value, other)).isTrue();
        Versioned<Blob> read = map.getVersioned(key);
        assertThat(read.value()).isEqualTo(other);
        assertThat(map.replaceIfVersion(key, read.version(), value, Expiry.KEEP))
                .isTrue();
        assertThat(map.replaceIfVersion(key, read.version(), other)).isFalse();
        assertThat(map.containsKey(key)).isTrue();
        assertThat(map.containsValue(value)).isTrue();
        assertThat(map.getOrDefault(key, other)).isEqualTo(value);
        await().until(() -> value.equals(map.getLocal(key)));
        assertThat(map.remove(key, value)).isTrue();
        assertThat(map.get(key)).isNull();
    }

    static void functions(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        int size = step.inputs.between(0, MAX_BYTES);
        Blob key = step.inputs.blob(step.inputs.between(0, size));
        List<Blob> values = Stream.iterate(step.inputs.blob(size - key.size()), Blob::changed)
                .limit(6)
                .toList();
        assertThat(map.computeIfAbsent(key, k -> values.get(0))).isEqualTo(values.get(0));
        assertThat(map.computeIfPresent(key, (k, old) -> old.changed())).isEqualTo(values.get(1));
        assertThat(map.compute(key, (k, old) -> old.changed())).isEqualTo(values.get(2));
        assertThat(map.merge(key, Blob.EMPTY, (old, given) -> old.changed())).isEqualTo(values.get(3));
        assertThat(map.merge(key, Blob.EMPTY, (old, given) -> old.changed(), EXPIRY))
                .isEqualTo(values.get(4));
        map.replaceAll((k, old) -> old.changed());
        step.disrupt();
        assertThat(map.entrySet().iterator().next().setValue(Blob.EMPTY)).isEqualTo(values.get(5));
        assertThat(map.compute(key, (k, old) -> null)).isNull();
        assertThat(map.isEmpty()).isTrue();
    }

    /** Reads, and then removes or overwrites, many large values with small requests. */
    static void bursts(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        // Few enough calls to be in flight together, so that their results are batched.
        List<Blob> large = step.inputs.split(Inputs.BURST_BYTES, step.inputs.between(8, 1_000));
        Function<Blob, Blob> keyOf = value -> new Blob(value.id(), Blob.ID_BYTES);
        assertThat(pipelined(large, value -> map.putAsync(keyOf.apply(value), value)))
                .containsOnlyNulls();
        assertThat(pipelined(mapped(large, keyOf), key -> map.putIfAbsentAsync(key, Blob.EMPTY)))
                .isEqualTo(large);
        assertThat(pipelined(mapped(large, keyOf), map::removeAsync)).isEqualTo(large);

        Map<Blob, Blob> entries = step.inputs.entries(0);
        Set<Blob> keys = entries.keySet();
        List<Blob> values = List.copyOf(entries.values());
        assertThat(threaded(keys, key -> map.put(key, entries.get(key)))).containsOnlyNulls();
        step.disrupt();
        assertThat(pipelined(keys, map::getAsync)).isEqualTo(values);
        List<Supplier<List<Blob>>> replacements = List.of(
                () -> pipelined(keys, key -> map.putAsync(key, Blob.EMPTY)),
                () -> threaded(keys, key -> map.replace(key, Blob.EMPTY)),
                () -> threaded(keys, key -> map.put(key, Blob.EMPTY, MAX_ENTRY_TTL)),
                () -> pipelined(keys, map::removeAsync),
                () -> threaded(keys, map::remove));
        assertThat(step.inputs.oneOf(replacements).get()).isEqualTo(values);
    }

    /** The cluster must also remember the result of each {@code putIfAbsent} for a retry. */
    static void repeatedAnswers(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Blob key = Blob.EMPTY;
        Blob value = RepeatedAnswers.answer(step.inputs);
        map.put(key, value);
        RepeatedAnswers.assertAsynchronous(value, () -> map.getAsync(key));
        RepeatedAnswers.assertBlocking(value, () -> map.getVersioned(key).value());
        RepeatedAnswers.assertBlocking(value, () -> map.values().iterator().next());
        RepeatedAnswers.assertBlocking(value, () -> map.putIfAbsent(key, Blob.EMPTY));
        RepeatedAnswers.assertAsynchronous(value, () -> map.putIfAbsentAsync(key, Blob.EMPTY));
    }

    /** The answers total more than the heap, so the nodes must not hold them all. A disruption happens while they are in flight. */
    static void answersBeyondHeap(Step step, boolean reads) {
        DistributedMap<Blob, Blob> map = step.map();
        List<Blob> keys = step.inputs.blobs(2, Blob.ID_BYTES);
        List<Blob> values = step.inputs.blobs(2, MAX_BYTES - Blob.ID_BYTES);
        map.putAll(Map.of(keys.get(0), values.get(0), keys.get(1), values.get(1)));
        Function<Blob, CompletableFuture<Blob>> call =
                reads ? map::getAsync : key -> map.putIfAbsentAsync(key, Blob.EMPTY);
        List<CompletableFuture<Blob>> started = mapped(times(400), i -> call.apply(keys.get(i % 2)));
        step.disrupt();
        for (int i = 0; i < started.size(); i++) {
            RepeatedAnswers.assertAnsweredOrOverloaded(started.get(i), values.get(i % 2));
        }
    }

    static void views(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Map<Blob, Blob> entries = step.inputs.entries();
        map.putAll(entries);
        step.disrupt();
        assertThat(map.sizeAsLong()).isEqualTo(entries.size());
        List<Runnable> readers = List.of(
                () -> assertThat(new HashMap<>(map)).isEqualTo(entries),
                () -> assertSameBlobs(map.keySet(), entries.keySet()),
                () -> assertSameBlobs(map.values(), entries.values()),
                () -> assertThat(map.hashCode()).isEqualTo(entries.hashCode()),
                () -> assertSameBlobs(
                        step.view()
                                .mapKeys(map.name(), new byte[0])
                                .map(Blob::of)
                                .toList(),
                        entries.keySet()));
        threadedEach(readers, Runnable::run);

        Iterator<Blob> keys = map.keySet().iterator();
        assertThat(entries.remove(keys.next())).isNotNull();
        keys.remove();
        Blob key = step.inputs.oneOf(List.copyOf(entries.keySet()));
        assertThat(map.entrySet().contains(Map.entry(key, entries.get(key)))).isTrue();
        assertThat(map.entrySet().removeIf(entry -> entry.getKey().equals(key))).isTrue();
        assertThat(map.sizeAsLong()).isEqualTo(entries.size() - 1);
        map.clear();
        assertThat(map.isEmpty()).isTrue();
    }

    /** One listener follows the changes, one is blocked during all of them, one resumes after them, and one starts from scratch. */
    static void listeners(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Map<Blob, Blob> entries = step.inputs.entries();
        CountDownLatch open = new CountDownLatch(0);
        CountDownLatch changed = new CountDownLatch(1);
        Mirror resuming = new Mirror(open);
        Mirror following = new Mirror(open);
        Mirror blocked = new Mirror(changed);
        Mirror fresh = new Mirror(open);
        MapSubscription interrupted = map.addListener(resuming);
        List<MapSubscription> subscriptions =
                new ArrayList<>(List.of(map.addListener(following), map.addListener(blocked)));
        map.putAll(entries);
        resuming.awaitEntries(entries);
        interrupted.close();

        List<Blob> removed = List.copyOf(entries.keySet()).subList(0, step.inputs.between(1, entries.size()));
        if (step.inputs.oneIn(2)) {
            assertThat(pipelined(removed, map::removeAsync)).isEqualTo(mapped(removed, entries::remove));
        } else {
            assertThat(threaded(removed, key -> map.put(key, Blob.EMPTY, Duration.ofMillis(1))))
                    .isEqualTo(mapped(removed, entries::remove));
        }
        step.disrupt();
        changed.countDown();
        subscriptions.add(map.addListener(resuming, interrupted.position()));
        subscriptions.add(map.addListener(fresh, 0));
        List<Mirror> mirrors = List.of(following, blocked, resuming, fresh);
        mirrors.forEach(mirror -> mirror.awaitEntries(entries));
        map.clear();
        mirrors.forEach(mirror -> mirror.awaitEntries(Map.of()));
        subscriptions.forEach(MapSubscription::close);
    }

    /** Fills {@code maps.memory.max}, except for some room for the test's own small map, and then exceeds it. */
    static void allMemory(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Map<Blob, Blob> entries = new HashMap<>();
        int count = step.inputs.between(MAX_MAPS_BYTES / MAX_BYTES, MAX_BATCH);
        for (Blob value :
                step.inputs.split(MAX_MAPS_BYTES - 1024 - count * (MAP_ENTRY_OVERHEAD + Blob.ID_BYTES), count)) {
            entries.put(step.inputs.blob(Blob.ID_BYTES), value);
        }
        map.putAll(entries);
        step.disrupt();
        // Writes of up to 64 MiB may still succeed.
        assertRefused(StorageFullException.class, () -> {
            for (Blob key : step.inputs.blobs(9, MAX_BYTES)) {
                map.put(key, Blob.EMPTY);
                entries.put(key, Blob.EMPTY);
            }
        });
        assertThat(threaded(entries.keySet(), map::remove)).isEqualTo(List.copyOf(entries.values()));
        assertThat(map.isEmpty()).isTrue();
    }

    /** Copies a map from its changes, once a latch is open. */
    private static final class Mirror implements MapListener<Blob, Blob> {
        private final Map<Blob, Blob> entries = new ConcurrentHashMap<>();
        private final CountDownLatch start;

        Mirror(CountDownLatch start) {
            this.start = start;
        }

        @Override
        public void onPut(Blob key, Blob value, long index) throws InterruptedException {
            start.await();
            entries.put(key, value);
        }

        @Override
        public void onRemove(Blob key, long index) {
            entries.remove(key);
        }

        @Override
        public void onClear(long index) {
            entries.clear();
        }

        void awaitEntries(Map<Blob, Blob> expected) {
            await("a listener's copy equals the map").until(() -> entries.equals(expected));
        }
    }
}
