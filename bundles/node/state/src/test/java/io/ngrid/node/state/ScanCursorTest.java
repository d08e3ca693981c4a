package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan finds every ready element that it has not skipped, at a cost that does not grow with the skipped ones [Q42]. */
class ScanCursorTest {
    private final TestGrid grid = TestGrid.withSession();
    private final ScanCursor cursor = new ScanCursor();

    private void create(boolean strict) {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.DefineQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withStrict(strict)), false));
    }

    private ReadOnlyQueue queue(String name) {
        return Objects.requireNonNull(grid.state.queue(name));
    }

    private void offer(int priority) {
        grid.run(new QueueAction.OfferWith(
                "q", Envelope.wrap(new byte[1], OfferOptions.NONE.withPriority(priority)), null, 0));
    }

    private List<Long> next(List<Long> skipped, int max) {
        return cursor.next(grid.state, queue("q"), skipped, sequence -> false, max);
    }

    private List<DeliveryRef> lease(long sequence) {
        Result.Received received = (Result.Received)
                grid.run(new DeliveryAction.ReceiveChosen("q", List.of(sequence), DeliveryAction.MAX_LEASE_NANOS));
        return received.sequences().stream()
                .map(leased -> new DeliveryRef("q", received.queue(), leased, received.receipt()))
                .toList();
    }

    @Test
    void leavesOutUnwantedElementsAndAsksAboutEachOnlyOnce() {
        create(false);
        for (int i = 0; i < 1_000; i++) {
            offer(i == 700 ? 9 : 4);
        }
        Set<Long> wanted = Set.of(1L, 500L, 701L, 1_000L);
        List<Long> asked = new ArrayList<>();

        for (int search = 0; search < 2; search++) {
            assertThat(cursor.next(
                            grid.state,
                            queue("q"),
                            List.of(),
                            sequence -> !wanted.contains(sequence) && asked.add(sequence),
                            10))
                    .containsExactly(701L, 1L, 500L, 1_000L);
        }

        assertThat(asked).hasSize(996).doesNotHaveDuplicates();
        assertThat(cursor.ranges()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"q", "q.dlq"})
    void neverHidesAnElementThatWasNotSkippedNorRepeatsOneThatStayedReady(String name) {
        create(false);
        Random random = new Random(1);
        List<DeliveryRef> held = new ArrayList<>();
        Set<Long> everSkipped = new HashSet<>();
        Set<Long> stillSkipped = new HashSet<>();
        List<Long> skipped = List.of();
        for (int step = 0; step < 2_000; step++) {
            long tail = queue("q").tail();
            long any = Math.max(1, tail - 1 - random.nextInt(20));
            switch (random.nextInt(7)) {
                case 0, 1 -> offer(3 + random.nextInt(3));
                case 2, 3 -> held.addAll(lease(any));
                case 4 -> grid.run(new ElementAction.Retry("q", any));
                default -> {
                    if (!held.isEmpty()) {
                        DeliveryRef delivery = held.remove(random.nextInt(held.size()));
                        grid.run(
                                switch (random.nextInt(3)) {
                                    case 0 -> new DeliveryAction.Ack(delivery);
                                    case 1 -> new DeliveryAction.Reject(delivery, "");
                                    default -> new DeliveryAction.Nack(delivery, 0, false, "");
                                });
                    }
                }
            }
            List<Long> ready = queue(name).inDeliveryOrder(0, 10_000);
            stillSkipped.retainAll(new HashSet<>(ready));

            List<Long> found = cursor.next(grid.state, queue(name), skipped, sequence -> false, 10_000);

            assertThat(found).isEqualTo(ready.stream().filter(found::contains).toList());
            assertThat(found).noneMatch(stillSkipped::contains);
            assertThat(ready).allMatch(sequence -> everSkipped.contains(sequence) || found.contains(sequence));
            skipped = found.stream()
                    .filter(sequence -> sequence % 3 != 0 || sequence < tail - 30)
                    .toList();
            everSkipped.addAll(skipped);
            stillSkipped.addAll(skipped);
        }
        assertThat(stillSkipped).hasSizeGreaterThan(10);
    }

    @Test
    void skippedElementsTakeOneRangePerPriorityDespiteGaps() {
        create(false);
        for (int i = 0; i < 3_000; i++) {
            offer(i % 2 == 0 ? 4 : 9);
        }
        for (long sequence = 1; sequence < 3_000; sequence += 3) {
            grid.run(new ElementAction.Delete("q", sequence));
        }

        int seen = 0;
        for (List<Long> page = next(List.of(), 100); !page.isEmpty(); page = next(page, 100)) {
            seen += page.size();
            assertThat(cursor.ranges()).isLessThanOrEqualTo(2);
        }

        assertThat(seen).isEqualTo(2_000);
        grid.run(new QueueAction.Clear("q"));
        assertThat(next(List.of(), 1)).isEmpty();
        assertThat(cursor.ranges()).isZero();
    }

    @Test
    void strictQueueYieldsNothingBehindASkippedOrLeasedElement() {
        create(true);
        offer(4);
        offer(9);
        offer(4);

        assertThat(next(List.of(), 9)).containsExactly(1L, 2L, 3L);
        assertThat(next(List.of(2L), 9)).containsExactly(1L);
        DeliveryRef first = lease(1).get(0);
        assertThat(next(List.of(), 9)).isEmpty();
        grid.run(new DeliveryAction.Ack(first));
        assertThat(next(List.of(), 9)).isEmpty();
        grid.run(new ElementAction.Delete("q", 2));
        assertThat(next(List.of(), 9)).containsExactly(3L);
    }
}
