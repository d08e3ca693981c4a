package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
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
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Topics [Q36] and temporary queues [Q37] in the state machine. */
class TopicsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String TOPIC = "topic:t";
    private static final String TEMPORARY = "temporary:1";
    private static final UUID KEY = new UUID(1, 2);
    private static final Result DONE = new Result.Done();

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createTopic() {
        grid.upgradeTo(FeatureLevel.LATEST);
        assertThat(create(QueueSettings.of(TOPIC, "bytes"))).isEqualTo(DONE);
    }

    @AfterEach
    void bodiesAndCheckpointMatchState() throws IOException {
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))))
                .isEqualTo(grid.state);
    }

    @Test
    void Q36_publicationReachesSubscriptionsThatExistAndMatch() {
        grid.run(TestGrid.offer(TOPIC, "before"));
        create(subscription("all"));
        QueueSettings europe = subscription("eu");
        create(europe.with(europe.deliveries().withFilter(HeaderFilter.parse("region=eu|uk"))));

        grid.run(TestGrid.offer(TOPIC, "a", "b"));
        grid.run(publication("c", OfferOptions.NONE.withHeader("region", "uk"), null));
        grid.run(publication("d", OfferOptions.NONE.withHeader("region", "us"), null));

        assertThat(drain("all")).containsExactly("a", "b", "c", "d");
        assertThat(drain("eu")).containsExactly("c");
        assertThat(queue(TOPIC).totalSize()).isZero();
    }

    @Test
    void Q36_countsPublicationsThatReachNoSubscription() {
        grid.run(TestGrid.offer(TOPIC, "a", "b"));
        QueueSettings europe = subscription("eu");
        create(europe.with(europe.deliveries().withFilter(HeaderFilter.parse("region=eu"))));
        grid.run(publication("c", OfferOptions.NONE.withHeader("region", "eu"), null));
        grid.run(publication("d", OfferOptions.NONE, KEY));
        grid.run(publication("duplicate", OfferOptions.NONE, KEY));

        assertThat(queue(TOPIC).offered()).isEqualTo(4);
        assertThat(queue(TOPIC).unrouted()).isEqualTo(3);
    }

    @Test
    void Q36_leavesTheCountAloneWhileOlderNodesShareTheState() {
        TestGrid old = TestGrid.withSession();
        old.upgradeTo(ReplayLevels.UNROUTED_COUNT - 1);
        old.run(new CatalogAction.CreateQueue(QueueSettings.of(TOPIC, "bytes")));
        old.run(TestGrid.offer(TOPIC, "a"));

        assertThat(old.state.queue(TOPIC))
                .extracting(ReadOnlyQueue::offered, ReadOnlyQueue::unrouted)
                .containsExactly(1L, 0L);
    }

    @Test
    void Q36_fullSubscriptionRejectsPublicationForAll() {
        create(subscription("a").withCapacity(1).withFullPolicy(FullPolicy.DROP_OLDEST));
        create(subscription("b").withCapacity(1));
        grid.run(TestGrid.offer(TOPIC, "first"));

        assertRejected(
                grid.run(publication("second", OfferOptions.NONE, KEY)),
                Reason.SUBSCRIPTION_FULL,
                "subscription b of topic t");

        assertThat(drain("a")).containsExactly("first");
        assertThat(drain("b")).containsExactly("first");
        assertThat(grid.run(publication("second", OfferOptions.NONE, KEY)))
                .isEqualTo(new Result.Offered(Verdict.DONE, 2));
    }

    @Test
    void Q36_duplicateDoesNotReachLaterSubscription() {
        grid.run(publication("x", OfferOptions.NONE, KEY));
        create(subscription("late"));

        assertThat(grid.run(publication("x", OfferOptions.NONE, KEY)))
                .isEqualTo(new Result.Offered(Verdict.DUPLICATE, 1));
        assertThat(drain("late")).isEmpty();
    }

    @Test
    void Q36_limitsCopiesOfOneAction() {
        for (int i = 0; i < 64; i++) {
            create(subscription("s" + i));
        }
        Action half = new QueueAction.OfferWith(TOPIC, new byte[DistributedTopic.MAX_FAN_OUT_BYTES / 128], null, 0);

        assertRejected(
                grid.run(new CompositeAction.Atomically(List.of(), List.of(half, half, TestGrid.offer(TOPIC, "")))),
                Reason.NOT_ALLOWED,
                "64 matching subscriptions");
        assertThat(queue("s0").totalSize()).isZero();
        assertThat(grid.run(new CompositeAction.Atomically(List.of(), List.of(half, half))))
                .isEqualTo(new Result.Step(Verdict.DONE, 0));
    }

    @Test
    void Q36_limitsSubscriptions() {
        for (int i = 0; i < DistributedTopic.MAX_SUBSCRIPTIONS; i++) {
            assertThat(create(subscription("s" + i))).isEqualTo(DONE);
        }
        assertRejected(create(subscription("more")), Reason.STORAGE_FULL, "1000 subscriptions");
        assertThat(create(subscription("s1"))).isEqualTo(DONE);
    }

    @Test
    void Q36_elementThatWouldExpireDuringDelayCountsAsExpiredBelowLevel15() {
        TestGrid old = TestGrid.withSession();
        old.upgradeTo(ReplayLevels.TTL_FROM_DUE_TIME - 1);
        QueueSettings brief = subscription("brief");
        Stream.of(
                        QueueSettings.of(TOPIC, "bytes"),
                        brief.with(brief.deliveries().withElementTtl(Duration.ofSeconds(1))),
                        subscription("other"))
                .forEach(settings -> old.run(new CatalogAction.CreateQueue(settings)));

        old.run(new QueueAction.OfferWith(TOPIC, new byte[1], null, 2 * SECOND));

        assertThat(old.state.counts(old.state.queue("brief")).expired()).isEqualTo(1);
        assertThat(old.state.queue("other").totalSize()).isEqualTo(1);
    }

    @Test
    void Q36_topicAndSubscriptionsShareCodecAndClasses() {
        create(subscription("a").withClasses(List.of("A")));
        create(subscription("b"));
        create(QueueSettings.of(TOPIC, "bytes").withClasses(List.of("A", "B")));

        assertThat(List.of(TOPIC, "a", "a.dlq", "b"))
                .allSatisfy(name -> assertThat(queue(name).settings().classes()).containsExactly("A", "B"));
        assertRejected(
                create(subscription("c").withClasses(List.of("B"))),
                Reason.OTHER_SETTINGS,
                "topic t exists with classes[0] = A");
        assertRejected(
                grid.run(new CatalogAction.DefineQueue(QueueSettings.of(TOPIC, "string"), true)),
                Reason.OTHER_SETTINGS,
                "same codec");
    }

    @Test
    void Q36_deletingTopicNeedsForceForDurableSubscriptions() {
        create(subscription("a"));
        createTemporary(subscription(TEMPORARY));
        grid.run(TestGrid.offer(TOPIC, "x"));

        assertRejected(
                grid.run(new CatalogAction.DeleteQueue(TOPIC, "", false)), Reason.NOT_EMPTY, "durable subscription a");
        assertThat(grid.run(new CatalogAction.DeleteQueue(TOPIC, "", true))).isEqualTo(DONE);

        assertThat(grid.state.queues()).isEmpty();
        assertRejected(create(QueueSettings.of(TOPIC, "bytes")), Reason.DELETED, "topic t was deleted");
    }

    @Test
    void Q37_temporarySubscriptionDropsInsteadOfRejecting() {
        createTemporary(subscription(TEMPORARY));

        assertThat(grid.run(TestGrid.offer(TOPIC, "aaaa", "bbbb", "cccc"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.run(publication("larger than its capacity", OfferOptions.NONE, null)))
                .isEqualTo(new Result.Offered(Verdict.DONE, 4));

        assertThat(grid.state.counts(queue(TEMPORARY)).dropped()).isEqualTo(2);
        assertThat(drain(TEMPORARY)).containsExactly("bbbb", "cccc");
    }

    @Test
    void Q37_elementsInFlightGoLastButBeforeThePublication() {
        createTemporary(subscription(TEMPORARY));
        grid.run(TestGrid.offer(TOPIC, "aaaa", "bbbb", "c"));
        grid.run(new DeliveryAction.Receive(TEMPORARY, 2, 30 * SECOND));

        grid.run(TestGrid.offer(TOPIC, "dddd"));

        assertThat(queue(TEMPORARY).discarded()).isEqualTo(2);
        assertThat(queue(TEMPORARY).contains(2)).isTrue();
        assertThat(drain(TEMPORARY)).containsExactly("dddd");
    }

    @Test
    void Q37_queueEndsWithItsLeaseAndLeavesNoName() {
        createTemporary(subscription(TEMPORARY));
        grid.run(TestGrid.offer(TOPIC, "x"));
        pass(20);
        assertThat(grid.run(new CatalogAction.RenewTemporary(List.of(TEMPORARY, TOPIC), 30 * SECOND)))
                .isEqualTo(new Result.Count(1));
        pass(29);
        assertThat(queue(TEMPORARY).size()).isEqualTo(1);

        pass(2);

        assertThat(grid.state.queues().keySet()).containsExactly(TOPIC);
        assertThat(grid.state.tombstones().queues()).isEmpty();
        assertRejected(create(QueueSettings.of(TEMPORARY, "bytes")), Reason.DELETED, "no longer exists");
    }

    @Test
    void Q37_ownerCanRenewAfterElectionAndDowntime() {
        createTemporary(QueueSettings.of(TEMPORARY, "bytes"));
        grid.bridge(3_600 * SECOND);
        pass(20);
        grid.advance(60 * SECOND);
        grid.changeLeader(false);
        pass(4);

        assertThat(grid.run(new CatalogAction.RenewTemporary(List.of(TEMPORARY), 30 * SECOND)))
                .isEqualTo(new Result.Count(1));
    }

    @Test
    void Q37_rejectedElementIsDropped() {
        createTemporary(QueueSettings.of(TEMPORARY, "bytes"));
        grid.run(TestGrid.offer(TEMPORARY, "x"));
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive(TEMPORARY, 1, SECOND));

        grid.run(new DeliveryAction.Reject(new DeliveryRef(TEMPORARY, received.queue(), 1, received.receipt()), "bad"));

        assertThat(grid.state.counts(queue(TEMPORARY)).dropped()).isEqualTo(1);
    }

    @Test
    void batchOmitsDuplicatesAndIsOtherwiseAtomic() {
        create(QueueSettings.of("q", "bytes").withCapacity(2));
        QueueAction.OfferWith keyed = new QueueAction.OfferWith("q", TestGrid.bytes("a"), KEY, 0);
        QueueAction.OfferWith plain = new QueueAction.OfferWith("q", TestGrid.bytes("b"), null, 0);

        assertThat(grid.run(new CompositeAction.OfferEach(List.of(keyed, plain, plain))))
                .isEqualTo(new Result.OfferedEach(List.of()));
        assertThat(grid.run(new CompositeAction.OfferEach(List.of(keyed, keyed, plain))))
                .isEqualTo(new Result.OfferedEach(List.of(
                        new Result.Offered(Verdict.DONE, 1),
                        new Result.Offered(Verdict.DUPLICATE, 1),
                        new Result.Offered(Verdict.DONE, 2))));
    }

    @Test
    void batchNeverDropsItsOwnElements() {
        create(QueueSettings.of("q", "bytes").withCapacity(2).withFullPolicy(FullPolicy.DROP_OLDEST));
        grid.run(TestGrid.offer("q", "old"));
        QueueAction.OfferWith keyed = new QueueAction.OfferWith("q", TestGrid.bytes("a"), KEY, 0);
        QueueAction.OfferWith plain = new QueueAction.OfferWith("q", TestGrid.bytes("b"), null, 0);

        assertThat(grid.run(new CompositeAction.OfferEach(List.of(keyed, plain, plain))))
                .isEqualTo(new Result.OfferedEach(List.of()));
        assertThat(queue("q").contains(1)).isTrue();
        grid.run(new CompositeAction.OfferEach(List.of(keyed, plain)));
        assertThat(drain("q")).containsExactly("a", "b");
    }

    /** Neither a grace period [Q8] nor the limit of work per entry [Q7] lets an element outlive its own time to live. */
    @ParameterizedTest
    @CsvSource({
        "poll, 10, true",
        "receive, 10, true",
        "chosen, 10, true",
        "poll, 2500, false",
        "receive, 2500, false",
        "chosen, 2500, false"
    })
    void Q39_expiredElementIsNeverDelivered(String call, int count, boolean leaderFails) {
        create(QueueSettings.of("q", "bytes"));
        byte[] brief = Envelope.wrap(new byte[1], OfferOptions.NONE.withTimeToLive(Duration.ofSeconds(1)));
        grid.run(new CompositeAction.OfferEach(
                Collections.nCopies(count, new QueueAction.OfferWith("q", brief, null, 0))));
        grid.run(TestGrid.offer("q", "lasting"));
        grid.advance(2 * SECOND);
        if (leaderFails) {
            grid.changeLeader(false);
        }

        Action action = switch (call) {
            case "poll" -> new QueueAction.Poll("q", 1_000);
            case "receive" -> new DeliveryAction.Receive("q", 1_000, SECOND);
            default -> new DeliveryAction.ReceiveChosen("q", List.of((long) count, count + 1L), SECOND);
        };
        assertThat(grid.run(action).elements()).containsExactly(count + 1L);
        assertThat(grid.run(action).elements()).isEmpty();
        assertThat(grid.state.counts(queue("q")).expired()).isEqualTo(count);
    }

    @Test
    void Q39_restoredElementsKeepTheirAgeWhicheverTimeToLiveIsShorter() {
        create(QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(30))));
        pass(100);
        byte[] own = Envelope.wrap(new byte[1], OfferOptions.NONE.withTimeToLive(Duration.ofSeconds(25)));
        // Both were offered 20 s ago.
        grid.run(new RestoreAction.AddElements(
                "q",
                List.of(
                        new SavedElement(own, 0, 0, false, 5 * SECOND, null, null),
                        new SavedElement(new byte[1], 0, 0, false, 10 * SECOND, null, null))));
        assertThat(QueueTimes.expiry(queue("q"), 1)).isEqualTo(QueueTimes.expiry(queue("q"), 2));
    }

    private static QueueSettings subscription(String name) {
        return QueueSettings.of(name, "bytes").with(DeliverySettings.UNSET.withTopic("t"));
    }

    private static Action publication(String text, OfferOptions options, @Nullable UUID key) {
        return new QueueAction.OfferWith(TOPIC, Envelope.wrap(TestGrid.bytes(text), options), key, 0);
    }

    private Result create(QueueSettings settings) {
        return grid.run(new CatalogAction.CreateQueue(settings));
    }

    private void createTemporary(QueueSettings settings) {
        QueueSettings bounded = settings.withCapacity(100)
                .withFullPolicy(FullPolicy.DROP_OLDEST)
                .with(settings.deliveries().withCapacityBytes(10L));
        assertThat(grid.run(new CatalogAction.CreateTemporary(bounded, 30 * SECOND)))
                .isEqualTo(DONE);
    }

    private void pass(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }

    private ReadOnlyQueue queue(String name) {
        return Objects.requireNonNull(grid.state.queue(name));
    }

    private List<String> drain(String name) {
        Result.Polled polled = (Result.Polled) grid.run(new QueueAction.Poll(name, 100));
        return polled.sequences().stream()
                .map(sequence -> TestGrid.text(Envelope.payload(grid.bodies.read(polled.queue(), sequence))))
                .toList();
    }

    private static void assertRejected(Result result, Reason reason, String text) {
        assertThat(result).isInstanceOfSatisfying(Result.Failed.class, failed -> {
            assertThat(failed.reason()).isEqualTo(reason);
            assertThat(failed.message()).contains(text);
        });
    }
}
