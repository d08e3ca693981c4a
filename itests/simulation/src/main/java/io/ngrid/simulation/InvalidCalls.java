package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/** Sends requests that a correct client proxy never sends. Every replica must reject them in the same way [R6]. */
final class InvalidCalls {
    private final SimulatedCluster cluster;
    private final SplittableRandom random;

    InvalidCalls(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.time().random().split();
    }

    void sendOne(GridClient client, String queue, String map, long timeoutNanos) {
        switch (random.nextInt(8)) {
            case 0 -> write(client, new QueueAction.Offer(queue, List.of()), timeoutNanos);
            case 1 -> write(client, new QueueAction.Poll(queue, -1), timeoutNanos);
            case 2 -> write(client, new MapAction.PutAll(map, List.of(new byte[1]), List.of()), timeoutNanos);
            case 3 -> read(client, new Query.Browse(queue, -1, 1), timeoutNanos);
            case 4 -> read(client, new Query.Browse(queue, 0, 0), timeoutNanos);
            case 5 -> read(client, new Query.MapPage(map, null, 0), timeoutNanos);
            default -> applyCorrupted(commands(queue, map).get(random.nextInt(6)));
        }
    }

    private List<Command> commands(String queue, String map) {
        UUID session = new UUID(random.nextLong(), random.nextLong());
        NodeId node = new NodeId("node-1");
        byte[] bytes = {1, 2, 3};
        return List.of(
                new Command.OpenSession(session, new Member(node, new StorageId(session)), 1),
                new Command.CloseSession(session),
                execute(session, new QueueAction.Offer(queue, List.of(bytes, bytes))),
                execute(session, new MapAction.Put(map, bytes, bytes, MapAction.Condition.ABSENT, 0)),
                execute(
                        session,
                        new CatalogAction.CreateQueue(
                                new QueueSettings(queue, "bytes", List.of(), 7, FullPolicy.REJECT))),
                execute(session, new CatalogAction.CreateMap(MapSettings.of(map, "bytes", "string"))));
    }

    private static Command execute(UUID session, Action action) {
        return new Command.Execute(session, 3, 2, List.of(4L, 6L), List.of(), action);
    }

    /** Applying an entry with arbitrary bytes must be deterministic and must not throw. */
    private void applyCorrupted(Command command) {
        byte[] bytes = CommandCodec.encode(command);
        int changes = 1 + random.nextInt(3);
        for (int i = 0; i < changes; i++) {
            if (random.nextInt(3) == 0) {
                bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length + 4));
            }
            if (bytes.length > 0) {
                bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? 0xff : random.nextInt(256));
            }
        }
        GridState state = cluster.monitor().states.latest();
        LogEntry entry =
                new LogEntry(state.appliedIndex() + 1, state.appliedEpoch(), state.time(), EntryKind.COMMAND, bytes);
        try {
            GridState first = state.apply(entry).state();
            GridState second = state.apply(entry).state();
            cluster.monitor().require(first.equals(second), "[R6]", () -> entry + " produces different states");
        } catch (RuntimeException e) {
            cluster.monitor().fail("[R6]", entry + " cannot be applied: " + e);
        }
    }

    private void write(GridClient client, Action action, long timeoutNanos) {
        client.write(action, timeoutNanos)
                .thenAccept(done ->
                        require(done.result() instanceof Result.Failed failed && isRejection(failed.reason()), action));
    }

    private void read(GridClient client, Query query, long timeoutNanos) {
        client.read(query, timeoutNanos)
                .thenAccept(read ->
                        require(read.answer() instanceof Answer.Failed failed && isRejection(failed.reason()), query));
    }

    private static boolean isRejection(Result.Reason reason) {
        return reason == Result.Reason.BAD_COMMAND || reason == Result.Reason.UNKNOWN_NAME;
    }

    private void require(boolean rejected, Object call) {
        cluster.monitor().require(rejected, "[R6]", () -> call + " was not rejected");
    }
}
