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

/** The scenarios detect bugs in the recovery from a full heap [D5]. */
class OutOfMemoryMutantsTest {
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";

    @TempDir
    Path directory;

    @Test
    void everyMutantStillMatchesTheSources() {
        assertThat(mutants())
                .allSatisfy(mutation -> assertThat(mutation.mutant().sources()).isNotEmpty());
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("mutants")
    void detectsMutant(MutationCase mutant) throws IOException {
        assertThat(mutant.isDetected(directory)).as(mutant.toString()).isTrue();
    }

    static List<MutationCase> mutants() {
        String anyAllocation = OutOfMemoryTest.class.getName() + "#D5_errorAtAnyAllocationOnlyDelaysCalls(int,int,int)";
        return MutationCase.selected(List.of(
                new MutationCase(
                        Mutant.of(
                                "140",
                                "an OutOfMemoryError degrades the node",
                                LOOP + "GroupSupervisor.java",
                                "} else if (OutOfMemory.caused(failure)) {",
                                "} else if (OutOfMemory.caused(null)) {"),
                        anyAllocation),
                new MutationCase(
                        Mutant.of(
                                "141",
                                "completions are lost if their lane does not accept them",
                                "node/client/src/main/java/io/ngrid/node/client/session/CompletionQueue.java",
                                "List<Runnable> next = new ArrayList<>();",
                                "List<Runnable> next = new ArrayList<>(); pending = next;"),
                        anyAllocation)));
    }
}
