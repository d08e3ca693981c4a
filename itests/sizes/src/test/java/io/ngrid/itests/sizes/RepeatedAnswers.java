package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.OverloadedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Bursts of identical small requests, whose answers together exceed every buffer of a node. */
final class RepeatedAnswers {
    private static final int ANSWER_BYTES = 72 * MIB;

    /** Twice the calls that a node has in flight. */
    private static final int MAX_CALLS = 2_048;

    private RepeatedAnswers() {}

    static Blob answer(Inputs inputs) {
        return inputs.blob(ANSWER_BYTES / inputs.between(ANSWER_BYTES / MAX_BYTES, MAX_CALLS));
    }

    static void assertBlocking(Blob answer, Supplier<Blob> call) {
        assertThat(threaded(times(ANSWER_BYTES / answer.size()), i -> call.get()))
                .containsOnly(answer);
    }

    /** The node may refuse calls once 64 MiB of results await their callbacks, which the first half cannot reach. */
    static void assertAsynchronous(Blob answer, Supplier<CompletableFuture<Blob>> call) {
        int count = ANSWER_BYTES / answer.size();
        List<CompletableFuture<Blob>> started = mapped(times(count), i -> call.get());
        assertThat(mapped(started.subList(0, count / 2), CompletableFuture::join))
                .containsOnly(answer);
        started.forEach(result -> assertAnsweredOrOverloaded(result, answer));
    }

    static void assertAnsweredOrOverloaded(CompletableFuture<Blob> result, Blob answer) {
        try {
            assertThat(result.join()).isEqualTo(answer);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof OverloadedException)) {
                throw e;
            }
        }
    }
}
