package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No call gets data that expired in an outage, also if there is more than one entry can remove [Q8]. */
class ExpiredBacklogTest {
    private static final Duration TTL = Duration.ofMinutes(1);
    private static final DeliverySettings EXPIRING = DeliverySettings.UNSET.withElementTtl(TTL);

    @Test
    void theNoOpRemovesALargeRangeOfPlainElements() {
        FairGrid queue = new FairGrid(EXPIRING);
        for (int i = 0; i < 50; i++) {
            queue.run(new QueueAction.Offer("q", Collections.nCopies(1_000, new byte[1])));
        }

        queue.grid.bridge(2 * TTL.toNanos());

        assertThat(queue.queue().totalSize()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "strict", "fair"})
    void aQueueDeliversOnlyAfterItsExpiredElementsAreGone(String order) {
        FairGrid queue = new FairGrid(EXPIRING.withOption("order", order));
        IntStream.range(0, 6_000).forEach(i -> queue.offer("old" + i, OfferOptions.NONE, 0));
        queue.grid.advance(TTL.toNanos() / 2);
        queue.offer("fresh", OfferOptions.NONE, 0);

        queue.grid.bridge(TTL.toNanos() * 3 / 4);

        assertThat(queue.receive(10)).isEmpty();
        assertThat(((Result.Polled) queue.run(TestGrid.poll("q"))).sequences()).isEmpty();
        assertThat(tickWhileWaiting(queue.grid, new Query.QueueSize("q"))).isEqualTo(new Answer.Count(1));
        assertThat(queue.receive(10)).singleElement().matches(delivery -> delivery.sequence() == 6_001);
    }

    @Test
    void anExpiredEntryIsAbsentForEveryCall() {
        TestGrid grid = TestGrid.withSession();
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateMap(
                MapSettings.of("m", "bytes", "bytes").withTtl(TTL)));
        IntStream.range(0, 9_000).forEach(i -> grid.run(TestGrid.put("m", "early" + i, "1")));
        grid.advance(TTL.toNanos() / 2);
        List.of("get", "put", "add", "remove", "expect").forEach(key -> grid.run(TestGrid.put("m", key, "41")));

        grid.bridge(2 * TTL.toNanos());

        assertThat(grid.query(new Query.Get("m", TestGrid.bytes("get")))).isEqualTo(new Answer.Value(null, 0));
        assertThat(grid.run(TestGrid.put("m", "put", "new"))).isEqualTo(new Result.Previous(true, null, 0));
        assertThat(grid.run(new MapAction.Add("m", TestGrid.bytes("add"), 1, 0, true)))
                .isEqualTo(new Result.Count(1));
        assertThat(grid.run(new MapAction.Remove("m", TestGrid.bytes("remove"), null)))
                .isEqualTo(new Result.Previous(false, null, 0));
        CompositeAction.Condition absent = new CompositeAction.Condition("m", TestGrid.bytes("expect"), 0);
        assertThat(((Result.Step) grid.run(new CompositeAction.Atomically(List.of(absent), List.of()))).verdict())
                .isEqualTo(Result.Verdict.DONE);
        assertThat(tickWhileWaiting(grid, new Query.MapSize("m"))).isEqualTo(new Answer.Count(2));
    }

    private static Answer tickWhileWaiting(TestGrid grid, Query query) {
        assertThat(grid.state.awaitsExpiry(query)).isTrue();
        for (int i = 0; i < 100 && grid.state.awaitsExpiry(query); i++) {
            grid.apply(EntryKind.TICK, new byte[0]);
        }
        assertThat(grid.state.awaitsExpiry(query)).isFalse();
        return grid.query(query);
    }
}
