package io.ngrid.election.core;

import org.junit.jupiter.api.Tag;

@Tag("proof")
class ExtendedElectionTimesTest extends ElectionTimesTest {
    @Override
    int runs() {
        return 100;
    }
}
