package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import io.ngrid.testkit.Loss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** [Q56] [Q59] The limits of a queue hold for the consumers of all nodes together, and waiting for them costs nothing. */
class DeliveryLimitsTest {
    static final EnumSet<MessagingCase> CASES =
            EnumSet.of(MessagingCase.RATE_REACHED, MessagingCase.IN_FLIGHT_MAX_REACHED);

    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long MILLI = SECOND / 1_000;
    private static final long TIMEOUT = 20 * SECOND;
    private static final String QUEUE = "calls";

    private final SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
    private final List<SimulatedNode> handlers = new ArrayList<>();
    private final List<Long> starts = new ArrayList<>();
    private long handlingNanos;
    private int running;
    private int mostRunning;

    private static QueueSettings settings(String key, String value) {
        return QueueSettings.of(QUEUE, "bytes").with(DeliverySettings.UNSET.withOption(key, value));
    }

    private static QueueSettings fair(String key, String value, String otherKey, String otherValue) {
        QueueSettings settings = settings(key, value);
        return settings.with(settings.deliveries().withOption("order", "fair").withOption(otherKey, otherValue));
    }

    private void start(QueueSettings settings, int elements) {
        cluster.startAll();
        cluster.awaitLeader();
        write(new CatalogAction.CreateQueue(settings));
        offer(elements);
        cluster.time().runFor(SECOND);
    }

    private void offer(int elements) {
        for (int left = elements; left > 0; left -= 1_000) {
            write(new QueueAction.Offer(QUEUE, Collections.nCopies(Math.min(left, 1_000), new byte[8])));
        }
    }

    private void offerWithKey(String key, int elements) {
        write(new CompositeAction.OfferEach(Collections.nCopies(elements, keyedOffer(key))));
    }

    private static QueueAction.OfferWith keyedOffer(String key) {
        return new QueueAction.OfferWith(
                QUEUE, Envelope.wrap(new byte[8], OfferOptions.NONE.withOrderingKey(key)), null, 0);
    }

    private Result write(Action action) {
        return cluster.await(cluster.node(1).client().write(action, TIMEOUT)).result();
    }

    private Result.Received receive(int max) {
        return (Result.Received) write(new DeliveryAction.Receive(QUEUE, max, 1_000 * SECOND));
    }

    /** Asks for more after it has handled a batch. */
    private void consume(SimulatedNode node, int max) {
        var _ = node.client()
                .receiveWaiting(new DeliveryAction.Receive(QUEUE, max, 10 * SECOND), 30 * SECOND, TIMEOUT)
                .thenAccept(response -> {
                    Result.Received received = (Result.Received) response.result();
                    received.sequences().forEach(sequence -> {
                        handlers.add(node);
                        starts.add(cluster.time().now());
                        mostRunning = Math.max(mostRunning, ++running);
                    });
                    cluster.time().after(handlingNanos, handlingNanos, () -> {
                        running -= received.sequences().size();
                        received.sequences().forEach(sequence -> acknowledge(node, received, sequence));
                        consume(node, max);
                    });
                });
    }

    private static void acknowledge(SimulatedNode node, Result.Received received, long sequence) {
        DeliveryRef id = new DeliveryRef(QUEUE, received.queue(), sequence, received.receipt());
        var _ = node.client().writeWithNext(new DeliveryAction.Ack(id), TIMEOUT);
    }

    private long committed() {
        return cluster.monitor().logs.committedIndex();
    }

    /** The rates around 50 and 100 per second have the smallest batches for their intervals. */
    @ParameterizedTest
    @CsvSource({
        "7/1m, 120, 2, 1, 1",
        "49/1s, 3, 2, 1, 1",
        "99/1s, 3, 2, 1, 1",
        "99/1s, 3, 25, 4, 1",
        "149/1s, 3, 2, 2, 10",
        "1000/1s, 2, 2, 4, 1",
        "5000/1s, 2, 2, 1, 100",
        "5000/1s, 2, 10, 2, 100"
    })
    void backlogReachesTheRate(String text, long seconds, long fsyncMillis, int consumersPerNode, int max) {
        QueueSettings settings = settings("delivery.rate", text);
        DeliveryRate rate = Objects.requireNonNull(Settings.DELIVERY_RATE.get(settings.deliveries()));
        long allowed = rate.count() * seconds / rate.period().toSeconds();
        start(settings, (int) (2 * allowed));
        for (SimulatedNode node : cluster.nodes()) {
            node.machine().setFsyncLatency(fsyncMillis * MILLI);
            for (int i = 0; i < consumersPerNode; i++) {
                consume(node, max);
            }
        }

        cluster.time().runFor(seconds * SECOND);

        assertThat((long) starts.size()).isBetween(allowed * 9 / 10, allowed);
    }

    /** Each call takes longer than an interval, so the consumer must get the grants that have passed meanwhile. */
    @ParameterizedTest
    @CsvSource({
        "delivery.rate, 50, 0",
        "delivery.rate, 0, 25",
        "delivery.rate, 50, 25",
        "key.rate, 50, 0",
        "key.rate, 0, 25",
        "key.rate, 50, 25"
    })
    void slowReceivesReachMostOfTheRate(String key, long roundTripMillis, long fsyncMillis) {
        start(fair(key, "20/1s", "key.in.flight.max", "100"), 0);
        offerWithKey("tenant", 300);
        SimulatedNode follower = follower(cluster.awaitLeader());
        for (SimulatedNode node : cluster.nodes()) {
            if (fsyncMillis > 0) {
                node.machine().setFsyncLatency(fsyncMillis * MILLI);
            }
            if (roundTripMillis > 0 && !node.equals(follower)) {
                delay(node, follower, roundTripMillis * MILLI / 2);
                delay(follower, node, roundTripMillis * MILLI / 2);
            }
        }

        consume(follower, 10);
        cluster.time().runFor(10 * SECOND);

        assertThat(starts).hasSizeGreaterThanOrEqualTo(200 * 8 / 10);
        assertNoPeriodExceeds(20);
    }

    /** A pause makes several grants late, and the following ones are on time. Without longer intervals, they would overfill a period. */
    @ParameterizedTest
    @ValueSource(strings = {"delivery.rate", "key.rate"})
    void lateGrantsOverfillNoPeriod(String key) {
        start(fair(key, "20/1s", "key.in.flight.max", "100"), 0);
        offerWithKey("tenant", 300);
        consume(cluster.node(1), 10);

        for (long pauseMillis = 60; pauseMillis < 400; pauseMillis += 70) {
            cluster.time().runFor(3 * SECOND / 2);
            write(new ElementAction.Pause(QUEUE, true));
            cluster.time().runFor(pauseMillis * MILLI);
            write(new ElementAction.Pause(QUEUE, false));
        }

        assertThat(starts).hasSizeGreaterThan(100);
        assertNoPeriodExceeds(20);
    }

    private void delay(SimulatedNode from, SimulatedNode to, long nanos) {
        Link link = cluster.network().link(from.id(), to.id());
        link.minDelayNanos = nanos;
        link.maxDelayNanos = nanos;
    }

    /** A rate applies to the log times of the grants, and not to the times at which the responses arrive. */
    private void assertNoPeriodExceeds(int count) {
        List<Long> grants = new ArrayList<>();
        long waitingBefore = 0;
        for (long index = 1; index <= committed(); index++) {
            GridState state = cluster.monitor().states.at(index);
            ReadOnlyQueue queue = state.queue(QUEUE);
            long waiting = queue == null ? 0 : queue.totalSize() - queue.held().inFlight();
            grants.addAll(Collections.nCopies((int) Math.max(0, waitingBefore - waiting), state.time()));
            waitingBefore = waiting;
        }
        assertThat(grants).hasSizeGreaterThanOrEqualTo(starts.size());
        for (int i = count; i < grants.size(); i++) {
            assertThat(grants.get(i) - grants.get(i - count)).as("grant %d", i).isGreaterThan(SECOND);
        }
    }

    /** The keys start at different times, so the leader must wake a consumer for each of them. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void keysThatWaitForTheirRateWriteNothingAndAreWokenOnTime(String slots) {
        int keys = 3;
        long interval = 6 * SECOND;
        start(fair("key.rate", "10/1m", "key.in.flight.max", slots), 0);
        cluster.nodes().forEach(node -> consume(node, 10));
        for (int key = 0; key < keys; key++) {
            offerWithKey("tenant-" + key, 10);
            cluster.time().runFor(interval / keys - SECOND / 4);
        }
        assertThat(starts).hasSize(keys);

        for (int next = keys; next < 4 * keys; next++) { // shorter than the consumers' wait
            long due = starts.get(next - keys) + interval;
            long before = committed();
            cluster.time().runFor(due - 30 * MILLI - cluster.time().now());
            assertThat(committed()).as("the log before grant %d", next).isEqualTo(before);

            cluster.time().runFor(60 * MILLI);
            assertThat(starts).hasSize(next + 1);
            cluster.time().runFor(SECOND / 2);
            assertThat(committed() - before)
                    .as("a receive and its acknowledgement")
                    .isLessThanOrEqualTo(2);
        }
    }

    /** [Q60] The queues of the seeds are so small that one entry converts them. */
    @Test
    void nextLeaderFinishesConversionAndWakesConsumers() {
        int keys = 5_000;
        start(QueueSettings.of(QUEUE, "bytes"), 0);
        for (int first = 0; first < keys; first += 1_000) {
            write(new CompositeAction.OfferEach(IntStream.range(first, first + 1_000)
                    .mapToObj(key -> keyedOffer("tenant-" + key))
                    .toList()));
        }
        SimulatedNode leader = cluster.awaitLeader();
        QueueSettings concurrent = fair("key.rate", "1/1m", "key.in.flight.max", "2");
        var _ = leader.client().write(new CatalogAction.DefineQueue(concurrent, true), TIMEOUT);
        cluster.time().runUntil(this::isConverting, SECOND);
        leader.crash(Loss.NONE);

        consume(follower(leader), 1_000);
        cluster.time().runUntil(() -> starts.size() >= keys, 20 * SECOND);

        assertThat(starts).hasSize(keys);
    }

    private boolean isConverting() {
        return Objects.requireNonNull(cluster.monitor().states.latest().queue(QUEUE))
                .isConverting();
    }

    private SimulatedNode follower(SimulatedNode leader) {
        return cluster.nodes().stream()
                .filter(node -> !node.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("slow")
    void backlogReachesTenPerHour() {
        backlogReachesTheRate("10/1h", 3_600, 2, 1, 1);
    }

    @ParameterizedTest
    @CsvSource({"delivery.rate, 1/1h", "in.flight.max, 1"})
    void waitingWritesNothingAndDelaysNoOtherQueue(String key, String value) {
        start(settings(key, value), 10);
        write(new CatalogAction.CreateQueue(QueueSettings.of("other", "bytes")));
        assertThat(receive(10).sequences()).hasSize(1);
        cluster.nodes().forEach(node -> cluster.await(node.client().write(new QueueAction.Poll("other", 1), TIMEOUT)));
        cluster.time().runFor(SECOND);
        long before = committed();

        cluster.nodes().forEach(node -> consume(node, 10));
        cluster.time().runFor(70 * SECOND);

        assertThat(starts).isEmpty();
        assertThat(committed()).isEqualTo(before);
        long start = cluster.time().now();
        write(new QueueAction.Offer("other", List.of(new byte[1])));
        assertThat(write(new QueueAction.Poll("other", 1)).elements()).hasSize(1);
        assertThat(cluster.time().now() - start).isLessThan(50 * MILLI);
    }

    @Test
    void idleTimeAndPausesSaveNoAllowance() {
        start(settings("delivery.rate", "500/1s"), 1_000);
        cluster.time().runFor(10 * SECOND);
        assertThat(receive(1_000).sequences().size()).isBetween(9, 10);

        write(new ElementAction.Pause(QUEUE, true));
        cluster.time().runFor(10 * SECOND);
        write(new ElementAction.Pause(QUEUE, false));

        assertThat(write(new QueueAction.Poll(QUEUE, 1_000)).elements().size()).isBetween(9, 10);
    }

    /** The filler makes each node load the last grant from a checkpoint. */
    @Test
    void restartOfAllNodesKeepsTheSchedule() {
        start(settings("delivery.rate", "1/1m"), 10);
        assertThat(receive(10).sequences()).hasSize(1);
        long granted = cluster.time().now();
        long index = committed();
        write(new CatalogAction.CreateQueue(QueueSettings.of("filler", "bytes")));
        while (cluster.nodes().stream()
                .anyMatch(
                        node -> Objects.requireNonNull(node.status()).applied().checkpointIndex() < index)) {
            write(new QueueAction.Offer("filler", List.of(new byte[64 << 10])));
            cluster.time().runFor(SECOND / 10);
        }
        cluster.nodes().forEach(node -> node.crash(Loss.NONE));
        cluster.startAll();
        cluster.awaitLeader();
        assertThat(cluster.time().now() - granted).isLessThan(50 * SECOND);

        consume(cluster.node(1), 10);
        cluster.time().runUntil(() -> !starts.isEmpty(), 120 * SECOND);

        assertThat(starts.get(0) - granted).isBetween(59 * SECOND, 65 * SECOND);
    }

    @Test
    void changedRateAppliesToWaitingConsumersAtOnce() {
        start(settings("delivery.rate", "1/1d"), 100);
        consume(cluster.node(1), 1);
        cluster.time().runFor(SECOND);
        assertThat(starts).hasSize(1);

        write(new CatalogAction.DefineQueue(settings("delivery.rate", "10/1s"), true));
        cluster.time().runFor(SECOND);
        assertThat(starts.size()).isBetween(10, 12);

        write(new CatalogAction.DefineQueue(QueueSettings.of(QUEUE, "bytes"), true));
        cluster.time().runUntil(() -> starts.size() == 100, 2 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void nodesShareTheElementsInFlight(int max) {
        handlingNanos = 10 * MILLI;
        start(settings("in.flight.max", String.valueOf(max)), 600);
        for (int i = 0; i < 5; i++) {
            cluster.nodes().forEach(node -> consume(node, 1));
        }

        cluster.time().runUntil(() -> starts.size() == 600, 60 * SECOND);

        assertThat(mostRunning).isEqualTo(max);
        assertThat(cluster.nodes())
                .allSatisfy(node ->
                        assertThat(Collections.frequency(handlers, node)).isGreaterThan(600 / 5));
    }

    @Test
    void nodesShareTheRate() {
        start(settings("delivery.rate", "100/1s"), 300);
        cluster.nodes().forEach(node -> consume(node, 1));

        cluster.time().runUntil(() -> starts.size() == 300, 60 * SECOND);

        assertThat(cluster.nodes())
                .allSatisfy(node ->
                        assertThat(Collections.frequency(handlers, node)).isGreaterThan(300 / 5));
    }

    @Test
    void waitingPollIgnoresTheLimitOfElementsInFlight() {
        start(settings("in.flight.max", "1"), 1);
        assertThat(receive(1).sequences()).hasSize(1);
        consume(cluster.node(1), 1);
        CompletableFuture<GridClient.WriteResult> poll =
                cluster.node(1).client().pollWaiting(new QueueAction.Poll(QUEUE, 1), TIMEOUT, TIMEOUT);
        cluster.time().runFor(SECOND);

        offer(1);
        cluster.time().runFor(SECOND / 10);

        assertThat(poll).isCompletedWithValueMatching(result -> result.bodies().size() == 1);
        assertThat(starts).isEmpty();
    }

    @Test
    void deadLettersHaveNoLimit() {
        start(settings("delivery.rate", "1/1h"), 0);
        write(new DeliveryAction.AddDeadLetters(QUEUE, Collections.nCopies(5, new byte[8]), "failed"));

        assertThat(write(new DeliveryAction.Receive(QUEUE + ".dlq", 10, SECOND)).elements())
                .hasSize(5);
    }

    /** Runs only as many seeds as it takes. */
    @Test
    @Tag("proof")
    void seedsPassAndReachBothLimits() {
        Set<MessagingCase> missing = EnumSet.copyOf(CASES);
        long first = Plan.LAST_SEED_WITHOUT_DELIVERY_LIMITS + 1;
        for (long seed = first; seed < first + 100 && !missing.isEmpty(); seed++) {
            if (Plan.of(seed, Options.any()).hasMessaging()) {
                Simulation.Outcome outcome = Simulation.run(seed, Options.any(), null);
                assertThat(outcome.rule())
                        .as("seed %d: %s", seed, outcome.message())
                        .isNull();
                missing.removeAll(outcome.cases());
            }
        }
        assertThat(missing).isEmpty();
    }
}
