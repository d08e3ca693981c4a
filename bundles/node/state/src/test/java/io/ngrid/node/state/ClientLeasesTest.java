package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** [Q45] */
class ClientLeasesTest {
    private static final long SECOND = 1_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    private void start(int level) {
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withMaxDeliveries(1))));
        grid.run(offer("q", "order"));
    }

    private DeliveryRef lease() {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, SECOND, true));
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    private DeliveryRef expire(DeliveryRef lease) {
        grid.advance(10 * SECOND);
        grid.tick();
        return lease;
    }

    private boolean isDead() {
        return Objects.requireNonNull(grid.state.queue("q.dlq")).size() > 0;
    }

    @ParameterizedTest
    @ValueSource(ints = {ReplayLevels.CLIENT_FAILOVER, FeatureLevel.LATEST})
    void theFourthCrashOfANodeCountsAnAttempt(int level) {
        start(level);
        for (int crash = 1; crash <= 4; crash++) {
            assertThat(isDead()).isFalse();
            expire(lease());
        }
        assertThat(isDead()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void pausesCountNoAttempt(int lostClients) {
        start(FeatureLevel.LATEST);
        for (int i = 0; i < lostClients; i++) {
            grid.run(new DeliveryAction.Abandon(lease(), DeliveryAction.Abandon.Cause.LOST, 0));
        }
        DeliveryRef current = lease();
        for (int pause = 0; pause < 10; pause++) {
            DeliveryRef late = expire(current);
            assertThat(isDead()).isFalse();
            current = lease();
            assertThat(grid.run(
                            pause % 2 == 0 ? new DeliveryAction.Extend(late, SECOND) : new DeliveryAction.Ack(late)))
                    .isEqualTo(new Result.Flag(false));
        }
        assertThat(grid.run(new DeliveryAction.Ack(current))).isEqualTo(new Result.Flag(true));
    }

    @Test
    void aLateCallHasNoEffectAtAnEarlierLevel() {
        start(ReplayLevels.CLIENT_FAILOVER);
        for (int pause = 0; pause < 4; pause++) {
            grid.run(new DeliveryAction.Extend(expire(lease()), SECOND));
        }
        assertThat(isDead()).isTrue();
    }
}
