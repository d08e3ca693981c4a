package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.put;
import static io.ngrid.node.state.TestGrid.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Held entries and touches in the state machine [Q52]. */
class HoldAndTouchTest {
    private static final long MINUTE = 60_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createMap() {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateMap(MapSettings.of("m", "string", "string")));
    }

    @Test
    void touchChangesOnlyTheDeadline() {
        long version = hold("mine", MapAction.Condition.ALWAYS, 0);
        GridState before = grid.state;
        assertThat(grid.run(touch(lease(version, 10)))).isEqualTo(new Result.Touched(List.of()));
        assertThat(before.apply(grid.log.get(grid.log.size() - 1)).changes()).isEmpty();
        assertThat(grid.state.changesAfter("m", version)).isEmpty();
        assertThat(grid.state.mapsMemory()).isEqualTo(before.mapsMemory());
        assertThat(valueAfter(9)).isEqualTo("mine");
        assertThat(valueAfter(2)).isEqualTo("absent");
    }

    @Test
    void staleVersionLeavesTheValueOfAnotherWriter() {
        long version = hold("mine", MapAction.Condition.ALWAYS, 0);
        grid.run(put("m", "k", "theirs"));
        assertThat(hold("update", MapAction.Condition.VERSION, version)).isZero();
        assertThat(grid.run(touch(lease(version, 1)))).isEqualTo(new Result.Touched(List.of(0)));
        assertThat(valueAfter(100)).isEqualTo("theirs");
    }

    @Test
    void expiredEntryIsNotRevived() {
        long version = hold("mine", MapAction.Condition.ALWAYS, 0);
        grid.advance(2 * MINUTE);
        assertThat(grid.run(touch(lease(version, 1)))).isEqualTo(new Result.Touched(List.of(0)));
        assertThat(hold("update", MapAction.Condition.VERSION, version)).isZero();
        assertThat(valueAfter(0)).isEqualTo("absent");
    }

    @Test
    void lastMatchingLeaseOfARepeatedKeyCounts() {
        grid.run(put("m", "k", "permanent"));
        long version = grid.state.appliedIndex();
        assertThat(grid.run(touch(
                        lease(version, 50),
                        lease(version, 1),
                        lease(EntryLeases.ANY_VERSION, 5),
                        lease(version + 1, 50))))
                .isEqualTo(new Result.Touched(List.of(3)));
        assertThat(valueAfter(4)).isEqualTo("permanent");
        assertThat(valueAfter(2)).isEqualTo("absent");
        grid.run(put("m", "k", "next"));
        assertThat(valueAfter(100)).isEqualTo("next");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, Long.MAX_VALUE})
    void invalidLeaseFailsTheWholeAction(long nanos) {
        long version = hold("mine", MapAction.Condition.ALWAYS, 0);
        assertFailsWithoutChange(
                touch(lease(version, 5), new Lease(bytes("k"), version, nanos)), Result.Reason.BAD_COMMAND);
        assertFailsWithoutChange(
                new MapAction.Hold((MapAction.Put) put("m", "k", "v"), nanos), Result.Reason.BAD_COMMAND);
    }

    private long hold(String value, MapAction.Condition condition, long version) {
        Action hold = new MapAction.Hold(new MapAction.Put("m", bytes("k"), bytes(value), condition, version), MINUTE);
        return ((Result.Count) grid.run(hold)).value();
    }

    private static Lease lease(long version, long minutes) {
        return new Lease(bytes("k"), version, minutes * MINUTE);
    }

    private static Action touch(Lease... leases) {
        return new MapAction.Touch("m", List.of(leases));
    }

    private String valueAfter(long minutes) {
        grid.advance(minutes * MINUTE);
        grid.tick();
        StoredValue stored = grid.state.value("m", bytes("k"));
        return stored == null ? "absent" : text(stored.value());
    }

    private void assertFailsWithoutChange(Action action, Result.Reason reason) {
        GridState before = grid.state;
        assertThat(grid.run(action))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.reason()).isEqualTo(reason));
        assertThat(grid.state.maps()).isEqualTo(before.maps());
        assertThat(grid.state.queues()).isEqualTo(before.queues());
        assertThat(grid.state.mapsMemory()).isEqualTo(before.mapsMemory());
        assertThat(grid.state.nextDeadline()).isEqualTo(before.nextDeadline());
        assertThat(before.apply(grid.log.get(grid.log.size() - 1)).changes()).isEmpty();
    }
}
