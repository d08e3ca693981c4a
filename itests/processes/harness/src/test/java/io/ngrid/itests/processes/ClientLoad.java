package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import io.ngrid.demo.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Continuous client load on several nodes: each node runs one thread that offers, one that polls and one that puts. */
final class ClientLoad {
    private static final String FAILED_CALL = "io.ngrid.api.";
    private static final List<String> JOB_LEDGERS = List.of("submitted", "completed", "expired");

    /** One process lifetime of a node, and the names of its ledgers. */
    private record Run(PlainProcess node, String suffix) {
        String offered() {
            return "offered" + suffix;
        }

        String taken() {
            return "taken" + suffix;
        }

        String counted() {
            return "counted" + suffix;
        }
    }

    private final PlainCluster cluster;
    private final List<Run> runs = new ArrayList<>();
    private final Set<PlainProcess> stopped = new HashSet<>();
    private final List<Ledger.Line> offeredBefore = new ArrayList<>();
    private boolean jobs;

    ClientLoad(PlainCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a {@link DeliveryLoad} on each node. Call it before {@link #start}. */
    void addJobs() {
        jobs = true;
    }

    /** Names the elements that the queue holds before the load starts. They must not be lost either. */
    void addOffered(List<String> elements) {
        elements.forEach(element -> offeredBefore.add(new Ledger.Line(0, "ok", element)));
    }

    /** Starts the load on a node. Call it once after each start of the node. */
    void start(PlainProcess node) {
        String suffix = "-" + node.id() + "-" + runs.size();
        Run run = new Run(node, suffix);
        runs.add(run);
        node.send("produce " + cluster.path(run.offered()) + " 1 1000000 " + Workload.PACE_MILLIS + " 0");
        node.send("consume " + cluster.path(run.taken()));
        node.send("count " + cluster.path(run.counted()));
        if (jobs) {
            node.query("jobs " + jobLedgers(run).map(cluster::path).collect(Collectors.joining(" ")));
        }
    }

    private Stream<String> jobLedgers(Run run) {
        return jobs ? JOB_LEDGERS.stream().map(kind -> kind + run.suffix()) : Stream.empty();
    }

    /** Stops the load on the given nodes and waits for their calls in flight. */
    void stop(Collection<PlainProcess> nodes) {
        nodes.forEach(node -> node.send("stop"));
        nodes.forEach(node -> node.query("finish"));
        stopped.addAll(nodes);
    }

    /** Stops the load on all nodes, once there are enough operations for {@link #assertConsistent} to be meaningful. */
    void stopAll() {
        String[] taken = runs.stream().map(Run::taken).toArray(String[]::new);
        await().atMost(LONG).until(() -> cluster.ledger(taken).elements("ok").size() > 100);
        stop(running().map(Run::node).toList());
    }

    /** Waits until every thread has completed another call. */
    void awaitProgress() {
        Map<Path, Long> before = ledgerSizes();
        await().atMost(LONG).until(() -> {
            Map<Path, Long> now = ledgerSizes();
            return before.keySet().stream().allMatch(ledger -> now.get(ledger) > before.get(ledger));
        });
    }

    private Map<Path, Long> ledgerSizes() {
        return running()
                .flatMap(run -> Stream.concat(Stream.of(run.offered(), run.taken(), run.counted()), jobLedgers(run)))
                .map(ledger -> cluster.directory().resolve(ledger))
                .collect(Collectors.toMap(
                        ledger -> ledger, ledger -> ledger.toFile().length()));
    }

    private Stream<Run> running() {
        return runs.stream().filter(run -> run.node().isAlive() && !stopped.contains(run.node()));
    }

    /** Calls may fail only on a node that is being stopped. */
    void assertNoFailedCall() {
        assertThat(runs)
                .filteredOn(run -> run.node().isAlive())
                .allSatisfy(run -> assertThat(run.node().last(FAILED_CALL))
                        .as(run.offered())
                        .isEmpty());
    }

    /**
     * Asserts that no element was duplicated, reordered for a consumer, or lost except by a poll with unknown outcome.
     * {@code left} is the {@link ClusterDump} that remains in the cluster.
     */
    Comparison assertConsistent(List<String> left) {
        Ledger produced = cluster.ledger(runs.stream().map(Run::offered).toArray(String[]::new));
        Ledger offered = new Ledger(
                Stream.concat(offeredBefore.stream(), produced.lines().stream()).toList());
        List<Ledger.Line> taken = new ArrayList<>();
        for (Run run : runs) {
            Ledger one = cluster.ledger(run.taken());
            assertThat(Comparison.of(offered, one).reordered()).as(run.taken()).isZero();
            taken.addAll(one.lines());

            assertThat(left).containsAnyElementsOf(lastCounts(run));
        }
        left.stream()
                .filter(line -> line.startsWith("  String offered") && !line.contains(" = "))
                .forEach(line -> taken.add(new Ledger.Line(0, "ok", line.substring("  String ".length()))));
        Comparison comparison = Comparison.of(offered, new Ledger(taken));
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.lost())
                .isLessThanOrEqualTo(comparison.unknownPolls()); // polls on nodes that were being stopped
        assertThat(comparison.delivered()).isGreaterThan(100);
        return comparison;
    }

    /** Every job is either still queued or was done and counted exactly once. Waits for the last leases, delays and TTLs to end. */
    void assertJobsConsistent(PlainProcess node) throws IOException {
        List<String> submitted = jobs("submitted", "ok");
        Path file = cluster.directory().resolve("jobs");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(node.content(file))
                        .anyMatch(
                                line -> line.startsWith("map " + DeliveryLoad.RECENT + " ") && line.endsWith(" size=0"))
                        .map(String::strip)
                        .containsAll(submitted));

        List<String> content = node.content(file);
        List<String> done = ClusterDump.elements(content, DeliveryLoad.DONE);
        assertThat(Stream.concat(done.stream(), ClusterDump.elements(content, DeliveryLoad.JOBS).stream()))
                .doesNotHaveDuplicates()
                .containsAll(submitted)
                .isSubsetOf(Stream.concat(submitted.stream(), jobs("submitted", "unknown").stream())
                        .toList());
        assertThat(jobs("completed", "ok")).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(done);
        assertThat(content).contains("  String " + DeliveryLoad.TOTAL + " = String " + done.size());
    }

    private List<String> jobs(String kind, String event) {
        Ledger all =
                cluster.ledger(runs.stream().map(run -> kind + run.suffix()).toArray(String[]::new));
        return all.elements(event).stream().map(ClusterDump::text).toList();
    }

    /** The valid values of the map entry: the last acknowledged number, or a later one with unknown outcome. */
    private List<String> lastCounts(Run run) {
        Ledger ledger = cluster.ledger(run.counted());
        List<String> acknowledged = ledger.elements("ok");
        return Stream.concat(Stream.of(acknowledged.get(acknowledged.size() - 1)), ledger.elements("unknown").stream())
                .map(number -> "  String " + run.counted() + " = String " + number)
                .toList();
    }
}
