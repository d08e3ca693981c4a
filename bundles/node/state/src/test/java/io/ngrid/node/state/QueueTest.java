package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static io.ngrid.node.state.TestGrid.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EntryKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueTest {
    private final TestGrid grid = TestGrid.withSession();

    @Test
    void pollsInOfferOrder() {
        grid.createQueue("q", 10, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b"));
        grid.run(offer("q", "c"));
        assertThat(grid.elements(grid.run(poll("q")))).containsExactly("a");
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 10)))).containsExactly("b", "c");
        assertThat(grid.elements(grid.run(poll("q")))).isEmpty();
    }

    @Test
    void H04_threeQueuesOfOneSessionDoNotWaitForEachOther() {
        for (String queue : List.of("x", "y", "z")) {
            grid.createQueue(queue, 10, FullPolicy.REJECT);
        }
        long sequence = 3;
        List<String> polled = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            Action offer = offer("xyz".substring(i % 3, i % 3 + 1), "e" + i);
            assertThat(grid.execute(++sequence, 1, offer)).isEqualTo(new Outcome.Executed(new Result.Flag(true)));
        }
        for (int i = 0; i < 9; i++) {
            Outcome outcome = grid.execute(++sequence, 1, poll("zyx".substring(i % 3, i % 3 + 1)));
            assertThat(outcome).isInstanceOf(Outcome.Executed.class);
            polled.addAll(grid.elements(((Outcome.Executed) outcome).result()));
        }
        assertThat(polled).containsExactly("e2", "e1", "e0", "e5", "e4", "e3", "e8", "e7", "e6");
    }

    @Test
    void H05_unknownQueueErrorExplainsHowToCreateIt() {
        List<Action> actions = List.of(offer("orders", "a"), poll("orders"), new QueueAction.Clear("orders"));
        for (Action action : actions) {
            Result.Failed failed = (Result.Failed) grid.run(action);
            assertThat(failed.reason()).isEqualTo(Reason.UNKNOWN_NAME);
            assertThat(failed.message())
                    .contains("no queue named orders")
                    .contains("etc/io.ngrid.queue-orders.cfg")
                    .contains("NGridNode.queue");
        }
        for (Query query : List.of(
                new Query.QueueSize("orders"),
                new Query.Browse("orders", 0, 1),
                new Query.BrowseFrom("orders", 0, 1),
                new Query.QueueInfo("orders"))) {
            assertThat(((Answer.Failed) grid.state.query(query)).reason()).isEqualTo(Reason.UNKNOWN_NAME);
        }
        assertThat(((Result.Failed) grid.run(poll("x".repeat(60_000)))).message())
                .hasSizeLessThan(1000);
    }

    @Test
    void offersAllElementsOrNone() {
        grid.createQueue("q", 3, FullPolicy.REJECT);
        assertThat(grid.run(offer("q", "a", "b"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.state.roomCount("q")).isEqualTo(1);
        assertThat(grid.run(offer("q", "c", "d"))).isEqualTo(new Result.Flag(false));
        assertThat(grid.run(offer("q", "c"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.run(offer("q", "d"))).isEqualTo(new Result.Flag(false));
        assertThat(grid.state.readyCount("q")).isEqualTo(3);
        assertThat(grid.state.roomCount("q")).isZero();
        assertThat(grid.bodies.puts).isEqualTo(3);
    }

    @Test
    void dropOldestPolicyMakesRoom() {
        grid.createQueue("q", 3, FullPolicy.DROP_OLDEST);
        grid.run(offer("q", "a", "b"));
        assertThat(grid.run(offer("q", "c", "d"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.bodies.releases).isEqualTo(1);
        assertThat(grid.run(offer("q", "1", "2", "3", "4"))).isEqualTo(new Result.Flag(false));
        assertThat(grid.run(offer("q", "e", "f", "g"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 9)))).containsExactly("e", "f", "g");
        assertThat(grid.state.roomCount("q")).isEqualTo(3);
    }

    @Test
    void H07_sequencesAreNotReusedAfterClear() {
        grid.createQueue("q", 9, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b"));
        assertThat(grid.run(new QueueAction.Clear("q"))).isEqualTo(new Result.Done());
        assertThat(grid.bodies.references()).isEmpty();
        assertThat(grid.run(new QueueAction.Clear("q"))).isEqualTo(new Result.Done());
        grid.run(offer("q", "c")); // LiveBodies fails if a sequence is reused
        assertThat(grid.elements(grid.run(poll("q")))).containsExactly("c");
        ReadOnlyQueue queue = grid.state.queues().get("q").get();
        assertThat(queue.offered()).isEqualTo(3);
        assertThat(queue.polled()).isEqualTo(1);
    }

    @Test
    void clearLeavesTheBodiesOfPolledElements() {
        grid.createQueue("q", 9, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b"));
        Result polled = grid.run(poll("q"));
        grid.execute(4, 3, new QueueAction.Clear("q"));
        assertThat(grid.elements(polled)).containsExactly("a");
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
    }

    @Test
    void rejectsInvalidActionsAndKeepsTheSession() {
        grid.createQueue("q", 9, FullPolicy.REJECT);
        for (Action action : List.of(
                new QueueAction.Offer("q", List.of()), new QueueAction.Poll("q", 0), new QueueAction.Poll("q", -5))) {
            assertThat(((Result.Failed) grid.run(action)).reason()).isEqualTo(Reason.BAD_COMMAND);
        }
        assertThat(grid.run(offer("q", "a"))).isEqualTo(new Result.Flag(true));
    }

    @Test
    void aPollIsBounded() {
        grid.createQueue("q", Long.MAX_VALUE, FullPolicy.REJECT);
        String[] many = new String[QueueExecution.MAX_POLL + 1];
        java.util.Arrays.fill(many, "x");
        grid.run(offer("q", many));
        Result.Polled polled = (Result.Polled) grid.run(new QueueAction.Poll("q", Integer.MAX_VALUE));
        assertThat(polled.sequences()).hasSize(QueueExecution.MAX_POLL);
        assertThat(grid.state.readyCount("q")).isEqualTo(1);
    }

    @Test
    void browsingRemovesNothing() {
        grid.createQueue("q", 9, FullPolicy.REJECT);
        grid.run(offer("q", "a", "b", "c", "d"));
        grid.run(poll("q"));
        long created = grid.state.queues().get("q").get().created();
        assertThat(grid.state.query(new Query.Browse("q", 1, 5)))
                .isEqualTo(new Answer.Elements(created, List.of(3L, 4L)));
        assertThat(grid.state.query(new Query.Browse("q", 0, 2)))
                .isEqualTo(new Answer.Elements(created, List.of(2L, 3L)));
        assertThat(grid.state.query(new Query.Browse("q", Long.MAX_VALUE, 2)))
                .isEqualTo(new Answer.Elements(created, List.of()));
        assertThat(grid.state.query(new Query.BrowseFrom("q", 0, 2)))
                .isEqualTo(new Answer.Elements(created, List.of(2L, 3L)));
        assertThat(grid.state.query(new Query.BrowseFrom("q", 4, 9)))
                .isEqualTo(new Answer.Elements(created, List.of(4L)));
        assertThat(grid.state.query(new Query.BrowseFrom("q", 5, 9)))
                .isEqualTo(new Answer.Elements(created, List.of()));
        assertThat(grid.state.query(new Query.QueueSize("q"))).isEqualTo(new Answer.Count(3));
        assertThat(((Answer.Queue) grid.state.query(new Query.QueueInfo("q"))).size())
                .isEqualTo(3);
        assertThat(grid.state.query(new Query.Browse("q", -1, 2))).isInstanceOf(Answer.Failed.class);
        assertThat(grid.state.query(new Query.BrowseFrom("q", 1, 0))).isInstanceOf(Answer.Failed.class);
    }

    @Test
    void acceptsExtendsOrRejectsSettings() {
        QueueSettings existing = new QueueSettings("q", "kryo", List.of("A", "B"), 5, FullPolicy.REJECT);
        assertThat(create(existing)).isEqualTo(new Result.Done());
        assertThat(create(existing)).isEqualTo(new Result.Done());
        grid.run(offer("q", "a"));
        QueueSettings longer = new QueueSettings("q", "kryo", List.of("A", "B", "C"), 5, FullPolicy.REJECT);
        assertThat(create(longer)).isEqualTo(new Result.Done());
        assertThat(grid.state.queues().get("q").get().settings()).isEqualTo(longer);
        assertThat(create(existing)).isEqualTo(new Result.Done());
        assertThat(grid.state.queues().get("q").get().settings()).isEqualTo(longer);
        assertThat(grid.state.readyCount("q")).isEqualTo(1);
        assertRejected(
                new QueueSettings("q", "string", List.of("X"), 6, FullPolicy.DROP_OLDEST),
                "queue q exists with codec = kryo, but the request has string");
        assertRejected(
                new QueueSettings("q", "kryo", List.of("A", "X", "C", "D"), 6, FullPolicy.REJECT),
                "queue q exists with classes[1] = B, but the request has X");
        assertRejected(
                new QueueSettings("q", "kryo", List.of("A"), 6, FullPolicy.DROP_OLDEST),
                "queue q exists with capacity = 5, but the request has 6");
        assertRejected(
                new QueueSettings("q", "kryo", List.of(), 5, FullPolicy.DROP_OLDEST),
                "queue q exists with full.policy = reject, but the request has drop-oldest");
        assertThat(grid.state.queues().get("q").get().settings()).isEqualTo(longer);
    }

    private void assertRejected(QueueSettings settings, String message) {
        assertThat(create(settings)).isEqualTo(new Result.Failed(Reason.OTHER_SETTINGS, message));
    }

    private Result create(QueueSettings settings) {
        return grid.run(new CatalogAction.CreateQueue(settings));
    }

    private static Action move(long first, String... elements) {
        return new QueueAction.Move("from", first, "to", ((QueueAction.Offer) offer("from", elements)).bodies());
    }

    private TestGrid twoQueues() {
        TestGrid grid = TestGrid.withSession();
        grid.createQueue("from", 100, FullPolicy.REJECT);
        grid.createQueue("to", 3, FullPolicy.DROP_OLDEST);
        grid.run(offer("from", "a", "b", "c"));
        grid.run(offer("to", "x"));
        return grid;
    }

    @Test
    void movesHeadToAnotherQueueExactlyOnce() {
        TestGrid grid = twoQueues();
        grid.upgradeTo(1);
        assertThat(grid.run(move(1, "a", "b"))).isEqualTo(new Result.Flag(true));
        assertThat(grid.run(move(1, "a", "b"))).as("already moved").isEqualTo(new Result.Flag(false));
        assertThat(grid.run(move(3, "c"))).as("no room, and nothing is dropped").isEqualTo(new Result.Flag(false));
        assertThat(grid.elements(grid.run(new QueueAction.Poll("to", 9)))).containsExactly("x", "a", "b");
        assertThat(grid.elements(grid.run(new QueueAction.Poll("from", 9)))).containsExactly("c");
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    @Test
    void rejectsInvalidMove() {
        TestGrid grid = twoQueues();
        grid.upgradeTo(1);
        assertThat(((Result.Failed) grid.run(move(1))).reason()).isEqualTo(Result.Reason.BAD_COMMAND);
        Action intoItself = new QueueAction.Move("from", 1, "from", List.of(TestGrid.bytes("a")));
        assertThat(((Result.Failed) grid.run(intoItself)).reason()).isEqualTo(Result.Reason.BAD_COMMAND);
        Action nowhere = new QueueAction.Move("from", 1, "nowhere", List.of(TestGrid.bytes("a")));
        assertThat(((Result.Failed) grid.run(nowhere)).reason()).isEqualTo(Result.Reason.UNKNOWN_NAME);
    }

    /** An older release cannot decode a move, and all nodes must reach the same state [U1]. */
    @Test
    void moveBelowItsFeatureLevelIsTreatedAsMalformed() {
        TestGrid grid = twoQueues();
        GridState before = grid.state;
        Outcome unreadable = grid.apply(EntryKind.COMMAND, new byte[] {1, 99});
        assertThat(grid.execute(6, 6, move(1, "a"))).isEqualTo(unreadable);
        assertThat(grid.state.queues()).isEqualTo(before.queues());
        assertThat(grid.state.sessions()).isEqualTo(before.sessions());
    }
}
