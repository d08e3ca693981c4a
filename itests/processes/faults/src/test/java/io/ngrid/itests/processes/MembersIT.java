package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Adds and removes nodes, changes W and replaces disks [M2] to [M5] under load on all nodes. Each change is repeated
 * with the leader killed halfway. The load on a node stops before that node is stopped, killed or removed. No other
 * call may fail; calls may only pause during a failover.
 */
@Tag("faults")
class MembersIT {

    /** Rejections after which an operator would retry. */
    private static final List<String> RETRYABLE = List.of(
            "is not connected",
            "has not caught up yet",
            "another change is in progress",
            "is the leader: run the command there",
            "has become the leader",
            "is unreachable; try again",
            "has no leader");

    /** Responses that mean the change is complete, possibly by a previous leader. */
    private static final List<String> DONE = List.of("changed ", "is a voter already");

    private static final String CHANGING = "state=changing_members";

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(
                    5, "election.timeout=3000", "handback.delay=3600000", "replace.after=300")
            .withPeers(1, 1, 2, 3)
            .withPeers(2, 1, 2, 3)
            .withPeers(3, 1, 2, 3)
            .withPeers(4, 1)
            .withPeers(5, 2);

    private final ClientLoad load = new ClientLoad(cluster);
    private final List<String> pauses = new ArrayList<>();

    /** How long the test suspended a majority during the current step. */
    private long stoppedMillis;

    @Test
    void noCallFailsDuringMembershipChanges() throws IOException {
        for (int number = 1; number <= 3; number++) {
            cluster.start(number);
        }
        cluster.awaitLeader(LONG);
        cluster.nodes().forEach(load::start);
        load.awaitProgress();

        changeThreeNodes();
        growToFive();
        changeFiveNodes();
        shrinkToThree();

        load.stopAll();
        cluster.awaitEqualHashes();
        Comparison comparison = load.assertConsistent(
                cluster.awaitLeader(LONG).content(cluster.directory().resolve("left")));
        System.out.println("members: " + comparison.offered() + " elements, slowest calls in ms: " + pauses);
        assertThat(comparison.unknownOffers() + comparison.unknownPolls()).isZero();
    }

    private void changeThreeNodes() throws IOException {
        change("quorum 3");
        change("quorum 2");
        checkStep("W");
        for (int number = 1; number <= 3; number++) {
            replaceDisk(number);
            checkStep("disk of node-" + number);
        }
    }

    private void growToFive() throws IOException {
        cluster.set("replace.after=3600000"); // so that the leader can be killed in the middle of a replacement
        join(4);
        change("promote node-4");
        checkStep("node-4 added");
        join(5);
        killLeaderDuring("promote node-5");
        checkStep("node-5 added, leader killed");
    }

    private void changeFiveNodes() throws IOException {
        killLeaderDuring("quorum 3");
        checkStep("W = 3, leader killed");
        killLeaderDuring("quorum 2");
        checkStep("W = 2, leader killed");
        change("quorum 0"); // five voters with W = 2 tolerate one absent voter, and two will be absent
        change("transfer node-5"); // it was started with a long replace.after
        PlainProcess follower = cluster.others(cluster.awaitLeader(LONG)).get(0);
        erase(follower);
        join(cluster.number(follower));
        killLeaderDuring("promote " + follower.id());
        checkStep("disk of " + follower.id() + ", leader killed");
    }

    private void shrinkToThree() throws IOException {
        PlainProcess removed = cluster.others(cluster.awaitLeader(LONG)).get(0);
        load.stop(List.of(removed));
        cluster.forget(removed);
        killLeaderDuring("remove " + removed.id());
        assertRemoved(removed);
        checkStep(removed.id() + " removed, leader killed");
        PlainProcess leader = cluster.awaitLeader(LONG);
        load.stop(List.of(leader));
        String answer = leader.change("remove " + leader.id());
        assertThat(answer).startsWith("changed " + leader.id() + " is removed");
        cluster.forget(leader);
        assertRemoved(leader);
        checkStep("leader removed");
    }

    /** Asserts that all clients make progress and no call has failed. Records the slowest call for the final report. */
    private void checkStep(String step) {
        load.awaitProgress();
        load.assertNoFailedCall();
        long slowest = cluster.nodes().stream()
                .mapToLong(node -> Long.parseLong(node.query("slowest")))
                .max()
                .orElseThrow();
        pauses.add(step + " " + slowest + (stoppedMillis == 0 ? "" : " (stopped for " + stoppedMillis + ")"));

        stoppedMillis = 0;
    }

    /** Requests a change at the leader, retries as an operator would, and returns the response. */
    private String change(String change) {
        return await().atMost(LONG).until(() -> cluster.awaitLeader(LONG).change(change), answer -> {
            boolean isDone = DONE.stream().anyMatch(answer::contains);
            assertThat(isDone || RETRYABLE.stream().anyMatch(answer::contains))
                    .as(answer)
                    .isTrue();
            return isDone;
        });
    }

    private void join(int number) {
        PlainProcess node = cluster.start(number);
        cluster.awaitLeader(LONG);
        load.start(node);
        load.awaitProgress();
    }

    private void replaceDisk(int number) throws IOException {
        String replacing = "state=replacing node=node-" + number;
        long before = cluster.logged(replacing);
        erase(cluster.node(number));
        join(number);
        await().atMost(LONG).until(() -> cluster.logged(replacing) > before);
        change("quorum 2"); // no change, so it succeeds once no other change is in progress
    }

    private void erase(PlainProcess node) throws IOException {
        load.stop(List.of(node));
        cluster.forget(node);
        node.stop();
        Cleanup.delete(cluster.directory().resolve(node.id()));
    }

    private void assertRemoved(PlainProcess node) throws IOException {
        await().atMost(LONG).until(() -> node.state().name().equals("REFUSED"));
        assertThat(node.last("state ")).contains(node.id() + " was removed");
        erase(node);
    }

    /**
     * Kills the leader when exactly one other node has the change in its log. The remaining nodes are suspended, so the
     * change cannot commit and the next leader must complete it.
     */
    private void killLeaderDuring(String change) throws IOException {
        PlainProcess leader = cluster.awaitLeader(LONG);
        load.stop(List.of(leader));
        PlainProcess witness = cluster.others(leader).stream()
                .filter(node -> !change.endsWith(node.id()))
                .findFirst()
                .orElseThrow();
        long[] stopped = cluster.others(leader).stream()
                .filter(node -> node != witness)
                .mapToLong(PlainProcess::pid)
                .toArray();
        long before = cluster.logged(CHANGING);
        await().atMost(LONG).until(() -> {
            stoppedMillis = -Workload.millis();
            Signal.STOP.send(stopped);
            if (hasBegun(leader, change)) {
                return true;
            }
            Signal.CONT.send(stopped);
            return false;
        });
        awaitLog(witness, awaitLog(leader, 0));
        cluster.forget(leader);
        leader.kill();
        Signal.CONT.send(stopped);
        stoppedMillis += Workload.millis();

        String again = change(change);
        assertThat(cluster.logged(CHANGING)).as("changes begun, then " + again).isEqualTo(before + 1);
        join(cluster.number(leader));
    }

    private boolean hasBegun(PlainProcess leader, String change) throws IOException {
        long begun = cluster.logged(CHANGING);
        long refused = leader.count("refused ");
        leader.send(change);
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> cluster.logged(CHANGING) > begun || leader.count("refused ") > refused);
        return cluster.logged(CHANGING) > begun;
    }

    /** Waits for a new status whose log reaches the index, and returns the last index. */
    private static long awaitLog(PlainProcess node, long index) {
        long now = Log.of(node).uptime();
        await().atMost(LONG).pollInterval(Duration.ofMillis(10)).until(() -> {
            Log log = Log.of(node);
            return log.uptime() > now && log.index() >= index;
        });
        return Log.of(node).index();
    }

    private record Log(long index, long uptime) {
        static Log of(PlainProcess node) {
            String[] words = node.query("log").split(" ", 2);
            return new Log(Long.parseLong(words[0]), Long.parseLong(words[1]));
        }
    }
}
