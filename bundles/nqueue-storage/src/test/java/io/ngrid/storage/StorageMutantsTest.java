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

/** Each planted fault turns the test red that is named for it. Some by themselves: {@code -Pfull -Dngrid.mutants=27,101}. */
class StorageMutantsTest {
    @TempDir
    Path directory;

    @Test
    void everyMutantStillMatchesTheSources() {
        assertThat(StorageMutants.ALL)
                .allSatisfy(planted -> assertThat(planted.mutant().sources()).isNotEmpty());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("planted")
    void itIsFound(MutationCase planted) throws IOException {
        assertThat(planted.isDetected(directory)).as(planted.toString()).isTrue();
    }

    /** One that fails without a fault, too, would find every one. */
    @Tag("full")
    @ParameterizedTest
    @MethodSource("tests")
    void theTestIsGreenWithoutIt(String test) {
        assertThat(MutationCase.failure(test, directory)).isEmpty();
    }

    static List<MutationCase> planted() {
        return MutationCase.selected(StorageMutants.ALL);
    }

    static Stream<String> tests() {
        return planted().stream().map(MutationCase::test).distinct();
    }
}
