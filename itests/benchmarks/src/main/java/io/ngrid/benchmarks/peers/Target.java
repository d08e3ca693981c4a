package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Usage;
import io.ngrid.benchmarks.peers.driver.Row;
import io.ngrid.benchmarks.peers.driver.Step;
import io.ngrid.benchmarks.processes.Nodes;
import io.ngrid.benchmarks.processes.node.Outcome;
import java.io.IOException;
import java.util.List;

/**
 * A running contender, which can be measured.
 *
 * @param nodes its cluster
 * @param servers the three servers
 * @param application the process that runs the load
 * @param inspector the process that counts and discards a queue's elements, which a JMS client cannot do
 */
record Target(Nodes nodes, List<ChildJvm> servers, ChildJvm application, ChildJvm inspector) {
    /** Measures a row once, and fails if its results are wrong or the cluster is unhealthy. */
    Sample measure(Row row, String queue, long millis) throws IOException {
        String arguments = " " + row.name() + " " + queue + " " + millis;
        List<ChildJvm> clients = servers.contains(application) ? List.of() : List.of(application);
        if (row.usesQueue()) {
            inspector.ask(Step.DISCARD + arguments); // also creates the queue
        }
        application.ask(Step.PREPARE + arguments);
        Usage serversBefore = Usage.of(servers);
        Usage clientBefore = Usage.of(clients);
        Outcome outcome = Outcome.parse(application.ask(Step.RUN + arguments));
        Sample sample = new Sample(
                outcome,
                Usage.of(servers).since(serversBefore),
                Usage.of(clients).since(clientBefore));
        application.ask(Step.CHECK + arguments);
        if (row.usesQueue()) {
            long expected = row.isPipeline() ? 0 : outcome.total();
            long held = Long.parseLong(inspector.ask(Step.DISCARD + arguments));
            if (held != expected) {
                throw new IllegalStateException("the queue holds " + held + " elements instead of " + expected);
            }
        }
        nodes.checkRound();
        return sample;
    }
}
