package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Plot;
import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how the cost of an NGrid call scales. Clusters of all sizes are up at the same time, but only one is under
 * load.
 *
 * @param growths the dimensions to measure
 * @param pace how long to measure, and the largest size
 * @param out directory for results and temporary node data
 */
public record GrowthBench(List<Growth> growths, Pace pace, Path out) {
    /**
     * Runs the benchmark, and writes tables, a plot and a CSV file.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if a node fails, or if the nodes end in different states
     */
    public void run(String command) throws Exception {
        Files.createDirectories(out);
        Progress progress = new Progress();
        List<String> lines = new ArrayList<>(List.of("growth,size,round,calls_per_second,p50_us,p99_us,p999_us"));
        StringBuilder text = new StringBuilder(Bench.header(command, out, pace.rounds(), pace.roundMillis()) + "\n\n");
        System.out.print(text);
        Map<String, Rounds<Integer>> rates = new LinkedHashMap<>();
        for (Growth growth : growths) {
            progress.report(growth.toString());
            Rounds<Integer> growthRates = measure(growth, lines);
            rates.put(growth.toString(), growthRates);
            Table table = table(growth, growthRates);
            System.out.print(table);
            text.append(table);
        }
        Path report = out.resolve("growth.txt");
        Path csv = out.resolve("growth.csv");
        Path plot = out.resolve("growth.svg");
        Files.writeString(report, text);
        Files.write(csv, lines);
        Plot.write("Calls per second by size", "calls/s", rates, plot);
        System.out.println("bench: " + report + " " + csv + " " + plot);
    }

    private Rounds<Integer> measure(Growth growth, List<String> lines) throws Exception {
        Path data = Workspace.empty(out.resolve("clusters"));
        Rounds<Integer> rates = new Rounds<>();
        Map<Integer, GrowthProcess> processes = new LinkedHashMap<>();
        try {
            for (int size : growth.sizes(pace.largest())) {
                processes.put(size, new GrowthProcess(growth, size, data.resolve(String.valueOf(size))));
            }
            processes.values().forEach(GrowthProcess::awaitReady);
            processes.values().forEach(process -> process.run(pace.warmMillis() / 2));
            for (int round = 1; round <= pace.rounds(); round++) {
                for (Map.Entry<Integer, GrowthProcess> process : processes.entrySet()) {
                    Measurement measurement = process.getValue().run(pace.roundMillis());
                    rates.add(process.getKey(), measurement.perSecond());
                    lines.add(String.format(
                            Locale.ROOT, "\"%s\",%d,%d,%s", growth, process.getKey(), round, measurement));
                }
            }
            processes.values().forEach(GrowthProcess::verify);
        } finally {
            processes.values().forEach(GrowthProcess::close);
            Workspace.delete(data);
        }
        return rates;
    }

    private static Table table(Growth growth, Rounds<Integer> rates) {
        int smallest = rates.contenders().get(0);
        Table table =
                new Table(growth.toString(), "", "calls per second", "cost per call relative to size " + smallest);
        for (int size : rates.contenders()) {
            table.row(
                    String.format(Locale.ROOT, "%,d", size),
                    Table.number(rates.median(size)),
                    Table.number(rates.ratio(smallest, String.valueOf(size))));
        }
        return table;
    }
}
