package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static io.ngrid.node.state.TestGrid.poll;
import static io.ngrid.node.state.TestGrid.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deleting, recreating and reconfiguring queues and maps. */
class CatalogTest {
    private static final Result DONE = new Result.Done();

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void raise() {
        grid.upgradeTo(FeatureLevel.LATEST);
    }

    private static QueueSettings queue(String codec, long capacity) {
        return new QueueSettings("q", codec, List.of(), capacity, FullPolicy.REJECT);
    }

    private static Action deleteQueue(boolean force) {
        return new CatalogAction.DeleteQueue("q", "q.dlq", force);
    }

    private Reason rejection(Action action) {
        return ((Result.Failed) grid.run(action)).reason();
    }

    @Test
    void deletedQueueIsRecreatedOnlyExplicitly() {
        grid.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        grid.run(offer("q", "a", "b"));
        assertThat(rejection(deleteQueue(false))).isEqualTo(Reason.NOT_EMPTY);
        assertThat(grid.run(deleteQueue(true))).isEqualTo(DONE);
        assertThat(grid.state.queues()).isEmpty();
        assertThat(grid.bodies.size()).isZero();

        assertThat(rejection(offer("q", "c"))).isEqualTo(Reason.UNKNOWN_NAME);
        assertThat(rejection(new CatalogAction.CreateQueue(queue("bytes", 10)))).isEqualTo(Reason.DELETED);
        assertThat(rejection(deleteQueue(true))).isEqualTo(Reason.UNKNOWN_NAME);

        assertThat(grid.run(new CatalogAction.DefineQueue(queue("string", 5), false)))
                .isEqualTo(DONE);
        assertThat(grid.run(new CatalogAction.CreateQueue(queue("string", 5)))).isEqualTo(DONE);
        assertThat(grid.state.readyCount("q")).isZero();
    }

    @Test
    void legacyDeadLetterQueueIsDeletedWithoutTombstone() {
        TestGrid grid = TestGrid.withSession();
        grid.upgradeTo(ReplayLevels.BATCHES);
        grid.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        QueueSettings letters = QueueSettings.of("q.dlq", "bytes");
        grid.run(new CatalogAction.CreateQueue(letters));
        grid.run(offer("q.dlq", "a"));
        assertThat(((Result.Failed) grid.run(deleteQueue(false))).reason()).isEqualTo(Reason.NOT_EMPTY);
        assertThat(grid.run(deleteQueue(true))).isEqualTo(DONE);
        assertThat(grid.state.queues()).isEmpty();
        assertThat(grid.bodies.size()).isZero();
        assertThat(grid.run(new CatalogAction.CreateQueue(letters))).isEqualTo(DONE);
    }

    @Test
    void deadLetterQueueIsCreatedAndDeletedOnlyWithItsSource() {
        assertThat(rejection(new CatalogAction.CreateQueue(QueueSettings.of("q.dlq", "bytes"))))
                .isEqualTo(Reason.OTHER_SETTINGS);
        grid.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        assertThat(grid.state.queues().keySet()).containsExactly("q", "q.dlq");
        assertThat(rejection(offer("q.dlq", "a"))).isEqualTo(Reason.NOT_ALLOWED);
        assertThat(rejection(new CatalogAction.DeleteQueue("q.dlq", "", true))).isEqualTo(Reason.NOT_ALLOWED);
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(new byte[1]), "cannot be read"));
        assertThat(rejection(deleteQueue(false))).isEqualTo(Reason.NOT_EMPTY);
        assertThat(grid.run(deleteQueue(true))).isEqualTo(DONE);
        assertThat(grid.state.queues()).isEmpty();
        assertThat(grid.bodies.size()).isZero();
    }

    @Test
    void polledBodiesSurviveQueueDeletion() {
        grid.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        grid.run(offer("q", "a", "b"));
        Result polled = grid.run(poll("q"));
        grid.execute(4, 3, deleteQueue(true));
        assertThat(grid.elements(polled)).containsExactly("a");
    }

    @Test
    void capacityChangesAnyTimeButCodecOnlyWhileEmpty() {
        grid.run(new CatalogAction.CreateQueue(queue("bytes", 2)));
        grid.run(offer("q", "a", "b"));
        assertThat(rejection(new CatalogAction.DefineQueue(queue("bytes", 1), true)))
                .isEqualTo(Reason.OTHER_SETTINGS);
        assertThat(rejection(new CatalogAction.DefineQueue(queue("string", 3), true)))
                .isEqualTo(Reason.OTHER_SETTINGS);
        long before = grid.state.tombstones().changedIndex();
        assertThat(grid.run(new CatalogAction.DefineQueue(queue("bytes", 3), true)))
                .isEqualTo(DONE);
        assertThat(grid.state.tombstones().changedIndex()).isGreaterThan(before);
        assertThat(grid.run(offer("q", "c"))).isEqualTo(new Result.Flag(true));

        grid.run(new QueueAction.Clear("q"));
        assertThat(grid.run(new CatalogAction.DefineQueue(queue("string", 3), true)))
                .isEqualTo(DONE);
    }

    @Test
    void mapCanBeDeletedAndRecreatedWithOtherCodecs() {
        MapSettings strings = MapSettings.of("m", "string", "string");
        MapSettings bytes = MapSettings.of("m", "bytes", "bytes");
        grid.run(new CatalogAction.CreateMap(strings));
        grid.run(put("m", "k", "v"));
        assertThat(rejection(new CatalogAction.DefineMap(bytes, true))).isEqualTo(Reason.OTHER_SETTINGS);
        assertThat(rejection(new CatalogAction.DeleteMap("m", false))).isEqualTo(Reason.NOT_EMPTY);
        assertThat(grid.run(new CatalogAction.DeleteMap("m", true))).isEqualTo(DONE);
        assertThat(rejection(new CatalogAction.CreateMap(strings))).isEqualTo(Reason.DELETED);
        assertThat(grid.run(new CatalogAction.DefineMap(bytes, false))).isInstanceOf(Result.MapCreated.class);
        assertThat(grid.run(new CatalogAction.DefineMap(strings, true))).isEqualTo(DONE);
        assertThat(grid.state.maps().get("m").get().settings()).isEqualTo(strings);
    }

    @Test
    void rejectsDeletionBelowItsFeatureLevel() {
        TestGrid old = TestGrid.withSession();
        old.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        assertThat(((Result.Failed) old.run(deleteQueue(true))).reason()).isEqualTo(Reason.BAD_COMMAND);
        assertThat(old.state.queues()).hasSize(1);
    }

    @Test
    void evictsOldestTombstones() {
        Tombstones names = IntStream.rangeClosed(1, Tombstones.MAX_NAMES + 1)
                .boxed()
                .reduce(Tombstones.NONE, (all, i) -> all.withQueue("q" + i, i, 100 + i), (a, b) -> b);
        assertThat(names.queues().size()).isEqualTo(Tombstones.MAX_NAMES);
        assertThat(names.queues().containsKey("q1")).isFalse();
        assertThat(names.queues().containsKey("q2")).isTrue();
        assertThat(names.tails().keySet()).isEqualTo(names.queues().keySet());
        assertThat(names.firstSequence("q1"))
                .as("an evicted name reuses no sequence")
                .isEqualTo(101);
        assertThat(names.firstSequence("q2")).isEqualTo(102);
    }

    @Test
    void recreatedQueueContinuesTheSequencesOfTheDeletedOne() throws IOException {
        Action recreate = new CatalogAction.DefineQueue(queue("bytes", 10), false);
        grid.run(recreate);
        grid.run(offer("q", "a", "b"));
        grid.run(deleteQueue(true));
        grid.run(recreate);
        grid.run(deleteQueue(true));
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        QueueSettings ownLetters = queue("bytes", 10).with(DeliverySettings.UNSET.withDeadLetters("other"));
        grid.createQueue("other", 10, FullPolicy.REJECT);
        assertThat(rejection(new CatalogAction.DefineQueue(ownLetters, false))).isEqualTo(Reason.OTHER_SETTINGS);

        grid.run(recreate);
        grid.run(offer("q", "c"));
        assertThat(grid.run(new ElementAction.Cancel("q", 1))).isEqualTo(new Result.Flag(false));
        assertThat(grid.run(TestGrid.poll("q")).elements()).containsExactly(3L);
        assertThat(grid.state.counts(grid.state.queue("q")).dropped()).isZero();
        assertThat(grid.state.queue("other").tail()).isEqualTo(1);
    }

    @Test
    void recreatedQueueStartsAtOneBelowItsLevel() {
        TestGrid old = TestGrid.withSession();
        old.upgradeTo(ReplayLevels.CONTINUED_SEQUENCES - 1);
        old.run(new CatalogAction.CreateQueue(queue("bytes", 10)));
        old.run(offer("q", "a", "b"));
        old.run(deleteQueue(true));
        old.run(new CatalogAction.DefineQueue(queue("bytes", 10), false));
        assertThat(old.state.queue("q").tail()).isEqualTo(1);
    }
}
