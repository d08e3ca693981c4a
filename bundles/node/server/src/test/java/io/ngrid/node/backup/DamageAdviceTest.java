package io.ngrid.node.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages each kind of file, does what the messages say, and expects service with the least loss. */
@Tag("faults")
class DamageAdviceTest {
    /** The elements up to this one are consumed, and those up to {@link #CHECKPOINTED} are in the checkpoint. */
    private static final int CONSUMED = 10;

    private static final int CHECKPOINTED = 20;
    private static final int LAST = 30;
    private static final int DAMAGED_ELEMENT = 15;
    private static final int DAMAGED_ENTRY = 25;

    private enum Kind {
        IDENTITY("identity", false),
        VOTE("vote", false),
        CURRENT("CURRENT", false),
        CHECKPOINT("checkpoint-.*", false),
        RECENT_LOG("0*1.log", false),
        END_OF_LOG("0*1.log", false),
        OLD_LOG("0*1.log", true),
        QUEUE(".*.seg", true),
        ADVISORY("histories|clock|check|events|voters|reserve", true);

        final String names;
        final boolean starts;

        Kind(String names, boolean starts) {
            this.names = names;
            this.starts = starts;
        }
    }

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private int names;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void singleNode(Kind kind) throws IOException {
        fill(1);
        Path backup = directory.resolve("backup-1");
        cluster.stop(1);
        damage(1, kind);
        StorageReport report = verify(1);

        String message = start(1);

        assertThat(message.isEmpty()).as(message).isEqualTo(kind.starts);
        assertThat(report.corrupt() == 0).isEqualTo(kind.starts && kind != Kind.QUEUE);
        if (!kind.starts) {
            assertThat(List.of(message, report.advice(false)))
                    .allMatch(text ->
                            text.contains("stop the node, move the directory aside, and run bin/ngrid-restore"));
            assertThat(message).doesNotContain("leader", "peers");
            cluster.stop(1);
            restoreOrImport(moveAside(1));
        }
        switch (kind) {
            case QUEUE -> {
                assertThat(queue(1).pollBatch(LAST)).isEqualTo(without(DAMAGED_ELEMENT, elements(CONSUMED + 1, LAST)));
                String sequence = String.valueOf(DAMAGED_ELEMENT);
                view(1).importLines(
                                export(true, "--queue", "orders", "--sequence", sequence, backup.toString()),
                                true,
                                line -> {});
                assertThat(queue(1).admin().delete(DAMAGED_ELEMENT)).isTrue();
                assertThat(queue(1)).containsExactly(element(DAMAGED_ELEMENT));
            }
            case END_OF_LOG ->
                assertThat(queue(1)).containsExactlyElementsOf(elements(CONSUMED + 1, DAMAGED_ENTRY - 1));
            case RECENT_LOG -> {
                assertThat(queue(1)).containsExactlyElementsOf(elements(CONSUMED + 1, DAMAGED_ENTRY - 1));
                assertThat(cluster.node(1).queue("possibly-consumed-1", Codecs.string()))
                        .containsExactlyElementsOf(elements(DAMAGED_ENTRY + 1, LAST));
            }
            default -> assertHasEverything(1); // this log begins at its first entry, so it replaces a checkpoint
        }
        assertThat(queue(1).offer("new")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void oneOfThreeNodes(Kind kind) throws IOException {
        fill(3);
        String storage = view(1).status().storageId();
        cluster.close();
        damage(1, kind);
        StorageReport report = verify(1);

        String message = start(1);

        assertThat(message.isEmpty()).as(message).isEqualTo(kind.starts);
        if (!kind.starts) {
            String advice = kind == Kind.IDENTITY ? "move the directory aside and start the node" : "let the node run";
            assertThat(List.of(message, report.advice(false))).allMatch(text -> text.contains(advice));
        }
        if (kind == Kind.IDENTITY) {
            var _ = moveAside(1);
            cluster.start(1);
        }
        cluster.start(2);
        cluster.start(3);
        awaitVoter(1);
        assertThat(view(1).status().storageId().equals(storage)).isEqualTo(kind.starts);
        eventually(() -> view(1).verify().corrupt() == 0);
        cluster.stop(2);
        assertHasEverything(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"IDENTITY", "VOTE", "CURRENT", "CHECKPOINT", "RECENT_LOG"})
    void runningSingleNode(Kind kind) throws IOException {
        fill(1);
        damage(1, kind);
        assertThat(view(1).verify().advice(true)).startsWith("Take a backup now");

        Path backup = directory.resolve("last-backup");
        view(1).backup(backup, line -> {});
        boolean remains = view(1).verify().corrupt() > 0;

        assertThat(remains).isEqualTo(kind == Kind.IDENTITY || kind == Kind.VOTE);
        cluster.stop(1);
        if (remains) {
            var _ = moveAside(1);
            assertThat(restore(backup)).contains("restore: OK");
        }
        assertThat(start(1)).isEmpty();
        assertHasEverything(1);
    }

    @Test
    void tooManyDamagedVotersAreRestoredFromTheLatestDirectory() throws IOException {
        fill(3);
        cluster.stop(1);
        queue(3).add(element(LAST + 1));
        cluster.close();
        damage(2, Kind.VOTE);
        damage(3, Kind.VOTE);
        assertThat(start(2)).contains("restore the cluster from the directory with the latest entry");

        cluster.close();
        List<Path> moved = List.of(moveAside(1), moveAside(2), moveAside(3));
        assertThat(restore(moved.get(2))).contains("up to entry", "restore: OK");
        cluster.start().awaitReady();

        assertThat(queue(2)).containsExactlyElementsOf(elements(CONSUMED + 1, LAST + 1));
    }

    @Test
    void oldLogDamageOnEveryNodeCostsNoVoteAndANewDiskGetsASnapshot() throws IOException {
        fill(3);
        List<String> storages = storages();
        cluster.close();
        for (int node = 1; node <= 3; node++) {
            damage(node, Kind.OLD_LOG);
        }
        cluster.start().awaitReady();
        assertThat(storages()).isEqualTo(storages);

        cluster.stop(1);
        var _ = moveAside(1);
        cluster.start(1);
        awaitVoter(1);
        assertHasEverything(1);
        assertThat(view(2).backup(directory.resolve("last-backup"), line -> {})).contains("holds everything");
    }

    private List<String> storages() {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(node -> view(node).status().storageId())
                .toList();
    }

    private void fill(int size) {
        cluster = new TestCluster(directory, size, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION).replaceAfter(Duration.ofSeconds(1)))
                .start()
                .awaitReady();
        cluster.node(1).map("prices", Codecs.string(), Codecs.string()).put("apple", "3");
        elements(1, CHECKPOINTED).forEach(queue(1)::add);
        assertThat(queue(1).pollBatch(CONSUMED)).hasSize(CONSUMED);
        for (int node = 1; node <= size; node++) {
            view(node).backup(directory.resolve("backup-" + node), line -> {}); // forces a checkpoint
        }
        elements(CHECKPOINTED + 1, LAST).forEach(queue(1)::add);
        for (int node = 1; node <= size; node++) {
            assertThat(queue(node)).hasSize(LAST - CONSUMED);
        }
    }

    private void damage(int node, Kind kind) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(data(node))) {
            files = all.filter(path -> path.getFileName().toString().matches(kind.names))
                    .toList();
        }
        assertThat(files).isNotEmpty();
        for (Path path : files) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                switch (kind) {
                    case OLD_LOG -> flip(file, offset(path, CONSUMED / 2));
                    case QUEUE -> flip(file, offset(path, DAMAGED_ELEMENT));
                    case RECENT_LOG -> flip(file, offset(path, DAMAGED_ENTRY));
                    case END_OF_LOG -> {
                        file.seek(offset(path, DAMAGED_ENTRY));
                        file.write(new byte[16 << 10]);
                    }
                    case VOTE, ADVISORY -> file.write(new byte[(int) Math.min(8 << 10, file.length())]);
                    default -> flip(file, file.length() / 2);
                }
            }
        }
    }

    private static int offset(Path file, int element) throws IOException {
        return Files.readString(file, ISO_8859_1).indexOf(element(element));
    }

    private static void flip(RandomAccessFile file, long offset) throws IOException {
        file.seek(offset);
        int value = file.read();
        file.seek(offset);
        file.write(value ^ 1);
    }

    /** Returns the reason why the node refuses to start or is degraded, or an empty string. */
    private String start(int number) {
        try {
            NGridNode node = cluster.start(number);
            return node.state() == NodeState.DEGRADED ? node.reason() : "";
        } catch (ConfigurationException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private StorageReport verify(int node) throws IOException {
        try (NioDisk disk = NioDisk.readOnly(data(node))) {
            return new DirectoryCheck(disk, path -> {}).verifyOffline().report();
        }
    }

    private Path moveAside(int node) throws IOException {
        return Files.move(data(node), directory.resolve("moved-" + node));
    }

    private String restore(Path source) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] arguments = {"--node", "node-1", source.toString(), data(1).toString()};
        boolean restored = RestoreCommand.run(arguments, new PrintStream(out, true, UTF_8));
        assertThat(restored).isEqualTo(out.toString(UTF_8).contains("restore: OK"));
        return out.toString(UTF_8);
    }

    private void restoreOrImport(Path moved) throws IOException {
        String result = restore(moved);
        assertThat(start(1)).isEmpty();
        if (!result.contains("restore: OK")) {
            assertThat(result)
                    .contains("write the intact data to a file with bin/ngrid-export, and load that with ngrid:import");
            view(1).importLines(export(false, moved.toString()), false, line -> {});
        }
    }

    private Path export(boolean complete, String... arguments) throws IOException {
        Path file = directory.resolve("export-" + ++names + ".jsonl");
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        try (OutputStream out = Files.newOutputStream(file)) {
            boolean result = ExportCommand.run(arguments, out, new PrintStream(notes, true, UTF_8));
            assertThat(result).as(notes.toString(UTF_8)).isEqualTo(complete);
        }
        return file;
    }

    private void awaitVoter(int node) {
        eventually(() -> cluster.node(node).canServe() && view(node).status().role() == MemberRole.VOTER);
    }

    private void assertHasEverything(int node) {
        assertThat(queue(node).pollBatch(LAST)).isEqualTo(elements(CONSUMED + 1, LAST));
        assertThat(Map.copyOf(cluster.node(node).map("prices", Codecs.string(), Codecs.string())))
                .isEqualTo(Map.of("apple", "3"));
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Timeouts.HANG).until(condition);
    }

    private static String element(int number) {
        return "<order " + number + ">";
    }

    private static List<String> elements(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(DamageAdviceTest::element)
                .toList();
    }

    private static List<String> without(int number, List<String> elements) {
        return elements.stream().filter(each -> !each.equals(element(number))).toList();
    }

    private Path data(int node) {
        return directory.resolve("node-" + node);
    }

    private DistributedQueue<String> queue(int node) {
        return cluster.node(node).queue("orders", Codecs.string());
    }

    private NodeAdmin view(int node) {
        return (NodeAdmin) cluster.node(node);
    }
}
