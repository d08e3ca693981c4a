package io.ngrid.node.state;

import static io.ngrid.node.state.FairGrid.FAIR;
import static io.ngrid.node.state.FairGrid.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedElement;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The capacity of each key of a fair queue [Q63]. */
class KeyCapacityTest {
    private static final DeliverySettings TWO = FAIR.withOption("key.capacity", "2");
    private static final OfferOptions A = OfferOptions.NONE.withOrderingKey("a");
    private static final QueueSettings DROPPING = QueueSettings.of("q", "bytes").withFullPolicy(FullPolicy.DROP_OLDEST);

    private FairGrid grid = new FairGrid(TWO);

    @AfterEach
    void checkStored() throws IOException {
        grid.checkStored();
    }

    private Verdict offer(String name, OfferOptions options) {
        return ((Result.Offered) grid.offerAs(name, options, 0)).verdict();
    }

    @Test
    void refusesOnlyTheFullKey() {
        grid.offer("aaaabb---");

        assertThat(offer("a", A)).isEqualTo(Verdict.KEY_FULL);
        assertThat(grid.consume(99)).isEqualTo("ab-ab--");
    }

    @Test
    void countsLeasesAndDelaysButNoDeadLetters() {
        grid.offer("a");
        grid.offerAs("a", A, 5 * SECOND);
        DeliveryRef running = grid.receive(1).getFirst();
        assertThat(offer("a", A)).isEqualTo(Verdict.KEY_FULL);

        grid.run(new DeliveryAction.Reject(running, "failed"));

        assertThat(offer("a", A)).isEqualTo(Verdict.DONE);
    }

    @Test
    void countsTheElementsThatArrivedBeforeTheLimit() {
        grid = new FairGrid(FAIR);
        for (int i = 0; i < 300; i++) {
            grid.offer("key" + i % 100, OfferOptions.NONE, 0);
        }
        grid.set(FAIR.withOption("key.capacity", "4"));

        assertThat(Stream.generate(() -> offer("x", OfferOptions.NONE.withOrderingKey("key99")))
                        .limit(2))
                .containsExactly(Verdict.DONE, Verdict.KEY_FULL);
    }

    @Test
    void aFullKeyStillReplacesAndKeepsItsJobs() {
        OfferOptions job = OfferOptions.NONE.replacing(JobId.of("a", "job"));
        offer("1", job);
        offer("2", A);

        assertThat(offer("3", job)).isEqualTo(Verdict.DONE);
        assertThat(offer("4", job.keeping(JobId.of("a", "job")))).isEqualTo(Verdict.KEPT);
        assertThat(grid.consume(9)).isEqualTo("23");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void dropOldestDropsWithinItsKeyAndKeepsItsTurn(String slots) {
        grid = new FairGrid(DROPPING.with(TWO.withOption("key.in.flight.max", slots)));
        grid.offer("b");
        offer("1", A);
        grid.offer("c");
        Stream.of("2", "3", "4").forEach(name -> offer(name, A));

        assertThat(grid.consume(9)).isEqualTo("b3c4");
    }

    @Test
    void dropOldestDropsNeitherALeaseNorADelayedElement() {
        grid = new FairGrid(DROPPING.with(TWO));
        grid.offer("a");
        grid.receive(1);
        grid.offerAs("a", A, 5 * SECOND);

        assertThat(offer("a", A)).isEqualTo(Verdict.KEY_FULL);
    }

    @Test
    void loweringDropsNothing() {
        grid = new FairGrid(DROPPING.with(FAIR));
        Stream.of("1", "2", "3", "4").forEach(name -> offer(name, A));

        grid.set(TWO);
        offer("5", A);

        assertThat(grid.consume(9)).isEqualTo("2345");
    }

    @Test
    void redrivesMovesAndRestoresIgnoreIt() {
        byte[] body = FairGrid.offerOf(A, 0).body();
        grid.offer("a");
        grid.run(new DeliveryAction.Reject(grid.receive(1).getFirst(), "failed"));
        grid.offer("aa");

        grid.run(new DeliveryAction.Redrive("q", 1));
        assertThat(grid.run(new ElementAction.Move("q", grid.queue().created(), 2, "q", body)))
                .isEqualTo(new Result.Count(4));
        grid.run(new RestoreAction.AddElements("q", List.of(SavedElement.plain(body))));

        assertThat(grid.queue().totalSize()).isEqualTo(4);
    }

    @Test
    void aBatchOrStepBeyondTheLimitHasNoEffect() {
        List<QueueAction.OfferWith> three = Collections.nCopies(3, FairGrid.offerOf(A, 0));

        assertThat(grid.run(new CompositeAction.OfferEach(three))).isEqualTo(new Result.OfferedEach(List.of()));
        assertThat(grid.run(new CompositeAction.Atomically(List.of(), List.copyOf(three))))
                .isEqualTo(new Result.Step(Verdict.KEY_FULL, 2));
        assertThat(grid.queue().totalSize()).isZero();
    }

    @Test
    void aSubscriptionRefusesOnlyThePublicationsOfTheFullKey() {
        grid = new FairGrid(TWO.withTopic("news"));
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of(Names.ofTopic("news"), "bytes")));

        List<Result> results = Stream.of("a", "a", "a", "b")
                .map(key -> grid.run(new QueueAction.OfferWith(
                        Names.ofTopic("news"), Envelope.wrap(new byte[1], key, Map.of()), null, 0)))
                .toList();

        assertThat(((Result.Failed) results.get(2)).reason()).isEqualTo(Result.Reason.SUBSCRIPTION_KEY_FULL);
        assertThat(grid.queue().totalSize()).isEqualTo(3);
    }

    @Test
    void needsAFairQueue() {
        assertThat(((Result.Failed) grid.set(DeliverySettings.UNSET.withOption("key.capacity", "2"))).message())
                .contains("key.capacity = none");
    }
}
