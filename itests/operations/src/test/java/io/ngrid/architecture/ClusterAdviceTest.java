package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.printed;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.OlderNodes;
import io.ngrid.node.backup.RestoreCommand;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.support.CommandException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the printed procedures that replace a cluster or a disk, and expects a working cluster with all its data. */
@Tag("manual")
class ClusterAdviceTest {
    @TempDir
    Path directory;

    /** The highest feature level of the nodes that start next. */
    private int level = FeatureLevel.LATEST;

    @Test
    void twoClustersBecomeOneWithTheDataOfBoth() throws Exception {
        try (TestCluster nodes = cluster(2).with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION))) {
            for (int number = 1; number <= 2; number++) {
                NGridNode alone = nodes.start(number, config -> config.peers(new String[0]));
                queue(alone).add("element-" + number);
                map(alone).putAll(Map.of("key-" + number, "own", "shared", "value-" + number));
                nodes.stop(number);
            }
            nodes.start();
            String advice =
                    eventually().until(() -> warning(nodes.node(2)), text -> text.contains("another cluster answers"));
            assertThat(advice).contains("move the data directory aside");

            run(nodes.node(2), withDirectory(advice, "backup"));
            nodes.stop(2);
            Files.move(directory.resolve("node-2"), directory.resolve("aside"));
            NGridNode joined = nodes.start(2);
            nodes.awaitReady();
            run(joined, withDirectory(advice, "restore"));

            eventually()
                    .untilAsserted(() -> assertThat(nodes.all()).allSatisfy(node -> {
                        assertThat(warning(node)).isEmpty();
                        assertThat(status(node).voters()).hasSize(2);
                    }));
            assertThat(queue(nodes.node(1))).containsExactly("element-1", "element-2");
            assertThat(map(nodes.node(1)))
                    .as("the backup replaces an entry with the same key")
                    .containsOnly(entry("key-1", "own"), entry("key-2", "own"), entry("shared", "value-2"));
        }
    }

    /** An operator who copies a command from a sentence may include its full stop. */
    @Test
    void queueNameThatEndsWithAFullStopLeavesTheNodeWorking() throws Exception {
        try (TestCluster nodes = cluster(1).start()) {
            NGridNode node = nodes.node(1);
            queue(node).add("kept");

            assertThat(refusal(node, "ngrid:queue-create orders.")).contains("must not end with a dot");
            assertThatThrownBy(() -> node.queue("orders.", Codecs.string()).add("x"))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("must not end with a dot");

            NGridNode restarted = nodes.start(1);
            assertThat(queue(restarted)).containsExactly("kept"); // waits until the log is applied
            assertThat(restarted.queues())
                    .extracting(QueueSettings::name)
                    .containsExactlyInAnyOrder("orders", "orders.dlq");
        }
    }

    private String withDirectory(String advice, String name) {
        return printed(advice, name)
                .replaceFirst("DIRECTORY.*", Matcher.quoteReplacement("'" + directory.resolve("backup") + "'"));
    }

    @Test
    @Observes(findings = "peers-outdated")
    void listingTheVotersEndsTheFindingAboutPeers() throws Exception {
        try (TestCluster nodes = cluster(3)) {
            nodes.with(config -> config.peers(nodes.addresses(1, 2)).electionTimeout(Duration.ofMillis(500)));
            nodes.start(1);
            queue(nodes.start(2)).add("kept");
            NGridNode node = nodes.start(1, config -> config.peers(nodes.addresses(3)));
            assertThat(eventually()
                            .until(() -> findings(node, "peers-outdated"), found -> !found.isEmpty())
                            .get(0)
                            .summary())
                    .contains("node-1", nodes.addresses(2)[0]);

            NGridNode corrected = nodes.start(1, config -> config.peers(nodes.addresses(2)));
            assertThat(queue(corrected)).containsExactly("kept");
            eventually().until(() -> findings(nodes.node(2), "peers-outdated").isEmpty());
        }
    }

    @Test
    void aNodeWithoutItsClusterDoesNotDenyThatAQueueExists() {
        try (TestCluster nodes = cluster(2)) {
            assertThat(refusal(nodes.start(1), "ngrid:queue-browse orders"))
                    .contains("does not know the cluster's queues yet", "no answer yet from");
        }
    }

    private static List<Finding> findings(NGridNode node, String code) {
        try (ManagementService management = new ManagementService((NodeAdmin) node)) {
            return management.monitoring().allFindings().stream()
                    .filter(finding -> finding.code().equals(code))
                    .toList();
        }
    }

    @Test
    @Observes(findings = "disk-replaced")
    void promotionReplacesALostDisk() throws Exception {
        try (TestCluster nodes = cluster(3)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION))
                .start()
                .awaitReady()) {
            queue(nodes.node(1)).add("kept");
            nodes.stop(1);
            Files.move(directory.resolve("node-1"), directory.resolve("lost"));
            NGridNode empty = nodes.start(1);
            String advice = eventually()
                    .until(() -> status(nodes.node(3)).reason(), text -> text.contains("If the old disk is lost"));

            assertThat(findings(nodes.node(3), "disk-replaced"))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.advice()).contains("ngrid:node-promote node-1 "));

            String promotion = printed(advice, "node-promote");
            eventually()
                    .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                    .untilAsserted(() -> run(nodes.node(3), promotion));

            eventually().until(() -> status(nodes.node(3)).quorums().mayFail() == 1);
            assertThat(findings(nodes.node(3), "disk-replaced")).isEmpty();
            nodes.stop(2);
            assertThat(queue(empty).pollBatch(10)).containsExactly("kept");
        }
    }

    @Test
    void forcedRecoveryRevivesTheLastNode() throws Exception {
        // Forced recovery waits for ten election timeouts.
        try (TestCluster nodes = cluster(3)
                .with(config -> config.electionTimeout(Duration.ofMillis(500)))
                .start()) {
            queue(nodes.node(2)).add("kept");
            map(nodes.node(2)).put("key", "kept");
            nodes.node(2).catchUp();
            nodes.stop(1);
            nodes.stop(3);
            String advice;
            try (ManagementService management = new ManagementService((NodeAdmin) nodes.node(2))) {
                advice = eventually()
                        .until(
                                () -> management.monitoring().allFindings().stream()
                                        .map(Finding::advice)
                                        .collect(Collectors.joining(" ")),
                                text -> text.contains("ngrid:force-recover"));
            }

            String report = runOnceAccepted(
                    nodes.node(2), printed(advice, "force-recover"), "has just started", "recovery is not needed");
            assertThat(run(nodes.node(2), printed(report, "force-recover --"))).contains("at its next start");
            NGridNode recovered = nodes.start(2);

            assertThat(queue(recovered).pollBatch(10)).containsExactly("kept");
            assertThat(map(recovered)).containsOnly(entry("key", "kept"));
        }
    }

    @Test
    void breakingTheLockOfALostInstallerAllowsTheUpgrade() throws Exception {
        try (TestCluster nodes = cluster(1)) {
            level = FeatureLevel.LATEST - 1;
            queue(nodes.start(1)).add("kept");
            assertThat(((NodeAdmin) nodes.node(1)).beginInstallation("next")).isPositive();
            level = FeatureLevel.LATEST;
            NGridNode node = nodes.start(1);
            queue(node).add("later");

            run(node, printed(refusal(node, "ngrid:level-raise"), "lock-break"));
            runOnceAccepted(node, "ngrid:level-raise", "not accepting writes");

            nodes.awaitReady();
            assertThat(queue(node)).containsExactly("kept", "later");
        }
    }

    @Test
    void mapWithOldKeysIsRestoredAsANewCluster() throws Exception {
        Path backup = directory.resolve("backup");
        Path data = directory.resolve("restored");
        try (TestCluster nodes = cluster(1)) {
            Path oldData = directory.resolve("old");
            OlderNodes.createData(
                    nodes.builder(1).dataDirectory(oldData).build(),
                    ReplayLevels.FIRST,
                    new CatalogAction.CreateMap(MapSettings.of("prices", "versioned", "string")),
                    new MapAction.Put(
                            "prices",
                            new VersionedKeys().encode("tea", ReplayLevels.FIRST),
                            Codecs.string().encode("kept"),
                            MapAction.Condition.ALWAYS,
                            0));
            NGridNode old = nodes.start(1, config -> config.dataDirectory(oldData));
            assertThat(old.map("prices", new VersionedKeys(), Codecs.string()).get("tea"))
                    .isEqualTo("kept");
            run(old, "ngrid:backup '" + backup + "'");
            nodes.start().awaitReady();
            assertThat(refusal(nodes.node(1), "ngrid:restore '" + backup + "'"))
                    .contains("Create a new cluster from the backup with bin/ngrid-restore");

            runRestoreTool(backup, data);
            NGridNode restored =
                    nodes.start(1, config -> config.dataDirectory(data).upgradeSettle(Duration.ZERO));
            nodes.awaitReady();

            assertThat(restored.map("prices", new VersionedKeys(), Codecs.string())
                            .get("tea"))
                    .isEqualTo("kept");
        }
    }

    /** Runs the main class of {@code bin/ngrid-restore}. */
    private static void runRestoreTool(Path backup, Path data) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        RestoreCommand.class.getName(),
                        "--node",
                        "node-1",
                        backup.toString(),
                        data.toString())
                .redirectErrorStream(true)
                .start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", output).isZero();
    }

    /** Writes different bytes at each feature level. */
    private static final class VersionedKeys implements Codec<String> {
        @Override
        public String name() {
            return "versioned";
        }

        @Override
        public byte[] encode(String key) {
            return encode(key, FeatureLevel.LATEST);
        }

        @Override
        public byte[] encode(String key, int level) {
            return Codecs.string().encode(level + ":" + key);
        }

        @Override
        public String decode(byte[] bytes) {
            return Codecs.string().decode(bytes).split(":", 2)[1];
        }
    }

    private TestCluster cluster(int size) {
        return new TestCluster(directory, size, config -> OlderNodes.start(config, level))
                .with(config -> config.heartbeat(Duration.ofMillis(50)));
    }

    /** Repeats a command while its refusal contains one of the texts. */
    private static String runOnceAccepted(NGridNode node, String line, String... refusals) {
        return eventually()
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsMatching(e -> e instanceof CommandException
                        && Stream.of(refusals).anyMatch(String.valueOf(e.getMessage())::contains))
                .until(() -> run(node, line), Objects::nonNull);
    }

    private static String run(NGridNode node, String line) throws Exception {
        try (ManagementService management = new ManagementService((NodeAdmin) node)) {
            return OperatorShell.run(management, line);
        }
    }

    private static String refusal(NGridNode node, String line) {
        try (ManagementService management = new ManagementService((NodeAdmin) node)) {
            return OperatorShell.refusal(management, line);
        }
    }

    private static String warning(NGridNode node) {
        return status(node).quorums().warning();
    }

    private static NodeStatus status(NGridNode node) {
        return ((NodeAdmin) node).status();
    }

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue("orders", Codecs.string());
    }

    private static DistributedMap<String, String> map(NGridNode node) {
        return node.map("prices", Codecs.string(), Codecs.string());
    }
}
