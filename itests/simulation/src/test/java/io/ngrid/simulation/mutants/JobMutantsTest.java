package io.ngrid.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.FairRun;
import io.ngrid.testkit.Mutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules [Q61] to [Q63] have mutants, which a {@link FairRun} must detect. */
class JobMutantsTest {
    private static final String STATE = "node/state/src/main/java/io/ngrid/node/state/";
    private static final long SEEDS = 150;

    private static final List<Mutant> ALL = List.of(
            of(
                    "Q61a",
                    "the delay of an offer blocks its key",
                    "queue/KeyOrder",
                    "detaches ? record.detached(true) : record",
                    "record"),
            of(
                    "Q61b",
                    "a delayed element never joins its key",
                    "queue/KeyOrder",
                    "insert(queue, sequence, record.detached(false))",
                    "insert(queue, sequence, record)"),
            of(
                    "Q61c",
                    "a hold ends although the key has delayed elements",
                    "queue/Fairness",
                    "&& detached.of(key).isEmpty()",
                    ""),
            of(
                    "Q62a",
                    "a retry ignores that its job ID is taken",
                    "ElementExecution",
                    "jobConflict(letters, sequence, origin)",
                    "null"),
            of(
                    "Q62b",
                    "a superseded lease is retried",
                    "DeliveryExecution",
                    "if (record.isSuperseded()) { // [Q62]",
                    "if (false) {"),
            of(
                    "Q62c",
                    "a superseded follower is delivered again",
                    "queue/KeyOrder",
                    "else if (lease.isSuperseded())",
                    "else if (false)"),
            of(
                    "Q62d",
                    "a cancel ignores the leases of its job",
                    "KeyedOffers",
                    "Jobs.hasSupersededLease(after, job)",
                    "false"),
            of("Q62e", "a cancel ignores earlier deliveries", "KeyedOffers", "removed.wasDelivered() ||", ""),
            of(
                    "Q62f",
                    "a trigger is lost while its job runs",
                    "KeyedOffers",
                    "long displaced = Jobs.waiting(",
                    "long displaced = Jobs.current("),
            of(
                    "Q62g",
                    "a loaded checkpoint has no job IDs",
                    "queue/DeliveryState",
                    "jobs = jobs.changed(record.key, null, record.value);",
                    ""),
            of(
                    "Q62h",
                    "a replacement ends the hold of its key",
                    "queue/KeyDeliveries",
                    "rest.with(rest.fairness().withPlace(key, place))",
                    "rest"),
            of("Q63a", "a key exceeds its capacity by one", "KeyedOffers", ">= keyCapacity", "> keyCapacity"),
            of(
                    "Q63b",
                    "delayed elements take no room in their key",
                    "queue/KeyCapacity",
                    "+ deliveries.detached().of(key).size()",
                    ""),
            of(
                    "Q63c",
                    "a full key refuses the others",
                    "queue/KeyCapacity",
                    "deliveries.ordering().count(key)",
                    "deliveries.ordering().size()"));

    private static Mutant of(String number, String name, String type, String original, String replacement) {
        return Mutant.of(number, name, STATE + type + ".java", original, replacement);
    }

    static List<Mutant> selected() {
        List<String> wanted = List.of(System.getProperty("ngrid.mutants", "").split(",", -1));
        return ALL.stream()
                .filter(each -> wanted.contains("") || wanted.contains(each.number()))
                .toList();
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(ALL).map(Mutant::sources).isNotEmpty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    @Tag("proof")
    void detects(Mutant mutant, @TempDir Path directory) throws Exception {
        mutant.compile(directory);
        // Only a complete run detects the mutant of checkpoints.
        var run = mutant.number().equals("Q62g") ? SeedRun.class : FairRun.class;
        Optional<Detection> caught = Detection.find(directory, run, "", FairRun.FIRST_SEED + 3, SEEDS);
        System.out.printf(
                "mutant %s %-60s %s%n",
                mutant.number(),
                mutant.name(),
                caught.map(by -> "seed " + by.seed() + " " + by.rule()).orElse("SURVIVES"));
        assertThat(caught).as(mutant.name()).isPresent();
    }
}
