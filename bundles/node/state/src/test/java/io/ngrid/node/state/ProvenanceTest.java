package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Provenance;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProvenanceTest {
    private static final Result DONE = new Result.Done();
    private static final Provenance ANN = new Provenance(Provenance.Kind.UNSHARED, "ann");
    private static final DeliverySettings SOURCE =
            DeliverySettings.UNSET.withTopic("t").withFilter(HeaderFilter.selector("TRUE"));
    private static final QueueSettings SETTINGS =
            QueueSettings.of("t.s", "bytes").with(SOURCE);

    private final TestGrid grid = TestGrid.withSession();

    @AfterEach
    void checkpointMatchesState() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))))
                .isEqualTo(grid.state);
    }

    @Test
    void Q44_earlierSubscriptionsAndDeletionsHaveNoProvenance() {
        grid.upgradeTo(ReplayLevels.TOPICS);
        grid.run(new CatalogAction.CreateQueue(SETTINGS));
        grid.run(
                new CatalogAction.CreateQueue(QueueSettings.of("t.old", "bytes").with(SOURCE)));
        grid.run(new CatalogAction.DeleteQueue("t.old", "", true));
        grid.upgradeTo(ReplayLevels.PROVENANCE);

        assertThat(queue().provenance()).isNull();
        assertThat(unsubscribe()).isEqualTo(DONE);
        assertThat(grid.state.tombstones().barred()).isEmpty();
    }

    @Test
    void Q44_noClientDeletesOrTakesOverADeclaredSubscription() {
        grid.upgradeTo(ReplayLevels.PROVENANCE);
        grid.run(new CatalogAction.CreateQueue(SETTINGS));

        assertRejected(grid.run(new CatalogAction.CreateSubscription(SETTINGS, ANN)), Reason.OTHER_SETTINGS);
        assertRejected(unsubscribe(), Reason.WRONG_STATE);
        assertThat(queue().provenance()).isEqualTo(Provenance.DECLARED);
    }

    @Test
    void Q44_onlyAChangeOfTopicOrFilterDeclaresAClientsSubscription() {
        subscribe();
        grid.run(new CatalogAction.DefineQueue(SETTINGS.withCapacity(5), true));
        assertThat(queue().provenance()).isEqualTo(ANN);

        grid.run(new CatalogAction.DefineQueue(SETTINGS.with(SOURCE.withFilter(HeaderFilter.ALL)), true));
        assertThat(queue().provenance()).isEqualTo(new Provenance(Provenance.Kind.DECLARED, "ann"));

        grid.run(new CatalogAction.DefineQueue(SETTINGS.with(DeliverySettings.UNSET), true));
        assertThat(queue().provenance()).isNull();
        assertRejected(unsubscribe(), Reason.UNKNOWN_NAME);
    }

    @Test
    void Q44_deletionSparesElementsInFlightAndALaterQueueOfTheName() {
        subscribe();
        long first = queue().created();
        assertThat(unsubscribe()).isEqualTo(DONE);
        grid.run(new CatalogAction.CreateSubscription(SETTINGS, ANN));
        assertRejected(grid.run(new CatalogAction.DeleteSubscription("t.s", first)), Reason.UNKNOWN_NAME);

        grid.run(TestGrid.offer("t.s", "held"));
        grid.run(new DeliveryAction.Receive("t.s", 1, 60_000_000_000L));
        assertRejected(unsubscribe(), Reason.WRONG_STATE);
    }

    @Test
    void Q44_anOperatorsDeletionIsRecordedUntilTheNameIsUsedAgain() {
        subscribe();
        grid.run(new CatalogAction.DeleteQueue("t.s", "", true));
        assertThat(grid.state.tombstones().barred()).containsExactly("t.s");

        grid.run(new CatalogAction.DefineQueue(SETTINGS, false));
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("topic:t", "bytes")));
        grid.run(new CatalogAction.DeleteQueue("topic:t", "", true));
        assertThat(grid.state.tombstones().barred()).isEmpty();
    }

    private void subscribe() {
        grid.upgradeTo(ReplayLevels.PROVENANCE);
        assertThat(grid.run(new CatalogAction.CreateSubscription(SETTINGS, ANN)))
                .isEqualTo(DONE);
    }

    private Result unsubscribe() {
        return grid.run(new CatalogAction.DeleteSubscription("t.s", queue().created()));
    }

    private ReadOnlyQueue queue() {
        return Objects.requireNonNull(grid.state.queue("t.s"));
    }

    private static void assertRejected(Result result, Reason reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.reason()).isEqualTo(reason));
    }
}
