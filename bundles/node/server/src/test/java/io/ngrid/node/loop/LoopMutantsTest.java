package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the tests catch mutants that accept a stale snapshot, send an oversized response, overfill the maps, or break a lock's hand-over. */
class LoopMutantsTest {
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String STALE =
            "io.ngrid.node.loop.group.SnapshotInstallTest#ignoresSnapshotAtOrBelowCommitIndex";
    private static final String SPLIT = "io.ngrid.node.loop.leader.LargeResultsTest#splitsTheResultsOfABatch";
    private static final String EXCHANGE =
            "io.ngrid.node.loop.leader.LeaderRequestsTest#sharedWritesDoNotExchangeTheSameEntryOfFullMaps";
    private static final String ACQUISITION = "node/client/src/main/java/io/ngrid/node/client/lock/Acquisition.java";
    private static final String TURNS = "io.ngrid.node.StepCostsTest#nodesTakeTurnsAlthoughEachHasASuccessor";
    private static final String HAND_OVER = "io.ngrid.node.client.lock.HandOverTest#";
    private static final String SENT = HAND_OVER + "interruptAfterTheSendingReleasesTheGrant";
    private static final String SENDING = HAND_OVER + "interruptDuringTheSendingReleasesTheGrant";
    private static final String LEASE = HAND_OVER + "leaseCountsFromTheSending";

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("mutants")
    void detectsMutant(MutationCase mutant) throws IOException {
        assertThat(mutant.isDetected(directory)).as(mutant.toString()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {STALE, SPLIT, EXCHANGE, TURNS, SENT, SENDING, LEASE})
    void passesWithoutMutant(String test) {
        assertThat(MutationCase.failure(test, directory)).isEmpty();
    }

    static List<MutationCase> mutants() {
        Mutant installed = Mutant.of(
                "27a",
                "stale snapshot installed",
                LOOP + "group/ReplicatedGroup.java",
                " && snapshot.index() > commitIndex;",
                ";");
        Mutant accepted = Mutant.of(
                "27b",
                "chunks of a stale snapshot accepted",
                LOOP + "snapshot/SnapshotReceiver.java",
                "if (chunk.snapshot().index() <= host.commitIndex()) {",
                "if (chunk.snapshot().index() < 0) {");
        Mutant oversized = Mutant.of(
                "160",
                "the results of a batch share one response of any size",
                LOOP + "leader/ResponseSender.java",
                "ResponseSender::sizeOf",
                "part -> 0");
        Mutant exchanged = Mutant.of(
                "239",
                "shared writes spend the memory of one map entry twice",
                LOOP + "leader/LeaderRequests.java",
                "admission.tracksExchanges(state)",
                "false");
        Mutant unqueued = Mutant.of(
                "242",
                "an attempt behind a release passes the waiting nodes",
                ACQUISITION,
                "new LockAction.Await(action, true)",
                "action");
        Mutant keptAfterSending = Mutant.of(
                "243a",
                "an attempt that was sent for an interrupted thread is not abandoned",
                ACQUISITION,
                "call = first == null ? null : first.call;",
                "");
        Mutant keptDuringSending = Mutant.of(
                "243b",
                "an attempt that is being sent for an interrupted thread is not abandoned",
                ACQUISITION,
                "runtime.releases.abandon(action, sent.call, false)",
                "{}");
        Mutant lateLease = Mutant.of(
                "244",
                "the lease of an attempt behind a release counts from when its caller wakes",
                ACQUISITION,
                "sent == null ? runtime.leaseClock.getAsLong() : sent.at",
                "runtime.leaseClock.getAsLong()");
        return MutationCase.selected(List.of(
                new MutationCase(exchanged, EXCHANGE),
                new MutationCase(installed, STALE),
                new MutationCase(accepted, STALE),
                new MutationCase(oversized, SPLIT),
                new MutationCase(unqueued, TURNS),
                new MutationCase(keptAfterSending, SENT),
                new MutationCase(keptDuringSending, SENDING),
                new MutationCase(lateLease, LEASE)));
    }
}
