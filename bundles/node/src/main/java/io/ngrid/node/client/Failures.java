package io.ngrid.node.client;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.node.state.DeliveryId;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.Result;
import org.jspecify.annotations.Nullable;

/**
 * What the state's refusals look like to callers. All are definite: a refused operation has no effect. Only of a producer's operation
 * that came too late nobody knows whether it had one before.
 */
final class Failures {
    private Failures() {}

    static RuntimeException exception(Result.Reason reason, String message) {
        return switch (reason) {
            case OTHER_SETTINGS, DELETED -> new ConfigurationException(message);
            case TOO_MANY -> new OverloadedException("not executed: " + message);
            case STORAGE_FULL -> new StorageFullException("not executed: " + message);
            case NOT_ALLOWED -> new IllegalArgumentException(message);
            case SUPERSEDED -> new OutcomeUnknownException("outcome unknown: " + message);
            case UNKNOWN_NAME, BAD_COMMAND, NOT_EMPTY -> new NotExecutedException("not executed: " + message);
        };
    }

    /** An operation that was not sent because its queue or map could not be created: definite, for the same reason. */
    static NGridException notCreated(@Nullable Throwable error) {
        String message = "not executed: the queue or map could not be created first: "
                + (error == null ? "no answer" : error.getMessage());
        if (error instanceof NoQuorumException) {
            return new NoQuorumException(message, error);
        }
        if (error instanceof OverloadedException) {
            return new OverloadedException(message, error);
        }
        if (error instanceof NodeClosedException) {
            return new NodeClosedException(message, error);
        }
        return new NotExecutedException(message, error);
    }

    /** The result, as the type that belongs to the operation. */
    static <T extends Result> T expect(Class<T> type, GridClient.Done done) {
        if (done.result() instanceof Result.Failed failed) {
            throw exception(failed.reason(), failed.message());
        }
        if (!type.isInstance(done.result())) {
            throw new IllegalStateException("expected " + type.getSimpleName() + ", got " + done.result());
        }
        return type.cast(done.result());
    }

    /** The answer, as the type that belongs to the query. */
    static <T extends Answer> T expect(Class<T> type, GridClient.Read read) {
        if (read.answer() instanceof Answer.Failed failed) {
            throw exception(failed.reason(), failed.message());
        }
        if (!type.isInstance(read.answer())) {
            throw new IllegalStateException("expected " + type.getSimpleName() + ", got " + read.answer());
        }
        return type.cast(read.answer());
    }

    /** Refuses what an older node of the cluster would not understand [Q21]. */
    static void requireLevel(GridClient client, int level, String what) {
        requireLevel(client, level, FeatureLevel.DELIVERIES, what);
    }

    /** The same for what needs another feature level. While the level is not known, the call waits for a leader first. */
    static void requireLevel(GridClient client, int level, int needed, String what) {
        if (level != GridClient.UNKNOWN && level < needed) {
            String olderNodes = client.olderNodes();
            throw new NotExecutedException("not executed: the cluster is at feature level " + level + ", which lacks "
                    + what + ": "
                    + (olderNodes.isEmpty()
                            ? "all nodes are upgraded; wait until that has settled (upgrade.settle), or use ngrid:upgrade"
                            : olderNodes));
        }
    }

    static StaleDeliveryException staleDelivery(DeliveryId id) {
        return new StaleDeliveryException("the delivery of element " + id.sequence() + " of queue " + id.queue()
                + " is not valid any more: its lease is over, it was settled before, or the queue was cleared or deleted; extend the"
                + " lease in time, or receive with a longer one");
    }
}
