package io.ngrid.node.client;

import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Distinguishes a repeated step from one in which only some deduplication keys are duplicates [Q26]. The state machine reports only the first
 * duplicate. The step has changed nothing, so its outcome can be decided in any later state.
 */
final class DuplicateSteps {
    private DuplicateSteps() {}

    /** Whether some keys of a step can be duplicates while others are new. */
    static boolean hasSeveralKeys(List<Action> steps) {
        return steps.stream().filter(DuplicateSteps::identifiesStep).count() > 1;
    }

    private static boolean identifiesStep(Action step) {
        return step instanceof QueueAction.OfferWith offer && offer.dedupKey() != null && !offer.duplicateOmitted();
    }

    /** Passes the response on, or fails with an {@link IllegalStateException} if the step is a duplicate although a key is new. Does not block. */
    static CompletableFuture<WriteResult> verify(
            GridClient client, List<Action> steps, WriteResult response, long timeoutNanos) {
        if (!(response.result() instanceof Result.Step result && result.verdict() == Result.Verdict.DUPLICATE)) {
            return CompletableFuture.completedFuture(response);
        }
        CompletableFuture<WriteResult> verified = CompletableFuture.completedFuture(response);
        Function<Query, CompletableFuture<Answer>> reader = reader(client, timeoutNanos);
        for (Action step : steps) {
            if (identifiesStep(step) && step instanceof QueueAction.OfferWith offer) {
                Query query = new Query.Remembers(offer.queue(), Objects.requireNonNull(offer.dedupKey()));
                verified = verified.thenCombine(reader.apply(query), (same, answer) -> {
                    if (!answer.equals(new Answer.Count(1))) {
                        throw refusal(offer);
                    }
                    return same;
                });
            }
        }
        return verified;
    }

    /** A node answers from its replica, with one read for all keys. */
    private static Function<Query, CompletableFuture<Answer>> reader(GridClient client, long timeoutNanos) {
        if (client.remote() != null) {
            return query -> client.read(query, timeoutNanos).thenApply(GridClient.ReadResult::answer);
        }
        CompletableFuture<GridState> current = client.readIndex(timeoutNanos)
                .thenCompose(read -> client.stateWatch().whenApplied(client::state, read.index(), timeoutNanos));
        return query -> current.thenApply(state -> state.query(query));
    }

    private static IllegalStateException refusal(QueueAction.OfferWith fresh) {
        return new IllegalStateException("no part of the step was applied, because only some of its deduplication keys"
                + " are duplicates: the key for " + AtomicSteps.describe(fresh.queue())
                + " is new. Add withDuplicateOmitted() to each offer whose key other steps can share");
    }
}
