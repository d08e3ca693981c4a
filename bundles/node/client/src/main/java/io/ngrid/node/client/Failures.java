package io.ngrid.node.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.Names;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.QueueDeletedException;
import org.jspecify.annotations.Nullable;

/**
 * Maps rejections by the state machine to the exceptions that callers see. A rejected operation has no effect. The
 * exception is a superseded operation of an idempotent producer, which may have been executed earlier.
 */
public final class Failures {
    private Failures() {}

    static RuntimeException exception(Result.Reason reason, String message) {
        return switch (reason) {
            case OTHER_SETTINGS, DELETED -> new ConfigurationException(message);
            case TOO_MANY -> new OverloadedException("not executed: " + message);
            case STORAGE_FULL -> new StorageFullException("not executed: " + message);
            case SUBSCRIPTION_FULL, SUBSCRIPTION_KEY_FULL -> new SubscriptionFullException("not executed: " + message);
            case NOT_ALLOWED -> new IllegalArgumentException(message);
            case ARITHMETIC -> new ArithmeticException("not executed: " + message);
            case SUPERSEDED -> new OutcomeUnknownException("outcome unknown: " + message);
            case UNKNOWN_NAME, BAD_COMMAND, NOT_EMPTY, WRONG_STATE ->
                new NotExecutedException("not executed: " + message);
        };
    }

    /** The exception for a rejected creation. Its cause identifies a deleted queue, unless that was a topic or a temporary queue. */
    static RuntimeException creationRejected(Action creation, Result.Failed failed) {
        if (failed.reason() == Result.Reason.DELETED && creation instanceof CatalogAction.CreateQueue queue) {
            String name = queue.settings().name();
            if (!Names.isTopic(name) && !Names.isTemporary(name)) {
                return new ConfigurationException(failed.message(), new QueueDeletedException(name, failed.message()));
            }
        }
        return exception(failed.reason(), failed.message());
    }

    /**
     * For an operation that was never sent because its queue or map could not be created. Keeps the type of the cause.
     */
    static NGridException notCreated(@Nullable Throwable error) {
        return notSent("the queue, topic or map could not be created first", error);
    }

    /** The failure of an operation whose {@link Prerequisite} has failed. */
    static NGridException notSent(String problem, @Nullable Throwable error) {
        String message = "not executed: " + problem + ": " + (error == null ? "no response" : error.getMessage());
        if (error instanceof NoQuorumException) {
            return new NoQuorumException(message, error);
        }
        if (error instanceof OverloadedException) {
            return new OverloadedException(message, error);
        }
        if (error instanceof StorageFullException) {
            return new StorageFullException(message, error);
        }
        if (error instanceof PermissionDeniedException) {
            return new PermissionDeniedException(
                    String.valueOf(error.getMessage())); // it names the object and the permission
        }
        if (error instanceof NodeClosedException) {
            return new NodeClosedException(message, error);
        }
        return new NotExecutedException(message, error);
    }

    /** Returns the result as the type that the operation produces, or throws if the operation failed. */
    public static <T extends Result> T expect(Class<T> type, GridClient.WriteResult response) {
        if (response.result() instanceof Result.Failed failed) {
            throw exception(failed.reason(), failed.message());
        }
        if (!type.isInstance(response.result())) {
            throw new IllegalStateException("expected " + type.getSimpleName() + ", got " + response.result());
        }
        return type.cast(response.result());
    }

    /** Returns the answer as the type that the query produces, or throws if the query failed. */
    public static <T extends Answer> T expect(Class<T> type, GridClient.ReadResult read) {
        if (read.answer() instanceof Answer.Failed failed) {
            throw exception(failed.reason(), failed.message());
        }
        if (!type.isInstance(read.answer())) {
            throw new IllegalStateException("expected " + type.getSimpleName() + ", got " + read.answer());
        }
        return type.cast(read.answer());
    }

    public static StaleDeliveryException staleDelivery(DeliveryRef id) {
        return new StaleDeliveryException("the delivery of element " + id.sequence() + " of queue " + id.queue()
                + " is no longer valid: its lease has expired, it was already settled, or the queue was cleared or deleted; extend the"
                + " lease in time, or receive with a longer one");
    }
}
