package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.queue.QueueInternals;
import io.ngrid.node.state.session.Producers;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour of restored state over time [Q22]. */
class RestoreActionTest {
    private static final long SECOND = 1_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createQueue() {
        grid.upgradeTo(ReplayLevels.FULL_RESTORE);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(1_000)))));
    }

    private void restore(long ttlNanos) {
        grid.run(new RestoreAction.AddElements(
                "q", List.of(new SavedElement(new byte[1], 0, 0, false, ttlNanos, null, null))));
    }

    private long readyAfter(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
        return grid.state.readyCount("q");
    }

    @Test
    void elementsThatAreOlderThanTheClusterExpireWithTheirRemainingTime() {
        restore(RestoreAction.NO_TTL);
        restore(10 * SECOND);
        for (int batch = 0; batch < 3 * QueueInternals.MAX_OFFER_TIMES; batch++) {
            restore(500 * SECOND);
        }
        grid.run(TestGrid.offer("q", "new"));
        assertThat(readyAfter(9)).isEqualTo(3 * QueueInternals.MAX_OFFER_TIMES + 3);
        assertThat(readyAfter(3)).isEqualTo(3 * QueueInternals.MAX_OFFER_TIMES + 2);
        assertThat(readyAfter(490)).isEqualTo(2);
        assertThat(readyAfter(500)).isEqualTo(1);
    }

    @Test
    void appendingOlderElementsExpiresNoOtherElementEarly() {
        for (int i = 0; i < QueueInternals.MAX_OFFER_TIMES; i++) {
            grid.run(TestGrid.offer("q", "new"));
            restore(SECOND);
        }
        readyAfter(999);
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 10_000))))
                .filteredOn("new"::equals)
                .hasSize(QueueInternals.MAX_OFFER_TIMES);
    }

    @Test
    void producersAreMergedUpToTheirLimitAndForgottenAfterTheirRetention() {
        for (int first = 0; first < Producers.MAX_PRODUCERS; first += RestoreAction.MAX_ITEMS) {
            assertThat(merge(first, RestoreAction.MAX_ITEMS)).isEqualTo(new Result.Done());
        }
        assertThat(grid.run(new CompositeAction.Idempotent("p5", 2, TestGrid.offer("q", "next"))))
                .isEqualTo(new Result.Flag(true));
        assertThat(SavedItems.producers(grid.state)).hasSize(Producers.MAX_PRODUCERS);
        assertThat(((Result.Failed) merge(Producers.MAX_PRODUCERS, 1)).reason()).isEqualTo(Result.Reason.TOO_MANY);
        grid.advance(Producers.RETENTION_NANOS);
        assertThat(merge(Producers.MAX_PRODUCERS, 1)).isEqualTo(new Result.Done());
    }

    private Result merge(int first, int count) {
        return grid.run(new RestoreAction.MergeProducers(IntStream.range(first, first + count)
                .mapToObj(i -> new SavedProducer("p" + i, 1, "q", new Result.Flag(true), 0))
                .toList()));
    }
}
