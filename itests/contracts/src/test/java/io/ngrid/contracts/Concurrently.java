package io.ngrid.contracts;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs blocking calls on separate threads, so that their waits overlap and their writes share log entries. */
final class Concurrently {
    private Concurrently() {}

    static <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Returns the result for each input. */
    static <K, V> Map<K, V> map(Collection<K> inputs, Function<K, V> call) {
        Map<K, CompletableFuture<V>> started = new LinkedHashMap<>();
        inputs.forEach(input -> started.put(input, start(() -> call.apply(input))));
        Map<K, V> results = new LinkedHashMap<>();
        started.forEach((input, result) -> results.put(input, result.join()));
        return results;
    }

    static <T> void forEach(Collection<T> inputs, Consumer<T> call) {
        map(inputs, input -> {
            call.accept(input);
            return true;
        });
    }
}
