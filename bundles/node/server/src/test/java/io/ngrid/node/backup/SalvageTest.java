package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.storage.backup.BackupCheck;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.ListedElements;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports, restores and recovers from damaged backups and data directories. */
class SalvageTest {
    private static final int COUNT = 40;

    @TempDir
    Path home;

    private Path data;
    private Path backup;
    private final List<String> notes = new ArrayList<>();

    /** Of the orders, 1 is consumed, 2 is a dead letter and 3 is in flight. Three more are only in the log. */
    @BeforeEach
    void createSources() throws InterruptedException {
        data = home.resolve("data");
        backup = home.resolve("backup");
        try (NGridNode node = start("data")) {
            DistributedQueue<String> orders = orders(node);
            orders.offerAll(texts(1, COUNT));
            node.queue("audit", Codecs.string()).add("<audit>");
            node.queue("keyed", Codecs.string()).offer("<first>", OfferOptions.NONE.withOrderingKey("k"));
            node.queue("keyed", Codecs.string()).offer("<second>", OfferOptions.NONE.withOrderingKey("k"));
            node.map("prices", Codecs.string(), Codecs.string()).put("tea", "3");
            ((NodeAdmin) node).backup(home.resolve("earlier"), line -> {}); // writes all bodies to segments
            List<Delivery<String>> received = orders.receive(3, Duration.ZERO, Duration.ofHours(1));
            received.get(0).ack();
            received.get(1).reject("<reason>");
            ((NodeAdmin) node).backup(backup, line -> {});
            texts(COUNT + 1, COUNT + 3).forEach(orders::add);
        }
    }

    private NGridNode start(String name) {
        return NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(home.resolve(name))
                .build());
    }

    private static DistributedQueue<String> orders(NGridNode node) {
        return node.queue("orders", Codecs.string());
    }

    private static List<String> texts(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(i -> "<order " + i + ">")
                .toList();
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static Path find(Path root, String name, String content) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                if (root.relativize(file).toString().contains(name)
                        && text(file).contains(content)) {
                    return file;
                }
            }
        }
        throw new AssertionError(content + " is not in " + name);
    }

    private static void flip(Path root, String name, String... contents) throws IOException {
        for (String content : contents) {
            Path file = find(root, name, content);
            byte[] bytes = Files.readAllBytes(file);
            bytes[text(file).indexOf(content)] ^= 1;
            Files.write(file, bytes);
        }
    }

    private boolean export(Path source) throws IOException {
        notes.clear();
        try (OutputStream out = Files.newOutputStream(home.resolve("export"))) {
            return NGridBackups.export(source, Selection.ALL, null, out, notes::add);
        }
    }

    private void importInto(NGridNode node) {
        ((NodeAdmin) node).importLines(home.resolve("export"), false, line -> {});
    }

    private List<String> losses() {
        return notes.stream()
                .filter(note -> note.startsWith("lost: "))
                .map(note -> note.replaceAll("^lost: | [(].*", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "backup"})
    void anExportListsTheLossesAndCanBeImported(String source) throws IOException {
        flip(home.resolve(source), "queues", "<order 1>", "<order 2>", "<order 3>", "<order 4>");
        assertThat(export(home.resolve(source))).isFalse();
        assertThat(losses()).containsExactly("queue orders, sequences 3-4", "queue orders.dlq, sequence 2");
        try (NGridNode node = start("new")) {
            importInto(node);
            assertThat(orders(node)).containsExactlyElementsOf(texts(5, source.equals("data") ? COUNT + 3 : COUNT));
        }
    }

    @Test
    void everyElementIsEitherExportedOrListed() throws IOException {
        Path file = find(backup, "queues", "<order 9>");
        byte[] original = Files.readAllBytes(file);
        for (int seed = 0; seed < Integer.getInteger("salvage.seeds", 30); seed++) {
            Random random = new Random(seed * 7919L);
            byte[] bytes = original.clone();
            int at = random.nextInt(bytes.length);
            Arrays.fill(bytes, at, Math.min(bytes.length, at + random.nextInt(300)), (byte) seed);
            Files.write(file, seed % 3 == 0 ? Arrays.copyOf(bytes, at) : bytes);
            if (seed == 0) {
                Files.delete(file);
            }
            assertThat(export(backup)).isEqualTo(losses().isEmpty());
            String exported = text(home.resolve("export"));
            List<String> all = new ArrayList<>(
                    texts(1, COUNT).stream().filter(exported::contains).toList());
            for (String loss : losses()) {
                String[] range = loss.substring(loss.lastIndexOf(' ') + 1).split("-", -1);
                all.addAll(texts(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1])));
            }
            assertThat(all).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(texts(2, COUNT));
        }
    }

    @Test
    void onlyARestoreThatWouldLackElementsIsRefused() throws IOException {
        flip(backup, "queues", "<order 1>");
        assertThat(export(backup)).isTrue();
        flip(backup, "queues", "<audit>");
        assertThat(restoreOffline(backup)).contains("restore: FAILED", "ngrid:import");
        assertThat(home.resolve("offline")).doesNotExist();
        try (NGridNode node = start("new")) {
            NodeAdmin view = (NodeAdmin) node;
            assertThatThrownBy(() -> view.restore(backup, Selection.ALL, false, line -> {}))
                    .hasMessageContainingAll("queue audit, sequence 1", "bin/ngrid-export", "ngrid:import");
            assertThat(view.restore(backup, new Selection("orders", null, null), false, line -> {}))
                    .isEqualTo("loaded: queue orders = 38, queue orders.dlq = 1");
            assertThat(view.restore(backup, new Selection(null, "prices", null), false, line -> {}))
                    .isEqualTo("loaded: map prices = 1");
        }
    }

    private String restoreOffline(Path source) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] arguments = {
            "--node", "node-1", source.toString(), home.resolve("offline").toString()
        };
        assertThat(RestoreCommand.run(arguments, new PrintStream(out, true, StandardCharsets.UTF_8)))
                .isFalse();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Replaces the only record of the queue audit. */
    private static void rewriteAudit(Path root, int kind, String body) throws IOException {
        Path segment = find(root, "queues", "<audit>");
        try (Disk disk = new NioDisk(segment.resolveSibling(""));
                DiskFile file = disk.open(segment.getFileName().toString(), false)) {
            SegmentHeader header = Objects.requireNonNull(SegmentHeader.read(file));
            RecordWriter out = new RecordWriter(
                    ByteBuffer.allocate(256), header.seed(), file, header.base(), SegmentHeader.BYTES, 0);
            out.add(kind, 0, 1, 0, 0, body.getBytes(StandardCharsets.UTF_8));
            out.drain();
        }
    }

    @Test
    void aRestoreContinuesWithoutElementsThatWereSetAside() throws IOException {
        rewriteAudit(data, Records.GAP, "");
        String summary = "DAMAGED, lost elements: 1 (queue audit, sequence 1)";
        assertThat(restoreOffline(data)).contains("set aside by the cluster", "restore: " + summary);
        try (NGridNode offline = start("offline");
                NGridNode online = start("online")) {
            assertThat(((NodeAdmin) online).restore(data, Selection.ALL, false, line -> {}))
                    .startsWith(summary);
            for (NGridNode node : List.of(offline, online)) {
                assertThat(node.queue("audit", Codecs.string()).poll()).isNull();
                assertThat(orders(node)).containsAll(texts(4, COUNT + 3));
            }
        }
    }

    @Test
    void anEarlierCopyOfASegmentSuppliesWhatTheListedOneLacks() throws IOException {
        Path original = find(backup, "queues", "<order 9>");
        ListedSegment listed = new ListedSegment(1, 1, Files.size(original), false, COUNT);
        Files.copy(original, original.resolveSibling(listed.name()));
        flip(backup, listed.name(), "<order 9>");
        Path directory = original.resolveSibling("");
        List<String> found = new ArrayList<>();
        try (Disk disk = NioDisk.readOnly(directory)) {
            ListedElements.read(
                    disk,
                    "",
                    Long.parseLong(directory.getFileName().toString()),
                    List.of(listed),
                    new TreeMap<>(Map.of(8L, 10L)),
                    (sequence, body) -> found.add(new String(body, StandardCharsets.UTF_8)));
        }
        assertThat(found).isEqualTo(texts(8, 10));
    }

    @Test
    void aSegmentFromAnotherBackupIsNotBelieved() throws IOException {
        rewriteAudit(backup, Records.ELEMENT, "<other>");
        assertThat(export(backup)).isFalse();
        assertThat(losses()).containsExactly("queue audit, sequence 1");
    }

    @Test
    void aForcedRecoveryContinuesWithoutLostElements() throws IOException {
        flip(data, "queues", "<order 3>", "<order 4>", "<first>", "<reason>");
        flip(data, "log", "<order 4>"); // as if the queue shared that body with the log
        Recovery.request(new NqueueStorageFactory(), data, new LogPosition(99, 99), 99);
        try (NGridNode node = start("data")) {
            assertThat(orders(node)).containsExactlyElementsOf(texts(5, COUNT + 3));
            assertThat(orders(node).deadLetters(0, 9))
                    .extracting(DeadLetter::reason)
                    .containsExactly(SavedReasons.LOST);
            assertThat(node.queue("keyed", Codecs.string()).poll()).isEqualTo("<second>");
        }
        assertThat(text(data.resolve(Recovery.RECORD))).contains("DAMAGED", "queue orders, sequences 3-4");
    }

    @Test
    void damageInOtherFilesCostsNoElement() throws IOException {
        for (String name : List.of("MANIFEST", "identity", "CURRENT", "checkpoint-")) {
            Path source = name.equals("MANIFEST") ? backup : data;
            Path file = find(source, name, "");
            byte[] original = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(original, original.length / 2));
            assertThat(export(source)).as(name).isFalse();
            assertThat(text(home.resolve("export"))).contains(texts(2, COUNT)).doesNotContain("<order 1>");
            Files.delete(file);
            // A node whose log is complete needs no CURRENT.
            assertThat(export(source)).as(name).isEqualTo(name.equals("CURRENT"));
            assertThat(text(home.resolve("export"))).contains(texts(2, COUNT)).doesNotContain("<order 1>");
            Files.write(file, original);
        }
    }

    @Test
    void theCheckpointIsFoundWithoutCurrentAndLog() throws IOException {
        Files.delete(find(data, "CURRENT", ""));
        Files.delete(find(data, "log", "<order 9>"));
        assertThat(export(data)).isFalse();
        assertThat(text(home.resolve("export"))).contains(texts(2, COUNT)).contains("tea");
    }

    @Test
    void withoutACheckpointTheSegmentsAreExportedAsPossiblyConsumed() throws IOException {
        flip(backup, "checkpoint-", "prices");
        assertThat(export(backup)).isFalse();
        assertThat(notes).filteredOn(note -> note.contains("is corrupt")).hasSize(1);
        assertThat(exportCommand("--queue", "orders", backup.toString()))
                .contains("names of the queues are lost", "omit --queue");
        assertThat(exportCommand("--sequence", "9", backup.toString())).endsWith("export: OK");
        assertThat(text(home.resolve("export")))
                .containsOnlyOnce(Base64.getEncoder().encodeToString("<order".getBytes(StandardCharsets.UTF_8)));
        assertThat(export(backup)).isFalse();
        assertThat(restoreOffline(backup)).contains("restore: FAILED", "ngrid:import");
        try (NGridNode node = start("new")) {
            importInto(node);
            assertThat(node.queue("possibly-consumed-1", Codecs.bytes())).hasSize(COUNT);
            assertThat(node.queue("possibly-consumed-1", Codecs.bytes()).poll()).isNull();
        }
    }

    @Test
    void offersAfterALostLogEntryAreExportedAsPossiblyConsumed() throws IOException {
        flip(data, "log", "<order 9>", "<order 42>");
        assertThat(export(data)).isFalse();
        assertThat(losses()).singleElement().asString().contains("log entries");
        try (NGridNode node = start("new")) {
            importInto(node);
            assertThat(orders(node)).containsExactlyElementsOf(texts(3, 41));
            assertThat(node.queue("possibly-consumed-1", Codecs.string())).containsExactly("<order 43>");
        }
    }

    @Test
    void aTruncatedLogIsReported() throws IOException {
        Path log = find(data, "log", "<order 42>");
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), text(log).indexOf("<order 42>")));
        assertThat(export(data)).isFalse();
        assertThat(notes).anyMatch(note -> note.contains("acknowledged entry"));
        assertThat(text(home.resolve("export"))).contains(texts(2, 41));

        Files.delete(data.resolve("group-0/histories")); // as if the node had crashed before it saved them
        assertThat(export(data)).isFalse();
        assertThat(notes).anyMatch(note -> note.contains("the log ends early"));
        assertThat(text(home.resolve("export"))).contains(texts(2, 41));
    }

    private String exportCommand(String... arguments) throws IOException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (OutputStream out = Files.newOutputStream(home.resolve("export"))) {
            ExportCommand.run(arguments, out, new PrintStream(err, true, StandardCharsets.UTF_8));
        }
        return err.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void singleElementsAreExportedByTheirSequences() throws IOException {
        flip(data, "queues", "<order 8>");
        for (String absent : List.of("1", "8", "99", "0", "x")) {
            assertThat(exportCommand("--queue", "orders", "--sequence", absent, data.toString()))
                    .contains("export: FAILED");
        }
        try (NGridNode node = start("new")) {
            for (String sequence : List.of("2", "9", "42")) {
                assertThat(exportCommand("--queue", "orders.dlq", "--sequence", sequence, data.toString()))
                        .endsWith("export: OK");
                ((NodeAdmin) node).importLines(home.resolve("export"), true, line -> {});
            }
            assertThat(orders(node)).containsExactly("<order 9>", "<order 42>");
            assertThat(orders(node).deadLetters(0, 9))
                    .extracting(DeadLetter::reason)
                    .containsExactly("<reason>");
        }
    }

    @Test
    void anIncompleteBackupCountsWhatItHoldsAndNamesTheRest() throws IOException {
        flip(data, "queues", "<order 7>", "<order 8>", "<audit>");
        Path incomplete = home.resolve("incomplete");
        String lacks = "lacks 3 damaged elements: sequence 1 of queue audit, sequences 7-8 of queue orders";
        try (NGridNode node = start("data")) {
            assertThat(((NodeAdmin) node).backup(incomplete, line -> {}))
                    .containsOnlyOnce(lacks)
                    .contains("queue audit = 0,", "queue orders = 39,");
        }
        try (Disk disk = NioDisk.readOnly(incomplete)) {
            assertThat(BackupCheck.filesWithCounts(disk, file -> {}, notes::add))
                    .allMatch(file -> file.verdict() == FileCheck.Verdict.OK)
                    .anyMatch(file -> file.records() > 30 && file.note().equals("written without 2 of its elements"))
                    .anyMatch(file -> file.records() == 2 && file.content().equals("elements"));
        }
        assertThat(notes).containsExactly("INCOMPLETE: this backup " + lacks + ".");
    }
}
