package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which deadlines keep running after a change of leader [Q8]. */
class PlannedTransferTest {
    private static final long SECOND = 1_000_000_000L;
    private static final UUID KEY = new UUID(1, 1);
    private static final String[] TIMERS = {"delay", "element TTL", "map TTL"};
    private static final String[] LEASES = {"lease", "lock", "window"};

    private final TestGrid grid = TestGrid.withSession();

    @ParameterizedTest
    @CsvSource({
        "15, true, false",
        "15, true, true",
        "16, true, false",
        "16, true, true",
        "16, false, false",
        "16, false, true"
    })
    void onlyDelaysAndTtlsRunInTheGracePeriod(int level, boolean planned, boolean startedAfterIt) throws IOException {
        create(level);
        if (startedAfterIt) {
            grid.changeLeader(planned);
            startDeadlines();
        } else {
            startDeadlines();
            grid.changeLeader(planned);
        }
        assertThat(expiredAfter(0)).isEmpty();
        assertThat(expiredAfter(3)).containsExactly(TIMERS);
        assertThat(expiredAfter(1)).containsExactly(TIMERS);
        assertThat(expiredAfter(2)).startsWith(TIMERS).endsWith(LEASES);
    }

    @Test
    void plannedTransferDoesNotEndTheGracePeriodOfAnElectionAtLevel15() throws IOException {
        create(FeatureLevel.PROMPT_TIMERS - 1);
        startDeadlines();
        grid.changeLeader(false);
        assertThat(expiredAfter(3)).isEmpty();
        grid.changeLeader(true);
        assertThat(expiredAfter(1)).isEmpty();
        assertThat(expiredAfter(2)).containsExactly(TIMERS);
        assertThat(expiredAfter(3)).startsWith(TIMERS).endsWith(LEASES);
    }

    @Test
    void nothingRunsBelowItsLevel() throws IOException {
        create(ReplayLevels.PLANNED_TRANSFERS - 1);
        startDeadlines();
        grid.changeLeader(true);
        assertThat(expiredAfter(4)).isEmpty();
        assertThat(expiredAfter(2)).startsWith(TIMERS).endsWith(LEASES);
    }

    @Test
    void anOutageEndsOnlyDelaysAndTtls() throws IOException {
        create(FeatureLevel.LATEST);
        startDeadlines();
        grid.bridge(60 * SECOND);
        assertThat(grid.state.readyCount("ttl") + grid.state.map("m").size())
                .as("after the no-op")
                .isZero();
        assertThat(expiredAfter(4)).containsExactly(TIMERS);
        assertThat(expiredAfter(2)).startsWith(TIMERS).endsWith(LEASES);
    }

    private void create(int level) {
        grid.upgradeTo(level);
        Duration second = Duration.ofSeconds(1);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withDedupWindow(second))));
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("ttl", "bytes").with(DeliverySettings.UNSET.withElementTtl(second))));
        grid.run(new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
    }

    /** The lease, the delay and the window share a queue, and the lease has the lowest sequence. */
    private void startDeadlines() {
        List.<Action>of(
                        new QueueAction.OfferWith("q", new byte[1], KEY, 0),
                        new DeliveryAction.Receive("q", 1, SECOND),
                        new QueueAction.OfferDelayed("q", List.of(new byte[1]), 5 * SECOND / 2),
                        TestGrid.offer("ttl", "a"),
                        new MapAction.PutWithTtl((MapAction.Put) TestGrid.put("m", "k", "v"), SECOND),
                        new LockAction.Acquire("lock", KEY, "owner", SECOND))
                .forEach(grid::run);
    }

    @Test
    void firstElectionOfANewClusterDelaysNoTimer() throws IOException {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.changeLeader(false);
        create(FeatureLevel.LATEST);
        startDeadlines();
        assertThat(expiredAfter(3)).containsExactly(TIMERS);
    }

    private List<String> expiredAfter(int seconds) throws IOException {
        GridState recovered = StateCodecTest.read(StateCodecTest.write(grid.state));
        assertThat(recovered).isEqualTo(grid.state);
        grid.state = recovered;
        grid.advance(seconds * SECOND);
        grid.tick();
        GridState state = grid.state.at(grid.now());
        boolean[] expired = {
            state.queue("q").readyFrom(2) == 2,
            state.readyCount("ttl") == 0,
            state.map("m").size() == 0,
            state.queue("q").readyFrom(1) == 1,
            !state.isHeld(state.locks().get("lock")),
            !state.remembers("q", KEY)
        };
        List<String> names = new ArrayList<>();
        for (int i = 0; i < expired.length; i++) {
            if (expired[i]) {
                names.add(i < TIMERS.length ? TIMERS[i] : LEASES[i - TIMERS.length]);
            }
        }
        return names;
    }
}
