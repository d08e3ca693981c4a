package io.ngrid.amqp.grid;

import io.ngrid.spi.gateway.GatewayNode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link Grid} that dispatching and settling use, so that their tests need no threads. All methods are thread-safe, and
 * none blocks. Futures complete on any thread.
 */
public interface NodeAccess {
    /** Returns the current node, if any. */
    @Nullable
    GatewayNode node();

    /** Like {@link Grid#call(Function)}, for a function that starts {@code count} operations. */
    <T extends @Nullable Object> CompletableFuture<T> call(
            int count, Function<GatewayNode, CompletableFuture<T>> operation);

    /** Runs a function that starts renewals, on a thread that no other call can block. It fails instead of waiting for a node that can serve. */
    <T> CompletableFuture<T> renew(Function<GatewayNode, CompletableFuture<T>> renewals);

    /** Like {@link Grid#catchUp}, but may wait briefly, so that several callers share one leader read. */
    CompletableFuture<GatewayNode> sharedCatchUp();
}
