package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.peers.RatioPlot.Ratio;
import io.ngrid.benchmarks.peers.driver.Row;
import io.ngrid.benchmarks.processes.node.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The results of all rounds, as Markdown tables and a plot. */
final class PeersReport {
    private enum Figure {
        RATE,
        P99,
        SERVERS,
        CLIENT,
        COMPILERS
    }

    private final Map<Row, Map<Figure, Rounds<Contender>>> results = new EnumMap<>(Row.class);
    private final StringBuilder notes = new StringBuilder();
    private final Lineup lineup;
    private final ClientGoals goals = new ClientGoals();

    PeersReport(Lineup lineup) {
        this.lineup = lineup;
    }

    void note(String text) {
        notes.append("- ").append(text).append('\n');
    }

    void add(Row row, Contender contender, Sample sample) {
        Outcome outcome = sample.outcome();
        rounds(row, Figure.RATE).add(contender, outcome.perSecond());
        rounds(row, Figure.P99).add(contender, outcome.nanos99() == 0 ? Double.NaN : outcome.nanos99() / 1e6);
        rounds(row, Figure.SERVERS).add(contender, sample.servers().microsEach(outcome.total()));
        rounds(row, Figure.CLIENT).add(contender, sample.client().microsEach(outcome.total()));
        rounds(row, Figure.COMPILERS).add(contender, sample.total().compilerPercent());
    }

    /** Adds the milliseconds from the start of a JVM to its first result. */
    void addFirstResults(String backlog, Rounds<Contender> millis) {
        goals.addFirstResults(backlog, millis);
    }

    void add(IdleClients idle) {
        goals.addIdle(idle);
    }

    private Rounds<Contender> rounds(Row row, Figure figure) {
        return results.computeIfAbsent(row, key -> new EnumMap<>(Figure.class))
                .computeIfAbsent(figure, key -> new Rounds<>());
    }

    /** Prints the tables, and writes the files. */
    void write(String header, Path out) throws IOException {
        String rates = results.isEmpty() ? "" : table().toString();
        String text = header + "\n\n" + rates + (lineup.isRemote() ? goals() : "") + notes;
        System.out.print(text);
        System.out.println("bench: " + Files.writeString(out.resolve(lineup.fileName() + ".md"), text));
        if (!lineup.isRemote()) {
            plot(out);
        }
    }

    private String goals() {
        results.keySet().forEach(row -> goals.addRates(row, rounds(row, Figure.RATE)));
        String conditions = "- The rates are without TLS. " + lineup.describeNode() + "\n";
        return goals + (results.isEmpty() ? "" : conditions);
    }

    private void plot(Path out) throws IOException {
        Files.deleteIfExists(out.resolve("peers.svg"));
        List<Ratio> ratios = ratios();
        RatioPlot.save(ratios, out.resolve("peers.tsv"));
        if (!ratios.isEmpty()) {
            System.out.println("bench: " + RatioPlot.draw(out.resolve("peers.tsv")));
        }
    }

    private List<Ratio> ratios() {
        List<Ratio> ratios = new ArrayList<>();
        for (Row row : results.keySet()) {
            Rounds<Contender> rates = rounds(row, Figure.RATE);
            for (Contender other : rates.contenders()) {
                double[] sorted = rates.sortedRatios(Contender.NGRID, other.toString());
                if (other != Contender.NGRID && other != Contender.JMS && sorted.length > 0) {
                    double median = rates.ratio(Contender.NGRID, other.toString());
                    ratios.add(new Ratio(row.toString(), other, median, sorted[0], sorted[sorted.length - 1]));
                }
            }
        }
        return ratios;
    }

    private Table table() {
        Table table = new Table(
                "Ratios are taken within a round. Processor times are per operation, without the JIT compilers.",
                "row",
                "system",
                "a write reaches",
                "per second",
                lineup.subject() + " / this (range)",
                "p99 ms",
                "servers us",
                "client us",
                "JIT %");
        for (Row row : results.keySet()) {
            Rounds<Contender> rates = rounds(row, Figure.RATE);
            for (Contender contender : rates.contenders()) {
                Function<Figure, String> median =
                        figure -> Table.number(rounds(row, figure).median(contender));
                table.row(
                        row.toString(),
                        contender.toString(),
                        contender.durability,
                        median.apply(Figure.RATE),
                        contender == lineup.subject()
                                ? ""
                                : rates.ratioWithRange(lineup.subject(), contender.toString()),
                        median.apply(Figure.P99),
                        median.apply(Figure.SERVERS),
                        median.apply(Figure.CLIENT),
                        median.apply(Figure.COMPILERS));
            }
        }
        return table;
    }
}
