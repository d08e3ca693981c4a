package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.offer;
import static io.ngrid.node.state.TestGrid.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.QueueInternals;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for single elements [Q23] and pausing [Q24] that {@link DeliveryModelTest} does not cover. */
class ElementTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final Result DONE = new Result.Done();

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void upgrade() {
        grid.upgradeTo(ReplayLevels.ELEMENTS);
    }

    @AfterEach
    void onlyReferencedBodiesRemain() {
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    @Test
    void movedElementIsNewInItsTarget() {
        create("q", DeliverySettings.UNSET);
        create("target", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(2)));
        grid.run(offer("q", "a"));
        grid.run(new DeliveryAction.Nack(receive(), 9 * HOUR, true, "later"));
        grid.advance(5 * HOUR);

        assertThat(grid.run(move(1, "target"))).isEqualTo(new Result.Count(1));

        assertThat(queue("q").totalSize()).isZero();
        assertThat(item("target", 1).attempts()).isZero();
        grid.advance(HOUR);
        grid.tick();
        assertThat(grid.elements(grid.run(poll("target")))).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"10,false,0", "11,false,1", "11,true,1"})
    void movedDeadLetterDoesNotExpireFromLevel11(int level, boolean redriven, int kept) {
        grid.upgradeTo(level);
        create("q", DeliverySettings.UNSET);
        create("target", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(2)));
        byte[] body = Envelope.wrap(
                bytes("a"),
                OfferOptions.NONE.withTimeToLive(Duration.ofHours(1)).withOrderingKey("k"));
        grid.run(new QueueAction.OfferWith("q", body, null, 0));
        grid.run(new DeliveryAction.Reject(receive(), "no customer"));
        if (redriven) {
            grid.run(new ElementAction.Retry("q", 1));
        }
        grid.run(offer("target", "before"));

        assertThat(grid.run(new ElementAction.Move("q", queue("q").created(), 1, "target", body)))
                .isEqualTo(new Result.Count(2));
        grid.run(offer("target", "after"));
        grid.advance(3 * HOUR);
        grid.tick();

        assertThat(queue("target").totalSize()).isEqualTo(kept);
        assertThat(queue("target").isReady(2)).isEqualTo(kept == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offered", "retry", "blocked", "redriven"})
    void moveKeepsTheRemainingDelay(String kind) {
        grid.upgradeTo(ReplayLevels.KEPT_PLACES);
        create("q", DeliverySettings.UNSET);
        create("target", DeliverySettings.UNSET);
        byte[] body = Envelope.wrap(bytes("a"), OfferOptions.NONE.withOrderingKey("k"));
        grid.run(new QueueAction.OfferWith("q", body, null, kind.equals("offered") ? 3 * HOUR : 0));
        if (kind.equals("redriven")) {
            grid.run(new DeliveryAction.Reject(receive(), "no customer"));
            grid.run(new ElementAction.Retry("q", 1));
        }
        if (kind.equals("blocked")) {
            grid.run(new QueueAction.OfferWith("q", body, null, 3 * HOUR));
        } else if (!kind.equals("offered")) {
            grid.run(new DeliveryAction.Nack(receive(), 3 * HOUR, true, "later"));
        }
        grid.advance(HOUR);

        assertThat(grid.run(new ElementAction.Move(
                        "q", queue("q").created(), queue("q").tail() - 1, "target", body)))
                .isEqualTo(new Result.Count(1));

        grid.advance(2 * HOUR - HOUR / 60);
        assertThat(grid.run(poll("target")).elements()).isEmpty();
        grid.advance(HOUR / 30);
        assertThat(grid.run(poll("target")).elements()).containsExactly(1L);
    }

    @Test
    void moveIsRejectedIfTheElementWouldExpireDuringItsDelay() {
        grid.upgradeTo(ReplayLevels.KEPT_PLACES);
        create("q", DeliverySettings.UNSET);
        create("target", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        grid.run(new QueueAction.OfferWith("q", bytes("a"), null, 3 * HOUR));

        assertThat(grid.run(move(1, "target")))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.message()).contains("element 1", "End its delay first"));

        assertThat(queue("q").contains(1)).isTrue();
        grid.run(new ElementAction.DeliverNow("q", 1));
        assertThat(grid.run(move(1, "target"))).isEqualTo(new Result.Count(1));
    }

    @Test
    void resentMoveIsExecutedOnce() {
        create("q", DeliverySettings.UNSET);
        create("target", DeliverySettings.UNSET);
        grid.run(offer("q", "a"));
        Outcome first = grid.execute(4, 4, move(1, "target"));

        assertThat(grid.execute(4, 4, move(1, "target")))
                .isEqualTo(first)
                .isEqualTo(new Outcome.Executed(new Result.Count(1)));
        assertThat(queue("target").totalSize()).isEqualTo(1);
    }

    @Test
    void moveNeverDisplacesAnElement() {
        create("q", DeliverySettings.UNSET);
        grid.createQueue("target", 1, FullPolicy.DROP_OLDEST);
        grid.run(offer("q", "a"));
        grid.run(offer("target", "b"));

        assertRejected(move(1, "target"), "queue target is full");
        assertThat(grid.elements(grid.run(poll("q")))).containsExactly("a");
    }

    @Test
    void moveNeedsAnOrdinaryTarget() {
        create("q", DeliverySettings.UNSET);
        grid.run(offer("q", "a"));

        assertRejected(move(1, "absent"), "there is no queue absent");
        assertRejected(move(1, "q.dlq"), "does not accept offers");
    }

    @Test
    void moveIsRejectedIfItsBodyWasReadFromADeletedQueue() {
        create("q", DeliverySettings.UNSET);
        grid.run(offer("q", "a"));
        Action stale = move(1, "q");
        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));
        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), false));
        grid.run(offer("q", "b"));

        assertRejected(stale, "does not exist");
    }

    @ParameterizedTest
    @CsvSource({
        "A B, kryo, A B, true",
        "A B, kryo, A B C, true",
        "A B, kryo, A, false",
        "A B, kryo, B A, false",
        "A B, kryo, , false",
        ", kryo, A, false",
        ", kryo, , true",
        ", bytes, , false"
    })
    void targetMustDecodeEveryClassOfTheSource(String source, String codec, String target, boolean allowed) {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "kryo").withClasses(classes(source))));
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("target", codec).withClasses(classes(target))));
        grid.run(offer("q", "a"));

        if (allowed) {
            assertThat(grid.run(move(1, "target"))).isEqualTo(new Result.Count(1));
        } else {
            assertRejected(move(1, "target"), "the target must have codec kryo");
        }
    }

    @Test
    void byteCapacityFollowsDeleteAndRetry() {
        create("q", DeliverySettings.UNSET.withCapacityBytes(4L));
        grid.run(offer("q", "aaa"));
        grid.run(new DeliveryAction.Reject(receive(), "why"));
        grid.run(offer("q", "bb"));
        assertRejected(new ElementAction.Retry("q", 1), "queue q is full");

        grid.run(new ElementAction.Delete("q", 2));
        assertThat(grid.run(new ElementAction.Retry("q", 1))).isEqualTo(DONE);
        assertThat(QueueInternals.bytes(queue("q"))).isEqualTo(3);
    }

    @Test
    void retriedDeadLetterDoesNotExpire() {
        create("q", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        grid.run(offer("q", "a"));
        grid.run(new DeliveryAction.Reject(receive(), "why"));
        grid.advance(2 * HOUR);

        grid.run(new ElementAction.Retry("q", 1));
        grid.advance(2 * HOUR);
        grid.tick();

        assertThat(grid.elements(grid.run(poll("q")))).containsExactly("a");
    }

    @Test
    void expiredRetryIsNotDelivered() {
        create("q", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        grid.run(offer("q", "a"));
        grid.run(new DeliveryAction.Nack(receive(), 5 * HOUR, true, "later"));
        grid.advance(2 * HOUR);

        assertRejected(new ElementAction.DeliverNow("q", 1), "has exceeded element.ttl");
    }

    @Test
    void pauseSurvivesPurgeAndNewSettingsButNotDeletion() {
        create("q", DeliverySettings.UNSET);
        grid.run(offer("q", "a"));
        grid.run(new ElementAction.Pause("q", true));
        grid.run(new QueueAction.Clear("q"));
        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "string"), true));
        assertThat(grid.state.query(new Query.Paused("q"))).isEqualTo(new Answer.Count(1));

        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));
        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), false));
        assertThat(grid.state.query(new Query.Paused("q"))).isEqualTo(new Answer.Count(0));
    }

    @Test
    void elementsExpireWhilePaused() {
        create("q", DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        grid.run(offer("q", "a"));
        grid.run(new ElementAction.Pause("q", true));
        assertThat(grid.state.readyCount("q")).isZero();

        grid.advance(2 * HOUR);
        grid.tick();

        assertThat(grid.state.counts(queue("q")).expired()).isEqualTo(1);
    }

    @Test
    void listingReportsTheDeliveryState() {
        create("q", DeliverySettings.UNSET);
        grid.run(offer("q", "dead", "in flight"));
        grid.run(new DeliveryAction.Reject(receive(), "why"));
        receive();
        grid.advance(HOUR / 4);
        grid.run(offer("q", "ready"));

        Answer.Item dead = item("q", 1);
        assertThat(dead).isEqualTo(new Answer.Item(1, ElementState.DEAD, 1, dead.ageNanos(), -1, "node-1", "why"));
        assertThat(Duration.ofNanos(dead.ageNanos()).toMinutes()).isEqualTo(15);
        assertThat(Duration.ofNanos(item("q", 2).remainingNanos()).toMinutes()).isEqualTo(45);
        assertThat(item("q", 3)).isEqualTo(new Answer.Item(3, ElementState.READY, 0, 0, -1, null, null));
    }

    @Test
    void listingStopsAtTheScanLimit() {
        create("q", DeliverySettings.UNSET);
        for (int i = 0; i < ElementQueries.MAX_SCAN; i += 1_000) {
            grid.run(new QueueAction.Offer("q", Collections.nCopies(1_000, new byte[0])));
            grid.run(new DeliveryAction.Receive("q", 1_000, HOUR));
        }
        grid.run(new QueueAction.OfferDelayed("q", List.of(new byte[0]), HOUR));
        long last = ElementQueries.MAX_SCAN + 1L;

        Answer.Listing first = (Answer.Listing) grid.query(new Query.Listing("q", ElementState.DELAYED, 0, 10));
        assertThat(first.items()).isEmpty();
        assertThat(first.next()).isEqualTo(last);
        Answer.Listing second = (Answer.Listing) grid.query(new Query.Listing("q", ElementState.DELAYED, last, 10));
        assertThat(second.sequences()).containsExactly(last);
        assertThat(second.next()).isEqualTo(Answer.Listing.END);
    }

    @Test
    void listingOfLeasesSkipsWaitingElements() {
        create("q", DeliverySettings.UNSET);
        for (int i = 0; i < ElementQueries.MAX_SCAN; i += 1_000) {
            grid.run(new QueueAction.OfferDelayed("q", Collections.nCopies(1_000, new byte[0]), HOUR));
        }
        grid.run(offer("q", "a"));
        long last = receive().sequence();

        Answer.Listing listing = (Answer.Listing) grid.query(new Query.Listing("q", ElementState.IN_FLIGHT, 0, 10));
        assertThat(listing.sequences()).containsExactly(last);
        assertThat(listing.next()).isEqualTo(Answer.Listing.END);
    }

    private void assertRejected(Action action, String message) {
        var before = grid.state.queues();
        assertThat(grid.run(action))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.message()).contains(message));
        assertThat(grid.state.queues().toJavaMap()).isEqualTo(before.toJavaMap());
    }

    private static List<String> classes(String names) {
        return names == null ? List.of() : List.of(names.split(" "));
    }

    private void create(String name, DeliverySettings deliveries) {
        assertThat(grid.run(new CatalogAction.CreateQueue(
                        QueueSettings.of(name, "bytes").with(deliveries))))
                .isEqualTo(DONE);
    }

    private ReadOnlyQueue queue(String name) {
        return grid.state.queues().get(name).get();
    }

    private Action move(long sequence, String target) {
        return new ElementAction.Move("q", queue("q").created(), sequence, target, bytes("a"));
    }

    private DeliveryRef receive() {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, HOUR));
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    private Answer.Item item(String queue, long sequence) {
        return ((Answer.Listing) grid.query(new Query.Listing(queue, null, sequence, 1)))
                .items()
                .get(0);
    }
}
