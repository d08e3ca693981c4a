package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.EntryKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue that adapts its keys takes neither the memory nor the time of the others [Q33] [Q60]. */
class ConversionIsolationTest {
    private static final QueueSettings NORMAL = QueueSettings.of("q", "bytes");
    private static final QueueSettings FAIR = NORMAL.with(DeliverySettings.UNSET.withOption("order", "fair"));
    private static final Action MAKE_FAIR = new CatalogAction.DefineQueue(FAIR, true);

    private final FairGrid queue = new FairGrid(NORMAL);
    private final TestGrid grid = queue.grid;

    private void fill(int keys) {
        IntStream.range(0, keys).forEach(i -> queue.offer("key" + i, OfferOptions.NONE, 0));
    }

    private long memory() {
        return grid.state.queuesMemory().bytes();
    }

    private void finishConversion() {
        while (queue.queue().isConverting()) {
            grid.apply(EntryKind.TICK, new byte[0]);
        }
    }

    private @Nullable String rejection(long budget, Action action) {
        return new MemoryLimits(Long.MAX_VALUE, new QueueBudget(budget, "node-1"))
                .rejection(grid.state, action, WriteCost.of(grid.state, action).growth(), _ -> {});
    }

    @Test
    void theDeadlinesOfOthersPrecedeIt() {
        fill(10_000);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("timed", "bytes")));
        grid.run(new CatalogAction.CreateMap(
                MapSettings.of("m", "bytes", "bytes").withTtl(Duration.ofSeconds(1))));
        grid.run(new QueueAction.OfferDelayed(
                "timed", List.of(new byte[1]), Duration.ofSeconds(1).toNanos()));
        grid.run(TestGrid.put("m", "k", "v"));
        grid.run(MAKE_FAIR);

        grid.advance(Duration.ofSeconds(2).toNanos());
        grid.apply(EntryKind.TICK, new byte[0]);

        assertThat(queue.queue().isConverting()).isTrue();
        assertThat(grid.state.readyCount("timed")).isOne();
        assertThat(grid.state.map("m").size()).isZero();
    }

    @Test
    void callsAloneFinishIt() {
        fill(3_000);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("busy", "bytes")));
        grid.run(MAKE_FAIR);

        IntStream.range(0, 10).forEach(_ -> grid.run(TestGrid.offer("busy", "a")));
        assertThat(queue.queue().isConverting()).isTrue();
        IntStream.range(0, 11).forEach(_ -> grid.run(TestGrid.offer("busy", "a")));
        assertThat(queue.queue().isConverting()).isFalse();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1_500, 20_000, 250_000})
    void itsMemoryCountsFromTheStart(int keys) {
        fill(keys);
        long before = memory();
        long estimate = WriteCost.of(grid.state, MAKE_FAIR).growth();

        grid.run(MAKE_FAIR);
        long reserved = memory() - before;
        finishConversion();

        long actual = memory() - before;
        assertThat(List.of(estimate, reserved))
                .allSatisfy(bytes -> assertThat(bytes).isBetween(actual * 95 / 100, actual * 13 / 10));
    }

    @Test
    void theLeaderRefusesOnlyAChangeThatExceedsTheBudget() {
        fill(5_000);
        long budget = memory() * 3 / 2;
        Action declaration = new DeclarationAction.DeclareQueue(
                FAIR, new Declaration("n file", null, List.of("order"), List.of("n")));

        assertThat(rejection(budget, MAKE_FAIR))
                .contains("queue q has no memory left for order = fair", "queues.memory.max");
        assertThat(rejection(budget, declaration)).isNotNull();
        assertThat(rejection(budget, new CatalogAction.DefineQueue(NORMAL.withCapacity(9_000), true)))
                .isNull();
        assertThat(rejection(budget, new CatalogAction.CreateQueue(NORMAL))).isNull();
        assertThat(rejection(memory() + WriteCost.of(grid.state, MAKE_FAIR).growth(), MAKE_FAIR))
                .isNull();

        grid.run(declaration);
        finishConversion();
        assertThat(rejection(budget, declaration)).isNull();
        assertThat(rejection(budget, new CatalogAction.DefineQueue(NORMAL, true)))
                .isNull();

        grid.run(new CatalogAction.DefineQueue(NORMAL, true));
        assertThat(rejection(budget, declaration))
                .as("a repetition, which changes nothing")
                .isNull();
    }
}
