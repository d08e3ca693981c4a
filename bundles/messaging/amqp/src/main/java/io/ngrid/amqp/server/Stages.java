package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Loop;
import io.ngrid.amqp.link.Refusal;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Waits for the cleanups of handlers, which may throw or fail. */
final class Stages {
    private Stages() {}

    /** Turns an exception of the call into a failed result. */
    static CompletableFuture<?> call(Supplier<? extends CompletionStage<?>> call) {
        try {
            return call.get().toCompletableFuture();
        } catch (Throwable e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Completes when all have completed, and fails if one has failed. */
    static CompletableFuture<Void> all(Collection<? extends CompletableFuture<?>> stages) {
        return CompletableFuture.allOf(stages.toArray(new CompletableFuture<?>[0]));
    }

    /** Runs a task once on the loop, when a stage has completed or the time is up. It gets the failure, if any. */
    static void then(CompletableFuture<?> stage, Loop loop, Duration limit, Consumer<@Nullable Throwable> task) {
        CompletableFuture<?> bounded = stage.copy();
        Future<?> timer = loop.schedule(
                limit,
                () -> bounded.completeExceptionally(new Refusal(
                        AmqpError.INTERNAL_ERROR,
                        "The cluster has not responded within " + limit.toSeconds() + " s, so the last"
                                + " acknowledgements and unconfirmed messages may not have taken effect")));
        var _ = bounded.whenComplete((result, failure) -> loop.execute(() -> {
            timer.cancel(false);
            task.accept(failure);
        }));
    }
}
