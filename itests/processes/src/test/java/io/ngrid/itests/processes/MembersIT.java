package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Nodes are added and removed, W changes, and disks are replaced [M2] to [M5], while callers on all nodes go on. Each of these is also
 * done with the leader killed in the middle. The callers on a node end before it is stopped, killed or removed; no other one may
 * notice anything, apart from a pause when a leader dies.
 */
class MembersIT {

    /** What an operator does again a little later. */
    private static final List<String> NOT_YET = List.of(
            "is not connected",
            "has not everything yet",
            "another change is under way",
            "leads: do it there",
            "has no leader now");

    /** The answers when it is done, also by a former leader. */
    private static final List<String> DONE = List.of("changed ", "is a voter already");

    private static final String CHANGING = "state=changing_members";

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(
                    5, "election.timeout=3000", "handback.delay=3600000", "replace.after=300")
            .knowing(1, 1, 2, 3)
            .knowing(2, 1, 2, 3)
            .knowing(3, 1, 2, 3)
            .knowing(4, 1)
            .knowing(5, 2);

    private final Callers callers = new Callers(cluster);
    private final List<String> pauses = new ArrayList<>();

    /** So long the test itself had stopped most nodes in this step. */
    private long stoppedMillis;

    @Test
    void callersSeeNothingOfChangesOfTheMembers() throws IOException {
        for (int number = 1; number <= 3; number++) {
            cluster.start(number);
        }
        cluster.awaitLeader(LONG);
        cluster.nodes().forEach(callers::begin);
        callers.awaitProgress();

        changeThreeNodes();
        growToFive();
        changeFiveNodes();
        shrinkToThree();

        callers.endAll();
        cluster.awaitEqualHashes();
        Comparison comparison = callers.assertWhole(
                cluster.awaitLeader(LONG).content(cluster.directory().resolve("left")));
        System.out.println("members: " + comparison.offered() + " elements, slowest calls in ms: " + pauses);
        assertThat(comparison.unknownOffers() + comparison.unknownPolls()).isZero();
    }

    private void changeThreeNodes() throws IOException {
        change("quorum 3");
        change("quorum 2");
        done("W");
        for (int number = 1; number <= 3; number++) {
            replaceDisk(number);
            done("disk of node-" + number);
        }
    }

    private void growToFive() throws IOException {
        cluster.set("replace.after=3600000"); // so that the leader can be killed in the middle of a replacement
        join(4);
        change("promote node-4");
        done("node-4 added");
        join(5);
        killLeaderDuring("promote node-5");
        done("node-5 added, leader killed");
    }

    private void changeFiveNodes() throws IOException {
        killLeaderDuring("quorum 3");
        done("W = 3, leader killed");
        killLeaderDuring("quorum 2");
        done("W = 2, leader killed");
        change("quorum 0"); // with 5 voters and W = 2 only one may be away, and now two will be
        change("transfer node-5"); // which was started with a long replace.after
        PlainProcess follower = cluster.others(cluster.awaitLeader(LONG)).get(0);
        erase(follower);
        join(cluster.number(follower));
        killLeaderDuring("promote " + follower.id());
        done("disk of " + follower.id() + ", leader killed");
    }

    private void shrinkToThree() throws IOException {
        PlainProcess removed = cluster.others(cluster.awaitLeader(LONG)).get(0);
        callers.end(List.of(removed));
        cluster.forget(removed);
        killLeaderDuring("remove " + removed.id());
        assertRemoved(removed);
        done(removed.id() + " removed, leader killed");
        PlainProcess leader = cluster.awaitLeader(LONG);
        callers.end(List.of(leader));
        String answer = leader.change("remove " + leader.id());
        assertThat(answer).startsWith("changed " + leader.id() + " is removed");
        cluster.forget(leader);
        assertRemoved(leader);
        done("leader removed");
    }

    /** All callers make progress, and none has failed. The slowest call is printed at the end. */
    private void done(String step) {
        callers.awaitProgress();
        callers.assertNoFailedCall();
        long slowest = cluster.nodes().stream()
                .mapToLong(node -> Long.parseLong(node.ask("slowest")))
                .max()
                .orElseThrow();
        pauses.add(step + " " + slowest + (stoppedMillis == 0 ? "" : " (stopped for " + stoppedMillis + ")"));

        stoppedMillis = 0;
    }

    /** Does what an operator does, at the leader, and returns the answer. */
    private String change(String change) {
        return await().atMost(LONG).until(() -> cluster.awaitLeader(LONG).change(change), answer -> {
            boolean isDone = DONE.stream().anyMatch(answer::contains);
            assertThat(isDone || NOT_YET.stream().anyMatch(answer::contains))
                    .as(answer)
                    .isTrue();
            return isDone;
        });
    }

    private void join(int number) {
        PlainProcess node = cluster.start(number);
        cluster.awaitLeader(LONG);
        callers.begin(node);
        callers.awaitProgress();
    }

    private void replaceDisk(int number) throws IOException {
        String replacing = "state=replacing node=node-" + number;
        long before = cluster.logged(replacing);
        erase(cluster.node(number));
        join(number);
        await().atMost(LONG).until(() -> cluster.logged(replacing) > before);
        change("quorum 2"); // as it is: done when no other change is under way
    }

    private void erase(PlainProcess node) throws IOException {
        callers.end(List.of(node));
        cluster.forget(node);
        node.stop();
        Leftovers.delete(cluster.directory().resolve(node.id()));
    }

    private void assertRemoved(PlainProcess node) throws IOException {
        await().atMost(LONG).until(() -> node.state().name().equals("REFUSED"));
        assertThat(node.last("state ")).contains(node.id() + " was removed");
        erase(node);
    }

    /**
     * Kills the leader when one other node has the change in its log. The rest is stopped meanwhile, so that it cannot be complete:
     * the next leader finds it, and has to end it.
     */
    private void killLeaderDuring(String change) throws IOException {
        PlainProcess leader = cluster.awaitLeader(LONG);
        callers.end(List.of(leader));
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
            stoppedMillis = -Work.millis();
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
        stoppedMillis += Work.millis();

        String again = change(change);
        assertThat(cluster.logged(CHANGING)).as("changes begun, then " + again).isEqualTo(before + 1);
        join(cluster.number(leader));
    }

    private boolean hasBegun(PlainProcess leader, String change) throws IOException {
        long begun = cluster.logged(CHANGING);
        long refused = leader.count("refused ");
        leader.tell(change);
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> cluster.logged(CHANGING) > begun || leader.count("refused ") > refused);
        return cluster.logged(CHANGING) > begun;
    }

    /** Waits for a status that a node makes from now on, and that says that it has an entry; returns its last one. */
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
            String[] words = node.ask("log").split(" ", 2);
            return new Log(Long.parseLong(words[0]), Long.parseLong(words[1]));
        }
    }
}
