package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.processes.Nodes;
import io.ngrid.benchmarks.processes.node.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Measures the time from the start of a one-off job's JVM until its first write is confirmed. */
final class FirstResults {
    /** They load the jars into the page cache, and the servers' classes for clients. */
    private static final int UNMEASURED_ROUNDS = 3;

    /** The fill's planned time, as for 5,000 elements per second. */
    private static final int ELEMENTS_PER_MILLI = 5;

    private final Path directory;
    private final Progress progress;
    private final PeersReport report;
    private final Map<Contender, Callable<ChildJvm>> jobs = new EnumMap<>(Contender.class);

    FirstResults(Path directory, Progress progress, PeersReport report) {
        this.directory = directory;
        this.progress = progress;
        this.report = report;
    }

    void measure(Part part, int rounds, int backlog) throws Exception {
        try (NGridTargets ngrid = NGridTargets.withTls(directory.resolve("ngrid"));
                HazelcastProcesses hazelcast = new HazelcastProcesses(directory.resolve("hazelcast"));
                Watchdog watchdog = new Watchdog(directory)) {
            progress.report("starting " + part.contenders() + " for the first result");
            ngrid.start();
            String addresses = ngrid.allFrom(0);
            jobs.put(Contender.CLIENT, () -> ngrid.startJob(addresses));
            report.note("First result: medians of " + rounds + " starts with " + Nodes.JOB_HEAP_MIB
                    + " MiB of heap. NGrid uses TLS");
            if (part.contenders().contains(Contender.HAZELCAST_CLIENT)) {
                hazelcast.start();
                jobs.put(Contender.HAZELCAST_CLIENT, hazelcast::startJob);
                report.note(hazelcast.notes().getFirst() + " has no backlog and no TLS, which its open edition lacks");
            }
            var _ = run("warm-up", Math.min(rounds, UNMEASURED_ROUNDS), watchdog);
            report.addFirstResults("empty cluster", run("empty cluster", rounds, watchdog));

            progress.report("adding a backlog");
            long size = watchdog.call("adding a backlog", backlog / ELEMENTS_PER_MILLI, () -> ngrid.fill(backlog));
            Systems.writeDirtyPages(directory);
            String name = String.format(Locale.ROOT, "backlog of %,d", size);
            report.addFirstResults(name, run(name, rounds, watchdog));
            ngrid.checkRound();
        }
    }

    private Rounds<Contender> run(String phase, int rounds, Watchdog watchdog) throws InterruptedException {
        Rounds<Contender> results = new Rounds<>();
        List<Contender> order = new ArrayList<>(jobs.keySet());
        for (int round = 1; round <= rounds; round++) {
            for (Contender contender : order) {
                double millis = watchdog.call("the job of " + contender, 0, () -> millisOf(contender));
                results.add(contender, millis);
                progress.report(String.format(
                        Locale.ROOT, "round %d: first result, %s: %s %,.0f ms", round, phase, contender, millis));
            }
            Collections.rotate(order, 1);
        }
        return results;
    }

    private double millisOf(Contender contender) throws Exception {
        long start = System.nanoTime();
        try (ChildJvm job = Objects.requireNonNull(jobs.get(contender)).call()) {
            long nanos = System.nanoTime() - start;
            if (!Boolean.parseBoolean(job.ask(Command.VERIFY.name()))) {
                throw new IllegalStateException("the map does not have the value that the job has written");
            }
            return nanos / 1e6;
        }
    }
}
