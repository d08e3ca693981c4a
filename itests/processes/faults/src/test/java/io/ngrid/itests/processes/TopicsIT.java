package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.TemporaryQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Publications and temporary queues, while the processes of publishers, subscribers and leaders are killed. */
@Tag("faults")
class TopicsIT {
    private static final int EVENTS_PER_KILL = 400;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    /** The temporary subscription and the temporary queue of each process, including the killed ones. */
    private final Map<PlainProcess, List<String>> temporary = new HashMap<>();

    @Test
    void eachEventReachesEachSubscriptionOnceAndNoTemporaryQueueOutlivesItsOwner() {
        cluster.set("handback.delay=3600000");
        cluster.startAll();
        cluster.awaitLeader(PlainCluster.LONG);
        cluster.nodes().forEach(this::subscribe);
        PlainProcess survivor = cluster.node(1);
        int published = 0;
        for (boolean leads : List.of(true, false, true)) {
            PlainProcess leader = cluster.awaitLeader(PlainCluster.LONG);
            PlainProcess victim = leads && leader != survivor
                    ? leader
                    : cluster.others(survivor).stream()
                            .filter(node -> node != leader)
                            .findFirst()
                            .orElseThrow();
            publishAndKill(victim, published, published + EVENTS_PER_KILL);
            published += EVENTS_PER_KILL;
        }

        List<Integer> events = IntStream.range(0, published).boxed().toList();
        List<Integer> order = content(survivor, temporary.get(survivor).get(0));
        assertThat(order).as("the temporary subscription").containsExactlyInAnyOrderElementsOf(events);
        for (int i = 0; i < TopicCommands.SUBSCRIPTIONS; i++) {
            String subscription = "events.s" + i;
            if (i < TopicCommands.CONSUMED) {
                String done = "done-" + i;
                await().atMost(PlainCluster.LONG)
                        .until(() -> content(survivor, done).size() >= events.size());
                assertThat(content(survivor, subscription)).isEmpty();
                assertThat(content(survivor, done)).as(done).containsExactlyInAnyOrderElementsOf(events);
            } else {
                assertThat(content(survivor, subscription)).as(subscription).isEqualTo(order);
            }
        }

        List<String> orphaned = new ArrayList<>();
        temporary.forEach((node, names) -> orphaned.addAll(node.isAlive() ? List.of() : names));
        assertThat(orphaned).hasSize(6);
        await().atMost(TemporaryQueue.LEASE.plus(PlainCluster.LONG))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> orphaned.stream().noneMatch(name -> exists(survivor, name)));
        for (PlainProcess node : cluster.nodes()) {
            assertThat(temporary.get(node)).as("renewed").allMatch(name -> exists(survivor, name));
            assertThat(node.query("topic-close")).isEqualTo("true:0 true:0");
            assertThat(temporary.get(node)).as("closed").noneMatch(name -> exists(survivor, name));
        }
        cluster.awaitEqualHashes();
    }

    private void publishAndKill(PlainProcess victim, int from, int to) {
        String publish = "topic-publish " + from + " " + to;
        cluster.nodes().forEach(node -> node.send(publish));
        await().atMost(PlainCluster.LONG)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> victim.count("topic-began " + from + ".") > 0);
        victim.kill();
        PlainProcess restarted = cluster.start(cluster.number(victim));
        subscribe(restarted);
        restarted.send(publish);
        cluster.nodes()
                .forEach(node -> await().atMost(PlainCluster.LONG)
                        .until(() -> node.count("topic-published " + to + ".") == TopicCommands.PUBLISHERS));
    }

    private void subscribe(PlainProcess node) {
        temporary.put(node, List.of(node.query("topic-subscribe").split(" ")));
    }

    private static List<Integer> content(PlainProcess node, String queue) {
        return Arrays.stream(node.query("topic-content " + queue).split(" "))
                .filter(event -> !event.isEmpty())
                .map(Integer::valueOf)
                .toList();
    }

    private static boolean exists(PlainProcess node, String queue) {
        return Boolean.parseBoolean(node.query("topic-exists " + queue));
    }
}
