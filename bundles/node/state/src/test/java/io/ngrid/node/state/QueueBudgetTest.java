package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** [Q33] */
class QueueBudgetTest {
    private static final long MIB = 1 << 20;
    private static final long HOUR = 3_600_000_000_000L;
    private static final String TOPIC = Names.ofTopic("t");
    private static final byte[] BODY = {1};

    private enum Item {
        DELAYED(i -> new QueueAction.OfferDelayed("q", List.of(BODY), HOUR + i * 20_000_000L)),
        SIZED(i -> new QueueAction.Offer("sized", Collections.nCopies(i == 1 ? 3_000 : 1, new byte[128 + i % 128]))),
        DEDUPLICATED(i -> new QueueAction.OfferWith("q", BODY, new UUID(i, i), 0)),
        ORDERED_BY_FEW_KEYS(i -> ordered("key-" + i % 10)),
        ORDERED_BY_DISTINCT_KEYS(i -> ordered("key-" + i)),
        PRIORITIZED(i -> with("q", OfferOptions.NONE.withPriority(i % 10))),
        EXPIRING(i -> with("q", OfferOptions.NONE.withPriority(i % 10).withTimeToLive(Duration.ofSeconds(60 + i)))),
        DEAD_LETTER(i -> new DeliveryAction.AddDeadLetters("q", List.of(BODY), "lease expired")),
        RESTORED_DEAD_LETTER(i -> new RestoreAction.AddElements(
                "q",
                List.of(new SavedElement(
                        BODY, 3, 0, false, 0, "node-1", new SavedElement.DeadLetter("x".repeat(200), 3, 0))))),
        IN_FLIGHT(i -> new DeliveryAction.Receive("q", 1, HOUR));

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final IntFunction<Action> action;

        Item(IntFunction<Action> action) {
            this.action = action;
        }
    }

    private final TestGrid grid = TestGrid.withSession();
    private final MemoryLimits limits = new MemoryLimits(Long.MAX_VALUE, new QueueBudget(MIB, "node-2"));
    private final List<ReadOnlyQueue> emptied = new ArrayList<>();
    private DryRun run = new DryRun(GridState.EMPTY);

    @BeforeEach
    void createQueues() {
        grid.upgradeTo(FeatureLevel.LATEST);
        for (String name : List.of("q", "other")) {
            grid.run(new CatalogAction.CreateQueue(
                    QueueSettings.of(name, "bytes").with(DeliverySettings.UNSET.withMaxDeliveries(1))));
        }
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("sized", "bytes").with(DeliverySettings.UNSET.withCapacityBytes(1L << 40))));
        run = new DryRun(grid.state);
    }

    private static Action ordered(String key) {
        return new QueueAction.OfferWith("q", Envelope.wrap(BODY, key, Map.of()), null, 0);
    }

    private static Action with(String queue, OfferOptions options) {
        return new QueueAction.OfferWith(queue, Envelope.wrap(BODY, options), null, 0);
    }

    private static Action offer(String queue, int count) {
        return new QueueAction.Offer(queue, Collections.nCopies(count, BODY));
    }

    private @Nullable String rejection(Action action) {
        return limits.rejection(
                run.state(), action, WriteCost.of(run.state(), action).growth(), emptied::add);
    }

    private Result admit(Action action) {
        assertThat(rejection(action)).isNull();
        Result result = run.execute(action);
        assertThat(result).isNotInstanceOf(Result.Failed.class);
        return result;
    }

    /** Executes actions until one is rejected, and returns the reason. */
    private String fill(IntFunction<Action> actions) {
        for (int i = 0; i < 1_000_000; i++) {
            String rejection = rejection(actions.apply(i));
            if (rejection != null) {
                return rejection;
            }
            run.execute(actions.apply(i));
        }
        throw new AssertionError("nothing is rejected at " + used() + " bytes");
    }

    private long used() {
        return run.state().queuesMemory().bytes();
    }

    private int receiveAndAck(String queue) {
        Result.Received received = (Result.Received) admit(new DeliveryAction.Receive(queue, 10, HOUR));
        for (long sequence : received.sequences()) {
            admit(new DeliveryAction.Ack(new DeliveryRef(queue, received.queue(), sequence, received.receipt())));
        }
        return received.sequences().size();
    }

    @ParameterizedTest
    @EnumSource
    void growthIsAnUpperBound(Item item) {
        run.execute(offer("q", 5_000));
        long bound = used() + 4_096; // items are allocated in blocks
        for (int i = 0; i < 5_000; i++) {
            bound += WriteCost.of(run.state(), item.action.apply(i)).growth();
            run.execute(item.action.apply(i));
            assertThat(used()).isLessThanOrEqualTo(bound); // after each, because packing later hides an excess
        }
    }

    /** At a hundredth of the size. The serial collector leaves 990 MiB of a 1 GiB heap, so the budget with full maps is 427 MiB. */
    @ParameterizedTest
    @EnumSource
    void eachFormerCountLimitIsAdmittedOnOneGibibyte(Item item) {
        limits.setBudget(new QueueBudget(427 * MIB / 100, "node-2"));
        admit(offer("q", 20_000));
        for (int i = 0; i < 20_000; i++) {
            admit(item.action.apply(i));
        }
    }

    /** At a hundredth of the size. The serial collector leaves 495 MiB of a 512 MiB heap, which makes a budget of 258 MiB. */
    @ParameterizedTest
    @CsvSource({"DEAD_LETTER, 100000", "DELAYED, 100000", "ORDERED_BY_FEW_KEYS, 100000", "DEDUPLICATED, 60000"})
    void eachSizingGoalIsAdmittedOnHalfAGibibyte(Item item, int count) {
        limits.setBudget(new QueueBudget(258 * MIB / 100, "node-2"));
        for (int i = 0; i < count; i++) {
            admit(item.action.apply(i));
        }
        admit(offer("q", 1)); // polled dead letters are admitted for longer than offers
    }

    @Test
    void offersAreRejectedFirstAndThenReceivesWhileAnotherQueueContinues() {
        admit(offer("q", 100_000));
        assertThat(fill(Item.DEDUPLICATED.action))
                .matches(
                        "queue q has no memory left for offers: with its dead letters it takes \\d+ bytes on every node, all queues take"
                                + " \\d+, and the budget is 1048576. Shorten .* first on node-2");
        assertThat(used()).isBetween(MIB * 89 / 100, MIB * 91 / 100);

        assertThat(fill(Item.IN_FLIGHT.action)).startsWith("queue q has no memory left for receives");
        assertThat(used()).isBetween(MIB * 95 / 100, MIB * 96 / 100);
        assertThat(rejection(offer("q", 1))).startsWith("queue q has no memory left for offers");

        admit(new QueueAction.OfferDelayed("other", Collections.nCopies(100, BODY), HOUR));
        admit(offer("other", 100_000));
        assertThat(receiveAndAck("other")).isEqualTo(10);
    }

    @Test
    void deadLettersCountTowardsTheirQueue() {
        admit(offer("q", 10));
        for (int i = 0; used() < 200_000; i++) {
            run.execute(Item.RESTORED_DEAD_LETTER.action.apply(i));
            run.execute(new DeliveryAction.Receive("q.dlq", 1, HOUR));
        }
        limits.setBudget(new QueueBudget(used(), "node-2"));
        assertThat(rejection(offer("q", 1))).isNotNull();
        assertThat(rejection(Item.IN_FLIGHT.action.apply(0))).isNotNull();
        admit(new DeliveryAction.Receive("q.dlq", 1, HOUR));
        admit(new QueueAction.Clear("q.dlq"));
        assertThat(receiveAndAck("q")).isEqualTo(10);
    }

    @Test
    void poisonedQueueAboveTheBudgetDrainsByRedrivingAndReceiving() {
        for (int i = 0; i < 5_000; i++) {
            run.execute(Item.DEAD_LETTER.action.apply(i));
        }
        run.execute(offer("q", 5_000));
        limits.setBudget(new QueueBudget(65_536, "node-2"));
        assertThat(rejection(Item.IN_FLIGHT.action.apply(0))).contains("redrive its dead letters");

        Action redrive = new DeliveryAction.Redrive("q", 1_000);
        for (int left = 10_000; left > 0; ) {
            if (rejection(new DeliveryAction.Receive("q", 10, HOUR)) == null) {
                left -= receiveAndAck("q");
            } else {
                assertThat(admit(redrive)).isNotEqualTo(new Result.Count(0));
            }
        }
    }

    private Action replacing(Action offer) {
        Result.Received received = (Result.Received) run.execute(new DeliveryAction.Receive("q", 1, HOUR));
        DeliveryRef id =
                new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
        return new CompositeAction.Atomically(List.of(), List.of(new DeliveryAction.Ack(id), offer));
    }

    @Test
    void stepIsExemptOnlyIfItsOfferTakesNoMoreThanWhatItAcknowledges() {
        run.execute(ordered("first"));
        run.execute(offer("q", 3));
        fill(Item.DELAYED.action);
        limits.setBudget(new QueueBudget(used(), "node-2"));

        admit(replacing(ordered("second")));
        admit(replacing(new QueueAction.OfferWith("q", Envelope.wrap(BODY, null, Map.of("a", "b")), null, 0)));
        assertThat(rejection(replacing(Item.DELAYED.action.apply(0)))).isNotNull();
        assertThat(rejection(replacing(ordered("third")))).isNotNull();
    }

    @Test
    void fullQueueThatDropsItsOldestElementAcceptsOffers() {
        run.execute(new CatalogAction.DefineQueue(
                new QueueSettings("q", "bytes", List.of(), 3_000, FullPolicy.DROP_OLDEST), true));
        for (int i = 0; i < 2_999; i++) {
            run.execute(Item.ORDERED_BY_FEW_KEYS.action.apply(i));
        }
        limits.setBudget(new QueueBudget(65_536, "node-2"));
        assertThat(rejection(ordered("key-1"))).isNotNull();

        run.execute(ordered("key-1"));

        admit(ordered("key-1"));
    }

    @Test
    void drainedQueueTakesAlmostNothing() {
        for (int i = 0; i < 900; i++) {
            grid.advance(20_000_000);
            grid.run(offer("q", 1));
        }

        grid.run(new QueueAction.Poll("q", 900));

        assertThat(grid.state.queuesMemory().bytes()).isLessThanOrEqualTo(32);
    }

    @Test
    void remedyNamesWhatTakesTheMemory() {
        assertThat(fill(Item.DEDUPLICATED.action))
                .contains("Shorten its dedup.window")
                .doesNotContain("purge");
        admit(new CatalogAction.DeleteQueue("q", "", true));
        admit(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), false));
        assertThat(fill(Item.DELAYED.action))
                .contains("Consume or purge its elements")
                .doesNotContain("dedup", "redrive");
    }

    @Test
    void blockedElementsFarAboveTheBudgetDrainByReceiving() {
        int count = 0;
        while (used() < 200_000) {
            run.execute(Item.ORDERED_BY_FEW_KEYS.action.apply(count++));
        }
        limits.setBudget(new QueueBudget(65_536, "node-2"));
        assertThat(rejection(offer("q", 1))).isNotNull();
        admit(offer("other", 10));
        assertThat(receiveAndAck("other")).isEqualTo(10);
        while (count > 0) {
            count -= receiveAndAck("q");
        }
        assertThat(Objects.requireNonNull(run.state().queue("q")).totalSize()).isZero();
        admit(offer("q", 1));
    }

    @Test
    void singleOfferCannotExceedTheBudget() {
        assertThat(rejection(new QueueAction.OfferDelayed("q", Collections.nCopies(100_000, BODY), HOUR)))
                .startsWith("queue q has no memory left for this offer of 100000 elements");
        admit(offer("q", 1_000_000));
    }

    private void subscribe(String name, String filter) {
        run.execute(new CatalogAction.CreateQueue(QueueSettings.of(TOPIC, "bytes")));
        run.execute(new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")
                .with(DeliverySettings.UNSET.withTopic("t").withFilter(HeaderFilter.parse(filter)))));
    }

    private static Action publish(String region) {
        return with(TOPIC, OfferOptions.NONE.withTimeToLive(Duration.ofDays(1)).withHeader("region", region));
    }

    @Test
    void costOfAPublicationCoversEachMatchingSubscription() {
        for (int i = 0; i < 20; i++) {
            subscribe("t.s" + i, i < 15 ? "region=eu" : "region=us");
        }
        WriteCost cost = WriteCost.of(run.state(), publish("eu"));
        assertThat(cost.copies()).isEqualTo(15);
        assertThat(cost.bytes()).isEqualTo(15 * publish("eu").bytes());

        for (int i = 1; i <= 100; i++) {
            run.execute(publish("eu"));
            assertThat(used()).isLessThanOrEqualTo(15 * 4_096 + i * cost.growth());
        }
    }

    @Test
    void subscriptionAtItsShareRefusesOnlyThePublicationsThatMatchIt() {
        subscribe("t.eu", "region=eu");
        subscribe("t.us", "region=us");

        assertThat(fill(i -> publish("eu"))).startsWith("subscription t.eu of topic t has no memory left for offers");
        assertThat(used()).isBetween(MIB * 89 / 100, MIB * 91 / 100);
        admit(publish("us"));
    }

    @Test
    void keysOfATopicCountTowardsItsOwnShare() {
        subscribe("t.none", "region=eu");
        assertThat(fill(i -> new QueueAction.OfferWith(TOPIC, BODY, new UUID(i, i), 0)))
                .startsWith("topic t has no memory left")
                .contains("Shorten its dedup.window");
        admit(offer(TOPIC, 1));
    }

    @Test
    void manySmallTemporarySubscriptionsAreEmptiedBeforeAnotherQueueIsRefused() {
        subscribe("t.none", "region=eu");
        for (int i = 0; i <= 100; i++) {
            run.execute(new CatalogAction.CreateTemporary(
                    QueueSettings.of("temporary:" + i, "bytes")
                            .withCapacity(i == 100 ? 1 : 100_000)
                            .withFullPolicy(FullPolicy.DROP_OLDEST)
                            .with(DeliverySettings.UNSET.withTopic("t").withCapacityBytes(MIB)),
                    HOUR));
        }
        for (int i = 0; i < 100; i++) {
            run.execute(with(TOPIC, OfferOptions.NONE.withPriority(i % 10)));
        }
        for (int i = 0; i < 1_000; i++) {
            run.execute(Item.EXPIRING.action.apply(i));
        }
        limits.setBudget(new QueueBudget(used(), "node-2"));

        assertThat(rejection(Item.EXPIRING.action.apply(0))).isNull();
        assertThat(emptied).as("all but the one that has little").hasSize(100);
    }

    @Test
    void callWhoseTemporaryCopiesAloneExceedTheBudgetIsRefused() {
        subscribe("t.none", "region=eu");
        run.execute(new CatalogAction.CreateTemporary(
                QueueSettings.of("temporary:1", "bytes")
                        .withCapacity(100_000)
                        .withFullPolicy(FullPolicy.DROP_OLDEST)
                        .with(DeliverySettings.UNSET.withTopic("t").withCapacityBytes(MIB)),
                HOUR));

        assertThat(rejection(new CompositeAction.Atomically(List.of(), Collections.nCopies(10_000, publish("us")))))
                .startsWith("the copies of this call in temporary subscriptions may take");
        assertThat(emptied).isEmpty();
    }

    @Test
    void fullQueueThatDropsAnElementWithOptionsAcceptsAnother() {
        run.execute(new CatalogAction.DefineQueue(
                new QueueSettings("q", "bytes", List.of(), 3_000, FullPolicy.DROP_OLDEST), true));
        for (int i = 0; i < 3_000; i++) {
            run.execute(Item.EXPIRING.action.apply(i));
        }
        limits.setBudget(new QueueBudget(used() / 2, "node-2"));

        admit(Item.EXPIRING.action.apply(0));
        assertThat(rejection(ordered("key"))).isNotNull();
    }

    @Test
    void receiveIsExemptIfTheElementsThatItWouldTakeHaveRecords() {
        run.execute(offer("q", 2_000));
        run.execute(new DeliveryAction.Receive("q", 1_000, HOUR));
        limits.setBudget(new QueueBudget(used(), "node-2"));
        long urgent = ((Result.Offered) run.execute(with("q", OfferOptions.NONE.withPriority(9)))).sequence();

        assertThat(rejection(new DeliveryAction.Receive("q", 1, HOUR))).isNull();
        assertThat(rejection(new DeliveryAction.Receive("q", 2, HOUR))).isNotNull();
        assertThat(rejection(new DeliveryAction.ReceiveChosen("q", List.of(urgent), HOUR)))
                .isNull();
        assertThat(rejection(new DeliveryAction.ReceiveChosen("q", List.of(urgent - 1), HOUR)))
                .isNotNull();
    }

    @Test
    void workForAStepIsLinearInItsParts() {
        subscribe("t.eu", "region=eu");
        allocatedFor(10); // loads classes
        assertThat(allocatedFor(10_000)).isLessThan(20 * allocatedFor(1_000));
    }

    private long allocatedFor(int parts) {
        Action step = new CompositeAction.Atomically(
                List.of(),
                IntStream.range(0, parts)
                        .mapToObj(i -> i % 2 == 0 ? publish("eu") : TestGrid.put("m", "key-" + i, "value"))
                        .toList());
        limits.setBudget(new QueueBudget(65_536, "node-2"));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        rejection(step);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
