package io.ngrid.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Stability;
import io.ngrid.testkit.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Five voters, whose events reach each other one second after they are recorded. */
class OutageEventsTest {
    private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);

    private final EventLog log = new EventLog();
    private final List<EventLog.Entry> recorded = new ArrayList<>();
    private final Map<Integer, OutageEvents> observers = new HashMap<>();
    private final Map<Integer, Long> clockOffsets = new HashMap<>();
    private long now;

    @Test
    void shortInterruptionsAndElectionsAreNotOutages() {
        run(10, 1, 2, 3, 4, 5);
        run(4, 1, 2);
        run(10, 1, 2, 3, 4, 5);

        assertThat(events()).isEmpty();
    }

    @Test
    void lossAndReturnAppearOnceAcrossLeaderChanges() {
        run(10, 1, 2, 3, 4, 5);
        run(60, 1, 2, 3, 4);
        run(60, 1, 2, 3);
        run(60, 1, 2, 3, 4, 5);

        assertThat(events())
                .containsExactlyInAnyOrder(
                        "node-4: node-lost node-5",
                        "node-3: node-lost node-4",
                        "node-5: node-returned node-4",
                        "node-5: node-returned node-5");
        assertThat(recorded.get(0).event().result()).isEqualTo("unreachable for 5 s");
    }

    @Test
    void oneSurvivorRecordsTheLostQuorumAndTheNextLeaderItsReturn() {
        run(10, 1, 2, 3, 4, 5);
        run(60, 1, 2);
        run(2);
        run(3, 3, 4, 5);

        assertThat(events()).containsExactly("node-1: quorum-lost cluster", "node-5: quorum-restored cluster");
        assertThat(recorded.get(0).event().result())
                .isEqualTo("node-3, node-4, node-5 unreachable; node-1 has had no quorum for 5 s");
    }

    @Test
    void flappingNodeStaysLostUntilItIsStable() {
        for (int i = 0; i < 200; i++) {
            run(10, 1, 2, 3, 4, 5);
            run(7, 2, 3, 4, 5);
        }
        assertThat(events()).hasSize(9).endsWith("node-5: node-lost node-1");

        run(302, 1, 2, 3, 4, 5);
        assertThat(events()).hasSize(10).endsWith("node-5: node-returned node-1");

        run(300, 1, 2, 3, 4, 5);
        run(7, 2, 3, 4, 5);
        run(2, 1, 2, 3, 4, 5);
        assertThat(events()).as("earlier losses are forgotten").hasSize(12);
    }

    @Test
    void returnIsNotRepeatedIfTheClockOfTheLossWasAhead() {
        clockOffsets.put(4, 3_600_000L);
        run(10, 1, 2, 3, 4);
        run(60, 1, 2, 3, 4, 5);

        assertThat(events()).containsExactly("node-4: node-lost node-5", "node-5: node-returned node-5");
    }

    /** Runs the given nodes, in ascending order. The last one leads if they are a majority; the others lose their memory. */
    private void run(int seconds, Integer... running) {
        List<Integer> up = List.of(running);
        observers.keySet().retainAll(up);
        for (int second = 0; second < seconds; second++) {
            now += 1_000;
            int before = recorded.size();
            up.forEach(node -> observers.computeIfAbsent(node, this::observer).observe(status(node, up)));
            log.merge(recorded.subList(before, recorded.size()));
        }
    }

    private OutageEvents observer(int node) {
        return new OutageEvents(log, (actor, action, target, succeeded, result) -> {
            long time = now + clockOffsets.getOrDefault(node, 0L);
            recorded.add(new EventLog.Entry(
                    recorded.size(),
                    new ClusterEvent(time, "node-" + node, "", actor.channel(), action, target, succeeded, result)));
        });
    }

    private List<String> events() {
        return recorded.stream()
                .map(EventLog.Entry::event)
                .map(event -> event.node() + ": " + event.action() + " " + event.target())
                .toList();
    }

    private NodeStatus status(int node, List<Integer> up) {
        boolean quorum = up.size() >= 3;
        int leader = up.get(up.size() - 1);
        return new NodeStatus(
                id(node),
                "",
                "",
                "",
                "",
                !quorum ? NodeState.ELECTING : node == leader ? NodeState.LEADER : NodeState.FOLLOWER,
                "",
                quorum ? id(leader) : null,
                1,
                ALL.stream().map(OutageEventsTest::id).toList(),
                MemberRole.VOTER,
                Views.quorums(3, 3, 3, up.size(), quorum),
                new NodeStatus.LogView(0, 0, 0, 0, 0, 0),
                new NodeStatus.AppliedView(0, 0, 0, "", 0, 0, QueueResources.NONE),
                new NodeStatus.DiskView(0, DiskHealth.FINE, "", 0, 0, 0, 0),
                new NodeStatus.ActivityView(0, 0, 0, 0, now, 0, Stability.UNDISTURBED),
                10,
                IntStream.rangeClosed(1, 5)
                        .filter(peer -> peer != node)
                        .mapToObj(peer -> peer(peer, up.contains(peer)))
                        .toList(),
                List.of(),
                List.of(),
                Duration.ZERO,
                "",
                List.of(),
                List.of());
    }

    private static NodeStatus.PeerView peer(int node, boolean connected) {
        return new NodeStatus.PeerView(
                id(node),
                "",
                connected,
                true,
                MemberRole.VOTER,
                "s",
                DiskHealth.FINE,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                false,
                "");
    }

    private static NodeId id(int node) {
        return new NodeId("node-" + node);
    }
}
