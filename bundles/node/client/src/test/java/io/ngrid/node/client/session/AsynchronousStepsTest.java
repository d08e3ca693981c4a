package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.command.Answer;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Asynchronous steps that start before the node knows the feature level. */
class AsynchronousStepsTest implements EventLoopClient.Inbox {
    private final List<PendingCall<?>> submitted = new ArrayList<>();
    private final AtomicSteps steps = new AtomicSteps(new EventLoopClient(this, () -> 0), Long.MAX_VALUE / 8);
    private int level = GridClient.UNKNOWN;

    @Override
    public boolean submit(PendingCall<?> call) {
        return submitted.add(call);
    }

    @Override
    public void cancel(PendingCall<?> call) {}

    @Override
    public @Nullable GridState state() {
        return null;
    }

    @Override
    public int level() {
        return level;
    }

    private CompletableFuture<AtomicResult> offer(boolean attached) {
        OfferOptions options = attached ? OfferOptions.NONE.withAttachment(new byte[1], Map.of()) : OfferOptions.NONE;
        return steps.runAsync(List.of(new AtomicPart.OfferWithOptions("q", new byte[1], options)));
    }

    private void learn(int known) {
        level = known;
        ((PendingRead) submitted.remove(0)).complete(new GridClient.ReadResult(new Answer.Count(0), List.of(), 1));
    }

    @Test
    void laterStepDoesNotOvertakeOneThatWaitsForTheLevel() {
        assertThat(List.of(offer(true), offer(false))).noneMatch(CompletableFuture::isDone);
        assertThat(submitted).hasSize(1);

        learn(FeatureLevel.LATEST);

        assertThat(submitted)
                .extracting(call -> ((PendingWrite) call).action.level())
                .containsExactly(ReplayLevels.PRIORITIES, ReplayLevels.OFFER_OPTIONS);
    }

    @Test
    void stepIsNotSentToAnOlderCluster() {
        CompletableFuture<AtomicResult> step = offer(true);

        learn(ReplayLevels.PRIORITIES - 1);

        assertThatThrownBy(step::join).hasCauseInstanceOf(NotExecutedException.class);
        assertThat(submitted).isEmpty();
    }

    @Test
    void stepIsNotExecutedIfTheLevelCannotBeRead() {
        CompletableFuture<AtomicResult> step = offer(true);

        submitted.remove(0).completeExceptionally(new OperationTimeoutException("too late"));

        assertThatThrownBy(step::join).hasCauseInstanceOf(NotExecutedException.class);
        assertThat(submitted).isEmpty();
    }

    @Override
    public StateWatch stateWatch() {
        throw new UnsupportedOperationException("this inbox does not report changes of its state");
    }
}
