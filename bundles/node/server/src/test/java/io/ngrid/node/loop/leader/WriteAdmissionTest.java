package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.ActionTable.MINUTE;
import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the limits of [Q33] and [Q34] treat operations in flight, and elements of different sizes. */
class WriteAdmissionTest {
    private static final long MIB = 1 << 20;
    private static final String TOPIC = Names.ofTopic("t");
    private static final String TEMPORARY = "temporary:1";
    private static final long BUDGET = MIB / 4;

    /** The creation index of queue {@code q}. */
    private static final long Q = 3;

    private final LeaderScript script = LeaderScript.ready();
    private long sequence;

    @BeforeEach
    void removeCapacity() {
        run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), true));
    }

    /** Returns the messages of the rejections. */
    private List<String> run(Action... actions) {
        for (Action action : actions) {
            script.write(++sequence, action);
        }
        return commitAll();
    }

    private List<String> commitAll() {
        do {
            script.commit();
        } while (script.state().appliedIndex() < script.lastIndex());
        return script.responses().stream()
                .filter(Response.NotExecuted.class::isInstance)
                .map(response -> ((Response.NotExecuted) response).message())
                .toList();
    }

    private static Action offer(int bytes) {
        return new QueueAction.Offer("q", List.of(new byte[bytes]));
    }

    private static Action step(long acked, int offeredBytes) {
        return new CompositeAction.Atomically(
                List.of(), List.of(new DeliveryAction.Ack(new DeliveryRef("q", Q, acked, 1)), offer(offeredBytes)));
    }

    private void fillDisk(long stepBytes, long queueBytes) {
        script.requests.limits(QueueBudget.UNLIMITED, new DiskRoom(-1, 128 * MIB, stepBytes, Map.of(Q, queueBytes), 0));
        script.requests.storageFull("full");
    }

    private static Action[] receives(int count) {
        return Collections.nCopies(count, new DeliveryAction.Receive("q", 100, MINUTE))
                .toArray(Action[]::new);
    }

    @Test
    void operationsInFlightStayWithinTheBudget() {
        run(new QueueAction.Offer("q", Collections.nCopies(100_000, new byte[0])));
        script.requests.limits(new QueueBudget(BUDGET, "node-1"), DiskRoom.UNKNOWN);
        assertThat(run(receives(1_000)))
                .isNotEmpty()
                .allMatch(message -> message.contains("no memory left for receives"));
        assertThat(script.state().queuesMemory().bytes()).isBetween(BUDGET * 95 / 100, BUDGET);
    }

    @Test
    void batchesStayWithinTheBudgetAndInOrder() {
        run(new QueueAction.Offer("q", Collections.nCopies(100_000, new byte[0])));
        script.requests.limits(new QueueBudget(BUDGET, "node-1"), DiskRoom.UNKNOWN);
        int before = script.proposed().size();
        for (int i = 0; i < 50; i++) {
            script.writeBatch(sequence + 1 + 10L * i, receives(10));
        }
        assertThat(commitAll()).isNotEmpty();
        assertThat(script.state().queuesMemory().bytes()).isBetween(BUDGET * 95 / 100, BUDGET);
        List<Long> proposed = script.proposed().stream()
                .skip(before)
                .flatMapToLong(command -> command instanceof Command.Batch batch
                        ? LongStream.range(batch.first(), batch.first() + batch.count())
                        : LongStream.of(((Command.Execute) command).sequence()))
                .boxed()
                .toList();
        assertThat(proposed)
                .isEqualTo(LongStream.rangeClosed(sequence + 1, sequence + proposed.size())
                        .boxed()
                        .toList());
    }

    @Test
    void writesSinceTheLastMeasurementCountTowardsTheDiskShare() {
        DiskRoom room = new DiskRoom(1_024 * MIB + 2_500, 128 * MIB, 0, Map.of(Q, 100_000 * MIB), 0);
        script.requests.limits(QueueBudget.UNLIMITED, room);
        assertThat(run(offer(1_000), offer(1_000), offer(1_000))).isEmpty();
        script.requests.limits(QueueBudget.UNLIMITED, room);
        assertThat(run(offer(1)))
                .containsExactly(
                        "storage full for queue q: with its dead letters it takes 100000 MiB on the leader's disk, and the last"
                                + " 1024 MiB are kept for other queues. Consume or purge its elements and dead letters, or free disk space");
    }

    @Test
    void fullQueueThatDropsItsOldestElementIsExemptFromTheDiskShare() {
        run(new CatalogAction.DefineQueue(
                new QueueSettings("q", "bytes", List.of(), 20, FullPolicy.DROP_OLDEST), true));
        run(new QueueAction.Offer("q", Collections.nCopies(20, new byte[1])));
        script.requests.limits(QueueBudget.UNLIMITED, new DiskRoom(MIB, 128 * MIB, 0, Map.of(Q, 20 * MIB), 0));

        assertThat(run(offer((int) MIB))).isEmpty();
        assertThat(run(offer((int) (3 * MIB)))).hasSize(1);
    }

    @Test
    void reasonsCountTowardsTheDiskShare() {
        long reasons = StoredReasons.key(script.state().queues().get("q").get());
        script.requests.limits(
                QueueBudget.UNLIMITED,
                new DiskRoom(40 * MIB, 128 * MIB, 0, Map.of(Q, 100 * MIB, reasons, 100 * MIB), 0));
        assertThat(run(offer(1))).singleElement().asString().contains("it takes 200 MiB");
    }

    @Test
    void stepOnAFullDiskIsJudgedByTheSizeOfTheDeliveredElement() {
        run(offer(1), offer(1));
        script.bodies.size = 5_000;
        run(new DeliveryAction.Receive("q", 2, MINUTE));
        fillDisk(MIB, 0);
        assertThat(run(step(1, 4_999))).isEmpty();
        assertThat(run(step(2, 5_000))).containsExactly("full");
    }

    @Test
    void elementOfUnknownSizeCountsAsTheAverageOfItsQueue() {
        run(offer(1), offer(1));
        fillDisk(MIB, 10_000);
        assertThat(run(step(1, 4_000))).isEmpty();
        assertThat(run(step(2, 6_000))).containsExactly("full");
    }

    @Test
    void stepsShareAnAllowanceUntilTheNextMeasurement() {
        run(IntStream.range(0, 3).mapToObj(i -> offer(1)).toArray(Action[]::new));
        script.bodies.size = 5_000;
        run(new DeliveryAction.Receive("q", 3, MINUTE));
        fillDisk(1_500, 0);
        assertThat(run(step(1, 1_000), step(2, 1_000), step(3, 1_000))).containsExactly("full");
        fillDisk(1_500, 0);
        assertThat(run(step(3, 1_000))).isEmpty();
    }

    @Test
    void executedStepGetsItsResultOnAFullDisk() {
        run(offer(1), new DeliveryAction.Receive("q", 1, MINUTE), step(1, 100));
        fillDisk(MIB, 0);
        script.send(new Request.Write(SESSION, sequence, 1, List.of(), true, 0, step(1, 100)));
        assertThat(commitAll()).isEmpty();
    }

    private void subscribe(String queue) {
        run(
                new CatalogAction.CreateQueue(QueueSettings.of(TOPIC, "bytes")),
                new CatalogAction.CreateQueue(
                        QueueSettings.of(queue, "bytes").with(DeliverySettings.UNSET.withTopic("t"))));
    }

    private void subscribeTemporarily() {
        run(
                new CatalogAction.CreateQueue(QueueSettings.of(TOPIC, "bytes")),
                new CatalogAction.CreateTemporary(ActionTable.temporary(TEMPORARY, "t"), MINUTE));
    }

    private ReadOnlyQueue temporary() {
        return script.state().queues().get(TEMPORARY).get();
    }

    private static Action publish(int bytes) {
        return new QueueAction.Offer(TOPIC, List.of(new byte[bytes]));
    }

    @Test
    void temporarySubscriptionShrinksAtItsShareOfMemory() {
        subscribeTemporarily();
        script.requests.limits(new QueueBudget(BUDGET, "node-1"), DiskRoom.UNKNOWN);
        Action delayed = new QueueAction.OfferDelayed(TOPIC, Collections.nCopies(100, new byte[1]), MINUTE);

        for (int i = 0; i < 300; i++) {
            assertThat(run(delayed, delayed, delayed)).isEmpty();
            assertThat(script.state().queuesMemory().bytes()).isLessThan(BUDGET);
        }
        assertThat(temporary().discarded())
                .isPositive()
                .isEqualTo(90_000 - temporary().totalSize());
    }

    @Test
    void temporarySubscriptionLosesItsOlderHalfOncePerMeasurementAtItsShareOfTheDisk() {
        subscribeTemporarily();
        run(publish(1), publish(1));
        script.requests.limits(
                QueueBudget.UNLIMITED,
                new DiskRoom(MIB, 128 * MIB, 0, Map.of(temporary().created(), 20 * MIB), 0));

        assertThat(run(publish(1))).isEmpty();
        assertThat(run(publish(1))).isEmpty();
        assertThat(temporary().discarded()).isEqualTo(1);
        assertThat(temporary().readyFrom(0, 10)).containsExactly(2L, 3L, 4L);
    }

    @Test
    void fullDiskEmptiesATemporarySubscriptionWithinTheMinimumShare() {
        subscribeTemporarily();
        run(publish(1));
        script.requests.limits(
                QueueBudget.UNLIMITED,
                new DiskRoom(-1, 128 * MIB, 0, Map.of(temporary().created(), 2 * MIB), 0));
        script.requests.storageFull("full");

        assertThat(run(publish(1))).containsExactly("full");
        assertThat(temporary().totalSize()).isZero();
    }

    @Test
    void eachCopyOfAPublicationCountsTowardsTheDisk() {
        subscribe("q");
        subscribe("second");
        script.requests.limits(
                QueueBudget.UNLIMITED, new DiskRoom(1_024 * MIB + 2_500, 128 * MIB, 0, Map.of(Q, 100_000 * MIB), 0));

        assertThat(run(publish(1_000), publish(1_000), publish(1_000)))
                .singleElement()
                .asString()
                .startsWith("storage full for subscription q of topic t");
    }

    @Test
    void batchWithTooManyCopiesIsSplit() {
        IntStream.range(0, 200).forEach(i -> subscribe("s" + i));
        long before = script.lastIndex();

        script.writeBatch(sequence + 1, Collections.nCopies(500, publish(1)).toArray(Action[]::new));
        assertThat(script.lastIndex()).isEqualTo(before + 1);
        script.writeBatch(sequence + 501, Collections.nCopies(501, publish(1)).toArray(Action[]::new));
        assertThat(script.lastIndex()).isEqualTo(before + 1 + 501);
    }
}
