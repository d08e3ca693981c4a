package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.DistributedLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Locks and singletons in processes that are killed and suspended. The election timeout is the default. */
@Tag("faults")
class LocksIT {
    private static final String FENCE = "fence 3000";

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    /** A line of {@link LockCommands}. */
    private record Event(PlainProcess node, long token, long millis) {}

    private static Stream<Event> events(Collection<PlainProcess> nodes, String kind) {
        return nodes.stream()
                .flatMap(node -> node.all(kind + " ").stream()
                        .map(line -> (line + " 0").split(" "))
                        .map(words -> new Event(node, Long.parseLong(words[0]), Long.parseLong(words[1]))));
    }

    /** Waits for an event with a higher token, and returns the latest. */
    private static Event awaitAfter(long token, Collection<PlainProcess> nodes, String kind) {
        return await(kind + " after token " + token)
                .atMost(PlainCluster.LONG)
                .until(
                        () -> events(nodes, kind).max(Comparator.comparingLong(Event::token)),
                        latest -> latest.isPresent() && latest.get().token() > token)
                .orElseThrow();
    }

    private void makeLeader(PlainProcess node) {
        await().atMost(PlainCluster.LONG).until(() -> {
            PlainProcess leader = cluster.awaitLeader(PlainCluster.LONG);
            return leader == node || leader.change("transfer " + node.id()).startsWith("changed");
        });
    }

    @Test
    void noWriteOfAFormerHolderIsAccepted() {
        cluster.set("handback.delay=3600000");
        cluster.startAll();
        cluster.awaitLeader(PlainCluster.LONG);
        cluster.nodes().forEach(node -> node.send(FENCE));
        List<PlainProcess> all = new ArrayList<>(cluster.nodes());

        for (Signal signal : List.of(Signal.STOP, Signal.KILL)) {
            for (boolean holderLeads : List.of(false, true)) {
                PlainProcess victim = awaitAfter(0, all, "wrote").node();
                makeLeader(holderLeads ? victim : cluster.others(victim).get(0));
                signal.send(victim.pid());
                Event last = awaitAfter(0, List.of(victim), "wrote");
                awaitAfter(last.token(), cluster.others(victim), "wrote");
                if (signal == Signal.STOP) {
                    Signal.CONT.send(victim.pid());
                    awaitAfter(last.token() - 1, List.of(victim), "fenced");
                } else {
                    victim.kill();
                    PlainProcess restarted = cluster.start(cluster.number(victim));
                    restarted.send(FENCE);
                    all.add(restarted);
                }
            }
        }

        List<Long> acknowledged = events(all, "wrote").map(Event::token).toList();
        List<Long> chain = Arrays.stream(
                        cluster.awaitLeader(PlainCluster.LONG).query("chain").split(" "))
                .map(Long::valueOf)
                .toList();
        assertThat(chain).isSorted();
        assertThat(acknowledged.stream().distinct())
                .hasSizeGreaterThanOrEqualTo(5)
                .allSatisfy(token -> assertThat(Collections.frequency(chain, token))
                        .isGreaterThanOrEqualTo(Collections.frequency(acknowledged, token)));
    }

    @Test
    void aSingletonMovesAfterAStopAndAfterAKill() {
        Duration lease = DistributedLock.DEFAULT_LEASE;
        String register = "singleton " + lease.toMillis();
        cluster.set("handback.delay=3600000");
        cluster.startAll();
        cluster.awaitLeader(PlainCluster.LONG);
        cluster.nodes().forEach(node -> node.send(register));
        Event running = awaitAfter(0, cluster.nodes(), "started");

        for (int round = 0; round < 5; round++) {
            PlainProcess former = running.node();
            former.send("withdraw");
            Event stopped = awaitAfter(running.token() - 1, List.of(former), "stopped");
            running = awaitAfter(running.token(), cluster.others(former), "started");
            assertThat(running.millis()).isGreaterThanOrEqualTo(stopped.millis());
            System.out.println("singleton moved " + (running.millis() - stopped.millis()) + " ms after a clean stop");
            former.send(register);
        }

        makeLeader(cluster.others(running.node()).get(0));
        long killed = System.currentTimeMillis();
        running.node().kill();
        Event next = awaitAfter(running.token(), cluster.others(running.node()), "started");
        System.out.println("singleton moved " + (next.millis() - killed)
                + " ms after the kill of a follower, with a lease of " + lease.toMillis() + " ms");
    }

    /** The lease is longer than the default, so that a slow machine cannot end it. */
    @Test
    void aSingletonStaysWhenTheLeaderIsKilled() {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(3);
        cluster.node(1).send("singleton 60000");
        Event started = awaitAfter(0, cluster.nodes(), "started");
        cluster.node(2).send("singleton 60000");

        leader.kill();
        cluster.forget(leader);
        cluster.awaitLeader(PlainCluster.LONG);

        assertThat(cluster.node(1).query("holds")).isEqualTo("true DONE");
        assertThat(events(cluster.nodes(), "started")).containsExactly(started);
        assertThat(events(cluster.nodes(), "stopped")).isEmpty();
    }
}
