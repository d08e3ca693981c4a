package io.ngrid.fuzz;

import java.util.SplittableRandom;

/** A component under fuzzing. */
@FunctionalInterface
interface Target {
    /**
     * Feeds it one input.
     *
     * @param random determines the input
     * @throws Exception if the input was neither accepted nor rejected as documented
     */
    void attempt(SplittableRandom random) throws Exception;
}
