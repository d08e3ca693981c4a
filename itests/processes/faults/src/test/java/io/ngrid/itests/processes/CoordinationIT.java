package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafCluster;
import io.ngrid.itests.processes.coordination.Member;
import io.ngrid.itests.processes.coordination.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Held entries, counters and schedules on three Karafs that get SIGKILL. The kills aim at the start of a minute, when
 * all schedules are due, but no assertion depends on that timing. Elections and lost leases are tolerated at any time.
 *
 * <p>The registry must follow the live processes, and each payment and occurrence must be counted once.
 */
class CoordinationIT {
    /** Enough that offering their occurrences takes long enough for a kill to interrupt it. */
    private static final List<String> SCHEDULES =
            IntStream.range(0, 20).mapToObj(i -> "shared-" + i).toList();

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private List<ShopContainer> nodes;

    @BeforeEach
    void start() throws IOException {
        KarafCluster cluster = karafs.assembly("payments");
        nodes = cluster.instances().stream().map(ShopContainer::new).toList();
        for (ShopContainer node : nodes) {
            configure(node);
        }
        cluster.start();
        Path application =
                new TestBundle("coordination").packageOf(Member.class).writeTo(karafs.directory());
        for (ShopContainer node : nodes) {
            KarafNodes.awaitBoot(node.karaf());
            node.run("bundle:install -s " + application.toUri());
        }
        for (ShopContainer node : nodes) {
            KarafNodes.awaitWriteBacks(node.karaf()); // a kill could otherwise truncate a file
        }
        awaitRegistryOfLiveNodes();
    }

    @Test
    @Tag("faults")
    void nodeIsUpdatedAndLeaderIsKilled() throws IOException {
        ShopContainer updated = nodeIn("FOLLOWER");
        ShopContainer leader = nodeIn("LEADER");
        String entry = awaitLastingEntry(updated);
        updated.run("bundle:update io.ngrid.node");
        Instant minute = awaitNextMinute(100);
        killAndRestart(List.of(leader));

        awaitOccurrences(minute);
        if (updated != leader) { // an election can come between the two choices
            assertThat(read(Report.REGISTRY, updated)).containsEntry(lastingKey(updated), entry);
        }
        assertEverythingCountedOnce();
    }

    @Test
    @Tag("faults")
    void nodesAreKilledRepeatedlyAndShutDown() throws IOException {
        killAtNextMinute(List.of(nodeIn("LEADER")), 50);
        killAtNextMinute(List.of(nodeIn("FOLLOWER")), 20);
        killAtNextMinute(nodes, 80);
        assertEverythingCountedOnce();

        ShopContainer leader = nodeIn("LEADER");
        awaitLastingEntry(leader);
        leader.karaf().askToStop();
        eventually().until(() -> !leader.karaf().isAlive());
        eventually()
                .untilAsserted(
                        () -> assertThat(read(Report.REGISTRY, live().get(0))).doesNotContainKey(lastingKey(leader)));
    }

    private static void configure(ShopContainer node) throws IOException {
        node.karaf().edit("io.ngrid.node.cfg", Map.of("handback", "off", "election.timeout", "3s"));
        for (String queue : List.of("payments", "jobs")) {
            node.karaf()
                    .edit(
                            "io.ngrid.queue-" + queue + ".cfg",
                            Map.of("name", queue, "codec", "string", "max.deliveries", "0"));
        }
        for (String map : List.of("registry", "counts")) {
            node.karaf()
                    .edit(
                            "io.ngrid.map-" + map + ".cfg",
                            Map.of("name", map, "key.codec", "string", "value.codec", "string"));
        }
        for (String name : schedulesOf(node)) {
            node.karaf()
                    .edit(
                            "io.ngrid.schedule-" + name + ".cfg",
                            Map.of("name", name, "cron", "* * * * *", "zone", "UTC", "queue", "jobs"));
        }
    }

    /** One schedule is declared only by this node, so that the other nodes cannot mask a failure of its scheduler. */
    private static List<String> schedulesOf(ShopContainer node) {
        return Stream.concat(SCHEDULES.stream(), Stream.of(node.id())).toList();
    }

    private void killAtNextMinute(List<ShopContainer> victims, long offsetMillis) throws IOException {
        Instant minute = awaitNextMinute(offsetMillis);
        killAndRestart(victims);
        awaitOccurrences(minute);
    }

    private Instant awaitNextMinute(long offsetMillis) {
        Instant minute = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
        eventually()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Instant.now().isAfter(minute.plusMillis(offsetMillis)));
        return minute;
    }

    /** Restarts immediately, because a new process has a new key, and the entry of the old one must still expire. */
    private void killAndRestart(List<ShopContainer> victims) throws IOException {
        victims.forEach(node -> node.karaf().kill());
        for (ShopContainer node : victims) {
            System.out.println(Instant.now() + " killed " + node.id());
            node.karaf().start();
        }
        victims.forEach(node -> KarafNodes.awaitBoot(node.karaf()));
        awaitRegistryOfLiveNodes();
        for (ShopContainer node : nodes) {
            int offered = read(Report.OFFERED, node).size();
            eventually()
                    .alias("a payment of " + node.id())
                    .until(() -> read(Report.OFFERED, node).size() > offered);
        }
    }

    private void awaitRegistryOfLiveNodes() {
        List<String> expected =
                nodes.stream().map(node -> Member.LIVE + node.karaf().pid()).toList();
        for (ShopContainer node : nodes) {
            eventually()
                    .untilAsserted(() -> assertThat(keys(read(Report.REGISTRY, node), Member.LIVE))
                            .as("registry on %s", node.id())
                            .hasSameElementsAs(expected));
        }
    }

    /** A later occurrence also counts, because a schedule offers only the latest one after a long outage. */
    private void awaitOccurrences(Instant minute) {
        for (ShopContainer node : nodes) {
            eventually().untilAsserted(() -> {
                Map<String, String> counts = read(Report.COUNTS, node);
                for (String schedule : schedulesOf(node)) {
                    String prefix = "job/" + schedule + "/";
                    assertThat(keys(counts, prefix))
                            .map(key -> Instant.parse(key.substring(prefix.length())))
                            .as("occurrences of %s", schedule)
                            .allMatch(due -> due.equals(due.truncatedTo(ChronoUnit.MINUTES)))
                            .anyMatch(due -> !due.isBefore(minute));
                }
            });
        }
    }

    private void assertEverythingCountedOnce() throws IOException {
        Map<String, String> offered = new TreeMap<>();
        for (ShopContainer node : nodes) {
            Files.createFile(node.file(Member.STOP_FILE));
            offered.putAll(read(Report.OFFERED, node));
        }
        for (ShopContainer node : nodes) {
            eventually().untilAsserted(() -> {
                assertDrained(node);
                Map<String, String> counts = read(Report.COUNTS, node);
                assertThat(counts.remove("total"))
                        .isEqualTo("" + keys(counts, "payment/").size());
                assertThat(counts)
                        .containsAllEntriesOf(offered)
                        .allSatisfy((key, count) -> assertThat(count).as(key).isEqualTo("1"));
            });
        }
        int occurrences = keys(read(Report.COUNTS, nodes.get(0)), "job/").size();
        System.out.println(offered.size() + " payments, " + occurrences + " occurrences");
    }

    private static void assertDrained(ShopContainer node) {
        assertThat(node.table("ngrid:queue-list --no-format"))
                .filteredOn(row -> Set.of("payments", "jobs").contains(row.get(0)))
                .flatMap(row -> List.of(row.get(2), row.get(8), row.get(9), row.get(10)))
                .as("ready, in flight, delayed and dead")
                .hasSize(8)
                .containsOnly("0");
    }

    private ShopContainer nodeIn(String state) {
        return eventually()
                .until(
                        () -> nodes.stream()
                                .filter(node -> node.status("State").equals(state))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private List<ShopContainer> live() {
        return nodes.stream().filter(node -> node.karaf().isAlive()).toList();
    }

    private static String awaitLastingEntry(ShopContainer node) {
        return eventually().until(() -> read(Report.REGISTRY, node).get(lastingKey(node)), Objects::nonNull);
    }

    private static String lastingKey(ShopContainer node) {
        return Member.LASTING + node.karaf().pid();
    }

    private static Map<String, String> read(Report report, ShopContainer node) throws IOException {
        return report.read(node.karaf().base());
    }

    private static List<String> keys(Map<String, String> entries, String prefix) {
        return entries.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
    }
}
