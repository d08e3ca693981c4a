package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An element that expires between two attempts becomes a dead letter [Q11]. Entries of older levels drop it. */
class RetryExpiryTest {
    private static final long SECOND = 1_000_000_000L;

    enum Expires {
        DURING_THE_DELAY,
        DURING_AN_UNCOUNTED_DELAY,
        WHILE_READY_AGAIN,
        BEFORE_THE_NACK,
        BEFORE_THE_LEASE_ENDS
    }

    private final TestGrid grid = TestGrid.withSession();

    @ParameterizedTest
    @EnumSource
    void expiredRetryIsDeadLetteredAndCanBeRedriven(Expires when) {
        QueueCounts counts = expire(ReplayLevels.RETRY_EXPIRY, when);
        assertThat(counts.dead()).isEqualTo(1);
        assertThat(counts.expired())
                .as("the elements that no consumer attempted")
                .isEqualTo(2);
        assertThat(((Answer.DeadLetters) grid.query(new Query.DeadLetters("q.dlq", 0, 9)))
                        .letters()
                        .get(0)
                        .reason())
                .startsWith("element.ttl expired before the next attempt");
        grid.run(new DeliveryAction.Redrive("q", 9));
        pass(100);
        assertThat(grid.state.hasRoom("q", 1, 95))
                .as("it counts towards capacity.bytes again")
                .isFalse();
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 9)))).containsExactly("failed");
    }

    @ParameterizedTest
    @EnumSource
    void previousLevelStillDropsTheElement(Expires when) {
        QueueCounts counts = expire(ReplayLevels.RETRY_EXPIRY - 1, when);
        assertThat(counts.dead()).isZero();
        assertThat(counts.expired()).isEqualTo(3);
    }

    private QueueCounts expire(int level, Expires when) {
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")
                .with(DeliverySettings.UNSET
                        .withElementTtl(Duration.ofSeconds(10))
                        .withCapacityBytes(100L))));
        grid.run(TestGrid.offer("q", "failed", "prefetched", "untouched"));
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 2, 30 * SECOND));
        grid.run(new DeliveryAction.Nack(new DeliveryRef("q", received.queue(), 2, received.receipt()), 0, false, ""));
        DeliveryRef failed = new DeliveryRef("q", received.queue(), 1, received.receipt());
        switch (when) {
            case DURING_THE_DELAY -> grid.run(new DeliveryAction.Nack(failed, 20 * SECOND, true, "why"));
            case DURING_AN_UNCOUNTED_DELAY -> grid.run(new DeliveryAction.Nack(failed, 20 * SECOND, false, ""));
            case WHILE_READY_AGAIN -> grid.run(new DeliveryAction.Nack(failed, 0, true, "why"));
            case BEFORE_THE_NACK -> {
                pass(20);
                grid.run(new DeliveryAction.Nack(failed, SECOND, true, "why"));
            }
            case BEFORE_THE_LEASE_ENDS -> {}
        }
        pass(40);
        return grid.state.counts(grid.state.queues().get("q").get());
    }

    private void pass(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }
}
