package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The cost of idle nodes, in separate processes. It asserts how often their threads wake up, which a slow machine only lowers,
 * and prints their CPU time.
 */
@Tag("proof")
class IdleNodesIT {
    /** A wide margin above ten heartbeats per second to and from two peers, but far below a busy loop. */
    private static final double MAX_TURNS_PER_SECOND = 200;

    private static final Duration MEASURE = Duration.ofSeconds(20);

    /**
     * With default thresholds the JIT needs ten minutes to compile the heartbeat path, and until then an idle node uses
     * twice the CPU.
     */
    private static final String COMPILED_AS_AFTER_TEN_MINUTES = "-XX:CompileThresholdScaling=0.03";

    @RegisterExtension
    final PlainCluster cluster = new PlainCluster(List.of("-Xmx128m", COMPILED_AS_AFTER_TEN_MINUTES));

    private record Cpu(long node, long process, long wall, long turns) {
        static Cpu of(PlainProcess node) {
            long[] numbers = Arrays.stream(node.query("cpu").split(" "))
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new Cpu(numbers[0], numbers[1], numbers[2], numbers[3]);
        }

        double turnsPerSecond(Cpu since) {
            return 1e9 * (turns - since.turns) / (wall - since.wall);
        }

        double nodePercent(Cpu since) {
            return 100.0 * (node - since.node) / (wall - since.wall);
        }

        double processPercent(Cpu since) {
            return 100.0 * (process - since.process) / (wall - since.wall);
        }
    }

    /** A short load comes first, so that the code is compiled and the log is not empty. */
    @Test
    void H41_anIdleNodeRarelyWakesUp() {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        List<PlainProcess> followers = cluster.others(leader);
        followers.get(0).send("consume " + cluster.path("taken"));
        followers.get(1).send("produce " + cluster.path("offered") + " 4 2500 0 0");
        cluster.awaitWhileGrowing(
                "offered", () -> cluster.ledger("offered").elements("end").size() == 4);
        cluster.awaitDrained(followers.get(0), "taken");
        cluster.nodes().forEach(node -> node.query("finish"));
        cluster.awaitEqualHashes();

        Map<PlainProcess, Cpu> before = new LinkedHashMap<>();
        cluster.nodes().forEach(node -> before.put(node, Cpu.of(node)));
        await().pollDelay(MEASURE).atMost(LONG).until(() -> cluster.agreedLeader() == leader);

        before.forEach((node, since) -> {
            Cpu now = Cpu.of(node);
            System.out.printf(
                    Locale.ROOT,
                    "idle: %s %s node=%.2f%% process=%.2f%% of a core, %.0f turns/s%n",
                    node.id(),
                    node.state().name(),
                    now.nodePercent(since),
                    now.processPercent(since),
                    now.turnsPerSecond(since));
            assertThat(now.turnsPerSecond(since)).as(node.id()).isPositive().isLessThan(MAX_TURNS_PER_SECOND);
        });
    }
}
