package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.SubscriptionFullException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;

/** Executes an atomic step, and says what its outcome means for a client. */
public final class Step {
    /** The limit of {@link NGridNode#atomically}. */
    public static final int MAX_BYTES = 8 << 20;

    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 500;
    private static final int MAX_DOUBLINGS = 16;

    /** The outcome of a step. */
    public sealed interface Outcome {}

    /** All parts are committed. */
    public record Committed() implements Outcome {}

    /** Nothing was executed, but the same parts can succeed later. */
    public record Blocked(String reason) implements Outcome {}

    /** Nothing was executed, and repeating the same parts is useless. */
    public record Refused(Refusal reason) implements Outcome {}

    /** The parts may or may not have been committed, so the connection must end. */
    public record Unknown(Refusal reason) implements Outcome {}

    private Step() {}

    /**
     * Starts a step.
     *
     * @param parts creates the parts on another thread, and again after a change of the node
     * @return a future that completes on any thread, and never fails
     */
    public static CompletableFuture<Outcome> run(Grid grid, Function<NGridNode, List<AtomicPart>> parts) {
        return grid.call(node -> run(node, parts.apply(node))).exceptionally(failure -> failed(Grid.cause(failure)));
    }

    /** Returns the pause before a blocked step is repeated. Each attempt is written to the log, so large steps pause longer. */
    public static Duration pause(int blockedAttempts, long bytes) {
        long doubled = FIRST_PAUSE_MILLIS << Math.min(blockedAttempts, MAX_DOUBLINGS);
        return Duration.ofMillis(Math.min(doubled, MAX_PAUSE_MILLIS + (bytes >> 11)));
    }

    private static CompletableFuture<Outcome> run(NGridNode node, List<AtomicPart> parts) {
        if (parts.isEmpty()) {
            return CompletableFuture.completedFuture(new Committed());
        }
        return node.atomicallyAsync(parts)
                .thenApply(result -> outcome(node, parts, result))
                .exceptionally(failure -> explained(node, parts, Grid.cause(failure)));
    }

    private static Outcome outcome(NGridNode node, List<AtomicPart> parts, AtomicResult result) {
        if (result.isDone()) {
            return new Committed();
        }
        if (result.status() != AtomicResult.Status.FULL
                || !(parts.get(result.part()) instanceof AtomicPart.OfferWithOptions offer)) {
            return new Refused(new Refusal(AmqpError.INTERNAL_ERROR, "The cluster answered " + result + "."));
        }
        return Capacity.exceeded(node, parts, queue -> queue.name().equals(offer.queue()))
                .<Outcome>map(Refused::new)
                .orElseGet(() -> new Blocked("queue " + offer.queue() + " is full"));
    }

    /** Handles the failures whose meaning depends on the node, and passes on the others. */
    private static Outcome explained(NGridNode node, List<AtomicPart> parts, Throwable failure) {
        if (failure instanceof SubscriptionFullException) {
            String text = String.valueOf(failure.getMessage());
            return Capacity.exceeded(node, parts, queue -> text.contains("subscription " + queue.name() + " "))
                    .<Outcome>map(Refused::new)
                    .orElseGet(() -> new Blocked(text));
        }
        if (failure instanceof NotExecutedException && !node.canServe()) {
            return new Blocked(String.valueOf(failure.getMessage()));
        }
        throw new CompletionException(failure);
    }

    private static Outcome failed(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        if (failure instanceof StorageFullException || failure instanceof OverloadedException) {
            return new Blocked(text);
        } else if (failure instanceof Refusal refusal) {
            return new Refused(refusal);
        } else if (failure instanceof StaleDeliveryException) {
            return new Refused(new Refusal(
                    AmqpError.PRECONDITION_FAILED,
                    "A received message has returned to its queue or was deleted meanwhile.",
                    failure));
        } else if (failure instanceof IllegalArgumentException
                || failure instanceof ConfigurationException
                || (failure instanceof NotExecutedException && !(failure instanceof NodeClosedException))) {
            return new Refused(new Refusal(AmqpError.NOT_ALLOWED, text, failure));
        }
        // This includes a server that has stopped, whose clients must send again elsewhere.
        return new Unknown(new Refusal(
                ConnectionError.CONNECTION_FORCED,
                "The outcome of a send or commit is unknown. Connect again, and repeat what was not confirmed: " + text,
                failure));
    }
}
