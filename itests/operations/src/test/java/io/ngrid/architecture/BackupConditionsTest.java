package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.refusal;
import static io.ngrid.architecture.OperatorShell.run;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.jmx.NodeMBeans;
import io.ngrid.management.service.ManagementService;
import io.ngrid.metrics.Scrape;
import io.ngrid.node.OlderNodes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.LockView;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of scheduled backups, and of the space that a copy or a restore needs, on a real node. */
class BackupConditionsTest {
    @TempDir
    Path directory;

    private volatile Instant now = Instant.parse("2027-01-14T12:00:00Z");

    private NGridConfig.Builder config() {
        return Timeouts.config().nodeId("node-1").port(Ports.free(1)[0]).dataDirectory(directory.resolve("data"));
    }

    @Test
    @Observes(findings = {"backup-failed", "backup-overdue"})
    void failedAndOverdueBackupsAreReportedUntilOneSucceeds() throws Exception {
        Path backups = directory.resolve("backups");
        NGridConfig config = config().option("backup.cron", "0 * * * *")
                .option("backup.directory", backups.toString())
                .build();
        try (NGridNode node = OlderNodes.start(config, FeatureLevel.LATEST, () -> now);
                ManagementService management = new ManagementService((NodeAdmin) node)) {
            NodeMXBean bean = NodeMBeans.of(management);
            assertThat(awaitFinding(management, "backup-failed").summary()).contains("node-1", "mount its disk");
            assertThat(run(management, "ngrid:status")).contains("none in " + backups);
            assertThat(Scrape.of(management.monitoring())).contains("\nngrid_backup_age_seconds +Inf");
            assertThat(bean.getBackupFailure()).contains("mount its disk");

            Files.createDirectory(backups);
            now = now.plus(Duration.ofMinutes(5));
            awaitEndOfFindings(management);

            try (HeldLock hung =
                    node.lock(LockView.BACKUP, DistributedLock.MAX_LEASE).acquire()) {
                assertThat(hung.isHeld()).isTrue();
                now = now.plus(Duration.ofHours(2));
                assertThat(awaitFinding(management, "backup-overdue").summary()).contains("is 2 hours old");
                assertThat(run(management, "ngrid:status")).contains("7200 s ago, scheduled-20270114T120500Z-");
                assertThat(run(management, "ngrid:status --json")).contains("\"ageMillis\":7200000");
                assertThat(Scrape.of(management.monitoring())).contains("\nngrid_backup_age_seconds 7200");
                assertThat(bean.getLastBackupAgeMillis()).isEqualTo(7_200_000L);
                assertThat(backups.resolve(bean.getLastBackup())).isDirectory();
            }
            awaitEndOfFindings(management);
        }
    }

    @Test
    void everyChannelShowsTheSizeOfTheLog() throws Exception {
        try (WatchedNode watched = new WatchedNode(config().build(), new MemoryDisk(1))) {
            watched.node.queue("documents", Codecs.bytes()).add(new byte[100_000]);
            var _ = watched.view.statusNow();
            long bytes = watched.view.figures().get(Figure.LOG_BYTES);

            assertThat(bytes).isBetween(100_000L, 110_000L);
            assertThat(NodeMBeans.of(watched.management).getFigures().get("log_bytes"))
                    .isBetween(bytes, 110_000L);
            assertThat(Scrape.of(watched.management.monitoring())).containsPattern("\nngrid_log_bytes 10\\d{4}\\.0");
            assertThat(run(watched.management, "ngrid:status")).containsPattern("Log size +\\| 10\\d{4} bytes");
            assertThat(run(watched.management, "ngrid:status --json")).containsPattern("\"log_bytes\" ?: ?10\\d{4}");
        }
    }

    @Test
    @Observes(findings = "copy-too-large")
    void sizeOfACopyCountsEverySubscription() throws Exception {
        try (WatchedNode watched = new WatchedNode(config().build(), new MemoryDisk(1))) {
            DistributedTopic<byte[]> topic = watched.node.topic("documents", Codecs.bytes());
            for (int i = 0; i < 10; i++) {
                topic.subscribe("branch-" + i, HeaderFilter.ALL);
            }
            topic.publish(new byte[1 << 20]);
            watched.view.backup(directory.resolve("backup"), progress -> {});
            long bytes = sizeWithoutManifest(directory.resolve("backup"));
            assertThat(bytes).isGreaterThan(10 << 20);

            eventually().until(() -> NodeMBeans.of(watched.management).getCopyBytes() == bytes);
            assertThat(Scrape.of(watched.management.monitoring())).contains("\nngrid_copy_bytes " + (double) bytes);
            assertThat(run(watched.management, "ngrid:status"))
                    .containsPattern("Copy size +\\| " + bytes + " bytes")
                    .contains("not scheduled on this node");
            assertThat(watched.findings("copy-too-large")).isEmpty();

            watched.totalBytes = bytes * 11 / 10;
            watched.awaitFinding("copy-too-large", "node-1");
            watched.totalBytes = bytes * 12 / 10;
            watched.awaitEndOf("copy-too-large");
        }
    }

    @Test
    void restoreChangesNothingUnlessTheDiskHasRoom() throws Exception {
        try (WatchedNode watched = new WatchedNode(config().build(), new MemoryDisk(1))) {
            DistributedQueue<byte[]> orders = watched.node.queue("orders", Codecs.bytes());
            orders.add(new byte[4 << 20]);
            watched.view.backup(directory.resolve("backup"), progress -> {});
            orders.clear();
            String restore = "ngrid:restore --queue orders " + directory.resolve("backup");

            setFreeBytes(watched, 3 << 20);
            assertThat(refusal(watched.management, restore))
                    .contains("loading 4.0 MiB needs", "node-1 has 3.0 MiB; nothing was changed");
            assertThat(orders).isEmpty();

            setFreeBytes(watched, 1 << 30);
            eventually().until(() -> watched.view.status().quorums().writesAllowed());
            assertThat(run(watched.management, restore)).startsWith("loaded: queue orders = 1");
        }
    }

    private static void setFreeBytes(WatchedNode node, long bytes) {
        node.freeBytes = bytes;
        eventually().until(() -> node.view.reports().stream().anyMatch(report -> report.diskFreeBytes() == bytes));
    }

    private static long sizeWithoutManifest(Path backup) throws IOException {
        try (Stream<Path> files = Files.walk(backup)) {
            return files.filter(file -> Files.isRegularFile(file) && !file.endsWith("MANIFEST"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static Finding awaitFinding(ManagementService management, String code) {
        return eventually()
                .until(
                        () -> management.monitoring().allFindings().stream()
                                .filter(finding -> finding.code().equals(code))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void awaitEndOfFindings(ManagementService management) {
        eventually()
                .untilAsserted(() -> assertThat(management.monitoring().allFindings())
                        .noneMatch(finding -> finding.code().startsWith("backup-")));
    }
}
