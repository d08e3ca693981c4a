package io.ngrid.model;

/**
 * The result of a check, as a row of the table.
 *
 * @param name the name of the check
 * @param bounds its bounds
 * @param states number of states generated
 * @param distinct number of distinct states, or 0 if not counted
 * @param nanos elapsed time
 * @param passed whether the result was the expected one
 * @param result a description of the result
 */
record Verdict(String name, String bounds, long states, long distinct, long nanos, boolean passed, String result) {
    static String header() {
        return String.format(
                "%-28s %-66s %11s %10s %7s  %s", "check", "bounds", "states", "distinct", "time", "result");
    }

    @Override
    public String toString() {
        return String.format(
                "%-28s %-66s %,11d %10s %5.1f s  %s%s",
                name,
                bounds,
                states,
                distinct == 0 ? "-" : String.format("%,d", distinct),
                nanos / 1e9,
                passed ? "" : "FAIL: ",
                result);
    }
}
