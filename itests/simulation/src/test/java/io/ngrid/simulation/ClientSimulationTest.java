package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClientSimulationTest {
    private static final long FIRST = Plan.LAST_SEED_WITHOUT_CLIENTS;

    /** One run in which most hostile clients are frozen. */
    @Test
    @Tag("slow")
    void hostileClientsDoNoHarm() {
        assertPasses(Simulation.run(FIRST + 3 + 8 * 7, Options.any(), null));
    }

    /** Nine runs have each kind of hostile client as the most frequent one, and the others have clients beside their nodes. */
    @Test
    @Tag("proof")
    void seedsWithClientsPass() {
        LongStream.rangeClosed(FIRST + 1, FIRST + 72)
                .forEach(seed -> assertPasses(Simulation.run(seed, Options.any(), null)));
    }

    @Test
    @Tag("proof")
    void workersOnClientsPass() {
        LongStream.rangeClosed(FIRST + 1, FIRST + 24)
                .forEach(seed -> assertThat(new WorkerRun().apply(seed))
                        .as("seed %d", seed)
                        .isEmpty());
    }

    @Test
    @Tag("proof")
    void tenThousandShortLivesLeaveNothingBehind() {
        assertPasses(ClientSimulation.runShortLives(FIRST + 3, 10_000));
    }

    private static void assertPasses(Simulation.Outcome outcome) {
        assertThat(outcome.rule())
                .as("seed %d: %s", outcome.seed(), outcome.message())
                .isNull();
    }
}
