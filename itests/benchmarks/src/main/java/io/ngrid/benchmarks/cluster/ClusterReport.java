package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.Plot;
import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The results of all rounds, as tables, plots and CSV. */
final class ClusterReport {
    private static final String FSYNC = "fsync of 4 KiB";
    private static final String ROUND_TRIP = "loopback round trip of 100 B";
    private static final String MACHINE = "this machine";
    private static final String BUSY = "processors busy";

    private final List<Peer> peers;
    private final List<String> lines =
            new ArrayList<>(List.of("work,peer,round,calls_per_second,p50_us,p99_us,p999_us"));

    /** By workload, then by product or machine. */
    private final Map<String, Rounds<Object>> rates = new LinkedHashMap<>();

    private final Map<String, Rounds<Object>> p50 = new LinkedHashMap<>();
    private final Map<String, Rounds<Object>> p99 = new LinkedHashMap<>();
    private final Map<String, Rounds<Object>> p999 = new LinkedHashMap<>();

    /** CPU microseconds per NGrid call, by thread group. */
    private final Map<String, Rounds<Object>> processors = new LinkedHashMap<>();

    ClusterReport(List<Peer> peers) {
        this.peers = peers;
    }

    void add(Workload work, Peer peer, int round, Measurement measurement) {
        add(work.toString(), peer, round, measurement);
    }

    /** Adds the CPU time used by a number of NGrid calls. */
    void add(Workload work, CpuTime used, double calls) {
        for (CpuTime.Part part : CpuTime.Part.values()) {
            put(processors, work.toString(), part, used.micros(part, calls));
        }
        put(processors, work.toString(), BUSY, used.busy());
    }

    void addFsync(int round, Measurement measurement) {
        add(FSYNC, MACHINE, round, measurement);
    }

    void addRoundTrip(int round, Measurement measurement) {
        add(ROUND_TRIP, MACHINE, round, measurement);
    }

    private void add(String work, Object subject, int round, Measurement measurement) {
        lines.add(String.format(Locale.ROOT, "\"%s\",\"%s\",%d,%s", work, subject, round, measurement));
        put(rates, work, subject, measurement.perSecond());
        put(p50, work, subject, measurement.micros50());
        put(p99, work, subject, measurement.micros99());
        put(p999, work, subject, measurement.micros999());
    }

    private static void put(Map<String, Rounds<Object>> all, String work, Object subject, double value) {
        all.computeIfAbsent(work, w -> new Rounds<>()).add(subject, value);
    }

    private static Rounds<Object> of(Map<String, Rounds<Object>> all, String work) {
        return all.getOrDefault(work, new Rounds<>());
    }

    /** Prints the tables and writes all result files. */
    void write(String header, Path out) throws IOException {
        String text = header + "\n\n" + tables();
        System.out.print(text);
        Path report = out.resolve("cluster.txt");
        Path csv = out.resolve("cluster.csv");
        Path ratePlot = out.resolve("cluster.svg");
        Path latencyPlot = out.resolve("cluster-p99.svg");
        Files.writeString(report, text);
        Files.write(csv, lines);
        Plot.write("Calls per second, three nodes", "calls/s", withoutMachine(rates), ratePlot);
        Plot.write("p99 of a call, three nodes", "us", withoutMachine(p99), latencyPlot);
        System.out.println("bench: " + report + " " + csv + " " + ratePlot + " " + latencyPlot);
    }

    private static Map<String, Rounds<Object>> withoutMachine(Map<String, Rounds<Object>> all) {
        Map<String, Rounds<Object>> rest = new LinkedHashMap<>(all);
        rest.remove(FSYNC);
        rest.remove(ROUND_TRIP);
        return rest;
    }

    private String tables() {
        StringBuilder text = new StringBuilder();
        if (peers.contains(Peer.NGRID) && peers.size() > 1) {
            List<Peer> others =
                    peers.stream().filter(peer -> peer != Peer.NGRID).toList();
            text.append(table("NGrid's rate relative to the peer's", others, this::rateRatio))
                    .append(table(
                            "NGrid's p99 relative to the peer's", others, (work, peer) -> ratio(p99, work, peer)));
        }
        return text.append(table("Calls per second", peers, this::rate))
                .append(table(
                        "Latency of a call in ms: p50, p99, p99.9",
                        peers,
                        (work, peer) -> Stream.of(p50, p99, p999)
                                .map(all -> number(all, work, peer, 1e3))
                                .reduce("", (before, next) -> (before + " " + next).strip())))
                .append(processors())
                .append(machine())
                .toString();
    }

    private String processors() {
        if (processors.isEmpty()) {
            return "";
        }
        List<Object> columns = new ArrayList<>(List.of(CpuTime.Part.values()));
        columns.add(BUSY);
        Table table = new Table(
                "CPU time per NGrid call in us, on all three nodes",
                Stream.concat(Stream.of(""), columns.stream().map(Object::toString))
                        .toArray(String[]::new));
        processors.forEach((work, rounds) -> table.row(Stream.concat(
                        Stream.of(work), columns.stream().map(column -> Table.number(rounds.median(column))))
                .toArray(String[]::new)));
        return table.toString();
    }

    private String table(String title, List<Peer> columns, BiFunction<String, Peer, String> cell) {
        Table table = new Table(
                title,
                Stream.concat(Stream.of(""), columns.stream().map(Peer::toString))
                        .toArray(String[]::new));
        for (String work : withoutMachine(rates).keySet()) {
            table.row(Stream.concat(Stream.of(work), columns.stream().map(peer -> cell.apply(work, peer)))
                    .toArray(String[]::new));
        }
        return table.toString();
    }

    private String machine() {
        Table table = new Table("Machine baseline in us", "", "p50", "p99", "p99.9");
        for (String work : List.of(FSYNC, ROUND_TRIP)) {
            table.row(
                    work,
                    Table.number(of(p50, work).median(MACHINE)),
                    Table.number(of(p99, work).median(MACHINE)),
                    Table.number(of(p999, work).median(MACHINE)));
        }
        return table.toString();
    }

    /** Omits the throughput of the fixed-rate workload, which is just that rate. */
    private String rate(String work, Peer peer) {
        return work.equals(Workload.PACED.toString()) ? "" : number(rates, work, peer, 1);
    }

    private String rateRatio(String work, Peer peer) {
        return work.equals(Workload.PACED.toString()) ? "" : ratio(rates, work, peer);
    }

    private static String ratio(Map<String, Rounds<Object>> all, String work, Peer peer) {
        return Table.number(of(all, work).ratio(Peer.NGRID, peer.toString()));
    }

    private static String number(Map<String, Rounds<Object>> all, String work, Peer peer, double unit) {
        return Table.number(of(all, work).median(peer) / unit);
    }
}
