package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A test fails without each rule of [E8] and [R8]. */
class LoadMutantsTest {
    private static final String ELECTION = "election/src/main/java/io/ngrid/election/core/";
    private static final String SESSION = "node/client/src/main/java/io/ngrid/node/client/session/";
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String LOAD = LoadTest.class.getName() + "#";
    private static final String CONSUMERS = ConsumerLoadTest.class.getName() + "#";
    private static final String LINK = SlowLinkTest.class.getName() + "#";

    private static final List<MutationCase> CASES = List.of(
            new MutationCase(
                    Mutant.of(
                            "200",
                            "contact confirms reads",
                            ELECTION + "ElectionCore.java",
                            "fetcher.onContact(from);",
                            "state.emit(new ElectionEffect.Echoed(from, rounds.current()));"),
                    LINK + "contactWithADeposedLeaderConfirmsNoRead"),
            new MutationCase(
                    Mutant.of(
                            "201",
                            "a part of a message is no contact",
                            LOOP + "PeerDispatcher.java",
                            "dispatch(() -> onContact(from, node.now()));",
                            ""),
                    LOAD + "elementsThatOutlastTheElectionTimeoutCauseNoElection"),
            new MutationCase(
                    Mutant.of(
                            "202",
                            "the proxy's windows do not adapt",
                            SESSION + "CallWindow.java",
                            "window.limit() - chargedBytes",
                            "Long.MAX_VALUE"),
                    LOAD + "callersThatCannotBlockGetDefiniteResults"),
            new MutationCase(
                    Mutant.of(
                            "203",
                            "calls are sent until they time out",
                            SESSION + "CallWindow.java",
                            "long expected = responseNanos();",
                            "long expected = 0;"),
                    LOAD + "callersThatCannotBlockGetDefiniteResults"),
            new MutationCase(
                    Mutant.of(
                            "204",
                            "renewals wait in the backlog",
                            SESSION + "EventLoopClient.java",
                            "write.renews = true;",
                            ""),
                    LOAD + "callersThatCannotBlockGetDefiniteResults"),
            new MutationCase(
                    Mutant.of(
                            "205",
                            "admission ignores the drain rate",
                            SESSION + "Backlog.java",
                            "targetNanos > 0 && inService",
                            "false"),
                    LOAD + "blockedCallersRecoverFromAPause"),
            new MutationCase(
                    Mutant.of(
                            "206",
                            "retries repeat settled bodies",
                            LOOP + "leader/WriteSequencer.java",
                            "omitsBody ?",
                            "false ?"),
                    LOAD + "blockedCallersRecoverFromAPause"),
            new MutationCase(
                    Mutant.of(
                            "207",
                            "results wait behind large answers",
                            LOOP + "ProxyLink.java",
                            "boolean hasData = ResponseEncoder.hasData(response);",
                            "boolean hasData = true;"),
                    LINK + "resultOvertakesTheElementsOfEarlierPolls"),
            new MutationCase(
                    Mutant.of(
                            "208",
                            "a slow leader yields to an equally slow disk",
                            LOOP + "group/FsyncMonitor.java",
                            "outpacedWrites + 1 : 0",
                            "SLOW_WRITES : SLOW_WRITES"),
                    LINK + "leaderKeepsLeadingIfTheOtherDisksAreAlmostAsSlow"),
            new MutationCase(
                    Mutant.of(
                            "209",
                            "a better connected voter never takes over",
                            ELECTION + "SuccessorPolicy.java",
                            "strandedReachedBy(voter, live) > 0",
                            "false"),
                    LOAD + "strandedVoterIsServedAlthoughEveryNodeHasABacklog"),
            new MutationCase(
                    Mutant.of(
                            "210",
                            "the proxy uses a sixteenth of its windows",
                            SESSION + "CallWindow.java",
                            "window.limit() - chargedBytes",
                            "window.limit() / 16 - chargedBytes"),
                    LOAD + "aFollowerKeepsADistantLeadersPortBusyWithSmallElements"),
            new MutationCase(
                    Mutant.of(
                            "211",
                            "small calls wait behind queued receives",
                            SESSION + "WritePipeline.java",
                            "write.isOvertakable() ? overtakable : queue",
                            "queue"),
                    CONSUMERS + "pollsFailNoSmallCalls"),
            new MutationCase(
                    Mutant.of(
                            "212",
                            "the size of a receive ignores the queued ones",
                            SESSION + "WritePipeline.java",
                            "1 + consumerFlow.roundsFor(overtakable.size())",
                            "1"),
                    CONSUMERS + "manyConsumersShareTheLink"),
            new MutationCase(
                    Mutant.of(
                            "213",
                            "writes leave a voter no room to catch up",
                            "replication/src/main/java/io/ngrid/replication/core/CatchUpThrottle.java",
                            "Math.max(0, limit - lagBytes)",
                            "Long.MAX_VALUE"),
                    LOAD + "restartedVoterCatchesUpOnASaturatedPort"),
            new MutationCase(
                    Mutant.of(
                            "214",
                            "the whole log is retained for a learner",
                            "replication/src/main/java/io/ngrid/replication/core/Leader.java",
                            "hasVoterId(follower) && !follower.isAbandoned()",
                            "true"),
                    LOAD + "slowLearnerDoesNotFillTheVoters"),
            new MutationCase(
                    Mutant.of(
                            "218",
                            "requests that wait for a lagging voter's disk fill its window",
                            "replication/src/main/java/io/ngrid/replication/core/Progress.java",
                            "? catchUpBytes() : 0",
                            "? 0 : 0"),
                    LOAD + "voterWithAnEquallyFastDiskKeepsUp"));

    static List<MutationCase> selected() {
        return MutationCase.selected(CASES);
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(CASES).allSatisfy(each -> assertThat(each.mutant().sources()).isNotEmpty());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    @Tag("proof")
    void detects(MutationCase mutation, @TempDir Path directory) throws IOException {
        assertThat(mutation.isDetected(directory)).as(mutation.mutant().name()).isTrue();
    }
}
