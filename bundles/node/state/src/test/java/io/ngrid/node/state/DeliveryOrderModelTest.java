package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares priorities [Q38], expiry [Q39], chosen receives [Q40] and several leases per key [Q41] with a list of elements. */
class DeliveryOrderModelTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LEASE = 3_000 * SECOND;

    private final TestGrid grid = TestGrid.withSession();
    private final List<Element> elements = new ArrayList<>();
    private long seconds;
    private long dead;
    private long expired;

    private static final class Element {
        long sequence;
        int priority;
        int key;
        long expires = Long.MAX_VALUE;
        long receipt;
        long attempts;

        boolean inFlight() {
            return receipt != 0;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void Q38_Q39_Q40_Q41_matchModel(int seed) throws IOException {
        Random random = new Random(seed);
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withMaxDeliveries(0))));
        for (int i = 0; seed == 1 && i < 3_000; i++) { // enough for packed pages
            offer(random, false);
        }
        for (int step = 0; step < (seed == 1 ? 300 : 1_000); step++) {
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3 -> offer(random, true);
                case 4 -> receive(1 + random.nextInt(3));
                case 5 -> receiveChosen(random);
                case 6, 7 -> receiveFollowing(random);
                case 8, 9 -> settle(random);
                case 10 -> poll();
                default -> passOneSecond();
            }
            check(random);
        }
        assertThat(expired).isPositive();
    }

    private void offer(Random random, boolean keyed) {
        Element element = new Element();
        element.priority = random.nextBoolean() ? OfferOptions.DEFAULT_PRIORITY : random.nextInt(10);
        element.key = keyed ? random.nextInt(4) : 0;
        OfferOptions options = OfferOptions.NONE.withPriority(element.priority);
        options = element.key == 0 ? options : options.withOrderingKey("k" + element.key);
        if (random.nextInt(4) == 0) {
            int ttl = 1 + random.nextInt(8);
            element.expires = seconds + ttl;
            options = options.withTimeToLive(Duration.ofSeconds(ttl).minusMillis(500));
        }
        element.sequence = ((Result.Offered)
                        grid.run(new QueueAction.OfferWith("q", Envelope.wrap(new byte[1], options), null, 0)))
                .sequence();
        elements.add(element);
    }

    private List<Element> withKey(int key) {
        return elements.stream().filter(each -> each.key == key).toList();
    }

    private List<Element> ready() {
        return elements.stream()
                .filter(each -> !each.inFlight() && (each.key == 0 || isOnlyCandidate(each)))
                .sorted(Comparator.comparingInt(each -> -each.priority))
                .toList();
    }

    private boolean isOnlyCandidate(Element element) {
        List<Element> same = withKey(element.key);
        return same.get(0).equals(element) && same.stream().noneMatch(Element::inFlight);
    }

    private static List<Long> sequences(List<Element> some) {
        return some.stream().map(each -> each.sequence).toList();
    }

    private void receive(int max) {
        lease(
                new DeliveryAction.Receive("q", max, LEASE),
                ready().stream().limit(max).toList());
    }

    private void receiveChosen(Random random) {
        List<Element> chosen = random.ints(elements.isEmpty() ? 0 : 3, 0, Math.max(1, elements.size()))
                .mapToObj(elements::get)
                .toList();
        if (!chosen.isEmpty()) {
            lease(
                    new DeliveryAction.ReceiveChosen("q", sequences(chosen), LEASE),
                    chosen.stream().distinct().filter(ready()::contains).toList());
        }
    }

    private void receiveFollowing(Random random) {
        int key = 1 + random.nextInt(3);
        List<Element> held = withKey(key).stream().filter(Element::inFlight).toList();
        if (!held.isEmpty()) {
            List<Element> waiting =
                    withKey(key).stream().filter(each -> !each.inFlight()).toList();
            lease(
                    new DeliveryAction.ReceiveFollowing("q", List.of(ref(held.get(0))), 2, LEASE),
                    waiting.stream().limit(2).toList());
        }
    }

    private void lease(DeliveryAction action, List<Element> expected) {
        Result.Received received = (Result.Received) grid.run(action);
        assertThat(received.sequences()).as("%s", action).isEqualTo(sequences(expected));
        for (Element element : expected) {
            element.receipt = received.receipt();
            element.attempts++;
        }
        assertThat(received.attempts())
                .isEqualTo(expected.stream().map(each -> each.attempts).toList());
    }

    private DeliveryRef ref(Element element) {
        return new DeliveryRef("q", queue().created(), element.sequence, element.receipt);
    }

    private void settle(Random random) {
        List<Element> held = elements.stream().filter(Element::inFlight).toList();
        if (held.isEmpty()) {
            return;
        }
        Element element = held.get(random.nextInt(held.size()));
        if (random.nextBoolean()) {
            assertThat(grid.run(new DeliveryAction.Ack(ref(element)))).isEqualTo(new Result.Flag(true));
            elements.remove(element);
            return;
        }
        assertThat(grid.run(new DeliveryAction.Nack(ref(element), 0, true, ""))).isEqualTo(new Result.Flag(true));
        element.receipt = 0;
        for (Element later : held) {
            if (element.key != 0 && later.key == element.key && later.sequence > element.sequence) {
                assertThat(grid.run(new DeliveryAction.Ack(ref(later))))
                        .as("a later delivery")
                        .isEqualTo(new Result.Flag(false));
                later.receipt = 0;
                later.attempts--;
            }
        }
        expire();
    }

    private void poll() {
        List<Element> expected = ready().stream().limit(3).toList();
        assertThat(grid.run(new QueueAction.Poll("q", 3)).elements()).isEqualTo(sequences(expected));
        elements.removeAll(expected);
    }

    private void passOneSecond() {
        seconds++;
        grid.advance(SECOND);
        expire();
    }

    private void expire() {
        grid.tick();
        List<Element> due = elements.stream()
                .filter(each -> !each.inFlight() && each.expires <= seconds)
                .toList();
        dead += due.stream().filter(each -> each.attempts > 0).count();
        expired += due.stream().filter(each -> each.attempts == 0).count();
        elements.removeAll(due);
    }

    private ReadOnlyQueue queue() {
        return Objects.requireNonNull(grid.state.queue("q"));
    }

    private void check(Random random) throws IOException {
        List<Long> order = sequences(ready());
        int offset = random.nextInt(order.size() + 1);
        assertThat(queue().inDeliveryOrder(offset, 10_000)).isEqualTo(order.subList(offset, order.size()));
        assertThat(queue().readyAt(offset))
                .isEqualTo(order.stream().sorted().skip(offset).findFirst().orElse(queue().tail()));
        assertThat(queue().totalSize()).isEqualTo(elements.size());
        assertThat(grid.state.counts(queue()).dead()).isEqualTo(dead);
        assertThat(grid.state.counts(queue()).expired()).isEqualTo(expired);
        if (random.nextInt(20) == 0) {
            assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            StateCodec.write(grid.state, new DataOutputStream(bytes));
            GridState read = StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
            assertThat(read).isEqualTo(grid.state);
            grid.state = read;
        }
    }
}
