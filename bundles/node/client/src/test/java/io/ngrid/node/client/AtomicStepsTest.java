package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.OperationId;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.Versioned;
import io.ngrid.node.client.map.ClusterMap;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AtomicStepsTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    private final OneNodeGrid grid = new OneNodeGrid();
    private final AtomicSteps steps = new AtomicSteps(grid.client, grid.timeoutNanos);
    private final ClusterQueue<String> orders = grid.queue("orders");
    private final ClusterQueue<String> invoices = grid.queue("invoices", 2);
    private final ClusterMap<String, String> totals = grid.map("totals");

    @AfterEach
    void close() {
        grid.close();
    }

    private Delivery<String> offerAndReceive(String order) throws InterruptedException {
        orders.offer(order);
        return orders.receive(Duration.ZERO, LEASE).orElseThrow();
    }

    @Test
    void executesAllPartsAndCreatesMissingQueuesAndMaps() throws Exception {
        totals.put("old", "1");
        Delivery<String> order = offerAndReceive("a");
        assertThat(steps.run(
                        null,
                        List.of(
                                order.acking(),
                                invoices.offering("b"),
                                grid.queue("later").offering("c", Duration.ofMinutes(1)),
                                grid.map("new").putting("k", "v"),
                                totals.removing("old"))))
                .isEqualTo(AtomicResult.DONE);
        assertThat(invoices).containsExactly("b");
        assertThat(grid.map("new")).containsEntry("k", "v");
        assertThat(totals).isEmpty();
        assertThat(grid.queue("later")).isEmpty();
        grid.advanceLogTime(Duration.ofSeconds(61));
        assertThat(grid.queue("later")).containsExactly("c");
        assertThatThrownBy(order::ack).isInstanceOf(StaleDeliveryException.class);
    }

    @Test
    void stepMayHaveOnlyExpectations() {
        totals.put("k", "1");
        List<AtomicPart> unchanged = List.of(
                totals.expecting("absent", 0),
                totals.expecting("k", totals.getVersioned("k").version()));

        assertThat(steps.run(null, unchanged)).isEqualTo(AtomicResult.DONE);
        totals.put("k", "2");
        assertThat(steps.run(null, unchanged)).isEqualTo(new AtomicResult(AtomicResult.Status.CHANGED, 1));
    }

    @Test
    void oldEntryWithOnlyExpectationsKeepsItsResult() {
        Action step = new CompositeAction.Atomically(
                List.of(new CompositeAction.Condition("totals", new byte[1], 0)), List.of());

        assertThat(grid.startWithOldData(ReplayLevels.EXPECTING_STEPS - 1, step))
                .containsExactly(new Result.Failed(Result.Reason.BAD_COMMAND, "an atomic step without actions"));
    }

    @Test
    void executesNothingWhenValueHasChangedOrQueueIsFull() throws Exception {
        totals.put("k", "1");
        Versioned<String> before = totals.getVersioned("k");
        totals.put("k", "1");
        invoices.offer("x");
        Delivery<String> order = offerAndReceive("a");
        assertThat(order.ackWith(
                        invoices.offering("b"), totals.putting("k", "2"), totals.expecting("k", before.version())))
                .isEqualTo(new AtomicResult(AtomicResult.Status.CHANGED, 2));
        assertThat(order.ackWith(totals.expecting("none", 0), invoices.offering("b"), invoices.offering("c")))
                .isEqualTo(new AtomicResult(AtomicResult.Status.FULL, 2));
        assertThat(invoices).containsExactly("x");
        assertThat(totals).containsEntry("k", "1");
        assertThat(order.ackWith(totals.expecting("k", totals.getVersioned("k").version()), totals.putting("k", "2"))
                        .isDone())
                .isTrue();
        assertThatThrownBy(() -> order.ackWith(invoices.offering("b")))
                .isInstanceOf(StaleDeliveryException.class)
                .hasMessageContaining("queue orders");
        assertThat(invoices).containsExactly("x");
    }

    @Test
    void stepWithIdIsIdempotent() {
        OperationId id = new OperationId("shop", 7);
        List<AtomicPart> parts = List.of(invoices.offering("b"));
        assertThat(steps.run(id, parts).isDone()).isTrue();
        assertThat(steps.run(id, parts).isDone()).isTrue();
        assertThat(invoices).containsExactly("b");
    }

    @Test
    void rejectsStepsOverTheLimitsBeforeSending() {
        AtomicPart part = totals.removing("k");
        assertThat(steps.run(null, Collections.nCopies(10_000, part)).isDone()).isTrue();
        for (int count : new int[] {0, 10_001}) {
            assertThatThrownBy(() -> steps.run(null, Collections.nCopies(count, part)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("1 to 10000");
        }
        AtomicPart large = new AtomicPart.Put("totals", new byte[1], new byte[5 << 20]);
        assertThatThrownBy(() -> steps.run(null, List.of(large, large)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("8 MiB");
    }

    @Test
    void replacesValueOnlyIfVersionMatches() {
        assertThat(totals.getVersioned("k")).isEqualTo(new Versioned<>(null, 0));
        assertThat(totals.replaceIfVersion("k", 5, "a")).isFalse();
        assertThat(totals.replaceIfVersion("k", 0, "a")).isTrue();
        assertThat(totals.replaceIfVersion("k", 0, "b")).isFalse();
        long version = totals.getVersioned("k").version();
        assertThat(totals.replaceIfVersion("k", version, "a")).isTrue();
        assertThat(totals.replaceIfVersion("k", version, "b")).isFalse();
        assertThat(totals).containsEntry("k", "a");
    }
}
