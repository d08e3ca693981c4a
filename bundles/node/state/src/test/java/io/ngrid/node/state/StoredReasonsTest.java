package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Dead letters keep their reasons in the body store [Q32]. */
class StoredReasonsTest {
    private static final long HOUR = 3_600_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    private void create(int level) {
        grid.upgradeTo(level);
        grid.createQueue("q", Long.MAX_VALUE, FullPolicy.REJECT);
    }

    private DeliveryRef receive(String queue) {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive(queue, 1, HOUR));
        return new DeliveryRef(queue, received.queue(), received.sequences().get(0), received.receipt());
    }

    private void reject(String reason) {
        grid.run(TestGrid.offer("q", "element"));
        grid.run(new DeliveryAction.Reject(receive("q"), reason));
    }

    private ReadOnlyQueue letters() {
        return grid.state.queues().get("q.dlq").get();
    }

    private List<String> storedReasons() {
        return grid.bodies.references().stream()
                .map(reference -> reference.split("/", 2))
                .filter(parts -> Long.parseLong(parts[0]) != StoredReasons.createdOf(Long.parseLong(parts[0])))
                .map(parts -> TestGrid.text(grid.bodies.read(Long.parseLong(parts[0]), Long.parseLong(parts[1]))))
                .toList();
    }

    private void assertShown(String... reasons) {
        assertThat(((Answer.DeadLetters) grid.query(new Query.DeadLetters("q.dlq", 0, 9))).letters())
                .extracting(Answer.DeadLetter::reason)
                .containsExactly(reasons);
        for (String queue : List.of("q", "q.dlq")) {
            assertThat(((Answer.Listing) grid.query(new Query.Listing(queue, ElementState.DEAD, 0, 9))).items())
                    .extracting(Answer.Item::reason)
                    .containsExactly(reasons);
        }
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    @Test
    void reasonsFromBeforeTheLevelStayOnTheHeapAndAreListedWithTheStoredOnes() throws IOException {
        create(ReplayLevels.COMPACT_STATE - 1);
        reject("old");
        assertThat(storedReasons()).isEmpty();

        grid.upgradeTo(ReplayLevels.COMPACT_STATE);
        reject("Grüße €");
        reject("");
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(new byte[1], new byte[1]), "added"));
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));

        assertThat(storedReasons()).containsExactly("Grüße €", "added", "added");
        assertShown("old", "Grüße €", "", "added", "added");
    }

    @Test
    void theLengthOfAStoredReasonDoesNotAffectTheHeap() {
        create(ReplayLevels.COMPACT_STATE);
        reject("short");
        reject("short");
        long two = letters().memoryBytes();
        reject("short");
        long three = letters().memoryBytes();
        reject("x".repeat(DeliveryAction.MAX_REASON));
        assertThat(letters().memoryBytes() - three).isEqualTo(three - two);
    }

    @Test
    void reasonStaysWhileItsDeadLetterIsDeliveredAndIsReleasedByTheAcknowledgement() {
        create(ReplayLevels.COMPACT_STATE);
        reject("first");
        grid.run(new DeliveryAction.Nack(receive("q.dlq"), 0, true, "second"));
        DeliveryRef delivery = receive("q.dlq");
        assertShown("first");

        grid.run(new DeliveryAction.Ack(delivery));
        assertThat(storedReasons()).isEmpty();
    }

    static Stream<Action> removals() {
        return Stream.of(
                TestGrid.poll("q.dlq"),
                new QueueAction.Clear("q.dlq"),
                new DeliveryAction.Redrive("q", 1),
                new ElementAction.Retry("q", 1),
                new ElementAction.Delete("q", 1));
    }

    @ParameterizedTest
    @MethodSource("removals")
    void removalReleasesTheReasonAndItsNumberIsNotReused(Action removal) throws IOException {
        create(ReplayLevels.COMPACT_STATE);
        reject("first");
        grid.run(removal);
        assertThat(storedReasons()).isEmpty();

        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        reject("second");
        assertThat(grid.bodies.references()).contains(StoredReasons.key(letters()) + "/2");
        assertShown("second");
    }

    @Test
    void deletingTheQueueReleasesItsReasons() {
        create(ReplayLevels.COMPACT_STATE);
        reject("first");
        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));
        assertThat(grid.bodies.references()).isEmpty();
    }

    @Test
    void deletingTheQueueFreesTheMemoryOfItsDeadLetters() {
        create(ReplayLevels.COMPACT_STATE);
        while (letters().memoryBytes() <= QueueMemory.SMALL_BYTES) {
            reject("reason");
        }
        assertThat(grid.state.queuesMemory().bytes()).isGreaterThan(QueueMemory.SMALL_BYTES);

        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));

        assertThat(grid.state.queuesMemory().bytes()).isZero();
    }
}
