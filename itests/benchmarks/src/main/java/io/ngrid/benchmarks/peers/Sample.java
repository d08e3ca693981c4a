package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.sustained.node.Outcome;

/**
 * One measurement of one contender.
 *
 * @param outcome the application's result
 * @param servers the time of the servers, including an embedded application
 * @param client the time of a separate application
 */
record Sample(Outcome outcome, Usage servers, Usage client) {
    /** The JIT compilers' share of all processor time. */
    double compilerPercent() {
        return Math.min(
                100,
                100.0
                        * (servers.compilerNanos() + client.compilerNanos())
                        / Math.max(1, servers.nanos() + client.nanos()));
    }
}
