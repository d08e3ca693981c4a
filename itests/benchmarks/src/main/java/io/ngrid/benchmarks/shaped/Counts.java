package io.ngrid.benchmarks.shaped;

import java.util.Arrays;

/**
 * The totals of an application at one moment, or their growth between two moments.
 *
 * @param nanos the application's clock
 * @param completed the calls that have succeeded
 * @param refused the calls that have failed without an effect
 * @param unknown the calls that have failed with an unknown outcome
 * @param epochs the epoch or term of the application's node
 */
record Counts(long nanos, long completed, long refused, long unknown, long epochs) {
    static Counts parse(String line) {
        long[] values =
                Arrays.stream(line.split(" ")).mapToLong(Long::parseLong).toArray();
        return new Counts(values[0], values[1], values[2], values[3], values[4]);
    }

    Counts since(Counts earlier) {
        return new Counts(
                nanos - earlier.nanos,
                completed - earlier.completed,
                refused - earlier.refused,
                unknown - earlier.unknown,
                epochs - earlier.epochs);
    }

    double perSecond() {
        return completed * 1e9 / nanos;
    }

    @Override
    public String toString() {
        return nanos + " " + completed + " " + refused + " " + unknown + " " + epochs;
    }
}
