package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deduplication and ordering keys, while the processes of producers, workers and leaders are killed and frozen. */
@Tag("faults")
class KeysIT {
    private static final int ORDERS_PER_FAULT = 5;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    @Test
    void eachOrderIsAddedOnceAndEachAccountIsProcessedInOrder() {
        cluster.set("handback.delay=3600000");
        cluster.startAll();
        cluster.awaitLeader(PlainCluster.LONG);
        cluster.nodes().forEach(node -> node.send("keyed-work"));
        int offered = 0;
        for (Signal signal : List.of(Signal.KILL, Signal.STOP)) {
            for (boolean leads : List.of(true, false)) {
                PlainProcess leader = cluster.awaitLeader(PlainCluster.LONG);
                PlainProcess victim = leads ? leader : cluster.others(leader).get(0);
                PlainProcess witness = cluster.others(victim).get(0);
                int before = offered;
                offered += ORDERS_PER_FAULT;
                String offer = "keyed-offer " + before + " " + offered;
                cluster.nodes().forEach(node -> node.send(offer));
                awaitDone(witness, before * KeyCommands.ACCOUNTS + 1);
                signal.send(victim.pid());
                awaitDone(witness, offered * KeyCommands.ACCOUNTS);
                if (signal == Signal.STOP) {
                    Signal.CONT.send(victim.pid());
                } else {
                    victim.kill();
                    PlainProcess restarted = cluster.start(cluster.number(victim));
                    restarted.send("keyed-work");
                    restarted.send(offer);
                }
            }
        }
        int total = offered;
        cluster.nodes()
                .forEach(node -> await().atMost(PlainCluster.LONG)
                        .until(() -> node.count("keyed-offered " + total) == KeyCommands.PRODUCERS));

        List<String> result = List.of(
                cluster.awaitLeader(PlainCluster.LONG).query("keyed-result").split(" "));
        assertThat(result.subList(0, 2)).as("delayed and ready orders").containsOnly("0");
        Map<String, List<Integer>> byAccount = result.stream()
                .skip(2)
                .collect(Collectors.groupingBy(
                        order -> order.substring(0, order.indexOf(':')),
                        Collectors.mapping(
                                order -> Integer.valueOf(order.substring(order.indexOf(':') + 1)),
                                Collectors.toList())));
        assertThat(byAccount)
                .hasSize(KeyCommands.ACCOUNTS)
                .allSatisfy((account, numbers) -> assertThat(numbers)
                        .as(account)
                        .isEqualTo(IntStream.range(0, total).boxed().toList()));
    }

    private static void awaitDone(PlainProcess node, int count) {
        await().atMost(PlainCluster.LONG)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Integer.parseInt(node.query("keyed-done")) >= count);
    }
}
