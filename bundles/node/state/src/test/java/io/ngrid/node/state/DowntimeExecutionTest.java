package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effect of bridged downtime on the state [T5]. */
class DowntimeExecutionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long GAP = Duration.ofDays(10).toNanos();

    private final TestGrid grid = TestGrid.withSession();

    private void leaseForAMinute(int level) {
        grid.upgradeTo(level);
        grid.createQueue("q", 10, FullPolicy.REJECT);
        grid.run(TestGrid.offer("q", "a"));
        grid.run(new DeliveryAction.Receive("q", 1, 60 * SECOND));
    }

    private void bridge() {
        grid.bridge(GAP);
    }

    private long readyAfter(int seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
        return grid.state.readyCount("q");
    }

    @Test
    void aLeaseKeepsTheTimeItHadLeftAndADelayEndsAfterTheGracePeriod() {
        leaseForAMinute(ReplayLevels.DOWNTIME);
        grid.run(new QueueAction.OfferDelayed("q", List.of(TestGrid.bytes("b")), 3_600 * SECOND));
        grid.advance(20 * SECOND);
        bridge();
        assertThat(readyAfter(4)).as("[Q8]").isZero();
        assertThat(readyAfter(2)).as("the delayed element").isEqualTo(1);
        assertThat(readyAfter(33)).isEqualTo(1);
        assertThat(readyAfter(2)).as("the leased element too").isEqualTo(2);
    }

    @Test
    void belowItsLevelThePayloadIsIgnored() {
        leaseForAMinute(ReplayLevels.DOWNTIME - 1);
        bridge();
        assertThat(readyAfter(6)).isEqualTo(1);
    }

    @Test
    void aProducerThatRetriesAfterTheDowntimeIsStillDeduplicated() {
        leaseForAMinute(ReplayLevels.DOWNTIME);
        grid.run(new CompositeAction.Idempotent("shop", 1, TestGrid.offer("q", "b")));
        bridge();
        grid.run(new CompositeAction.Idempotent("other", 1, TestGrid.offer("q", "c")));
        grid.run(new CompositeAction.Idempotent("shop", 1, TestGrid.offer("q", "b")));
        assertThat(grid.state.readyCount("q")).isEqualTo(2);
    }
}
