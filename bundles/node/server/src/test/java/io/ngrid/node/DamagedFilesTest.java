package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Integrity;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.TestCluster;
import io.ngrid.transport.NettyTransportFactory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damage to the real files of running nodes, as {@code operate/damage.md} describes it. */
@Tag("slow")
class DamagedFilesTest {
    private static final long FIRST_SEED = Long.getLong("ngrid.test.seed", 1);

    private static final int COUNT = 600;

    private enum Damage {
        BIT,
        ZEROS,
        READ_ERROR,
        TRUNCATION,
        DELETION
    }

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private final Map<String, FailingDisk> disks = new ConcurrentHashMap<>();
    private int backups;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private NGridNode startNode(NGridConfig config) {
        StorageFactory storage = new NqueueStorageFactory();
        FailingDisk disk = disks.computeIfAbsent(config.nodeId().value(), id -> new FailingDisk());
        RunningNode node = new RunningNode(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        storage,
                        () -> disk.wrap(storage.disk(config.dataDirectory())),
                        new SkippingLanes(config.nodeId()),
                        new Random(),
                        FeatureLevel.LATEST,
                        InstantSource.system(),
                        SizeLimits.DEFAULT));
        node.start();
        return node;
    }

    /** Starts nodes whose queue files hold all elements. */
    private void start(int size) {
        cluster = new TestCluster(directory, size, this::startNode).start();
        await().until(() -> cluster.node(size).state() == NodeState.LEADER);
        assertThat(queue(size).offerAll(elements(1, COUNT))).isTrue();
        IntStream.rangeClosed(1, size).forEach(this::backUp);
    }

    private static List<String> elements(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(i -> "<order " + i + ">" + "x".repeat(100))
                .toList();
    }

    private DistributedQueue<String> queue(int node) {
        return cluster.node(node).queue("orders", Codecs.string());
    }

    private List<String> drain(int node) {
        List<String> drained = new ArrayList<>();
        queue(node).drainTo(drained);
        return drained;
    }

    private NodeAdmin view(int node) {
        return (NodeAdmin) cluster.node(node);
    }

    private Integrity integrity(int node) {
        return ((RunningNode) cluster.node(node)).parts.engine.integrity();
    }

    private String backUp(int node) {
        return view(node).backup(directory.resolve("backup-" + ++backups), line -> {});
    }

    private Path file(int node, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(
                directory.resolve("node-" + node + "/group-0/" + (suffix.equals(".log") ? "log" : "gen-1/queues")))) {
            return files.filter(path -> path.toString().endsWith("0001" + suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void damage(int node, int element, Damage damage) throws IOException {
        damage(node, file(node, ".seg"), element, 0, damage);
    }

    private void damage(int node, Path path, int element, int shift, Damage damage) throws IOException {
        String content = Files.readString(path, StandardCharsets.ISO_8859_1);
        int offset = content.indexOf("<order " + element + ">") + shift;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            switch (damage) {
                case BIT -> file.write(content.charAt(offset) ^ 1);
                case ZEROS -> file.write(new byte[4096]);
                case READ_ERROR ->
                    disks.get("node-" + node)
                            .failReads(
                                    directory
                                            .resolve("node-" + node)
                                            .relativize(path)
                                            .toString()
                                            .replace('\\', '/'),
                                    offset);
                case TRUNCATION -> file.setLength(offset);
                case DELETION -> {}
            }
        }
        if (damage == Damage.DELETION) {
            Files.delete(path);
            Files.delete(path.getParent());
        }
    }

    private void awaitRepaired(int node) {
        await().until(() ->
                view(node).verify().corrupt() == 0 && integrity(node).isIntact());
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + 4);
    }

    static LongStream furtherSeeds() {
        return LongStream.range(FIRST_SEED + 4, FIRST_SEED + 10);
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("furtherSeeds")
    void differentDamageLosesNothingWithFurtherSeeds(long seed) throws IOException {
        differentDamageOnEachNodeAndACrashLoseNothing(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void differentDamageOnEachNodeAndACrashLoseNothing(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        start(3);
        List<String> storages = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> view(node).status().storageId())
                .toList();
        int crashing = 1 + random.nextInt(3);
        FailingDisk disk = disks.get("node-" + crashing);
        disk.crashDuringRepair(1 + random.nextInt(12));
        for (int node = 1; node <= 3; node++) {
            damage(
                    node,
                    file(node, ".seg"),
                    150 * node + random.nextInt(50),
                    random.nextInt(168),
                    Damage.values()[Math.floorMod(seed + node, 4)]);
        }
        assertThat(view(crashing).verify().corrupt()).isOne();
        await().until(disk::hasCrashed);
        cluster.stop(crashing);
        disk.reboot();
        cluster.start(crashing);
        cluster.awaitReady();

        IntStream.rangeClosed(1, 3).forEach(this::awaitRepaired);
        await().until(() -> queue(1).size() == COUNT);
        assertThat(drain(1)).isEqualTo(elements(1, COUNT));
        assertThat(IntStream.rangeClosed(1, 3)
                        .mapToObj(node -> view(node).status().storageId()))
                .isEqualTo(storages);
    }

    @Test
    void callerNoticesNeitherDamageNorAMissingDirectory() throws IOException {
        start(3);
        cluster.stop(1);
        damage(1, 1, Damage.DELETION);
        cluster.start(1);
        awaitRepaired(1);
        await().until(() -> integrity(1).repairedElements() == COUNT);
        damage(2, 1, Damage.ZEROS);
        damage(3, 1, Damage.TRUNCATION);
        assertThat(queue(2).peek()).startsWith("<order 1>");
        assertThat(drain(2)).isEqualTo(elements(1, COUNT));
    }

    @Test
    void singleNodeSetsAsideOneElementUntilItIsDeleted() throws IOException {
        start(1);
        damage(1, 1, Damage.BIT);
        assertThat(queue(1).poll()).startsWith("<order 2>");
        assertThat(backUp(1)).startsWith("INCOMPLETE").contains("the damaged element 1 of queue orders");
        cluster.start(1);
        await().until(() -> integrity(1).lost().equals(List.of(new Integrity.Element("orders", 1))));
        assertThat(drain(1)).isEqualTo(elements(3, COUNT));

        assertThat(queue(1).admin().delete(1)).isTrue();
        awaitRepaired(1);
        assertThat(backUp(1)).contains("holds everything up to");
        assertThat(integrity(1).lost()).isEmpty();
    }

    @Test
    void damageInConsumedElementsIsHarmless() throws IOException {
        start(1);
        assertThat(queue(1).drainTo(new ArrayList<>(), 50)).isEqualTo(50);
        damage(1, 1, Damage.ZEROS);
        assertThat(backUp(1)).contains("holds everything up to");
        cluster.start(1);
        assertThat(drain(1)).isEqualTo(elements(51, COUNT));
        assertThat(integrity(1).lost()).isEmpty();
    }

    @Test
    void unreadableSectorInTheLogBeforeTheCheckpointPreventsNoStart() throws IOException {
        start(1);
        assertThat(queue(1).offerAll(elements(COUNT + 1, COUNT + 1))).isTrue();
        cluster.stop(1);
        damage(1, file(1, ".log"), COUNT / 2, 0, Damage.READ_ERROR);
        cluster.start(1);
        assertThat(view(1).verify().corrupt()).isZero();
        assertThat(drain(1)).isEqualTo(elements(1, COUNT + 1));
    }

    @Test
    void returningPeerRepairsAnElementThatWasSetAside() throws IOException {
        start(3);
        cluster.stop(1);
        damage(2, COUNT, Damage.BIT);
        damage(3, COUNT, Damage.BIT);
        assertThat(drain(2)).isEqualTo(elements(1, COUNT - 1));
        await().until(() -> integrity(3).unasked().equals(List.of("node-1")));
        cluster.start(1);
        await().until(() -> queue(2).size() == 1);
        IntStream.rangeClosed(1, 3).forEach(this::awaitRepaired);
        assertThat(drain(2)).isEqualTo(elements(COUNT, COUNT));
    }

    @Test
    void backgroundCheckFindsDamageAndRemembersItsLastPass() throws IOException {
        start(3);
        cluster.start(1, config -> config.option("storage.check.interval", "1s"));
        damage(1, 5, Damage.BIT);
        await().until(() -> integrity(1).repairedFiles() == 1 && integrity(1).lastCheckMillis() > 0);
        assertThat(integrity(1).repairedElements()).isOne();
        cluster.start(1, config -> config.option("storage.check.interval", "off"));
        await().until(() -> integrity(1).lastCheckMillis() > 0);
    }

    @Test
    void leaderWithADamagedLogAndCheckpointRefillsAFollower() throws IOException {
        start(3);
        cluster.start(3); // empties its cache of the log
        await().until(() -> cluster.node(3).state() == NodeState.LEADER);
        cluster.stop(1);
        backUp(3);
        damage(3, file(3, ".log"), 5, 0, Damage.BIT);
        damageCheckpoint(3);
        Files.move(directory.resolve("node-1"), directory.resolve("old-disk"));
        cluster.start(1);

        await().until(() -> ((RunningNode) cluster.node(1)).parts.engine.state() != null
                && view(1).status().log().firstIndex() > 1);
        assertThat(drain(2)).isEqualTo(elements(1, COUNT));
        awaitRepaired(3);
    }

    private void damageCheckpoint(int node) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory.resolve("node-" + node + "/group-0/gen-1"), "checkpoint-*")) {
            for (Path path : files) {
                byte[] content = Files.readAllBytes(path);
                content[content.length / 2] ^= 1;
                Files.write(path, content);
            }
        }
    }

    @Test
    void idleNodeReplacesADamagedCheckpointAndADeletedActiveFile() throws IOException {
        start(1);
        damageCheckpoint(1);
        assertThat(backUp(1)).contains("holds everything up to");

        damage(1, 1, Damage.DELETION);
        assertThat(queue(1).offerAll(elements(COUNT + 1, COUNT + 1))).isTrue();
        assertThat(backUp(1)).contains("holds everything up to");
        cluster.start(1);
        assertThat(drain(1)).isEqualTo(elements(1, COUNT + 1));
    }

    @Test
    void nodeWithADamagedLogServesUntilTheOthersCanDoWithoutIt() throws IOException {
        start(3);
        String storage = view(1).status().storageId();
        cluster.stop(2);
        assertThat(queue(1).offerAll(elements(COUNT + 1, COUNT + 1))).isTrue();
        assertThat(queue(1).offer("proves that the log was synced")).isTrue();
        damage(1, file(1, ".log"), COUNT + 1, 0, Damage.BIT); // after the checkpoint
        assertThat(view(1).verify().corrupt()).isOne();
        await().until(() -> integrity(1).unrepairable().contains(".log"));
        assertThat(queue(1).poll()).startsWith("<order 1>");
        cluster.start(2);
        await().until(() ->
                !view(1).status().storageId().equals(storage) && cluster.node(1).canServe());
        assertThat(queue(1).poll()).startsWith("<order 2>");
    }
}
