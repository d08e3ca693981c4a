package io.ngrid.management.findings;

/**
 * How long a condition must last to become a finding.
 *
 * @param stuckMillis for a handler, an ordering key or a queue that makes no progress; also how long a finding about
 *     elections outlasts the last of them
 * @param stallWindowMillis the period over which the pauses of a node are added up
 * @param electionWindowMillis the period over which elections are counted
 */
public record Thresholds(long stuckMillis, long stallWindowMillis, long electionWindowMillis) {
    public static final Thresholds DEFAULT = new Thresholds(300_000, 60_000, 900_000);
}
