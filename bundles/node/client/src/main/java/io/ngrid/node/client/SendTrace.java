package io.ngrid.node.client;

import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The spans of one call that offers or publishes: one for each of its queues and topics. */
public final class SendTrace {
    /** A blocking write. */
    @FunctionalInterface
    public interface Write<X extends Exception> {
        WriteResult apply(Action action) throws X;
    }

    @FunctionalInterface
    private interface Call<T, X extends Exception> {
        T get() throws X;
    }

    private final GridClient client;
    private final List<TraceHook.Span> spans = new ArrayList<>(1);
    private final Map<String, Map<String, String>> headers = new HashMap<>();
    private final AtomicBoolean ended = new AtomicBoolean();

    private SendTrace(TraceHook hook, Action action, GridClient client) {
        this.client = client;
        TraceHeaders.byDestination(action).forEach((destination, elements) -> {
            TraceHook.Span span = hook.send(destination, elements);
            spans.add(span);
            headers.put(destination, span.headers());
        });
    }

    /** Starts the spans in the context of the current thread. Returns null if no hook is installed. */
    public static @Nullable SendTrace start(Action action, GridClient client) {
        TraceHook hook = Tracing.hook();
        return hook == null ? null : new SendTrace(hook, action, client);
    }

    /** Returns the action with the headers of the spans, as far as they fit. It does not call the hook, so any thread can use it. */
    public Action addTo(Action action) {
        return headers.isEmpty() ? action : TraceHeaders.add(action, headers, client.catalog());
    }

    /** Writes the action with the headers, and ends the spans. */
    public <X extends Exception> WriteResult run(Action action, Write<X> write) throws X {
        return ending(() -> write.apply(addTo(action)));
    }

    /** Starts a write with the headers. The result blocks for its response, and ends the spans. */
    Supplier<WriteResult> start(Action action, Function<Action, Supplier<WriteResult>> write) {
        Supplier<WriteResult> response = endingOnFailure(() -> write.apply(addTo(action)));
        return () -> ending(response::get);
    }

    private <X extends Exception> WriteResult ending(Call<WriteResult, X> write) throws X {
        WriteResult response = endingOnFailure(write);
        end(null, errorOf(response.result()));
        return response;
    }

    private <T, X extends Exception> T endingOnFailure(Call<T, X> call) throws X {
        try {
            return call.get();
        } catch (Throwable e) {
            end(e, null);
            throw e;
        }
    }

    /** Starts a write that uses {@link #addTo} and {@link #endingBefore}, and ends the spans if it fails. */
    public <T> CompletableFuture<T> runAsync(Supplier<CompletableFuture<T>> write) {
        CompletableFuture<T> future = endingOnFailure(write::get);
        var _ = future.whenComplete((value, failure) -> end(failure, null));
        return future;
    }

    /** Ends the spans before the future completes, so that they do not include the caller's callbacks. */
    public <T> Function<WriteResult, T> endingBefore(Function<WriteResult, T> mapping) {
        return response -> {
            end(null, errorOf(response.result()));
            return mapping.apply(response);
        };
    }

    private void end(@Nullable Throwable failure, @Nullable String error) {
        if (ended.compareAndSet(false, true)) {
            for (TraceHook.Span span : spans) {
                if (failure != null) {
                    span.fail(failure);
                }
                span.end(error);
            }
            spans.clear(); // a caller can keep the future, and with it the classes of an uninstalled hook
        }
    }

    /** A duplicate is no error, because the element that the caller wanted to send exists. */
    private static @Nullable String errorOf(Result result) {
        return switch (result) {
            case Result.Failed failed -> code(failed.reason());
            case Result.Step(Result.Verdict verdict, int _) ->
                verdict == Result.Verdict.DONE || verdict == Result.Verdict.DUPLICATE
                        ? null
                        : code(verdict == Result.Verdict.KEY_FULL ? Result.Verdict.FULL : verdict);
            case Result.OfferedEach each -> each.offers().isEmpty() ? code(Result.Verdict.FULL) : null;
            case Result.Offered(Result.Verdict verdict, long _)
            when verdict == Result.Verdict.KEY_FULL -> code(Result.Verdict.FULL);
            case Result.Flag _, Result.Offered _, Result.Polled _, Result.Received _ ->
                result.isNoOp() ? code(Result.Verdict.FULL) : null;
            case Result.Done _,
                    Result.MapCreated _,
                    Result.Declared _,
                    Result.Count _,
                    Result.Touched _,
                    Result.Locked _,
                    Result.Redriven _,
                    Result.Previous _ -> null;
        };
    }

    private static String code(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
