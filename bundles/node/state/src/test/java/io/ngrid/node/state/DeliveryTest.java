package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static io.ngrid.node.state.TestGrid.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.session.Producers;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Delivery rules that need a specific scenario or reach a limit. */
class DeliveryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Result YES = new Result.Flag(true);
    private static final Result NO = new Result.Flag(false);

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void raise() {
        grid.upgradeTo(ReplayLevels.DELIVERIES);
    }

    private void create(@Nullable Duration ttl, @Nullable Long bytes, FullPolicy policy) {
        grid.run(new CatalogAction.CreateQueue(new QueueSettings("q", "bytes", List.of(), Long.MAX_VALUE, policy)
                .with(new DeliverySettings(2, ttl, bytes, null, null))));
    }

    private Result.Received receive(int max) {
        return (Result.Received) grid.run(new DeliveryAction.Receive("q", max, SECOND));
    }

    private static DeliveryRef id(Result.Received received, int position) {
        return new DeliveryRef("q", received.queue(), received.sequences().get(position), received.receipt());
    }

    private static DeliveryAction.Ack ack(Result.Received received) {
        return new DeliveryAction.Ack(id(received, 0));
    }

    @Test
    void retriedReceiveReturnsOnlyValidDeliveries() {
        create(null, null, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b"));
        DeliveryAction receive = new DeliveryAction.Receive("q", 2, SECOND);
        Outcome first = grid.execute(4, 4, receive);
        assertThat(grid.execute(4, 4, receive)).isEqualTo(first);
        Result.Received received = (Result.Received) ((Outcome.Executed) first).result();
        grid.execute(5, 4, ack(received));
        Result left = ((Outcome.Executed) grid.execute(4, 4, receive)).result();
        assertThat(left.elements()).containsExactly(2L);
        grid.advance(2 * SECOND);
        assertThat(((Outcome.Executed) grid.execute(4, 4, receive)).result()).isEqualTo(Result.Received.NOTHING);
    }

    @Test
    void deliveryFromDeletedQueueIsInvalidInRecreatedQueue() {
        create(null, null, FullPolicy.REJECT);
        grid.run(offer("q", "a"));
        Result.Received old = receive(1);
        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));
        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), false));
        grid.run(offer("q", "b"));
        Result.Received successor = receive(1);
        assertThat(id(successor, 0).sequence()).isEqualTo(id(old, 0).sequence());
        assertThat(successor.receipt()).isEqualTo(old.receipt());
        assertThat(grid.run(ack(old))).isEqualTo(NO);
        assertThat(grid.run(ack(successor))).isEqualTo(YES);
    }

    @Test
    void acceptsLateAckDuringGracePeriodAfterElection() {
        create(null, null, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b"));
        Result.Received received = receive(2);
        grid.advance(60 * SECOND);
        grid.apply(EntryKind.NO_OP, new byte[0]);
        assertThat(receive(1).sequences()).isEmpty();
        assertThat(grid.run(ack(received))).isEqualTo(YES);
        assertThat(grid.state.nextDeadline()).isEqualTo(grid.state.expiry().graceEnd());
        grid.advance(5 * SECOND);
        assertThat(grid.run(new DeliveryAction.Ack(id(received, 1)))).isEqualTo(NO);
    }

    @Test
    void spreadsManyDeadlinesOverSeveralTicks() {
        create(null, null, FullPolicy.REJECT);
        int many = 3 * Execution.MAX_TRANSITIONS + 1;
        grid.run(new QueueAction.OfferDelayed("q", Collections.nCopies(many, new byte[1]), SECOND));
        grid.advance(2 * SECOND);
        int entries = grid.log.size();
        grid.tick();
        assertThat(grid.log.size() - entries).isEqualTo(4);
        assertThat(grid.state.readyCount("q")).isEqualTo(many);
        assertThat(grid.state.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void elementsExpireUnlessLeasedOrRedriven() throws IOException {
        create(Duration.ofSeconds(10), null, FullPolicy.REJECT);
        grid.run(offer("q", "dead", "held", "c", "d"));
        grid.run(new DeliveryAction.Reject(id(receive(1), 0), "no"));
        grid.run(new DeliveryAction.Redrive("q", 1));
        grid.run(poll("q"));
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(new byte[1]), "no"));
        grid.run(new DeliveryAction.Redrive("q", 1));
        grid.advance(9 * SECOND + SECOND / 2);
        Result.Received held = receive(1);
        grid.run(offer("q", "late"));
        grid.advance(SECOND * 6 / 10);
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        grid.tick();
        assertThat(((Answer.Elements) grid.state.query(new Query.Browse("q", 0, 9))).sequences())
                .as("the redriven element and the late one")
                .containsExactly(5L, 6L);
        grid.run(new DeliveryAction.Nack(id(held, 0), 0, false, ""));
        QueueCounts counts = grid.state.counts(grid.state.queues().get("q").get());
        assertThat(counts.ready()).isEqualTo(2);
        assertThat(counts.expired()).isEqualTo(3);
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
    }

    @Test
    void byteCapacityIncludesInFlightElements() throws IOException {
        create(null, 10L, FullPolicy.REJECT);
        assertThat(grid.run(offer("q", "12345", "12345"))).isEqualTo(YES);
        assertThat(grid.run(offer("q", "1"))).isEqualTo(NO);
        Result.Received received = receive(1);
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        assertThat(grid.run(offer("q", "1"))).as("an in-flight element counts").isEqualTo(NO);
        grid.run(new DeliveryAction.Reject(id(received, 0), "no"));
        assertThat(grid.run(offer("q", "123"))).isEqualTo(YES);
        assertThat(grid.run(new DeliveryAction.Redrive("q", 9))).as("no room").isEqualTo(new Result.Count(0));
        grid.run(poll("q"));
        assertThat(grid.run(new DeliveryAction.Redrive("q", 9))).isEqualTo(new Result.Count(1));
    }

    @Test
    void atomicStepAppliesAllOrNothing() {
        create(null, null, FullPolicy.REJECT);
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("m", "bytes", "bytes")));
        grid.run(offer("q", "a"));
        Result.Received received = receive(1);
        List<Action> steps = List.of(offer("q", "b"), TestGrid.put("m", "k", "v"), ack(received));
        CompositeAction.Condition absent = new CompositeAction.Condition("m", TestGrid.bytes("k"), 0);
        Action step = new CompositeAction.Atomically(List.of(absent), steps);
        assertThat(grid.run(step)).isEqualTo(new Result.Step(Verdict.DONE, 0));
        assertThat(grid.run(step)).isEqualTo(new Result.Step(Verdict.CHANGED, 0));
        GridState before = grid.state;
        assertThat(grid.run(new CompositeAction.Atomically(List.of(), steps)))
                .isEqualTo(new Result.Step(Verdict.STALE, 2));
        assertThat(grid.state.queues()).isEqualTo(before.queues());
        assertThat(grid.state.maps()).isEqualTo(before.maps());
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
    }

    @Test
    void limitsProducersAndExpiresThemAfterAWeek() {
        grid.createQueue("small", 1, FullPolicy.DROP_OLDEST);
        for (int i = 0; i < Producers.MAX_PRODUCERS; i++) {
            grid.run(new CompositeAction.Idempotent("producer-" + i, 1, offer("small", "a")));
        }
        Action another = new CompositeAction.Idempotent("another", 1, offer("small", "b"));
        Result.Failed rejected = (Result.Failed) grid.run(another);
        assertThat(rejected.reason()).isEqualTo(Reason.TOO_MANY);
        assertThat(rejected.message()).isEqualTo("there are 100000 producers, and none has expired yet");
        assertThat(grid.run(new CompositeAction.Idempotent("producer-0", 2, offer("small", "c"))))
                .as("a known producer can continue")
                .isEqualTo(YES);

        grid.advance(Producers.RETENTION_NANOS);
        assertThat(grid.run(another)).isEqualTo(YES);
    }

    @Test
    void deduplicatesProducerSequences() {
        create(null, null, FullPolicy.REJECT);
        Action once = new CompositeAction.Idempotent("p", 5, offer("q", "a"));
        assertThat(grid.run(once)).isEqualTo(YES);
        assertThat(grid.run(once)).isEqualTo(YES);
        assertThat(grid.state.readyCount("q")).isEqualTo(1);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("r", "bytes")));
        assertThat(reason(new CompositeAction.Idempotent("p", 5, offer("r", "a"))))
                .isEqualTo(Reason.NOT_ALLOWED);
        assertThat(reason(new CompositeAction.Idempotent("p", 4, offer("q", "a"))))
                .isEqualTo(Reason.SUPERSEDED);
        grid.advance(Producers.RETENTION_NANOS);
        assertThat(grid.run(new CompositeAction.Idempotent("p", 1, offer("q", "b"))))
                .isEqualTo(YES);
    }

    @Test
    void putsInAtomicStepCountTowardsMapMemory() {
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("m", "bytes", "bytes")));
        Action put = TestGrid.put("m", "k", "v");
        Action step = new CompositeAction.Atomically(List.of(), List.of(put));
        assertThat(step.footprint(grid.state).mapBytes())
                .isEqualTo(put.footprint(grid.state).mapBytes())
                .isPositive();
        assertThat(new CompositeAction.Idempotent("p", 1, step)
                        .footprint(grid.state)
                        .mapBytes())
                .isEqualTo(put.footprint(grid.state).mapBytes());
    }

    private Reason reason(Action action) {
        return ((Result.Failed) grid.run(action)).reason();
    }

    @Test
    void firstRequestToSpecifyASettingWins() {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")));
        create(null, null, FullPolicy.REJECT);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")));
        assertThat(grid.state.queues().get("q").get().maxDeliveries()).isEqualTo(2);
        DeliverySettings other = new DeliverySettings(3, null, null, null, null);
        assertThat(reason(new CatalogAction.CreateQueue(
                        QueueSettings.of("q", "bytes").with(other))))
                .isEqualTo(Reason.OTHER_SETTINGS);
    }

    @Test
    void upgradeCreatesDeadLetterQueues() {
        TestGrid old = TestGrid.withSession();
        old.upgradeTo(ReplayLevels.BATCHES);
        for (String name : List.of("a", "a.dlq", "b")) {
            old.run(new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")));
        }
        old.run(offer("a", "x", "y"));
        assertThat(old.run(new DeliveryAction.Receive("a", 1, SECOND))).isInstanceOf(Result.Failed.class);
        old.upgradeTo(ReplayLevels.DELIVERIES);
        assertThat(old.state.queues().keySet()).contains("a.dlq2", "b.dlq");
        assertThat(old.state.queues().get("a").get().deadLetters()).isEqualTo("a.dlq2");
        assertThat(old.run(new DeliveryAction.Receive("a", 1, SECOND)).elements())
                .containsExactly(1L);
    }

    @Test
    void aQueueThatAnOlderNodeHasNamedWithAFinalDotGetsAValidDeadLetterQueue() {
        TestGrid mixed = TestGrid.withSession();
        mixed.upgradeTo(ReplayLevels.DELIVERIES);
        mixed.run(new CatalogAction.DefineQueue(QueueSettings.of("a.", "bytes"), false));
        assertThat(mixed.state.queues().keySet()).contains("a.", "a.-bed.dlq");
    }
}
