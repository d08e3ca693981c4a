package io.ngrid.simulation.mutants;

import io.ngrid.simulation.check.Finding;
import io.ngrid.testkit.Mutant;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The violation that detected a mutant.
 *
 * @param seed the seed of the run
 * @param violation the rule and how it was violated
 */
record Detection(long seed, String violation) {
    /** Only seeds above this use offer options and locks. */
    static final long BLOCK = 1_000;

    String rule() {
        return violation.substring(0, violation.indexOf(' '));
    }

    /**
     * Runs a compiled mutant until a seed violates a rule.
     *
     * @param directory the compiled mutant
     * @param type runs a seed
     * @param expected the start of the violation; others are ignored
     * @param first the seed to try first
     * @param seeds how many seeds to try afterwards, starting at 1, or at 1,001 if the first is above 1,000
     */
    static Optional<Detection> find(
            Path directory, Class<? extends LongFunction<String>> type, String expected, long first, long seeds)
            throws ReflectiveOperationException, InterruptedException {
        LongFunction<String> run = Mutant.load(directory, type);
        for (long next = 0; next <= seeds; next++) {
            if (Thread.interrupted()) { // the test has timed out
                throw new InterruptedException();
            }
            long seed = next == 0 ? first : first - first % BLOCK + next;
            String violation = run.apply(seed);
            if (!violation.isEmpty()
                    && violation.startsWith(expected)
                    && !violation.startsWith(Finding.Kind.UNDECIDED.name())) {
                return Optional.of(new Detection(seed, violation));
            }
        }
        return Optional.empty();
    }
}
