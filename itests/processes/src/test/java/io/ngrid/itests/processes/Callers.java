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

/** Callers that never rest, on several nodes of a cluster: each node has one that offers, one that polls and one that puts. */
final class Callers {
    private static final String FAILED_CALL = "io.ngrid.api.";
    private static final List<String> JOB_LEDGERS = List.of("submitted", "completed", "expired");

    /** A node from a start to its end, and the names of its callers' ledgers. */
    private record Life(PlainProcess node, String suffix) {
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
    private final List<Life> lives = new ArrayList<>();
    private final Set<PlainProcess> ended = new HashSet<>();
    private boolean jobs;

    Callers(PlainCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a {@link DeliveryLoad} on each node. Call it before {@link #begin}. */
    void addJobs() {
        jobs = true;
    }

    /** Begins on a node; after each of its starts once. */
    void begin(PlainProcess node) {
        String suffix = "-" + node.id() + "-" + lives.size();
        Life life = new Life(node, suffix);
        lives.add(life);
        node.tell("produce " + cluster.path(life.offered()) + " 1 1000000 2 0");
        node.tell("consume " + cluster.path(life.taken()));
        node.tell("count " + cluster.path(life.counted()));
        if (jobs) {
            node.ask("jobs " + jobLedgers(life).map(cluster::path).collect(Collectors.joining(" ")));
        }
    }

    private Stream<String> jobLedgers(Life life) {
        return jobs ? JOB_LEDGERS.stream().map(kind -> kind + life.suffix()) : Stream.empty();
    }

    /** Ends those on some nodes after their calls under way, and waits for it. */
    void end(Collection<PlainProcess> nodes) {
        nodes.forEach(node -> node.tell("stop"));
        nodes.forEach(node -> node.ask("finish"));
        ended.addAll(nodes);
    }

    /** Ends all, once they have done enough for {@link #assertWhole} to mean something. */
    void endAll() {
        String[] taken = lives.stream().map(Life::taken).toArray(String[]::new);
        await().atMost(LONG).until(() -> cluster.ledger(taken).elements("ok").size() > 100);
        end(running().map(Life::node).toList());
    }

    /** Waits until each has done something new. */
    void awaitProgress() {
        Map<Path, Long> before = ledgerSizes();
        await().atMost(LONG).until(() -> {
            Map<Path, Long> now = ledgerSizes();
            return before.keySet().stream().allMatch(ledger -> now.get(ledger) > before.get(ledger));
        });
    }

    private Map<Path, Long> ledgerSizes() {
        return running()
                .flatMap(life ->
                        Stream.concat(Stream.of(life.offered(), life.taken(), life.counted()), jobLedgers(life)))
                .map(ledger -> cluster.directory().resolve(ledger))
                .collect(Collectors.toMap(
                        ledger -> ledger, ledger -> ledger.toFile().length()));
    }

    private Stream<Life> running() {
        return lives.stream().filter(life -> life.node().isAlive() && !ended.contains(life.node()));
    }

    /** A node that is being stopped ends its callers' calls; no other one does. */
    void assertNoFailedCall() {
        assertThat(lives)
                .filteredOn(life -> life.node().isAlive())
                .allSatisfy(life -> assertThat(life.node().last(FAILED_CALL))
                        .as(life.offered())
                        .isEmpty());
    }

    /**
     * Nothing was doubled, reordered for a consumer, or lost but by a poll of unknown outcome; {@code left} is the {@link Content}
     * that nobody took.
     */
    Comparison assertWhole(List<String> left) {
        Ledger offered = cluster.ledger(lives.stream().map(Life::offered).toArray(String[]::new));
        List<Ledger.Line> taken = new ArrayList<>();
        for (Life life : lives) {
            Ledger one = cluster.ledger(life.taken());
            assertThat(Comparison.of(offered, one).reordered()).as(life.taken()).isZero();
            taken.addAll(one.lines());

            assertThat(left).containsAnyElementsOf(lastCounts(life));
        }
        left.stream()
                .filter(line -> line.startsWith("  String offered") && !line.contains(" = "))
                .forEach(line -> taken.add(new Ledger.Line(0, "ok", line.substring("  String ".length()))));
        Comparison comparison = Comparison.of(offered, new Ledger(taken));
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.lost())
                .isLessThanOrEqualTo(comparison.unknownPolls()); // of nodes that were being stopped
        assertThat(comparison.delivered()).isGreaterThan(100);
        return comparison;
    }

    /** Every job is either still queued or was done and counted exactly once. Waits for the last leases, delays and TTLs to end. */
    void assertJobsWhole(PlainProcess node) throws IOException {
        List<String> submitted = jobs("submitted", "ok");
        Path file = cluster.directory().resolve("jobs");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(node.content(file))
                        .anyMatch(
                                line -> line.startsWith("map " + DeliveryLoad.RECENT + " ") && line.endsWith(" size=0"))
                        .map(String::strip)
                        .containsAll(submitted));

        List<String> content = node.content(file);
        List<String> done = Content.elements(content, DeliveryLoad.DONE);
        assertThat(Stream.concat(done.stream(), Content.elements(content, DeliveryLoad.JOBS).stream()))
                .doesNotHaveDuplicates()
                .containsAll(submitted)
                .isSubsetOf(Stream.concat(submitted.stream(), jobs("submitted", "unknown").stream())
                        .toList());
        assertThat(jobs("completed", "ok")).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(done);
        assertThat(content).contains("  String " + DeliveryLoad.TOTAL + " = String " + done.size());
    }

    private List<String> jobs(String kind, String event) {
        Ledger all =
                cluster.ledger(lives.stream().map(life -> kind + life.suffix()).toArray(String[]::new));
        return all.elements(event).stream().map(Content::text).toList();
    }

    /** What may stand in the map: the last number that was acknowledged, or a later one of unknown outcome. */
    private List<String> lastCounts(Life life) {
        Ledger ledger = cluster.ledger(life.counted());
        List<String> acknowledged = ledger.elements("ok");
        return Stream.concat(Stream.of(acknowledged.get(acknowledged.size() - 1)), ledger.elements("unknown").stream())
                .map(number -> "  String " + life.counted() + " = String " + number)
                .toList();
    }
}
