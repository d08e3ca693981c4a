package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves queues and maps of every codec between clusters, by export and import and by both kinds of restore. */
class ExportImportTest {
    record Order(int number, String text) {}

    private static final List<String> TEXTS = List.of(
            "",
            "plain",
            "\u0000\b\t\n\r\u001F\"\\/",
            "\u00FC \u4E2D \uD83D\uDE00 \u2028\u2029\uFEFF",
            "{\"queue\":\"x\"}");
    private static final Codec<Order> ORDERS = Codecs.kryo(ExportImportTest.class.getClassLoader(), Order.class);
    private static final List<String> CLASSES = List.of(Order.class.getName());

    @TempDir
    private Path directory;

    private NGridConfig config(String name) {
        return Timeouts.config()
                .nodeId(name)
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve(name))
                .build();
    }

    private static byte[] allBytes() {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        return all;
    }

    private static void fill(NGridNode node) {
        node.queue("texts", Codecs.string()).addAll(TEXTS);
        node.queue("texts", Codecs.string()).offer("taken first");
        node.queue(new QueueSettings("bytes", "bytes", List.of(), 3, FullPolicy.DROP_OLDEST), Codecs.bytes())
                .addAll(List.of(new byte[] {9}, new byte[0], allBytes(), new byte[] {-1}));
        node.queue(new QueueSettings("orders", "kryo", CLASSES, Long.MAX_VALUE, FullPolicy.REJECT), ORDERS)
                .addAll(List.of(new Order(1, "one\n"), new Order(2, "two")));
        node.queue("empty", Codecs.string()).sizeAsLong();
        TEXTS.forEach(text ->
                node.map("texts", Codecs.string(), Codecs.bytes()).put(text, text.getBytes(StandardCharsets.UTF_8)));
        node.map(new MapSettings("orders", "kryo", CLASSES, "kryo", CLASSES), ORDERS, ORDERS)
                .put(new Order(3, "key"), new Order(4, "value"));
    }

    private static void assertFilled(NGridNode node) {
        assertThat(node.queue("texts", Codecs.string()))
                .containsExactlyElementsOf(
                        Stream.concat(TEXTS.stream(), Stream.of("taken first")).toList());
        assertThat(node.queue("bytes", Codecs.bytes())).containsExactly(new byte[0], allBytes(), new byte[] {-1});
        assertThat(node.queue("orders", ORDERS)).containsExactly(new Order(1, "one\n"), new Order(2, "two"));
        assertThat(node.queue("empty", Codecs.string())).isEmpty();
        for (String text : TEXTS) {
            assertThat(node.map("texts", Codecs.string(), Codecs.bytes()).get(text))
                    .isEqualTo(text.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(node.map("orders", ORDERS, ORDERS).get(new Order(3, "key"))).isEqualTo(new Order(4, "value"));
        assertThat(node.queues())
                .contains(new QueueSettings("bytes", "bytes", List.of(), 3, FullPolicy.DROP_OLDEST))
                .contains(new QueueSettings("orders", "kryo", CLASSES, Long.MAX_VALUE, FullPolicy.REJECT));
    }

    private static List<String> export(
            Path from, Selection selection, @Nullable ClassLoader classes, List<String> notes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(NGridBackups.export(from, selection, classes, out, notes::add))
                .isTrue();
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ngrid.amqp.claims", "ngrid.outbox"})
    void theStateOfRunningClientsStaysInItsCluster(String claims) {
        Path backup = directory.resolve("backup");
        try (NGridNode node = NGridNodes.start(config("first"))) {
            Map<String, String> connected = node.map(claims, Codecs.string(), Codecs.string());
            connected.put("client", "then");
            ((NodeAdmin) node).backup(backup, line -> {});
            connected.put("client", "now");

            ((NodeAdmin) node).restore(backup, Selection.ALL, false, line -> {});
            assertThatThrownBy(() ->
                            ((NodeAdmin) node).restore(backup, new Selection(null, claims, null), true, line -> {}))
                    .hasMessageContaining("load it into another name");
            assertThat(connected.get("client")).isEqualTo("now");
        }
        assertThat(export(backup, Selection.ALL, null, new ArrayList<>())).noneMatch(line -> line.contains(claims));
        assertThat(export(backup, new Selection(null, claims, null), null, new ArrayList<>()))
                .anyMatch(line -> line.contains("then"));
    }

    @Test
    void importAndRestoreReproduceAllData() throws IOException {
        Path backup = directory.resolve("backup");
        Path lines = directory.resolve("lines");
        NGridConfig first = config("first");
        try (NGridNode node = NGridNodes.start(first)) {
            fill(node);
            ((NodeAdmin) node).backup(backup, line -> {});
            assertThatThrownBy(() -> export(first.dataDirectory(), Selection.ALL, null, new ArrayList<>()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is in use: stop the node");
        }
        List<String> notes = new ArrayList<>();
        List<String> exported = export(backup, Selection.ALL, null, notes);
        assertThat(export(first.dataDirectory(), Selection.ALL, null, new ArrayList<>()))
                .isEqualTo(exported);
        assertThat(notes).singleElement().asString().startsWith("data of node first of cluster ");
        Files.write(lines, exported);

        NGridNode imported = NGridNodes.start(config("second"));
        try (imported) {
            NodeAdmin view = (NodeAdmin) imported;
            assertThat(view.importLines(lines, false, line -> {}))
                    .isEqualTo(
                            "loaded: queue bytes = 3, queue empty = 0, queue orders = 2, queue texts = 6, map orders = 1,"
                                    + " map texts = 5");
            assertFilled(imported);
            assertThatThrownBy(() -> view.importLines(lines, false, line -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("line 2: queue bytes is not empty (size 3): empty it with ngrid:queue-purge");
            assertFilled(imported);
            view.restore(backup, new Selection("texts", null, null), true, line -> {});
            assertThat(imported.queue("texts", Codecs.string())).hasSize(2 * TEXTS.size() + 2);
        }
        NGridNode running = NGridNodes.start(config("third"));
        try (running) {
            ((NodeAdmin) running).restore(backup, Selection.ALL, false, line -> {});
            assertFilled(running);
        }
        NGridConfig fourth = config("fourth");
        NGridBackups.restore(first.dataDirectory(), fourth.nodeId(), fourth.dataDirectory(), line -> {});
        for (int start = 0; start < 2; start++) {
            try (NGridNode restored = NGridNodes.start(fourth)) {
                assertFilled(restored);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"kryo,1", "kryo,4", "own,4"})
    void importsKeysFromEarlierLevelWithSameFormat(String codec, int level) throws IOException {
        Path file = Files.writeString(directory.resolve("lines"), """
                {"map":"m","keyCodec":"%s","valueCodec":"string","level":%d,"entries":1}
                {"map":"m","keyBase64":"AQ==","value":"one"}
                """.formatted(codec, level));
        try (NGridNode node = NGridNodes.start(config("first"))) {
            for (boolean append : List.of(false, true)) { // first into a new map, then into an existing one
                assertThat(((NodeAdmin) node).importLines(file, append, line -> {}))
                        .isEqualTo("loaded: map m = 1");
            }
        }
    }

    @Test
    void exportIsHumanReadable() {
        NGridConfig config = config("first");
        try (NGridNode node = NGridNodes.start(config)) {
            fill(node);
        }
        ClassLoader classes = getClass().getClassLoader();
        List<String> notes = new ArrayList<>();
        assertThat(export(config.dataDirectory(), new Selection("orders", null, null), classes, notes))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("{\"export\":2,\"queues\":1,\"maps\":0,\"producers\":0}"),
                        line -> assertThat(line)
                                .startsWith("{\"queue\":\"orders\",\"codec\":\"kryo\",\"classes\":[\""
                                        + Order.class.getName()
                                        + "\"],\"fullPolicy\":\"reject\",\"level\":" + FeatureLevel.LATEST
                                        + ",\"elements\":2,\"declarations\":"),
                        line -> assertThat(line)
                                .startsWith("{\"queue\":\"orders\",\"element\":{\"number\":1,\"text\":\"one\\n\"},"
                                        + "\"elementBase64\":\""),
                        line -> assertThat(line).contains("\"text\":\"two\""));
        assertThat(export(config.dataDirectory(), new Selection(null, "texts", null), null, notes))
                .hasSize(2 + TEXTS.size())
                .contains("{\"map\":\"texts\",\"key\":\"plain\",\"valueBase64\":\"cGxhaW4=\"}");
        assertThat(export(config.dataDirectory(), new Selection("bytes", null, null), null, notes))
                .contains("{\"queue\":\"bytes\",\"elementBase64\":\"/w==\"}");
        assertThat(notes).hasSize(3).allMatch(note -> note.startsWith("data of node first of cluster "));
        export(config.dataDirectory(), Selection.ALL, ClassLoader.getPlatformClassLoader(), notes);
        assertThat(notes)
                .contains("queue orders: its objects are written in base64 only, because a class is missing: "
                        + Order.class.getName());
    }

    @Test
    void invalidLineLeavesClusterUnchanged() throws IOException {
        Path file = directory.resolve("lines");
        String settings = "{\"queue\":\"q\",\"codec\":\"string\",\"elements\":2}\n";
        String element = "{\"queue\":\"q\",\"element\":\"a\"}\n";
        Map<String, String> invalid = Map.of(
                settings + element,
                "line 2: queue q ends here with 1 of 2 lines: the file is cut short",
                settings + element + element + element,
                "line 4: queue q has more lines than the 2 that",
                settings + element + "{\"queue\":\"q\",\"element\":1}",
                "line 3: expected a string member element, but it is not a string",
                settings + element + "{\"queue\":\"q\"",
                "line 3: invalid JSON at character 13",
                element,
                "line 1: a line with the codec of queue q must precede its content",
                "{\"queue\":\"a b\",\"codec\":\"string\"}",
                "line 1: queue name 'a b' is not allowed",
                "{\"queue\":\"q\",\"codec\":\"string\",\"capacity\":1,\"elements\":0,\"fullPolicy\":\"drop\"}",
                "fullPolicy = drop is not allowed: reject, drop-oldest",
                "{\"queue\":\"q\",\"codec\":\"kryo\",\"level\":99,\"elements\":0}",
                "q needs feature level 99, and the cluster",
                "{\"map\":\"m\",\"keyCodec\":\"kryo\",\"valueCodec\":\"string\",\"level\":1,\"keyLevel\":0}",
                "map m would not find its entries");
        try (NGridNode node = NGridNodes.start(config("first"))) {
            NodeAdmin view = (NodeAdmin) node;
            for (Map.Entry<String, String> testCase : invalid.entrySet()) {
                Files.writeString(file, testCase.getKey());
                assertThatThrownBy(() -> view.importLines(file, false, line -> {}))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith(file + ", line ")
                        .hasMessageContaining(testCase.getValue());
            }
            Files.write(file, new byte[] {'{', (byte) 0xC3, '}'});
            assertThatThrownBy(() -> view.importLines(file, false, line -> {}))
                    .hasMessageContaining("is not encoded in UTF-8");
            assertThat(node.queues()).isEmpty();
            assertThat(node.maps()).isEmpty();

            Files.writeString(file, "{\"queue\":\"q\",\"codec\":\"string\"}\r\n" + element + "\n" + element);
            view.importLines(file, false, line -> {});
            assertThat(node.queue("q", Codecs.string())).as("written by hand").containsExactly("a", "a");
        }
    }

    @Test
    void backupRequiresNewDirectoryAndRestoreRejectsCorruption() throws IOException {
        Path backup = directory.resolve("backup");
        try (NGridNode node = NGridNodes.start(config("first"))) {
            NodeAdmin view = (NodeAdmin) node;
            fill(node);
            view.backup(backup, line -> {});
            assertThatThrownBy(() -> view.backup(backup, line -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage(backup + " already exists: specify a new directory");
            assertThatThrownBy(() -> view.backup(directory.resolve("none/backup"), line -> {}))
                    .hasMessage(
                            "directory " + directory.resolve("none") + " does not exist: create it, or mount its disk");
            assertThatThrownBy(() -> view.backup(directory.resolve("first/backup"), line -> {}))
                    .hasMessageContaining("is in the data directory of the node");

            List<Path> segments;
            try (Stream<Path> files = Files.walk(backup)) {
                segments =
                        files.filter(file -> file.toString().endsWith(".seg")).toList();
            }
            for (Path segment : segments) {
                Files.write(segment, new byte[] {1});
            }
            assertThatThrownBy(() -> view.restore(backup, new Selection("texts", null, "again"), false, line -> {}))
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageStartingWith(backup.toString())
                    .hasMessageContainingAll(".seg is corrupt", "queue texts", "ngrid:import");
            Path data = directory.resolve("new");
            assertThatThrownBy(() -> NGridBackups.restore(backup, new NodeId("n"), data, line -> {}))
                    .isInstanceOf(CorruptionException.class);
            assertThat(data).doesNotExist();
            assertThat(node.queues()).extracting(QueueSettings::name).doesNotContain("again");
            assertThatThrownBy(() -> view.restore(directory, Selection.ALL, false, line -> {}))
                    .hasMessageContaining("holds neither a backup");
        }
    }

    /** The first half is in the checkpoint and the second in the log. With this many keys, new elements are indexed in groups. */
    @Test
    @Tag("slow")
    void restoreKeepsTheOrderOfManyKeys() throws InterruptedException {
        int keys = 100;
        NGridConfig source = config("source");
        try (NGridNode node = NGridNodes.start(source)) {
            offerWithKeys(node, 0, 1_000, keys);
            ((NodeAdmin) node).backup(directory.resolve("backup"), line -> {});
            offerWithKeys(node, 1_000, 2_000, keys);
        }
        NGridConfig target = config("target");
        NGridBackups.restore(source.dataDirectory(), target.nodeId(), target.dataDirectory(), line -> {});

        try (NGridNode node = NGridNodes.start(target)) {
            DistributedQueue<String> queue = node.queue("keyed", Codecs.string());
            for (int first = 0; first < 2_000; first += keys) {
                List<Delivery<String>> received = queue.receive(1_000, Duration.ZERO, Duration.ofHours(1));
                assertThat(received)
                        .extracting(Delivery::element)
                        .containsExactlyElementsOf(IntStream.range(first, first + keys)
                                .mapToObj(String::valueOf)
                                .toList());
                received.forEach(Delivery::ack);
            }
            assertThat(queue).isEmpty();
        }
    }

    private static void offerWithKeys(NGridNode node, int from, int to, int keys) {
        DistributedQueue<String> queue = node.queue("keyed", Codecs.string());
        IntStream.range(from, to)
                .mapToObj(
                        i -> queue.offerAsync(String.valueOf(i), OfferOptions.NONE.withOrderingKey("key-" + i % keys)))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
