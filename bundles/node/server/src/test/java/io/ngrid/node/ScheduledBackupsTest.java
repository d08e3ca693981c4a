package io.ngrid.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.storage.backup.Manifest;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nightly backups of real nodes whose wall clock the test sets. Days are those of January 2027, and times are in UTC. */
class ScheduledBackupsTest {
    private interface Fault {
        void apply(Path backup) throws IOException;
    }

    /** Blocks like a file channel on a disk that does not answer: an interrupt closes it, and that waits for the operation. */
    private static final class HungChannel extends AbstractInterruptibleChannel {
        final CompletableFuture<@Nullable Void> answer = new CompletableFuture<>();
        final String step;
        volatile @Nullable Thread blocked;

        HungChannel(String step) {
            this.step = step;
        }

        void use() throws IOException {
            begin();
            blocked = Thread.currentThread();
            answer.join();
            end(true);
        }

        @Override
        protected void implCloseChannel() {
            answer.join();
        }
    }

    @TempDir
    Path directory;

    private Path backups;
    private TestCluster cluster;
    private volatile Instant now = at(1, "12:00");

    /** Changes each new backup between its copy and its verification. */
    private volatile Fault fault = backup -> {};

    private volatile long addedCopyBytes;
    private volatile @Nullable HungChannel hung;

    @BeforeEach
    void configure() throws IOException {
        backups = Files.createDirectory(directory.resolve("backups"));
        cluster = cluster(1);
    }

    private TestCluster cluster(int size) {
        return new TestCluster(directory, size, this::start)
                .with(config -> config.durability(Durability.OS)
                        .option("backup.cron", "30 3 * * *")
                        .option("backup.zone", "Europe/Berlin")
                        .option("backup.directory", backups.toString())
                        .option("backup.keep", "2"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void keepsTheNewestBackupsAndNothingElseIsDeleted() throws IOException {
        startAndAwaitFirstBackup();
        List<String> others = List.of("monday", name(1, "11:00") + "-kept", name(1, "10:00"), name(1, "09:00"));
        view(1).backup(backups.resolve(others.get(0)), line -> {});
        view(1).backup(backups.resolve(others.get(1)), line -> {});
        Files.createDirectory(backups.resolve(others.get(2))); // without a manifest, its cluster is unknown
        Files.createSymbolicLink(backups.resolve(others.get(3)), backups.resolve("monday"));

        awaitBackupAt(2, "02:30");
        cluster.node(1).queue("orders", Codecs.string()).add("order");
        awaitBackupAt(3, "02:30");

        assertThat(names()).hasSize(6).containsAll(others).contains(name(2, "02:30"), name(3, "02:30"));
        NGridBackups.restore(
                backups.resolve(name(3, "02:30")), new NodeId("node-1"), directory.resolve("new"), line -> {});
        cluster.start(1, config -> config.dataDirectory(directory.resolve("new")));
        assertThat(cluster.node(1).queue("orders", Codecs.string())).containsExactly("order");
    }

    @Test
    void restartKeepsTheAgeAndMakesUpForMissedOccurrencesOnce() throws IOException {
        startAndAwaitFirstBackup();
        now = at(2, "02:29");
        cluster.start(1);
        assertThat(awaitStatus(1, status -> status.ageMillis() > 0))
                .isEqualTo(new BackupStatus(
                        backups.toString(),
                        name(1, "12:00"),
                        Duration.parse("PT14H29M").toMillis(),
                        "",
                        false));

        cluster.stop(1);
        Path crashed = Files.createDirectories(backups.resolve(name(2, "02:30") + ".partial/queues"));
        Files.writeString(crashed.resolve("1.seg"), "half");
        Files.createDirectory(backups.resolve(name(1, "02:30") + ".deleted"));
        now = at(5, "09:00");
        cluster.start(1);

        awaitBackupAt(5, "09:00");
        assertThat(names()).containsExactly(name(1, "12:00"), name(5, "09:00"));
    }

    @Test
    void restoredClusterNeitherCountsNorDeletesTheBackupsOfItsPredecessor() throws IOException {
        cluster.with(config -> config.option("backup.keep", "1"));
        startAndAwaitFirstBackup();
        String old = name(1, "12:00");
        cluster.stop(1);
        NGridBackups.restore(backups.resolve(old), new NodeId("node-1"), directory.resolve("new"), line -> {});
        cluster.start(1, config -> config.dataDirectory(directory.resolve("new")));
        cluster.awaitReady();
        awaitBackupAt(1, "12:00");
        // Only the manifest has the whole cluster ID.
        Files.move(backups.resolve(old), backups.resolve(name(1, "11:00")));

        awaitBackupAt(2, "02:30");

        assertThat(names()).containsExactly(name(1, "11:00"), name(2, "02:30"));
    }

    @Test
    void copiedClusterNeitherCountsNorDeletesTheBackupsOfTheOriginal() throws IOException {
        cluster.with(config -> config.option("backup.keep", "1"));
        startAndAwaitFirstBackup();
        cluster.stop(1);
        Path original = directory.resolve("node-1");
        Path copy = directory.resolve("copy");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)));
            }
        }

        cluster.start(1, config -> config.dataDirectory(copy));
        awaitBackupAt(2, "02:30");
        awaitBackupAt(3, "02:30");
        eventually().untilAsserted(() -> assertThat(names()).containsExactly(name(1, "12:00"), name(3, "02:30")));

        now = at(3, "09:00");
        cluster.start(1, config -> config.dataDirectory(original));
        awaitBackupAt(3, "09:00");
        eventually().untilAsserted(() -> assertThat(names()).containsExactly(name(3, "02:30"), name(3, "09:00")));
    }

    @Test
    void backupThatFailsItsVerificationReplacesNothingAndIsRepeated() throws IOException {
        cluster.with(config -> config.option("backup.keep", "1"));
        startAndAwaitFirstBackup();
        fault = ScheduledBackupsTest::damage;
        now = at(2, "02:30");

        assertThat(awaitFailure().latest()).isEqualTo(name(1, "12:00"));
        assertThat(names()).containsExactly(name(1, "12:00"));

        fault = backup -> {};
        assertThat(awaitBackupAt(2, "02:35").failure()).isEmpty();
        assertThat(names()).containsExactly(name(2, "02:35"));
    }

    @Test
    void incompleteBackupsNeverReplaceTheNewestUndamagedOne() throws IOException {
        startAndAwaitFirstBackup();
        awaitBackupAt(2, "02:30");
        damage(backups.resolve(name(2, "02:30")));
        fault = ScheduledBackupsTest::markIncomplete;

        for (int day = 3; day <= 5; day++) {
            now = at(day, "02:30");
            String incomplete = name(day, "02:30");
            awaitStatus(1, status -> status.failure().endsWith(incomplete + " lacks an element"));
        }

        assertThat(names()).containsExactly(name(1, "12:00"), name(2, "02:30"), name(4, "02:30"), name(5, "02:30"));
        assertThat(awaitStatus(1, BackupStatus::overdue).latest()).isEqualTo(name(1, "12:00"));
    }

    @Test
    void surplusIsDeletedBeforeABackupExceptTheNewestUndamagedOne() throws IOException {
        cluster.with(config -> config.option("backup.keep", "4"));
        startAndAwaitFirstBackup();
        for (int day = 2; day <= 4; day++) {
            awaitBackupAt(day, "02:30");
        }
        cluster.stop(1);
        damage(backups.resolve(name(4, "02:30")));
        addedCopyBytes = Files.getFileStore(directory).getTotalSpace();
        now = at(5, "02:30");
        cluster.start(1, config -> config.option("backup.keep", "1"));

        assertThat(awaitFailure().latest()).isEqualTo(name(3, "02:30"));
        assertThat(names()).containsExactly(name(3, "02:30"), name(4, "02:30"));
    }

    @Test
    void clockThatIsSetBackDeletesNoLaterBackupBeforeItHasANewOne() throws IOException {
        startAndAwaitFirstBackup();
        awaitBackupAt(9, "02:30");
        cluster.stop(1);
        addedCopyBytes = Files.getFileStore(directory).getTotalSpace();
        now = at(5, "02:30");
        cluster.start(1, config -> config.option("backup.keep", "1"));

        awaitFailure();
        assertThat(names()).containsExactly(name(1, "12:00"), name(9, "02:30"));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"backUp", "saved", "backupLabel"})
    void nodeRestartsWithAnotherDirectoryWhileTheDiskHangs(String step) throws IOException {
        startAndAwaitFirstBackup();
        cluster.node(1).queue("orders", Codecs.string()).add("order");
        Path healthy = Files.createDirectory(directory.resolve("healthy"));
        HungChannel disk = new HungChannel(step);
        try {
            hung = disk;
            now = at(2, "02:30");
            eventually().until(() -> disk.blocked != null);
            hung = null;

            assertTimeoutPreemptively(
                    Timeouts.HANG,
                    () -> cluster.start(1, config -> config.option("backup.directory", healthy.toString())));

            awaitBackupAt(2, "02:30");
            assertThat(healthy.resolve(name(2, "02:30"))).isDirectory();
        } finally {
            disk.answer.complete(null);
        }
        eventually().until(() -> !requireNonNull(disk.blocked).isAlive());
        assertThat(names()).contains(name(1, "12:00"));
        assertThat(cluster.node(1).queue("orders", Codecs.string())).containsExactly("order");
        assertThat(view(1).verify().corrupt()).isZero();
    }

    @Test
    void missingDirectoryIsReportedAndNotCreated() throws IOException {
        startAndAwaitFirstBackup();
        Path unmounted = Files.move(backups, directory.resolve("unmounted"));
        now = at(1, "12:05");

        assertThat(awaitFailure().failure())
                .isEqualTo("directory " + backups + " does not exist: create it, or mount its disk");
        assertThat(backups).doesNotExist();

        Files.move(unmounted, backups);
        now = at(1, "12:10");
        assertThat(awaitStatus(1, status -> status.failure().isEmpty()).latest())
                .isEqualTo(name(1, "12:00"));
    }

    @Test
    void backupOnTheDataDiskLeavesRoomForASecondCopy() throws IOException {
        addedCopyBytes = Files.getFileStore(directory).getTotalSpace();
        cluster.start();

        assertThat(awaitFailure().failure()).contains("must stay free for the node on the same disk");
        assertThat(names()).isEmpty();
    }

    @Test
    void backupFromAClockThatWasAheadPostponesNothingAndIsDeletedFirst() throws IOException {
        now = at(31, "12:00");
        cluster.start().awaitReady();
        awaitBackupAt(31, "12:00");

        awaitBackupAt(1, "12:00");
        awaitBackupAt(2, "02:30");

        assertThat(names()).containsExactly(name(1, "12:00"), name(2, "02:30"));
    }

    @Test
    void slowBackupBecomesOverdueAndIsCancelledByAClose() throws IOException {
        cluster.with(config -> config.snapshotRate(64 << 10));
        startAndAwaitFirstBackup();
        cluster.node(1).queue("large", Codecs.bytes()).add(new byte[8 << 20]);
        now = at(2, "02:30");
        eventually().until(() -> names().contains(name(2, "02:30") + ".partial"));

        now = at(2, "08:29");
        long age = Duration.between(at(1, "12:00"), now).toMillis();
        assertThat(awaitStatus(1, status -> status.ageMillis() == age).overdue())
                .isFalse();
        now = at(2, "08:30");
        awaitStatus(1, BackupStatus::overdue);
        cluster.stop(1);

        assertThat(names()).containsExactly(name(1, "12:00"));
    }

    @Test
    @Tag("slow")
    void sharedDirectoryGetsOneBackupPerOccurrenceFromAnyQuorum() throws IOException {
        cluster = cluster(3);
        startAndAwaitFirstBackup();
        List<Path> written = new CopyOnWriteArrayList<>();
        fault = written::add;
        awaitBackupAt(2, "02:30");
        for (int node = 2; node <= 3; node++) {
            assertThat(awaitStatus(node, status -> status.latest().equals(name(2, "02:30")))
                            .failure())
                    .isEmpty();
        }
        assertThat(written).hasSize(1);

        cluster.stop(3);
        cluster.stop(2);
        eventually().until(() -> !cluster.node(1).canServe());
        now = at(3, "09:00");
        assertThat(awaitStatus(1, BackupStatus::overdue).latest()).isEqualTo(name(2, "02:30"));
        cluster.start(2);

        assertThat(awaitBackupAt(3, "09:00").overdue()).isFalse();
        eventually().untilAsserted(() -> assertThat(names()).containsExactly(name(2, "02:30"), name(3, "09:00")));
    }

    @Test
    @Tag("slow")
    void eachLocalDirectoryGetsItsOwnBackup() throws IOException {
        cluster = cluster(3);
        for (int node = 1; node <= 3; node++) {
            Path local = Files.createDirectory(backups.resolve("node-" + node));
            cluster.start(node, config -> config.option("backup.directory", local.toString()));
        }
        cluster.awaitReady();

        for (int node = 1; node <= 3; node++) {
            awaitStatus(node, status -> status.ageMillis() == 0);
            assertThat(backups.resolve("node-" + node).resolve(name(1, "12:00")))
                    .isDirectory();
        }
        eventually()
                .untilAsserted(() -> assertThat(view(1).reports())
                        .map(report -> report.backups().latest())
                        .containsExactly(name(1, "12:00"), name(1, "12:00"), name(1, "12:00")));
    }

    @ParameterizedTest
    @CsvSource({
        "backup.directory, ' ', 'backup.cron is set, but backup.directory is missing'",
        "backup.cron, 0 30 2 * * ?, backup.cron = 0 30 2 * * ? is not allowed",
        "backup.zone, Berlin, backup.zone = Berlin is not allowed",
        "backup.keep, 0, from 1 to 1000",
        "backup.keep, 1001, from 1 to 1000"
    })
    void invalidSettingsAreRefused(String key, String value, String message) {
        assertThatThrownBy(() ->
                        NGridNodes.check(cluster.builder(1).option(key, value).build()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    private static Instant at(int day, String time) {
        return Instant.parse("2027-01-%02dT%s:00Z".formatted(day, time));
    }

    private String name(int day, String time) {
        return "scheduled-" + at(day, time).toString().replaceAll("[-:]", "") + "-"
                + view(1).status().clusterId().substring(0, 8);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> all = Files.list(backups)) {
            return all.map(path -> path.getFileName().toString()).sorted().toList();
        }
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) cluster.node(number);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Timeouts.HANG).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    private void startAndAwaitFirstBackup() {
        cluster.start().awaitReady();
        awaitBackupAt(1, "12:00");
    }

    private BackupStatus awaitBackupAt(int day, String time) {
        now = at(day, time);
        return awaitStatus(1, status -> status.latest().equals(name(day, time)));
    }

    private BackupStatus awaitFailure() {
        return awaitStatus(1, status -> !status.failure().isEmpty());
    }

    private BackupStatus awaitStatus(int number, Predicate<BackupStatus> condition) {
        return eventually()
                .until(
                        () -> view(number).reports().stream()
                                .filter(report -> report.node().equals("node-" + number))
                                .map(NodeReport::backups)
                                .findAny()
                                .orElse(BackupStatus.OFF),
                        condition);
    }

    private static void damage(Path backup) throws IOException {
        try (Stream<Path> files = Files.list(backup)) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("checkpoint"))
                    .toList()) {
                Files.writeString(file, "damaged");
            }
        }
    }

    private static void markIncomplete(Path backup) throws IOException {
        try (NioDisk disk = new NioDisk(backup)) {
            Manifest old = Manifest.read(disk);
            disk.delete(Manifest.NAME);
            List<String> content = List.of(Backup.LACKS + "an element");
            new Manifest(
                            old.identity(),
                            old.cluster(),
                            old.position(),
                            old.taken(),
                            old.logTime(),
                            content,
                            old.files())
                    .write(disk);
        }
    }

    private NGridNode start(NGridConfig config) {
        StorageFactory storage = withFaults(StorageFactory.class, new NqueueStorageFactory());
        RunningNode node = new RunningNode(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        storage,
                        () -> storage.disk(config.dataDirectory()),
                        new ThreadLanes(config.nodeId()),
                        new Random(),
                        FeatureLevel.LATEST,
                        () -> now));
        node.start();
        return node;
    }

    private <T> T withFaults(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            HungChannel disk = hung;
            if (disk != null && disk.step.equals(method.getName())) {
                disk.use();
            }
            Object result;
            try {
                result = method.invoke(target, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (result instanceof Backup) {
                fault.apply(((BackupRequest) args[0]).directory());
            } else if (method.getName().equals("copyBytes")) {
                return (long) result + addedCopyBytes;
            } else if (result instanceof Group) {
                return withFaults(Group.class, result);
            }
            return result instanceof Storage ? withFaults(Storage.class, result) : result;
        }));
    }
}
