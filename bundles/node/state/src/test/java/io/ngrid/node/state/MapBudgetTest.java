package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One map cannot stop the others [Q16]. */
class MapBudgetTest {
    private static final int MAX = 1 << 20;
    private static final MapBudget BUDGET = new MapBudget(MAX);

    private final TestGrid grid = TestGrid.withSession();
    private final MemoryLimits limits = new MemoryLimits(MAX, QueueBudget.UNLIMITED);

    MapBudgetTest() {
        grid.upgradeTo(FeatureLevel.LATEST);
    }

    /** A put of an entry that counts with the given size. It creates the map. */
    private Action put(String map, String key, long memory) {
        grid.run(new CatalogAction.CreateMap(MapSettings.of(map, "bytes", "bytes")));
        return new MapAction.Put(
                map, TestGrid.bytes(key), new byte[(int) memory - 128 - key.length()], MapAction.Condition.ALWAYS, 0);
    }

    private static Action remove(String map, String key) {
        return new MapAction.Remove(map, TestGrid.bytes(key), null);
    }

    /** Executes a step if the leader would admit it, and otherwise returns the reason. */
    private @Nullable String run(Action... parts) {
        Action step = new CompositeAction.Atomically(List.of(), List.of(parts));
        String rejection = limits.rejection(grid.state, step, 0, queue -> {});
        if (rejection == null) {
            assertThat(grid.run(step)).isEqualTo(new Result.Step(Result.Verdict.DONE, 0));
        }
        return rejection;
    }

    @ParameterizedTest
    @ValueSource(ints = {MAX, 7 * MAX})
    void smallMapsShareTheWholeReserve(int largeBytes) {
        assertThat(run(put("large", "a", largeBytes))).isNull();
        assertThat(run(put("large", "b", 200))).contains("map large would be larger");
        assertThat(run(put("small", "a", BUDGET.smallBytes() + 1))).contains("map small would be larger");

        for (int i = 0; i < 16; i++) {
            assertThat(run(put("small-" + i, "a", BUDGET.smallBytes()))).isNull();
        }

        assertThat(run(put("small", "a", 200))).contains("used up the reserve of 131072 bytes");
    }

    @Test
    void stepCountsByItsTotal() {
        assertThat(run(put("large", "a", MAX), put("large", "b", 20_000), put("large", "c", 20_000)))
                .isNull();

        assertThat(run(remove("large", "b"), put("large", "d", 20_001))).isNotNull();
        assertThat(run(remove("large", "absent"), put("large", "d", 200))).isNotNull();
        assertThat(run(remove("large", "b"), remove("large", "b"), put("large", "d", 30_000)))
                .isNotNull();
        assertThat(run(remove("large", "b"), put("large", "b", 20_001))).isNotNull();
        assertThat(run(put("small", "a", 200), put("large", "d", 200))).isNotNull();

        assertThat(run(put("large", "d", 20_000), remove("large", "b"))).isNull();
        assertThat(run(remove("large", "c"), put("other", "c", 20_000))).isNull();
        assertThat(run(put("large", "e", MAX), remove("large", "e"))).isNull();
    }

    @Test
    void movingEntriesOutOfASmallMapIsBounded() {
        assertThat(run(put("archive", "first", 64L * MAX))).isNull();

        for (int i = 0; run(put("inbox", "k", BUDGET.smallBytes())) == null; i++) {
            assertThat(run(remove("inbox", "k"), put("archive", "k" + i, BUDGET.smallBytes())))
                    .isNull();
            assertThat(grid.state.mapsMemory()).isLessThanOrEqualTo(65L * MAX + BUDGET.reserveBytes());
        }
    }
}
