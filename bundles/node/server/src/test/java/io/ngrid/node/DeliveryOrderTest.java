package io.ngrid.node;

import static io.ngrid.api.OfferOptions.NONE;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Priorities, times to live, and chosen and following receives [Q38] to [Q41], on three real nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeliveryOrderTest {
    private static final Duration LEASE = Duration.ofHours(1);
    private static final Duration BRIEF = Duration.ofMillis(1);

    private TestCluster cluster;
    private NGridNode node;
    private String name;
    private DistributedQueue<String> queue;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 3, NGridNodes::start).start();
        node = cluster.node(1);
    }

    @BeforeEach
    void open(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
        queue = node.queue(name, Codecs.string());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void configure(UnaryOperator<QueueSettings> change) {
        queue = node.queue(change.apply(QueueSettings.of(name, "string")), Codecs.string());
    }

    /** The first character of an element is its priority. */
    private void offerRanked(String... elements) {
        queue.offerAll(List.of(elements), element -> NONE.withPriority(element.charAt(0) - '0'));
    }

    /** The first character of an element is its ordering key. */
    private void offerKeyed(String... elements) {
        queue.offerAll(List.of(elements), element -> NONE.withOrderingKey(element.substring(0, 1)));
    }

    private static List<String> elements(List<Delivery<String>> deliveries) {
        return deliveries.stream().map(Delivery::element).toList();
    }

    private List<Delivery<String>> chosen(Long... sequences) {
        return queue.receiveChosenAsync(List.of(sequences), LEASE).join();
    }

    @Test
    void readsAndPollsFollowThePrioritiesAndIteratorsTheOffers() throws InterruptedException {
        offerRanked("0a", "4b", "9c", "4d", "9e", "5f");
        assertThat(queue.peek()).isEqualTo("9c");
        assertThat(queue.browse(1, 4)).containsExactly("9e", "5f", "4b", "4d");
        assertThat(queue.iterator()).toIterable().containsExactly("0a", "4b", "9c", "4d", "9e", "5f");
        assertThat(queue.receive(3, ZERO, LEASE))
                .extracting(Delivery::element, Delivery::priority)
                .containsExactly(tuple("9c", 9), tuple("9e", 9), tuple("5f", 5));
        assertThat(queue.pollBatch(10)).containsExactly("4b", "4d", "0a");
    }

    @Test
    void responsesInSeveralPartsKeepTheDeliveryOrder() throws InterruptedException {
        String padding = "x".repeat(3 << 19);
        List.of("0a", "4b", "9c", "4d", "9e", "9f", "0g").forEach(element -> offerRanked(element + padding));
        List<String> expected = List.of("9c", "9e", "9f", "4b", "4d", "0a", "0g");
        UnaryOperator<List<String>> heads =
                all -> all.stream().map(element -> element.substring(0, 2)).toList();
        assertThat(heads.apply(queue.browse(0, 10))).isEqualTo(expected);
        List<Delivery<String>> received = queue.receive(10, ZERO, LEASE);
        assertThat(heads.apply(elements(received))).isEqualTo(expected);
        assertThat(queue.releaseAllAsync(received).join()).isEmpty();
        assertThat(heads.apply(elements(chosen(7L, 6L, 1L, 3L)))).containsExactly("0g", "9f", "0a", "9c");
    }

    @Test
    void iteratorsAndDrainsOfSeveralPagesMissNoPriority() {
        List<String> offered =
                IntStream.range(0, 2_500).mapToObj(i -> i * 7 % 10 + "-" + i).toList();
        offerRanked(offered.toArray(String[]::new));
        var iterator = queue.iterator();
        offerRanked("9-later");
        assertThat(iterator).toIterable().containsExactlyElementsOf(offered);
        List<String> inOrder = queue.browse(0, 10_000);
        List<String> drained = new ArrayList<>();
        assertThat(queue.drainTo(drained)).isEqualTo(2_501);
        assertThat(drained).isEqualTo(inOrder).isSortedAccordingTo((a, b) -> b.charAt(0) - a.charAt(0));
    }

    @Test
    void dropOldestIgnoresPriorities() {
        configure(settings -> settings.withCapacity(2).withFullPolicy(FullPolicy.DROP_OLDEST));
        List.of("9a", "0b", "4c").forEach(this::offerRanked);
        assertThat(queue.pollBatch(10)).containsExactly("4c", "0b");
    }

    @Test
    void strictQueueIgnoresPrioritiesAndChoices() {
        configure(settings -> settings.with(DeliverySettings.UNSET.withStrict(true)));
        offerRanked("0a", "9b");
        assertThat(queue.browse(0, 2)).containsExactly("0a", "9b");
        assertThat(chosen(2L)).isEmpty();
        assertThat(elements(chosen(1L))).containsExactly("0a");
    }

    @Test
    void workersDeadLettersAndListingsShowTheOptions() {
        Duration ttl = Duration.ofDays(3_660);
        queue.offer("a", NONE.withPriority(7).withTimeToLive(ttl));
        CompletableFuture<List<Object>> seen = new CompletableFuture<>();
        DeliveryListener<String> listener = delivery -> {
            delivery.reject("no");
            seen.complete(List.of(delivery.priority(), delivery.timeToLive()));
        };
        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, listener)) {
            assertThat(seen.join()).containsExactly(7, Optional.of(ttl));
        }
        queue.offer("b");
        assertThat(List.of(1L, 2L))
                .map(sequence -> queue.admin().get(sequence).orElseThrow())
                .extracting(QueueElement::state, QueueElement::priority, QueueElement::timeToLive)
                .containsExactly(
                        tuple(ElementState.DEAD, 7, Optional.of(ttl)), tuple(ElementState.READY, 4, Optional.empty()));
    }

    @Test
    void elementsExpireWithoutAConsumerAndBehindOthers() {
        OfferOptions keyed = NONE.withOrderingKey("k");
        queue.offer("stays", keyed);
        queue.offer("ready", NONE.withTimeToLive(BRIEF));
        queue.offer("blocked", keyed.withTimeToLive(BRIEF));
        await().atMost(Timeouts.HANG)
                .until(() ->
                        queue.admin().get(2).isEmpty() && queue.admin().get(3).isEmpty());
        assertThat(queue).containsExactly("stays");
        assertThat(queue.deadLetters(0, 10)).isEmpty();
        assertThatThrownBy(() -> queue.offer("never", NONE.withDelay(LEASE).withTimeToLive(LEASE)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("would expire before it is delivered");
    }

    @Test
    void chosenReceiveLeasesOnlyWhatIsReady() {
        offerKeyed("a1", "a2", "b1", "c1");
        queue.admin().pause();
        assertThat(chosen(1L)).isEmpty();
        queue.admin().resume();
        assertThat(elements(chosen(4L, 2L, 99L, 0L, -1L, Long.MAX_VALUE, 1L, 4L)))
                .containsExactly("c1", "a1");
        assertThat(chosen(4L)).isEmpty();
        assertThat(queue).containsExactly("b1");
    }

    @Test
    void returningAnElementMakesItsFollowersStale() throws InterruptedException {
        offerKeyed("a1", "a2", "a3", "b1");
        List<Delivery<String>> first = queue.receive(1, ZERO, LEASE);
        List<Delivery<String>> following =
                queue.receiveFollowingAsync(first, 10, LEASE).join();
        assertThat(elements(following)).containsExactly("a2", "a3");
        assertThat(elements(queue.receive(10, ZERO, LEASE))).containsExactly("b1");

        first.get(0).nack(ZERO, "failed");
        await().atMost(Timeouts.HANG).until(() -> following.stream().noneMatch(Delivery::isHeld));
        assertThatThrownBy(following.get(0)::ack).isInstanceOf(StaleDeliveryException.class);
        assertThat(queue.extendAllAsync(following, LEASE).join()).isEqualTo(following);
        assertThat(queue.receiveFollowingAsync(first, 10, LEASE).join()).isEmpty();
        assertThat(attemptsOfTheNextKey()).containsExactly(2, 1, 1);
    }

    @Test
    void returningAWholeKeyCountsEachAttempt() throws InterruptedException {
        offerKeyed("a1", "a2", "a3");
        List<Delivery<String>> held = new ArrayList<>(queue.receive(1, ZERO, LEASE));
        held.addAll(queue.receiveFollowingAsync(held, 10, LEASE).join());
        assertThat(queue.nackAllAsync(held, ZERO, "disconnected").join()).isEmpty();
        assertThat(attemptsOfTheNextKey()).containsExactly(2, 2, 2);
    }

    private List<Integer> attemptsOfTheNextKey() throws InterruptedException {
        List<Delivery<String>> held = new ArrayList<>(queue.receive(1, ZERO, LEASE));
        held.addAll(queue.receiveFollowingAsync(held, 10, LEASE).join());
        return held.stream().map(Delivery::attempt).toList();
    }

    @Test
    void choicesAndFollowersHaveLimits() {
        queue.offerAll(IntStream.range(0, 2_000).mapToObj(i -> "" + i % 1_000).toList(), NONE::withOrderingKey);
        List<Delivery<String>> held =
                chosen(LongStream.rangeClosed(1, 1_000).boxed().toArray(Long[]::new));
        assertThat(held).hasSize(1_000);
        List<Delivery<String>> more = new ArrayList<>(held);
        more.addAll(queue.receiveFollowingAsync(held, 1_000, LEASE).join());
        assertThat(more).hasSize(2_000);

        List<Runnable> beyond = List.of(
                () -> chosen(LongStream.rangeClosed(1, 1_001).boxed().toArray(Long[]::new)),
                () -> queue.receiveFollowingAsync(more.subList(0, 1_001), 1, LEASE)
                        .join(),
                () -> queue.receiveFollowingAsync(held, 1_001, LEASE).join(),
                () -> queue.receiveAsync(0, ZERO, LEASE).join(),
                () -> queue.receiveAsync(1_001, ZERO, LEASE).join());
        assertThat(chosen()).isEmpty();
        assertThat(queue.receiveFollowingAsync(List.of(), 1, LEASE).join()).isEmpty();
        assertThat(beyond)
                .allSatisfy(call -> assertThatThrownBy(call::run)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("1 to 1000"));
    }
}
