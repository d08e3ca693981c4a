package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Workspace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares three-node clusters of several products. Each runs in its own JVM. All are up throughout the benchmark, but
 * only one is under load at a time.
 *
 * @param selection what to measure
 * @param pace how long to measure
 * @param out directory for results and temporary node data
 */
public record ClusterBench(Selection selection, Pace pace, Path out) {
    /**
     * Runs the benchmark, and writes tables, plots and a CSV file.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if a product fails, or if NGrid's nodes end in different states
     */
    public void run(String command) throws Exception {
        Path data = Workspace.empty(out.resolve("clusters"));
        Progress progress = new Progress();
        ClusterReport report = new ClusterReport(selection.peers());
        Map<Peer, PeerProcess> processes = new EnumMap<>(Peer.class);
        try {
            progress.report("starting " + selection.peers());
            for (Peer peer : selection.peers()) {
                processes.put(peer, new PeerProcess(peer, data.resolve(peer.name())));
            }
            processes.values().forEach(PeerProcess::awaitReady);
            for (Peer peer : selection.peers()) {
                progress.report("warming up " + peer);
                attempt(peer, processes, progress, process -> process.warmUp(selection.works(), 3 * pace.warmMillis()));
            }
            for (Workload work : selection.works()) {
                progress.report(work.toString());
                measure(work, processes, data, report, progress);
            }
            processes.values().forEach(PeerProcess::verify);
        } finally {
            processes.values().forEach(PeerProcess::close);
            Workspace.delete(data);
        }
        report.write(Bench.header(command, out, pace.rounds(), pace.roundMillis()), out);
    }

    private void measure(
            Workload work, Map<Peer, PeerProcess> processes, Path data, ClusterReport report, Progress progress)
            throws Exception {
        List<Peer> order = new ArrayList<>(processes.keySet());
        for (Peer peer : order) {
            attempt(peer, processes, progress, process -> process.warmUp(List.of(work), pace.warmMillis()));
        }
        for (int i = 1; i <= pace.rounds(); i++) {
            int round = i;
            Collections.rotate(order, 1); // a product may leave the disk busy for the next one
            for (Peer peer : order) {
                attempt(peer, processes, progress, process -> measure(work, peer, process, round, report));
            }
            Duration tenth = Duration.ofMillis(pace.roundMillis() / 10);
            report.addFsync(round, MachineBaseline.fsync(data, tenth));
            report.addRoundTrip(round, MachineBaseline.roundTrip(tenth));
        }
    }

    private void measure(Workload work, Peer peer, PeerProcess process, int round, ClusterReport report) {
        CpuTime before = process.time();
        Optional<Measurement> measurement = process.run(work, pace.roundMillis());
        if (measurement.isPresent()) {
            report.add(work, peer, round, measurement.get());
        }
        if (measurement.isPresent() && peer == Peer.NGRID) {
            double calls = measurement.get().perSecond() * pace.roundMillis() / 1e3;
            report.add(work, process.time().since(before), calls);
        }
    }

    /**
     * A failure of NGrid, in any configuration, aborts the run. A failed competitor keeps its results so far and is
     * dropped.
     */
    private static void attempt(
            Peer peer, Map<Peer, PeerProcess> processes, Progress progress, Consumer<PeerProcess> part) {
        PeerProcess process = processes.get(peer);
        try {
            if (process != null) {
                part.accept(process);
            }
        } catch (IllegalStateException e) {
            if (peer == Peer.NGRID || peer.isVariant()) {
                throw e;
            }
            processes.remove(peer);
            process.close();
            progress.report(peer + " is skipped from now on: " + e.getMessage());
        }
    }
}
