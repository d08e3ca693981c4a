package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.cluster.WarmUp;
import io.ngrid.benchmarks.peers.driver.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Compares NGrid with etcd, Hazelcast and Kafka in rotating rounds. */
public final class PeersBench {
    /** Too short for the JIT compilers on few processors. */
    public static final Pace QUICK = new Pace(3, 400, 20_000);

    private static final long WARM_UP_TURN_MILLIS = 1_500;

    private final Lineup lineup;
    private final List<Part> parts;
    private final Pace pace;
    private final Sizes sizes;
    private final String etcd;
    private final Path out;
    private final Progress progress = new Progress();
    private final PeersReport report;

    /**
     * Selects the rows and systems that match, and always NGrid.
     *
     * @param lineup where the applications run
     * @param only substrings of names, or empty for everything
     * @param skip substrings of the names to omit
     * @param pace how long to measure
     * @param sizes the sizes of the rows that only clients have
     * @param etcd the path of etcd's binary, or its name on the PATH
     * @param out directory for results and temporary node data
     * @throws IllegalArgumentException if a substring matches nothing, or etcd is selected but not installed
     */
    public PeersBench(
            Lineup lineup, List<String> only, List<String> skip, Pace pace, Sizes sizes, String etcd, Path out) {
        this.lineup = lineup;
        this.parts = Part.select(lineup, only, skip);
        this.report = new PeersReport(lineup);
        this.sizes = sizes;
        this.pace = pace;
        this.etcd = etcd;
        this.out = out;
        if (parts.stream().anyMatch(part -> part.contenders().contains(Contender.ETCD))) {
            EtcdProcesses.requireInstalled(etcd);
        }
    }

    /**
     * Runs the benchmark, and writes the report. After a failure, it keeps the nodes' files and the results so far.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if a system or a check fails
     */
    public void run(String command) throws Exception {
        Path data = Files.createDirectories(out).resolve(lineup.fileName());
        try {
            for (Part part : parts) {
                measure(part, Workspace.empty(data));
            }
            Workspace.delete(data);
            report.note("All checks have passed");
        } catch (Exception e) {
            report.note("FAILED: " + e.getMessage());
            throw e;
        } finally {
            report.write(Bench.header(command, out), out);
        }
    }

    private void measure(Part part, Path data) throws Exception {
        switch (part.kind()) {
            case START -> new FirstResults(data, progress, report).measure(part, pace.rounds(), sizes.backlog());
            case IDLE -> report.add(IdleClients.measure(data, sizes, progress));
            case MAP, QUEUE -> {
                try (Systems systems = new Systems(data, etcd, lineup)) {
                    measureRates(part, systems);
                }
            }
        }
    }

    private void measureRates(Part part, Systems systems) throws Exception {
        for (Contender contender : part.contenders()) {
            progress.report("starting " + contender);
            systems.start(contender);
            for (Row row : part.rowsOf(contender)) {
                systems.measure(contender, row, 1); // opens the connections, and fails early
            }
        }
        systems.notes().forEach(report::note);
        warmUp(part, systems);
        List<Contender> order = new ArrayList<>(part.contenders());
        for (int round = 1; round <= pace.rounds(); round++) {
            for (Row row : part.rows()) {
                for (Contender contender : order) {
                    if (contender.supports(row)) {
                        Sample sample = systems.measure(contender, row, pace.roundMillis());
                        report.add(row, contender, sample);
                        show("round " + round, row, contender, sample);
                    }
                }
            }
            Collections.rotate(order, 1); // a system may leave the disk busy for the next one
        }
        systems.verify();
        String kind = part.kind() == Row.Kind.QUEUE ? "Queue" : "Map";
        report.note(kind + " rows: medians of " + pace.rounds() + " x " + pace.roundMillis() + " ms");
    }

    private void warmUp(Part part, Systems systems) throws Exception {
        WarmUp warmUp = new WarmUp(progress);
        for (Contender contender : part.contenders()) {
            for (Row row : part.rowsOf(contender)) {
                warmUp.add(contender, row, () -> {
                    Sample sample = systems.measure(contender, row, WARM_UP_TURN_MILLIS);
                    show("warm-up", row, contender, sample);
                    return sample.total();
                });
            }
        }
        warmUp.run(pace.warmMillis()).forEach(report::note);
    }

    private void show(String phase, Row row, Contender contender, Sample sample) {
        progress.report(String.format(
                Locale.ROOT,
                "%s: %s: %s %,.0f/s, JIT %.0f%%",
                phase,
                row,
                contender,
                sample.outcome().perSecond(),
                sample.total().compilerPercent()));
    }
}
