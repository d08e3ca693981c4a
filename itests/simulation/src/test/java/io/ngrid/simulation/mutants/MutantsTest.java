package io.ngrid.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulator detects every mutant. To run a single one: {@code itests/bin/test MutantsTest -Dngrid.mutants=13b}. */
class MutantsTest {
    private static final long SEEDS = 300;

    @Test
    void preferredSeedsAreWithinRange() {
        assertThat(Mutants.FOUND_BY.values())
                .allSatisfy(seed -> assertThat(seed % Detection.BLOCK).isBetween(1L, SEEDS));
    }

    @TempDir
    Path directory;

    @Test
    void everyMutantStillMatchesTheSources() {
        assertThat(Mutants.ALL)
                .allSatisfy(mutant -> assertThat(mutant.sources()).isNotEmpty());
    }

    @Test
    @Tag("proof")
    void everyMutantIsCaught() throws Exception {
        ExecutorService workers =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        Map<Mutant, Future<Optional<Detection>>> runs = new LinkedHashMap<>();
        try {
            for (Mutant mutant : chosen()) {
                Path mutantDirectory = directory.resolve(mutant.number());
                runs.put(mutant, workers.submit(() -> {
                    mutant.compile(mutantDirectory);
                    return Detection.find(
                            mutantDirectory,
                            SeedRun.class,
                            Mutants.DETECTED_AS.getOrDefault(mutant.number(), ""),
                            Mutants.FOUND_BY.getOrDefault(mutant.number(), 1L),
                            SEEDS);
                }));
            }
            List<Mutant> survivors = new ArrayList<>();
            for (Map.Entry<Mutant, Future<Optional<Detection>>> run : runs.entrySet()) {
                Optional<Detection> caught = run.getValue().get();
                System.out.printf(
                        "mutant %-4s %-70s %s%n",
                        run.getKey().number(),
                        run.getKey().name(),
                        caught.map(by -> "seed " + by.seed() + " " + by.rule()).orElse("SURVIVES"));
                if (caught.isEmpty()) {
                    survivors.add(run.getKey());
                }
            }
            assertThat(survivors).extracting(Mutant::name).isEmpty();
        } finally {
            workers.shutdownNow();
        }
    }

    private static List<Mutant> chosen() {
        String wanted = System.getProperty("ngrid.mutants", "");
        List<Mutant> chosen = Mutants.ALL.stream()
                .filter(mutant -> wanted.isEmpty() || List.of(wanted.split(",")).contains(mutant.number()))
                .toList();
        assertThat(chosen).as("mutants " + wanted).isNotEmpty();
        return chosen;
    }
}
