package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.StepResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/** Executes an atomic step, and says what its outcome means for a client. */
public final class Step {
    /** The limit of {@link NGridNode#atomically}. */
    public static final int MAX_BYTES = 8 << 20;

    /** The result of one attempt, which callers see only if it is final. */
    sealed interface Attempt {}

    /** The outcome of a step. */
    public sealed interface Outcome extends Attempt {}

    /** All parts are committed. */
    public record Committed() implements Outcome {}

    /** Nothing was executed, because a step with one of these marks was committed or fenced before. */
    public record Repeated() implements Outcome {}

    /**
     * Nothing was executed, but the same parts can succeed later.
     *
     * @param full null unless a queue's capacity is the reason
     */
    public record Blocked(String reason, StepResult.@Nullable Full full) implements Outcome {
        /** Returns the queue or topic whose senders must wait, or an empty string if that is unknown. */
        public String destination() {
            return full == null ? "" : full.destination();
        }
    }

    /** Nothing was executed, and repeating the same parts is useless. */
    public record Refused(Refusal reason) implements Outcome {}

    /** The parts may or may not have been committed, so the connection must end. */
    public record Unknown(Refusal reason) implements Outcome {}

    /**
     * What a step executes and records.
     *
     * @param omitsRefused whether a message was left out because its destination cannot hold it
     */
    public record Content(List<AtomicPart> parts, List<Mark> marks, boolean omitsRefused) {}

    /** Creates the content of a step for each attempt, on any thread. */
    public interface Source {
        /** Creates the content, and adds the codec that it has assumed for each destination to a map. */
        Content content(GatewayNode node, Map<String, String> codecs);
    }

    /** Nothing was executed, and this node's replica may lack a change of a codec [Q47]. */
    private record Outdated() implements Attempt {}

    private Step() {}

    /** Returns whether a connection's loop may create a step of this size. */
    public static boolean isSmall(int parts, long bytes) {
        return parts <= Grid.MAX_QUICK && bytes <= LoopThread.MAX_BYTES;
    }

    /**
     * Starts a step.
     *
     * @param turn what a {@link RoomWait} has ended with
     * @param isQuick whether the calling loop may create the content
     * @return a future that completes on any thread, and never fails
     */
    public static CompletableFuture<Outcome> run(
            Grid grid, GatewayNode.@Nullable Turn turn, Predicate<GatewayNode> isQuick, Source source) {
        return grid.send(isQuick, node -> run(node, turn, source, false))
                .thenCompose(attempt -> repeatIfOutdated(grid, turn, source, attempt))
                .exceptionally(failure -> failed(Grid.cause(failure)));
    }

    private static CompletableFuture<Outcome> repeatIfOutdated(
            Grid grid, GatewayNode.@Nullable Turn turn, Source source, Attempt attempt) {
        return switch (attempt) {
            case Outcome outcome -> CompletableFuture.completedFuture(outcome);
            case Outdated _ ->
                grid.catchUp()
                        .thenCompose(_ -> grid.send(_ -> false, node -> run(node, turn, source, true)))
                        .thenCompose(next -> repeatIfOutdated(grid, turn, source, next));
        };
    }

    /** @param isCurrent whether the replica has just caught up, so that a message may be refused for its destination's codec */
    private static CompletableFuture<Attempt> run(
            GatewayNode node, GatewayNode.@Nullable Turn turn, Source source, boolean isCurrent) {
        Map<String, String> codecs = new LinkedHashMap<>();
        Content content;
        try {
            content = source.content(node, codecs);
        } catch (Refusal refusal) {
            return CompletableFuture.completedFuture(
                    isCurrent || codecs.isEmpty() ? new Refused(refusal) : new Outdated());
        }
        if (content.omitsRefused() && !isCurrent && !codecs.isEmpty()) {
            return CompletableFuture.completedFuture(new Outdated());
        } else if (content.parts().isEmpty()) {
            return CompletableFuture.completedFuture(new Committed());
        }
        return node.step(content.parts(), codecs, content.marks(), turn)
                .thenApply(Step::attempt)
                .exceptionallyCompose(failure -> Grid.cause(failure) instanceof NotExecutedException outage
                                && !node.canServe()
                        ? CompletableFuture.completedFuture(new Blocked(String.valueOf(outage.getMessage()), null))
                        : CompletableFuture.failedFuture(failure));
    }

    private static Attempt attempt(StepResult result) {
        return switch (result) {
            case StepResult.Committed _ -> new Committed();
            case StepResult.Repeated _ -> new Repeated();
            case StepResult.OtherCodec _ -> new Outdated();
            case StepResult.Full full -> new Blocked(full.reason(), full);
            case StepResult.KeyFull full -> new Blocked(full.reason(), null);
            case StepResult.NeverFits never ->
                new Refused(new Refusal(AmqpError.RESOURCE_LIMIT_EXCEEDED, never.reason()));
        };
    }

    /** Explains that a transaction cannot acknowledge one of its messages. */
    public static Refusal stale(StaleDeliveryException cause) {
        return new Refusal(
                AmqpError.PRECONDITION_FAILED,
                "A received message has returned to its queue or was deleted meanwhile.",
                cause);
    }

    private static Outcome failed(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        if (failure instanceof StorageFullException || failure instanceof OverloadedException) {
            return new Blocked(text, null);
        } else if (failure instanceof Refusal refusal) {
            return new Refused(refusal);
        } else if (failure instanceof StaleDeliveryException stale) {
            return new Refused(stale(stale));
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
