package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientLink;
import io.ngrid.spi.gateway.Mark;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * Tells NGrid's connection factory the outcome of a commit whose answer it has lost. The link's address names the transaction. The link
 * opens if that was committed, and is refused with {@code amqp:not-found} once it can never be.
 */
public final class OutcomeLink implements LinkHandler {
    private static final String PREFIX = "ngrid.amqp.outcome:";

    private boolean closed;

    private OutcomeLink() {}

    /** Returns null if the link has another address. */
    public static @Nullable LinkHandler open(Client client, Grid grid, Receiver link) {
        if (!(link.<Terminus>getRemoteTarget() instanceof Target target)
                || target.getAddress() == null
                || !target.getAddress().startsWith(PREFIX)) {
            return null;
        }
        String hex = target.getAddress().substring(PREFIX.length());
        Mark mark = hex.matches("(\\p{XDigit}{2}){" + Marks.BYTES + "}")
                ? Marks.decode(HexFormat.of().parseHex(hex), client)
                : null;
        if (mark == null) {
            throw new Refusal(AmqpError.INVALID_FIELD, "The address does not name a transaction.");
        }
        OutcomeLink handler = new OutcomeLink();
        var _ = grid.idempotent(node -> {
                    node.catchUp();
                    return node.fence(mark);
                })
                .whenComplete((outcome, failure) -> client.loop(link).execute(() -> {
                    if (!handler.closed && client.isOpen()) {
                        if (failure != null) { // the client asks again
                            throw new Refusal(AmqpError.INTERNAL_ERROR, "The node cannot reach the leader.", failure);
                        }
                        answer(link, target, outcome);
                    }
                }));
        return handler;
    }

    private static void answer(Receiver link, Target target, Mark.Outcome outcome) {
        switch (outcome) {
            case COMMITTED ->
                link.setSource(link.getRemoteSource()).setTarget(target).open();
            case FENCED ->
                throw new Refusal(
                        AmqpError.NOT_FOUND, "The transaction was interrupted before its commit, and is rolled back.");
            case UNKNOWN ->
                throw new Refusal(
                        AmqpError.PRECONDITION_FAILED,
                        "The cluster cannot tell whether the transaction was committed.");
        }
    }

    @Override
    public CompletionStage<?> close(End end) {
        closed = true;
        return CompletableFuture.completedFuture(end);
    }

    @Override
    public @Nullable ClientLink describe() {
        return null;
    }
}
