package io.ngrid.node.loop.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.node.state.DryRun;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.StateSize;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** [Q33] */
class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final long SECOND = 1_000_000_000L;
    private static final Member SELF = LeaderScript.member(3);
    private static final Member PEER = LeaderScript.member(1);

    private static MemoryBudget budget(long heapBytes, @Nullable Long configured) {
        return new MemoryBudget(
                SELF, new MemoryBudget.Options(heapBytes, configured, MIB), List.of(PEER, SELF), GridState.EMPTY, 0);
    }

    /** The manual lists these values. */
    @ParameterizedTest
    @CsvSource({
        "64, 0, 16",
        "256, 0, 115",
        "512, 0, 268",
        "1024, 0, 576",
        "4096, 0, 2419",
        "512, 128, 140",
        "256, 128, 28"
    })
    void defaultFollowsTheHeapAndTheMaps(long heap, long maps, long limit) {
        assertThat(MemoryBudget.defaultLimit(heap * MIB, maps * MIB) / MIB).isEqualTo(limit);
    }

    /** The serial collector leaves 495 MiB of a 512 MiB heap, and 990 MiB of 1 GiB. Offers are rejected from 90 % of the limit. */
    @ParameterizedTest
    @CsvSource({
        "dead letters or delayed or ordered elements, 495, 0, 10000000, 24",
        "deduplication keys of two windows at 10000 per second, 495, 0, 6000000, 40",
        "any count limit of 1.4.0 with full maps, 990, 128, 2000000, 200"
    })
    void defaultAdmitsTheSizingGoals(String goal, long heap, long maps, long items, long itemBytes) {
        assertThat(MemoryBudget.defaultLimit(heap * MIB, maps * MIB) / 10 * 9)
                .as(goal)
                .isGreaterThan(items * itemBytes);
    }

    @Test
    void lowestLimitOfTheConnectedNodesApplies() {
        MemoryBudget memory = budget(512 * MIB, 100 * MIB);
        memory.reported(PEER, 200 * MIB);
        assertThat(memory.budget()).isEqualTo(new QueueBudget(100 * MIB, "node-3"));
        memory.reported(PEER, 50 * MIB);
        memory.reported(PEER, 0);
        assertThat(memory.budget()).isEqualTo(new QueueBudget(50 * MIB, "node-1"));
        assertThat(memory.limit()).as("a node never repeats a peer's limit").isEqualTo(100 * MIB);
        memory.disconnected(PEER);
        assertThat(memory.budget()).isEqualTo(new QueueBudget(100 * MIB, "node-3"));
    }

    @Test
    void onlyVotersSetTheBudget() {
        MemoryBudget memory = budget(512 * MIB, 100 * MIB);
        memory.reported(PEER, 10 * MIB);
        memory.configured(List.of(SELF));
        assertThat(memory.budget()).isEqualTo(new QueueBudget(100 * MIB, "node-3"));

        memory.reported(PEER, 300 * MIB);
        memory.configured(List.of(PEER));
        memory.tick(GridState.EMPTY, SECOND);
        assertThat(memory.budget()).isEqualTo(new QueueBudget(300 * MIB, "node-1"));
        assertThat(memory.problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "queues within the limit, 64, 20, 15, 0, 200, false",
        "queues above the limit, 64, 20, 17, 0, 200, true",
        "queues and maps above the limit together, 64, 20, 9, 9, 200, true",
        "maps above the limit, 64, 10, 0, 17, 1, true",
        "maps above its own setting in a large heap, 2048, 128, 0, 768, 200, false",
        "maps that its setting allows for, 512, 300, 0, 330, 67, false",
        "the heap of the voters with queues above the budget, 512, 128, 360, 0, 268, false",
        "the same nominal heap under another collector, 495, 128, 360, 0, 268, false"
    })
    void learnerIsTooSmallByItsOwnLimits(
            String scenario, long heap, long mapsMax, long queues, long maps, long budget, boolean tooSmall) {
        StateSize size = new StateSize(queues * MIB, maps * MIB, budget * MIB);
        assertThat(new MemoryBudget.Options(heap * MIB, null, mapsMax * MIB)
                        .shortfall(size, 100)
                        .isPresent())
                .as(scenario)
                .isEqualTo(tooSmall);
    }

    @Test
    void reportsAConfiguredLimitThatTheHeapCannotHold() {
        assertThat(budget(512 * MIB, 384 * MIB).problem()).isEmpty();
        assertThat(budget(512 * MIB, 385 * MIB).problem())
                .isEqualTo("a heap of 512 MiB leaves 384 MiB for queues, but queues.memory.max is 385 MiB");
    }

    @Test
    void reportsThatItsLimitIsLessThanHalfOfTheOthers() {
        MemoryBudget memory = budget(512 * MIB, 100_000L);
        memory.reported(PEER, 200_000);
        memory.tick(GridState.EMPTY, SECOND);
        assertThat(memory.problem()).isEmpty();
        memory.reported(PEER, 200_002);
        memory.tick(GridState.EMPTY, 2 * SECOND);
        assertThat(memory.problem()).isEqualTo("its limit lowers the budget of all queues from 200002 to 100000 bytes");
    }

    @Test
    void reportsStoredDataAboveItsLimitUntilItIsGone() {
        Configuration alone =
                new Configuration(new ClusterId(new UUID(1, 1)), List.of(SELF), 0).atLevel(FeatureLevel.LATEST);
        DryRun run = new DryRun(GridState.EMPTY
                .apply(new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, alone.encode()))
                .state());
        run.execute(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")));
        run.execute(new RestoreAction.AddKeys(
                "q",
                LongStream.range(0, 1_000)
                        .mapToObj(key -> new SavedKey(new UUID(key, 0), 0))
                        .toList()));
        MemoryBudget memory = budget(2 * run.state().queuesMemory().bytes(), null);
        memory.tick(run.state(), SECOND);
        assertThat(memory.problem()).endsWith("but they take 1 MiB");
        memory.tick(GridState.EMPTY, 2 * SECOND);
        assertThat(memory.problem()).isEmpty();
    }
}
