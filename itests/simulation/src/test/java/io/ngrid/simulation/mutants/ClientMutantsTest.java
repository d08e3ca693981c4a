package io.ngrid.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule of clients has mutants, which a run of {@code ClientSimulation} must detect. */
class ClientMutantsTest {
    /** The first such seed. Every eighth one follows, each with the next kind of hostile client as the most frequent one. */
    private static final long FIRST_SEED = 14_000_003;

    private static final int RUNS = 18;

    private static final String LEADER = "node/server/src/main/java/io/ngrid/node/loop/leader/";
    private static final String RELAY = "node/server/src/main/java/io/ngrid/node/loop/relay/";
    private static final String CLIENT = "node/client/src/main/java/io/ngrid/node/client/";
    private static final String STATE = "node/state/src/main/java/io/ngrid/node/state/";

    /** @param run the run to try first, from 0 */
    record Case(Mutant mutant, int run) {
        @Override
        public String toString() {
            return mutant.number() + " " + mutant.name();
        }
    }

    private static final List<Case> ALL = List.of(
            of(
                    "K1a",
                    4,
                    "a client may name any session",
                    LEADER + "LeaderRequests",
                    "return owner != null && !owner.equals(from);",
                    "return false;"),
            of(
                    "K2a",
                    4,
                    "a client opens its session again",
                    CLIENT + "session/SessionHandshake",
                    "open ? new Request.Resume(session) : new Request.Open(session, 0)",
                    "new Request.Open(session, 0)"),
            of(
                    "K2b",
                    4,
                    "an ended client stays in the queues of locks",
                    STATE + "LockExecution",
                    "if (lock.queue().nodes().contains(client)) {",
                    "if (client.isEmpty()) {"),
            of(
                    "K2c",
                    4,
                    "the session of a disconnected client never expires",
                    LEADER + "ClientSessions",
                    "current.remove(client);",
                    ""),
            of(
                    "K3a",
                    4,
                    "the relay hides a new link from its clients",
                    RELAY + "Relay",
                    "boolean isNewLink = next.link() != status.link();",
                    "boolean isNewLink = status.leader() == null && lastNumber < 3;"),
            of(
                    "K3b",
                    5,
                    "a client stays with a silent relay",
                    CLIENT + "remote/RelayLink",
                    "if (silenceEnds - now <= 0) {",
                    "silenceEnds = accepted ? now + PATIENCE_NANOS : silenceEnds; if (silenceEnds - now <= 0) {"),
            of(
                    "K4a",
                    6,
                    "the relay forwards without a window",
                    RELAY + "ForwardWindow",
                    "if (account.charge() + requests.cost() > limits.reserveBytes()) {",
                    "if (requests.cost() < 0) {"),
            of(
                    "K4b",
                    1,
                    "large frames have no budget",
                    RELAY + "LargeFrames",
                    "return bytes >= limits.assemblyBytes();",
                    "return false;"),
            of(
                    "K4c",
                    4,
                    "the leader keeps the wait lists of a client that has left",
                    LEADER + "LeaderRequests",
                    "wakes.disconnected(member);",
                    "if (!member.isClient()) { wakes.disconnected(member); }"),
            of(
                    "K4d",
                    8,
                    "a client's results have no limit",
                    LEADER + "ClientResults",
                    "return isFull() ? limits.scarceRememberedBytes() : limits.rememberedBytes();",
                    "return Long.MAX_VALUE;"),
            of(
                    "K5a",
                    3,
                    "only the first part of a step is checked",
                    RELAY + "Permissions",
                    "for (Action part : step.steps()) {",
                    "for (Action part : step.steps().subList(0, 1)) {"),
            of(
                    "K5b",
                    4,
                    "a denial hides an earlier attempt",
                    CLIENT + "session/ClientProxy",
                    "} else if (rejection.isFinal() && write.knownNotExecuted()) {",
                    "} else if (rejection.isFinal()) {"),
            of(
                    "K6a",
                    4,
                    "a new relay is not told what the client follows",
                    CLIENT + "remote/RemoteEngine",
                    "if (isFirst || isOther) {",
                    "if (isOther) {"));

    private static Case of(String number, int run, String name, String type, String original, String replacement) {
        return new Case(Mutant.of(number, name, type + ".java", original, replacement), run);
    }

    static List<Case> selected() {
        List<String> wanted = List.of(System.getProperty("ngrid.mutants", "").split(",", -1));
        return ALL.stream()
                .filter(each ->
                        wanted.contains("") || wanted.contains(each.mutant().number()))
                .toList();
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(ALL).map(Case::mutant).map(Mutant::sources).isNotEmpty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    @Tag("proof")
    void detects(Case each, @TempDir Path directory) throws Exception {
        each.mutant().compile(directory);
        LongFunction<String> seeds = Mutant.load(directory, SeedRun.class);
        Optional<String> caught = IntStream.range(0, Integer.getInteger("ngrid.mutants.runs", RUNS))
                .map(run -> (each.run() + run) % RUNS)
                .mapToObj(run -> Map.entry(run, seeds.apply(FIRST_SEED + 8L * run)))
                .filter(outcome -> !outcome.getValue().isEmpty())
                .map(outcome -> "run " + outcome.getKey() + " " + outcome.getValue())
                .findFirst();
        System.out.printf("mutant %-70s %s%n", each, caught.orElse("SURVIVES"));
        assertThat(caught).as("%s", each).isPresent();
    }
}
