package io.ngrid.itests.sizes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Makes calls in bursts, and checks their outcomes. */
final class Calls {
    private static final int THREADS = 64;

    private Calls() {}

    /** Starts all calls before it waits for one. The results have the order of the arguments. */
    static <T, R> List<R> pipelined(Collection<T> arguments, Function<T, CompletableFuture<R>> call) {
        List<CompletableFuture<R>> started = arguments.stream().map(call).toList();
        return mapped(started, CompletableFuture::join);
    }

    /** Makes blocking calls from many threads. The results have the order of the arguments. */
    static <T, R> List<R> threaded(Collection<T> arguments, Function<T, R> call) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            return pipelined(arguments, argument -> CompletableFuture.supplyAsync(() -> call.apply(argument), threads));
        } finally {
            threads.shutdownNow();
        }
    }

    static <T> void threadedEach(Collection<T> arguments, Consumer<T> call) {
        threaded(arguments, argument -> {
            call.accept(argument);
            return argument;
        });
    }

    static <T, R> List<R> mapped(Collection<T> items, Function<T, R> function) {
        return items.stream().map(function).toList();
    }

    static List<Integer> times(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    static void assertRefused(ThrowingCallable call) {
        assertRefused(IllegalArgumentException.class, call);
    }

    /** An asynchronous call may throw the exception, or complete its future with it. */
    static void assertRefused(Class<? extends Exception> type, ThrowingCallable call) {
        assertThat(unwrapped(catchThrowable(call)))
                .as("the exception of a call beyond a limit")
                .isInstanceOf(type);
    }

    private static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException ? thrown.getCause() : thrown;
    }

    /** Compares in any order. AssertJ's method for this takes quadratic time. */
    static void assertSameBlobs(Collection<Blob> actual, Collection<Blob> expected) {
        Comparator<Blob> order = Comparator.comparingInt(Blob::id).thenComparingInt(Blob::size);
        assertThat(actual.stream().sorted(order).toList())
                .isEqualTo(expected.stream().sorted(order).toList());
    }
}
