package io.ngrid.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.WorkerRun;
import io.ngrid.testkit.Mutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The check of each rule of the worker detects its mutants, and passes without them. */
class WorkerMutantsTest {
    private static final long SEEDS = 300;

    static List<WorkerMutants.Case> selected() {
        List<String> wanted = List.of(System.getProperty("ngrid.mutants", "").split(",", -1));
        return WorkerMutants.ALL.stream()
                .filter(each ->
                        wanted.contains("") || wanted.contains(each.mutant().number()))
                .toList();
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(WorkerMutants.ALL)
                .map(WorkerMutants.Case::mutant)
                .map(Mutant::sources)
                .isNotEmpty();
    }

    @Test
    @Tag("slow")
    void seedsPassWithoutMutants() {
        LongStream.concat(
                        LongStream.rangeClosed(1, 10),
                        WorkerMutants.ALL.stream().mapToLong(WorkerMutants.Case::seed))
                .distinct()
                .forEach(seed -> assertThat(new WorkerRun().apply(seed))
                        .as("seed %d", seed)
                        .isEmpty());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    @Tag("proof")
    void detects(WorkerMutants.Case each, @TempDir Path directory) throws Exception {
        each.mutant().compile(directory);
        Optional<Detection> caught = Detection.find(directory, WorkerRun.class, each.rule(), each.seed(), SEEDS);
        System.out.printf(
                "mutant %-85s %s%n", each, caught.map(by -> "seed " + by.seed()).orElse("SURVIVES"));
        assertThat(caught).as("%s", each).isPresent();
    }
}
