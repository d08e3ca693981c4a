package io.ngrid.node.rpc;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.rpc.Response.RejectReason;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Why the leader did not execute an attempt [S4].
 *
 * @param message a human-readable sentence
 */
public record Rejection(RejectReason reason, String message) {

    /** Whether a retry would most likely be rejected too, so that the caller should fail immediately. */
    public boolean isFinal() {
        return reason == RejectReason.STORAGE_FULL || reason == RejectReason.DENIED;
    }

    /** The response for a write, or for an {@link Request.Open} if the sequence is 0. */
    public Response toResponse(UUID session, long sequence) {
        return new Response.NotExecuted(session, sequence, reason, message);
    }

    /** The responses for the writes and reads of a request. A proxy repeats the other requests when it needs them. */
    public List<Response> responsesTo(Request request) {
        return switch (request) {
            case Request.Write write -> List.of(toResponse(write.session(), write.sequence()));
            case Request.Batch batch ->
                IntStream.range(0, batch.operations())
                        .mapToObj(
                                i -> toResponse(batch.session(), batch.command().first() + i))
                        .toList();
            case Request.Read read -> List.of(new Response.NotAnswered(read.read(), reason, message));
            case Request.Open _, Request.Resume _, Request.Close _, Request.Interest _, Request.Decline _ -> List.of();
        };
    }

    /** The exception for a caller whose attempts were all rejected. */
    public NotExecutedException toException() {
        String text = "not executed: " + message;
        return switch (reason) {
            case NOT_LEADER, NO_QUORUM -> new NoQuorumException(text);
            case OVERLOADED -> new OverloadedException(text);
            case CLOSED -> new NodeClosedException(text);
            case STORAGE_FULL -> new StorageFullException(text);
            case DENIED -> new PermissionDeniedException(text);
        };
    }
}
