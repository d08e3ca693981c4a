package io.ngrid.simulation;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.GoldenTrace;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the messages between client proxies and leaders with src/test/traces, using complete nodes on virtual time.
 */
class GoldenTraceTest {
    @TestFactory
    Stream<DynamicTest> traces() {
        return GoldenTrace.in(Path.of("src/test/traces")).stream()
                .map(trace -> DynamicTest.dynamicTest(trace.name(), () -> trace.verify(new Script()::step)));
    }

    /** Steps refer to nodes by number. All calls are made on node-1. */
    private static final class Script {
        private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(20);

        private final List<String> lines = new ArrayList<>();
        private final SimulatedCluster cluster =
                new SimulatedCluster(3, 0, 1, Duration.ofSeconds(1), 32 << 20, Components.real(), this::onTraceLine);

        private Script() {
            for (int i = 0; i < 3; i++) {
                cluster.add(new SimulatedNode.Machine(), 100_000, 1_000_000);
            }
        }

        /** Keeps client messages only, without timestamps or seed-dependent IDs. */
        private void onTraceLine(String line) {
            String event = line.strip().split(" ", 2)[1];
            boolean internal = event.matches(
                    "\\S+ -> \\S+ (Heartbeat|Election|Replication|LogFetch|LogEntries|Formation|StorageHistories|ClockReport).*");
            if (event.contains(" -> ") && !internal) {
                lines.add("  " + event.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UUID"));
            }
        }

        List<String> step(String step) {
            lines.clear();
            String[] words = step.split(" ");
            int[] numbers = Arrays.stream(words)
                    .filter(word -> word.matches("[0-9]+"))
                    .mapToInt(Integer::parseInt)
                    .toArray();
            switch (words[0]) {
                case "start" -> start();
                case "offer" ->
                    call("offer", new QueueAction.Offer("orders", List.of(words[1].getBytes(StandardCharsets.UTF_8))));
                case "poll" -> call("poll", new QueueAction.Poll("orders", 1));
                case "run" -> cluster.time().runFor(TimeUnit.MILLISECONDS.toNanos(numbers[0]));
                case "cut" -> link(numbers).cut();
                case "mend" -> link(numbers).heal();
                case "crash" -> cluster.node(numbers[0]).crash();
                case "restart" -> cluster.node(numbers[0]).start();
                default -> throw new IllegalArgumentException("unknown step " + step);
            }
            return List.copyOf(lines);
        }

        private void start() {
            cluster.startAll();
            cluster.awaitLeader();
            cluster.await(cluster.node(1)
                    .client()
                    .write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
            lines.clear();
        }

        private Link link(int[] numbers) {
            return cluster.network()
                    .link(
                            cluster.node(numbers[0]).id(),
                            cluster.node(numbers[1]).id());
        }

        private void call(String name, Action action) {
            CompletableFuture<GridClient.WriteResult> call =
                    cluster.node(1).client().write(action, TIMEOUT);
            call.whenComplete((done, error) -> lines.add("  node-1: " + name + " "
                    + (error != null
                            ? "fails: " + error.getMessage()
                            : "ends: "
                                    + done.bodies().stream()
                                            .map(body -> new String(body, StandardCharsets.UTF_8))
                                            .toList())));
        }
    }
}
