package io.ngrid.amqp.transaction;

import io.ngrid.api.AtomicPart;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A send or a settlement within a transaction. Exactly one of its two last methods is called, on the connection's loop. */
public interface Work {
    /** Why a transaction was rolled back, which decides whether its received messages have used an attempt. */
    enum Cause {
        /** Its client has asked for it, or its content was refused. */
        FAILURE,
        /** It has met a full queue, or another obstacle that its messages have not caused. */
        OBSTACLE,
        /** Its connection has ended. */
        LOSS
    }

    /** Starts the commit, and returns a future that completes when {@link #part} may be called. If it fails, the transaction rolls back. */
    CompletableFuture<?> prepared();

    /**
     * Returns what the commit must execute, if anything. It is not called on the loop.
     *
     * @throws io.ngrid.amqp.link.Refusal to roll the transaction back
     */
    @Nullable
    AtomicPart part(GatewayNode node, Map<String, String> codecs);

    /** Returns whether the connection's loop may call {@link #part}, if the transaction is small. */
    default boolean isQuick(GatewayNode node) {
        return true;
    }

    /**
     * Gives up a part that has lost its purpose, after a commit was refused. It is not called on the loop.
     *
     * @param node has caught up with the cluster
     * @return whether {@link #part} has changed, so that the commit may now succeed
     */
    default boolean omitIfObsolete(GatewayNode node) {
        return false;
    }

    /** Reports the commit, which is answered when the result completes. */
    CompletableFuture<?> committed();

    /** Reports a rollback or an unknown outcome. The client is answered when the result completes. */
    CompletableFuture<?> rolledBack(Cause cause);
}
