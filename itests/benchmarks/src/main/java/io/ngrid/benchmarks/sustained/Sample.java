package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.sustained.node.Outcome;

/**
 * One round of one contender. The resources cover the whole load, including its unmeasured start.
 *
 * @param outcome what the application saw
 * @param wallNanos the duration of the load
 * @param cpuNanos processor time of the measured system
 * @param otherCpuNanos processor time of the idle systems and of this JVM, which runs the relay
 * @param compiledMillis time that its JIT compilers were active
 * @param checkpoints checkpoints on NGrid's leader, or NaN for other systems
 * @param diskReads bytes that were not read from the page cache
 */
record Sample(
        Outcome outcome,
        long wallNanos,
        long cpuNanos,
        long otherCpuNanos,
        long compiledMillis,
        double checkpoints,
        long diskReads) {
    static final Sample NONE = new Sample(Outcome.NONE, 0, 0, 0, 0, 0, 0);

    /** The average number of JIT compilers that were active. */
    double compilers() {
        return compiledMillis * 1e6 / wallNanos;
    }

    Sample plus(Sample other) {
        return new Sample(
                outcome.plus(other.outcome),
                wallNanos + other.wallNanos,
                cpuNanos + other.cpuNanos,
                otherCpuNanos + other.otherCpuNanos,
                compiledMillis + other.compiledMillis,
                checkpoints + other.checkpoints,
                diskReads + other.diskReads);
    }
}
