package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.Expiry;
import io.ngrid.api.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Operations on single keys. */
class MapEntryTest extends Contract {
    @Case(map = "put(Object,Object) get(Object) getOrDefault(Object,Object) containsKey(Object) remove(Object)")
    void writesReturnThePreviousValueAndReadsTheLatest() {
        assertThat(map.put("k", "a")).isNull();
        peer.map(name, Codecs.string(), Codecs.string()).put("k", "b");
        assertThat(List.of(map.get("k"), map.getOrDefault("k", "default"), map.put("k", "c")))
                .containsOnly("b");
        assertThat(map.containsKey("k")).isTrue();

        assertThat(map.remove("k")).isEqualTo("c");
        assertThat(map.remove("k")).isNull();
        assertThat(map.get("k")).isNull();
        assertThat(map.getOrDefault("k", "default")).isEqualTo("default");
        assertThat(map.containsKey("k")).isFalse();
    }

    @Case(map = "putAsync(Object,Object) putIfAbsentAsync(Object,Object) getAsync(Object) removeAsync(Object)")
    void asynchronousWritesKeepTheirOrder() {
        var results = Stream.of(
                map.putAsync("k", "a"),
                map.putIfAbsentAsync("k", "x"),
                map.putAsync("k", "b"),
                map.removeAsync("k"),
                map.putIfAbsentAsync("k", "c"),
                map.getAsync("k"),
                map.getAsync("absent"));

        assertThat(results.map(CompletableFuture::join)).containsExactly(null, "a", "a", "b", null, "c", null);
    }

    @Case(
            map = "putIfAbsent(Object,Object) replace(Object,Object) replace(Object,Object,Object)"
                    + " remove(Object,Object)")
    void conditionalWritesCompareTheValue() {
        assertThat(map.replace("k", "x")).isNull();
        assertThat(map.putIfAbsent("k", "a")).isNull();
        assertThat(map.putIfAbsent("k", "x")).isEqualTo("a");
        assertThat(map.replace("k", "b")).isEqualTo("a");
        assertThat(map.replace("k", "a", "x")).isFalse();
        assertThat(map.replace("k", "b", "c")).isTrue();
        assertThat(map.remove("k", "b")).isFalse();
        assertThat(map.remove("k", "c")).isTrue();
        assertThat(map).isEmpty();
    }

    @Case(map = "getVersioned(Object) replaceIfVersion(Object,long,Object)")
    void everyWriteChangesTheVersion() {
        assertThat(map.getVersioned("k")).isEqualTo(new Versioned<>(null, 0));
        assertThat(map.replaceIfVersion("k", 0, "a")).isTrue();
        long first = map.getVersioned("k").version();

        assertThat(map.replaceIfVersion("k", first, "a")).isTrue();
        assertThat(map.replaceIfVersion("k", first, "x")).isFalse();
        assertThat(map.replaceIfVersion("k", 0, "x")).isFalse();
        assertThat(map.getVersioned("k").value()).isEqualTo("a");
    }

    @Case(
            map = "computeIfAbsent(Object,Function) computeIfPresent(Object,BiFunction)"
                    + " merge(Object,Object,BiFunction)")
    void functionsAddUpdateAndRemove() {
        assertThat(map.computeIfPresent("k", String::concat)).isNull();
        assertThat(map.computeIfAbsent("k", key -> "a")).isEqualTo("a");
        assertThat(map.computeIfAbsent("k", key -> "x")).isEqualTo("a");
        assertThat(map.computeIfPresent("k", String::concat)).isEqualTo("ka");
        assertThat(map.merge("k", "b", String::concat)).isEqualTo("kab");
        assertThat(map.merge("k", "x", (old, given) -> null)).isNull();
        assertThat(map).isEmpty();
    }

    @Case(map = "compute(Object,BiFunction)")
    void functionRunsAgainOnTheCallingThreadAfterAConflict() {
        List<Thread> threads = new ArrayList<>();

        String result = map.compute("k", (key, old) -> {
            threads.add(Thread.currentThread());
            peer.map(name, Codecs.string(), Codecs.string()).putIfAbsent("k", "a");
            return old + "b";
        });

        assertThat(result).isEqualTo("ab").isEqualTo(map.get("k"));
        assertThat(threads).hasSize(2).containsOnly(Thread.currentThread());
    }

    @Case(
            map = "put(Object,Object,Duration) putIfAbsent(Object,Object,Expiry) putting(Object,Object,Expiry)"
                    + " replaceIfVersion(Object,long,Object,Expiry) merge(Object,Object,BiFunction,Expiry)")
    void writesSetKeepOrReplaceTheTimeToLive() {
        Expiry brief = Expiry.after(BRIEF);
        map.put("permanent", "x", BRIEF);
        map.put("permanent", "a");
        assertThat(map.putIfAbsent("permanent", "x", brief)).isEqualTo("a");
        assertThat(map.replaceIfVersion("permanent", 0, "x", brief)).isFalse();
        assertThat(map.merge("permanent", "b", String::concat, Expiry.keepOrAfter(BRIEF)))
                .isEqualTo("ab");

        assertThat(map.put("put", "a", BRIEF)).isNull();
        assertThat(map.putIfAbsent("absent", "a", brief)).isNull();
        assertThat(map.merge("merged", "a", String::concat, brief)).isEqualTo("a");
        assertThat(map.replaceIfVersion("versioned", 0, "a", brief)).isTrue();
        assertThat(node.atomically(map.putting("atomic", "a", brief)).isDone()).isTrue();

        afterExpiry(() -> assertThat(map.keySet()).containsExactly("permanent"));
        assertAllThrow(
                IllegalArgumentException.class,
                () -> map.put("k", "a", Duration.ZERO),
                () -> map.put("k", "a", Delivery.MAX_DELAY.plusNanos(1)));
    }

    @Case(map = "put(Object,Object) get(Object) putAsync(Object,Object)")
    void nullKeysAndValuesAreRejected() {
        assertAllThrow(
                NullPointerException.class,
                () -> map.put(null, "a"),
                () -> map.put("k", null),
                () -> map.get(null),
                () -> map.getLocal(null),
                () -> map.putAsync("k", null),
                () -> map.getAsync(null),
                () -> map.putting("k", null),
                () -> map.replaceIfVersion("k", 0, null));
        assertThat(map).isEmpty();
    }

    @Case(map = "remove(Object,Object) containsValue(Object)")
    void nullArgumentsBehaveAsInConcurrentHashMap() {
        List<Function<Map<String, String>, Object>> calls = List.of(
                map -> map.remove("a", null),
                map -> map.remove("missing", null),
                map -> map.remove(null, null),
                map -> map.remove(null, "1"),
                map -> map.replace("a", null, "2"),
                map -> map.replace("a", "1", null),
                map -> map.containsKey(null),
                map -> map.containsValue(null),
                map -> map.getOrDefault("missing", null),
                map -> map.keySet().remove(null),
                map -> map.values().remove(null),
                map -> map.values().removeAll(Collections.singleton(null)),
                map -> map.entrySet().contains(null),
                map -> map.entrySet().remove(null));
        Map<String, String> reference = new ConcurrentHashMap<>(Map.of("a", "1"));
        map.putAll(reference);
        assertThat(calls.stream().map(call -> outcome(call, map)).toList())
                .isEqualTo(calls.stream().map(call -> outcome(call, reference)).toList());
    }

    private static String outcome(Function<Map<String, String>, Object> call, Map<String, String> map) {
        try {
            return String.valueOf(call.apply(map));
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }
}
