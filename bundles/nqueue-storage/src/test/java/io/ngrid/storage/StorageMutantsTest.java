package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each mutant fails its designated test. To run a subset: {@code itests/bin/test StorageMutantsTest -Dngrid.mutants=27,101}. */
class StorageMutantsTest {
    @TempDir
    Path directory;

    @Test
    void everyMutantStillMatchesTheSources() {
        assertThat(StorageMutants.ALL)
                .allSatisfy(mutation -> assertThat(mutation.mutant().sources()).isNotEmpty());
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("mutations")
    void mutantIsDetected(MutationCase mutation) throws IOException {
        assertThat(mutation.isDetected(directory)).as(mutation.toString()).isTrue();
    }

    /** A test that also fails on unmodified code would appear to detect every mutant. */
    @Tag("proof")
    @ParameterizedTest
    @MethodSource("tests")
    void testPassesWithoutMutation(String test) {
        assertThat(MutationCase.failure(test, directory)).isEmpty();
    }

    static List<MutationCase> mutations() {
        return MutationCase.selected(StorageMutants.ALL);
    }

    static Stream<String> tests() {
        return mutations().stream().map(MutationCase::test).distinct();
    }
}
