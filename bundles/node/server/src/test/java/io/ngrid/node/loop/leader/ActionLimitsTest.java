package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.ActionTable.BODY;
import static io.ngrid.node.loop.leader.ActionTable.MINUTE;
import static io.ngrid.node.loop.leader.ActionTable.QUEUE;
import static io.ngrid.node.loop.leader.ActionTable.ROWS;
import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.loop.leader.ActionTable.Limit;
import io.ngrid.node.loop.leader.ActionTable.Row;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.view.Schedules;
import io.ngrid.testkit.GoldenTrace;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every action against every limit, on each path into the log. */
class ActionLimitsTest {
    private enum Sent {
        FIRST,
        RESENT,
        BATCHED
    }

    static List<Row> rows() {
        return ROWS;
    }

    @Test
    void everyActionHasARow() {
        assertThat(ROWS.stream().<Class<?>>map(row -> row.action().getClass()))
                .containsAll(implementations(Action.class).toList());
    }

    private static Stream<Class<?>> implementations(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(ActionLimitsTest::implementations)
                : Stream.of(type);
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Tag("slow")
    void actionIsRejectedByExactlyItsLimits(Row row) {
        for (Sent sent : Sent.values()) {
            assertThat(new Cluster().rejects(row.action(), sent))
                    .as("%s, below all limits", sent)
                    .isFalse();
            assertThat(Stream.of(Limit.values())
                            .filter(limit -> new Cluster().at(limit).rejects(row.action(), sent)))
                    .as("%s", sent)
                    .containsExactlyInAnyOrderElementsOf(row.rejectedAt());
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void actionIsUnreadableBelowItsFeatureLevel(Row row) {
        byte[] entry = CommandCodec.encode(new Command.Execute(SESSION, 1, 1, List.of(), List.of(), row.action()));
        assertThat(CommandCodec.encode(CommandCodec.decode(entry, row.level()))).isEqualTo(entry);
        assertThatThrownBy(() -> CommandCodec.decode(entry, row.level() - 1))
                .hasMessageContaining("needs feature level " + row.level());
    }

    /** Logs of released versions contain these bytes: add lines to the file, and never change one. */
    @Test
    void encodingsNeverChange() {
        GoldenTrace.in(Path.of("src/test/encodings"))
                .get(0)
                .verify(step -> ROWS.stream()
                        .map(row -> row + " "
                                + HexFormat.of()
                                        .formatHex(ByteWriter.encode(
                                                out -> row.action().encode(out))))
                        .toList());
    }

    @Test
    void writeThatReachedALimitGetsItsResultWhenItIsResent() {
        Cluster cluster = new Cluster();
        Action large = ActionTable.put('b', 2_000);
        cluster.run(large);
        long executed = cluster.sequence;
        cluster.run(new MapAction.Remove("m", new byte[] {'b'}, null));
        cluster.at(Limit.MAP_MEMORY).sequence = executed - 1;
        assertThat(cluster.rejects(large, Sent.RESENT)).isFalse();
    }

    /** Queue {@code q} has a dead letter, an element in flight and a ready one, and {@code other} a ready and a delayed one. Map {@code m} has key {@code a} and counter {@code n}, and lock {@code held} token 1.
     * Topic {@code t} has the subscription {@code q}, and topic {@code volatile} a temporary one.
     */
    private static final class Cluster {
        final LeaderScript script = LeaderScript.ready();
        long sequence;

        Cluster() {
            script.bodies.size = 2;
            bound(100, 100);
            run(LeaderScript.offer("1"));
            run(LeaderScript.offer("2"));
            run(new CompositeAction.Idempotent("known", 1, LeaderScript.offer("3")));
            run(new DeliveryAction.Receive("q", 2, MINUTE));
            run(new DeliveryAction.Reject(new DeliveryRef("q", 3, 1, 1), "why"));
            run(new CatalogAction.CreateQueue(QueueSettings.of("other", "bytes")));
            run(new QueueAction.Offer("other", BODY));
            run(new QueueAction.OfferDelayed("other", BODY, MINUTE));
            run(new CatalogAction.CreateMap(ActionTable.MAP));
            run(ActionTable.put('a', 100));
            run(new RestoreAction.AddKeys("q", List.of(new SavedKey(ActionTable.REMEMBERED, 0))));
            run(new LockAction.Acquire("held", SESSION, "owner", MINUTE));
            run(new CatalogAction.CreateQueue(QueueSettings.of("topic:t", "bytes")));
            run(new CatalogAction.CreateQueue(QueueSettings.of("topic:volatile", "bytes")));
            run(new CatalogAction.CreateTemporary(ActionTable.temporary(ActionTable.TEMPORARY, "volatile"), MINUTE));
            run(new CatalogAction.CreateSubscription(
                    QueueSettings.of("sub", "bytes").with(DeliverySettings.UNSET.withTopic("absent")), null));
            run(ActionTable.add('n'));
            run(new CatalogAction.CreateMap(MapSettings.of(Schedules.MAP, "string", "bytes")));
        }

        Cluster run(Action action) {
            assertThat(rejects(action, Sent.FIRST)).as("%s", action).isFalse();
            return this;
        }

        Cluster at(Limit limit) {
            return switch (limit) {
                case DISK_SHARE -> disk(1, 1_000);
                case DISK -> disk(-1, 1_000);
                case DISK_RESERVE -> disk(-1, 0);
                case OFFER_SHARE -> taking(92);
                case RECEIVE_SHARE -> taking(97);
                case MEMORY_RESERVE -> taking(200);
                case MAP_MEMORY -> run(ActionTable.put('z', (int) LeaderScript.MAPS_MAX));
                case CAPACITY -> bound(2, 100);
                case CAPACITY_BYTES -> bound(100, 2);
            };
        }

        Cluster disk(long availableBytes, long stepBytes) {
            script.requests.limits(
                    QueueBudget.UNLIMITED, new DiskRoom(availableBytes, 800, stepBytes, Map.of(3L, 1_000L), 0));
            script.requests.storageFull(availableBytes < 0 ? "the disk is full" : null);
            return this;
        }

        /** Gives {@code q} deduplication keys and leases beyond its minimum share, and sets the budget relative to them. */
        Cluster taking(int percent) {
            bound(1_000, 1_000);
            run(new QueueAction.Offer("q", Collections.nCopies(300, new byte[1])));
            run(new DeliveryAction.Receive("q", 301, MINUTE));
            run(new DeliveryAction.Nack(new DeliveryRef("q", 3, 3, 2), 0, false, ""));
            run(new RestoreAction.AddKeys(
                    "q",
                    LongStream.range(0, 1_000)
                            .mapToObj(key -> new SavedKey(new UUID(key, -1), 0))
                            .toList()));
            long bytes = script.state().queuesMemory().bytes() * 100 / percent;
            script.requests.limits(new QueueBudget(bytes, "node-1"), DiskRoom.UNKNOWN);
            return this;
        }

        Cluster bound(long elements, long bytes) {
            return run(new CatalogAction.DefineQueue(
                    new QueueSettings(
                            QUEUE.name(),
                            QUEUE.codec(),
                            List.of(),
                            elements,
                            FullPolicy.REJECT,
                            DeliverySettings.UNSET.withCapacityBytes(bytes).withTopic("t")),
                    true));
        }

        boolean rejects(Action action, Sent sent) {
            if (sent == Sent.BATCHED) {
                script.writeBatch(sequence + 1, new MapAction.Remove("m", new byte[] {'x'}, null), action);
                sequence += 2;
            } else {
                script.send(new Request.Write(SESSION, ++sequence, 1, List.of(), sent == Sent.RESENT, 0, action));
            }
            script.commit();
            for (Response response : script.responses()) {
                if (response instanceof Response.NotExecuted rejection) {
                    // The proxy retries any other rejection, which would block the acknowledgements queued after it.
                    assertThat(rejection.reason()).isEqualTo(Response.RejectReason.STORAGE_FULL);
                    return true;
                }
            }
            Result result = lastResult();
            if (action instanceof ElementAction.ReturnRest) {
                return !result.equals(new Result.Flag(false)); // the session has no poll
            }
            if (action instanceof ElementAction.ReturnDamaged || action instanceof ElementAction.ReturnPolled) {
                // It has passed all limits if it finds no result to amend.
                return !(result instanceof Result.Failed failed && failed.reason() == Result.Reason.BAD_COMMAND);
            }
            if (result instanceof Result.Failed failed) {
                assertThat(failed.message())
                        .matches(".*does not fit, because queue q is full|subscription q of topic t is full .*");
                return true;
            }
            return result.equals(new Result.Flag(false))
                    || result.equals(new Result.Count(0))
                    || (result instanceof Result.Offered offered && offered.verdict() == Result.Verdict.FULL)
                    || result.equals(new Result.OfferedEach(List.of()))
                    || (result instanceof Result.Locked locked && locked.token() == 0)
                    || (result instanceof Result.Redriven page && page.count() == 0)
                    || (result instanceof Result.Step step && step.verdict() != Result.Verdict.DONE);
        }

        private Result lastResult() {
            Outcome outcome = script.lastOutcome instanceof Outcome.Batch batch
                    ? batch.parts().get(batch.parts().size() - 1).outcome()
                    : script.lastOutcome;
            return ((Outcome.Executed) outcome).result();
        }
    }
}
