package io.ngrid.replication.core;

import io.ngrid.testkit.GoldenTrace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays schedules known to have lost data in replication protocols, and compares every effect with a recorded trace.
 * {@link InvariantChecker} checks the invariants.
 */
class GoldenTraceTest {
    @TestFactory
    Stream<DynamicTest> traces() {
        return GoldenTrace.in(Path.of("src/test/traces")).stream()
                .map(trace -> DynamicTest.dynamicTest(trace.name(), () -> trace.verify(new Script()::step)));
    }

    /** Steps refer to nodes by number. {@code deliver 1 3 up-to 2} leaves the entries after index 2 in flight. */
    private static final class Script {
        private final List<String> lines = new ArrayList<>();
        private SimCluster cluster = new SimCluster(1, 0);

        List<String> step(String step) {
            lines.clear();
            String[] words = step.split(" ");
            int[] numbers = Arrays.stream(words)
                    .filter(word -> word.matches("[0-9]+"))
                    .mapToInt(Integer::parseInt)
                    .toArray();
            switch (words[0]) {
                case "cluster" -> cluster = cluster(numbers[0]);
                case "elect" -> elect(numbers);
                case "propose" -> cluster.node(numbers[0]).propose(words[2]);
                case "deliver" -> cluster.deliver(wire -> wire.between(numbers[0], numbers[1]) && isUpTo(wire, words));
                case "flush" -> cluster.flush(numbers);
                case "settle" -> cluster.settle();
                case "cut" -> cluster.cut(numbers[0], numbers[1]);
                case "heal" -> cluster.heal(numbers[0], numbers[1]);
                case "crash" -> {
                    cluster.crash(numbers[0]);
                    cluster.inFlight.clear();
                }
                case "restart" -> cluster.restart(numbers[0]);
                case "degrade" -> cluster.node(numbers[0]).degrade();
                case "show" -> cluster.nodes().forEach(this::show);
                default -> throw new IllegalArgumentException("no step " + step);
            }
            return List.copyOf(lines);
        }

        private static boolean isUpTo(SimCluster.Envelope wire, String[] words) {
            return words.length < 5 || ScenarioTest.entriesOnlyUpTo(wire, Long.parseLong(words[4]));
        }

        private SimCluster cluster(int voters) {
            SimCluster created = new SimCluster(voters, 0, 1, 8 << 20); // one entry per request
            created.listener = lines::add;
            return created;
        }

        /** Elects the first node with the votes of all listed nodes. */
        private void elect(int[] numbers) {
            List<SimNode> voters =
                    Arrays.stream(numbers).mapToObj(cluster::node).toList();
            cluster.elect(voters.get(0), voters);
        }

        private void show(SimNode node) {
            List<String> log = node.log.all().stream()
                    .map(entry -> entry.position() + (node.log.isOnDisk(entry.position()) ? "" : " not on disk"))
                    .toList();
            lines.add("  " + node + (node.up ? "" : " down") + " log " + log + " commit " + node.commitIndex);
        }
    }
}
