package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of the {@link DamageSimulation}. */
@Tag("slow")
class DamageTest {
    /** One appends after a segment that could not be opened. The other damages a body that is stored in both files of a segment. */
    @ParameterizedTest
    @ValueSource(longs = {1_001_024, 1_001_288})
    void losesNothingAndKeepsServing(long seed) {
        assertThat(DamageSimulation.run(seed, Components.real(), null).message())
                .isNull();
    }
}
