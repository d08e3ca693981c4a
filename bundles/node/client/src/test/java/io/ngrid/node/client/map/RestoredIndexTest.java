package io.ngrid.node.client.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapPosition;
import io.ngrid.api.NodeId;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.state.DeclarationRecords;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Tombstones;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which indexes count as issued before a restore [L3], although the state does not record the floor [M11]. */
class RestoredIndexTest {
    private static final long FLOOR = 1L << 40;
    private static final int MORE_THAN_REMEMBERED = 10_001;
    private static final List<String> RESET = List.of("clear", "a");

    private final MapWatch watch = new MapWatch(new NodeId("n1"));
    private final List<String> heard = new ArrayList<>();
    private GridState saved;

    @BeforeEach
    void save() {
        try (OneNodeGrid grid = new OneNodeGrid()) {
            grid.map("m").put("a", "1");
            saved = grid.state();
        }
    }

    @Test
    void onlyIndexesBelowTheFloorReset() throws InterruptedException {
        watch.stateReplaced(restored(saved, FLOOR));
        assertThat(resume(saved.appliedIndex())).isEqualTo(RESET);
        assertThat(resume(FLOOR - 1)).isEqualTo(RESET);
        assertThat(resume(FLOOR)).isEmpty();
        assertThat(resume(0)).containsExactly("a");
    }

    @Test
    void aNodeWithoutStateChecksTheIndexWhenItsSnapshotArrives() throws InterruptedException {
        MapWatch.Subscription old = watch.subscribe("m", FLOOR - 1, this::hear);
        MapWatch.Subscription recent = watch.subscribe("m", FLOOR, this::hear);
        assertThat(deliver(old)).isEmpty();

        watch.stateReplaced(restored(saved, FLOOR));
        assertThat(old.position()).isEqualTo(MapPosition.START);
        assertThat(deliver(old)).isEqualTo(RESET);
        assertThat(old.index()).isEqualTo(FLOOR);
        assertThat(deliver(recent)).isEmpty();
    }

    @Test
    void deletionsBeforeTheLastRestoreDoNotLowerTheFloor() throws InterruptedException {
        GridState first = afterDeletions(restored(saved, FLOOR), 3, FLOOR + 5);
        watch.stateReplaced(restored(first, 2 * FLOOR));
        assertThat(resume(2 * FLOOR - 1)).isEqualTo(RESET);
        assertThat(resume(2 * FLOOR)).isEmpty();
    }

    @Test
    void neitherTokensNorEvictedTombstonesAloneRaiseTheFloor() throws InterruptedException {
        GridState state = restored(saved, FLOOR);
        for (GridState later : List.of(
                afterDeletions(state, 3, 2 * FLOOR).withTokenFloor(2 * FLOOR),
                afterDeletions(state, MORE_THAN_REMEMBERED, 2 * FLOOR))) {
            watch.stateReplaced(later);
            assertThat(resume(FLOOR - 1)).isEqualTo(RESET);
            assertThat(resume(FLOOR)).isEmpty();
        }
    }

    @Test
    void anIndexSinceTheOldestRememberedDeletionAlwaysResumes() throws InterruptedException {
        GridState later = afterDeletions(restored(saved, FLOOR), MORE_THAN_REMEMBERED, 2 * FLOOR)
                .withTokenFloor(2 * FLOOR);
        watch.stateReplaced(later);
        assertThat(resume(FLOOR - 1)).isEqualTo(RESET);
        assertThat(resume(later.tombstones().queues().values().min().get())).isEmpty();
    }

    @Test
    void evictedTombstonesAreNotMistakenForARestore() throws InterruptedException {
        watch.stateReplaced(afterDeletions(saved, MORE_THAN_REMEMBERED, FLOOR));
        assertThat(resume(saved.appliedIndex())).isEmpty();
    }

    private static GridState restored(GridState old, long floor) {
        Configuration alone = new Configuration(
                new ClusterId(new UUID(2, floor)),
                Objects.requireNonNull(old.configuration()).voters(),
                0,
                FeatureLevel.LATEST);
        return old.inNewCluster(new LogPosition(old.appliedEpoch() + 1, floor), alone);
    }

    /** The state after one entry for each deletion of a queue whose next sequence was {@code tail}. */
    private static GridState afterDeletions(GridState state, int count, long tail) {
        Tombstones tombstones = state.tombstones();
        for (int i = 1; i <= count; i++) {
            tombstones = tombstones.withQueue("q" + i, state.appliedIndex() + i, tail);
        }
        return new GridState(
                state.appliedIndex() + count,
                state.appliedEpoch(),
                state.time(),
                state.configuration(),
                state.formation(),
                state.queues(),
                state.maps(),
                state.sessions(),
                state.ended(),
                tombstones,
                DeclarationRecords.NONE,
                state.used(),
                state.expiry(),
                state.producers(),
                state.locks(),
                state.hash());
    }

    private List<String> resume(long index) throws InterruptedException {
        return deliver(watch.subscribe("m", index, this::hear));
    }

    private List<String> deliver(MapWatch.Subscription subscription) throws InterruptedException {
        heard.clear();
        subscription.deliverPending();
        return List.copyOf(heard);
    }

    private void hear(MapChange change) {
        byte[] key = change.key();
        heard.add(key == null ? "clear" : new String(key, UTF_8));
    }
}
