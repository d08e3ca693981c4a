package io.ngrid.node.state;

import static io.ngrid.node.state.FairGrid.FAIR;
import static io.ngrid.node.state.FairGrid.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.queue.KeyRanking;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The delay of an offer in a fair queue [Q61]. */
class DetachedDelaysTest {
    private static final OfferOptions A = OfferOptions.NONE.withOrderingKey("a");

    private FairGrid grid = new FairGrid(FAIR);

    @AfterEach
    void checkStored() throws IOException {
        grid.checkStored();
    }

    @Test
    void delayedElementsJoinTheirKeyWhenTheyAreDue() throws IOException {
        grid.offerAs("1", A, 9 * SECOND);
        grid.offerAs("2", A, 5 * SECOND);
        grid.offerAs("3", A, 0);
        grid.offerAs("4", A, 0);
        grid.checkStored();

        assertThat(grid.consume(1)).isEqualTo("3");
        DeliveryRef running = grid.receive(9).getFirst();
        grid.pass(6 * SECOND);
        assertThat(grid.receive(9)).isEmpty();
        grid.ack(List.of(running));
        assertThat(grid.consume(9)).isEqualTo("2");
        grid.pass(6 * SECOND);
        assertThat(grid.consume(9)).isEqualTo("1");
    }

    @Test
    void otherQueuesKeepTheOrderOfTheOffers() {
        grid = new FairGrid(DeliverySettings.UNSET);
        grid.offerAs("1", A, 5 * SECOND);
        grid.offerAs("2", A, 0);

        assertThat(grid.consume(9)).isEmpty();
    }

    @Test
    void aChangeOfTheOrderAffectsOnlyLaterOffers() {
        grid.offerAs("1", A, 5 * SECOND);
        grid.set(DeliverySettings.UNSET);
        grid.offerAs("2", A, 0);
        grid.offerAs("3", A, 20 * SECOND);
        grid.set(FAIR);
        grid.offerAs("4", A, 0);

        assertThat(grid.consume(9)).isEqualTo("2");
        grid.pass(30 * SECOND);
        assertThat(grid.consume(9)).isEqualTo("134");
    }

    @Test
    void aHoldLastsWhileTheKeyHasOnlyDelayedElements() {
        grid.offerAs("1", A, 0);
        grid.offerAs("2", A, SECOND);
        grid.run(new DeliveryAction.Release(grid.receive(1).getFirst(), 60 * SECOND));
        grid.run(new ElementAction.Delete("q", 1));
        grid.offerAs("3", A, 30 * SECOND);

        grid.pass(5 * SECOND);
        assertThat(grid.consume(9)).isEmpty();

        grid.run(new ElementAction.Delete("q", 2));
        assertThat(grid.run(new ElementAction.DeliverNow("q", 3))).isEqualTo(new Result.Done());
        assertThat(grid.consume(9)).isEqualTo("3");
    }

    @Test
    void restoredAndMovedDelaysBlockNothingButRetriesDo() {
        byte[] body = FairGrid.offerOf(A, 0).body();
        grid.run(new RestoreAction.AddElements(
                "q", List.of(new SavedElement(body, 0, 9 * SECOND, false, RestoreAction.DEFAULT_TTL, null, null))));
        grid.run(new ElementAction.Move("q", grid.queue().created(), 1, "q", body));
        grid.offerAs("x", A, 0);
        assertThat(grid.consume(9)).isEqualTo("x");

        grid.run(new RestoreAction.AddElements(
                "q", List.of(new SavedElement(body, 1, 9 * SECOND, true, RestoreAction.DEFAULT_TTL, "node-1", null))));
        grid.offerAs("y", A, 0);
        assertThat(grid.consume(9)).isEmpty();
    }

    @Test
    void theListOfKeysCountsDelayedElements() {
        grid.offerAs("a", A, 5 * SECOND);
        grid.offerAs("a", A, 5 * SECOND);
        grid.offerAs("a", A, 0);
        grid.offer("b", OfferOptions.NONE, 5 * SECOND);
        KeyRanking ranking = new KeyRanking(grid.queue(), grid.grid.now());

        List<KeyRanking.Ranked> keys = ranking.largest(9);

        assertThat(ranking.keyCount()).isEqualTo(2);
        assertThat(keys)
                .map(key -> key.backlog().elements() + " " + key.backlog().heldBackBy())
                .containsExactly("3 TURN", "1 DELAY");
        assertThat(ranking.samples(keys.getLast().key(), 9)).containsExactly(4L);
    }
}
