package io.ngrid.itests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.itests.processes.DecimalKeys.DoubleText;
import io.ngrid.json.JsonCodecs;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This build reaches the entries that release 1.12.0 has written on Java 17, which prints some numbers with other digits. */
@Tag("upgrade")
class DecimalKeysIT {
    private static final DoubleText KEY = new DoubleText("us", 2e23);
    private static final String ON_17 = "{\"region\":\"us\",\"value\":\"1.9999999999999998E23\"}";
    private static final String ON_25 = "{\"region\":\"us\",\"value\":\"2.0E23\"}";

    @TempDir
    private Path directory;

    private NGridNode node;

    record WithoutRegion(
            @JsonFormat(shape = JsonFormat.Shape.STRING) double value) {}

    /** Reads and writes the keys as they are stored. */
    private static final class Verbatim implements Codec<String> {
        @Override
        public String name() {
            return "json";
        }

        @Override
        public byte[] encode(String key) {
            return key.getBytes(UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, UTF_8);
        }
    }

    @BeforeEach
    void openTheRecordedDirectory() throws IOException {
        PackedDirectory.unpack(Release.LEVEL_15.fixture("decimal-keys/node-1.zip"), directory.resolve("recorded"));
        start("recorded");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void everyReadFindsItsEntry() {
        assertThat(stored("whole-text")).as("the digits of Java 17").containsKey("\"1.9999999999999998E23 g\"");

        DecimalKeys.ALL.forEach(this::assertReadable);
    }

    @Test
    void everyWriteChangesTheStoredEntry() {
        DecimalKeys.ALL.forEach(this::assertWritable);
    }

    @Test
    void everyRemovalFindsItsEntry() {
        DecimalKeys.ALL.stream().filter(keys -> keys.type() != String.class).forEach(this::assertRemovable);
    }

    @Test
    void theExportOfTheReleaseImports() {
        node.close();
        start("empty");

        ((NodeView) node).importLines(Release.LEVEL_15.fixture("decimal-keys/export.jsonl"), false, line -> {});

        DecimalKeys.ALL.forEach(this::assertReadable);
    }

    @Test
    void anExportOfThisBuildImports() throws IOException {
        Path backup = directory.resolve("backup");
        Path export = directory.resolve("export");
        ((NodeView) node).backup(backup, line -> {});
        try (OutputStream out = Files.newOutputStream(export)) {
            assertThat(NGridBackups.export(backup, Selection.ALL, getClass().getClassLoader(), out, line -> {}))
                    .isTrue();
        }
        node.close();
        start("empty");

        ((NodeView) node).importLines(export, false, line -> {});

        DecimalKeys.ALL.forEach(this::assertReadable);
    }

    @Test
    void aNewKeyHasTheBytesOfTheReleaseOnThisJdk() {
        texts().put(KEY, "new");

        assertThat(stored("double-text").get(ON_25)).isEqualTo("new");
        assertThat(texts().get(KEY)).isEqualTo("new");
        assertThat(texts().get(new DoubleText("eu", 2e23))).isEqualTo("0");
    }

    /** A node on Java 17 does that during a rolling upgrade. */
    @Test
    void anEntryThatIsWrittenLaterIsFoundImmediately() {
        DistributedMap<DoubleText, String> map = texts();
        assertThat(map.get(KEY)).isNull();

        stored("double-text").put(ON_17, "old");

        assertThat(map.put(KEY, "changed")).isEqualTo("old");
        assertThat(stored("double-text")).containsEntry(ON_17, "changed").doesNotContainKey(ON_25);
    }

    @Test
    void aKeyThatIsStoredTwiceReachesOneEntryAfterTheOther() {
        stored("double-text").putAll(Map.of(ON_17, "old", ON_25, "new"));
        DistributedMap<DoubleText, String> map = texts();
        assertThat(map.entrySet().stream().filter(entry -> entry.getKey().equals(KEY)))
                .map(Map.Entry::getValue)
                .containsExactly("old", "new");

        assertThat(map.put(KEY, "changed")).isEqualTo("new");
        assertThat(map.remove(KEY)).isEqualTo("changed");
        assertThat(map.remove(KEY)).isEqualTo("old");
        assertThat(map.get(KEY)).isNull();
    }

    /** The first part is encoded while the entry exists, and the second after its removal. */
    @Test
    void writesAroundARemovalMakeOneEntry() {
        stored("double-text").put(ON_17, "old");
        DistributedMap<DoubleText, String> map = texts();
        var early = map.putting(KEY, "early");
        map.remove(KEY);
        var late = map.putting(KEY, "late");

        node.atomically(early);
        node.atomically(late);

        assertThat(stored("double-text")).containsEntry(ON_17, "late").doesNotContainKey(ON_25);
    }

    @Test
    void aCounterContinues() {
        stored("double-text").put(ON_17, "40");

        assertThat(texts().addAndGet(KEY, 1)).isEqualTo(41);
        node.atomically(texts().adding(KEY, 1));

        assertThat(stored("double-text")).containsEntry(ON_17, "42").doesNotContainKey(ON_25);
    }

    @Test
    void aHeldEntryReplacesTheStoredOne() {
        stored("double-text").put(ON_17, "old");

        HeldEntry<String> held = texts().hold(KEY, "held", Duration.ofHours(1));
        try (held) {
            assertThat(stored("double-text")).containsEntry(ON_17, "held").doesNotContainKey(ON_25);
        }
    }

    @Test
    void aChangedClassIsStillRefused() {
        stored("changed").put(ON_17, "old");
        DistributedMap<WithoutRegion, String> map =
                node.map("changed", JsonCodecs.of(WithoutRegion.class), Codecs.string());

        assertThatThrownBy(() -> map.get(new WithoutRegion(2e23)))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("no longer encodes");
    }

    private <K> void assertReadable(DecimalKeys<K> fixture) {
        DistributedMap<K, String> map = fixture.open(node);
        Map<K, String> expected = new HashMap<>();
        fixture.keys().forEach(key -> expected.put(key, "" + fixture.keys().indexOf(key)));

        assertThat(Map.copyOf(map)).as(fixture.name()).isEqualTo(expected);
        expected.forEach((key, value) -> {
            assertThat(map.get(key)).as("%s", key).isEqualTo(value);
            assertThat(map.getLocal(key)).as("%s", key).isEqualTo(value);
            assertThat(map.getAsync(key).join()).as("%s", key).isEqualTo(value);
            assertThat(map.entrySet().contains(Map.entry(key, value))).isTrue();
        });
    }

    private <K> void assertWritable(DecimalKeys<K> fixture) {
        DistributedMap<K, String> map = fixture.open(node);
        Set<String> before = Set.copyOf(stored(fixture.name()).keySet());
        map.putAll(fixture.keys().stream().collect(Collectors.toMap(key -> key, key -> "a")));
        for (K key : fixture.keys()) {
            assertThat(map.putIfAbsent(key, "second")).as("%s", key).isEqualTo("a");
            assertThat(map.put(key, "b")).isEqualTo("a");
            assertThat(map.putAsync(key, "c").join()).isEqualTo("b");
            assertThat(map.compute(key, (same, value) -> value + "d")).isEqualTo("cd");
            assertThat(map.touch(key, Duration.ofDays(1))).isTrue();
            node.atomically(map.expecting(key, map.getVersioned(key).version()), map.putting(key, "e"));
            assertThat(map.replace(key, "e", "f")).isTrue();
        }

        assertThat(Map.copyOf(stored(fixture.name())))
                .isEqualTo(before.stream().collect(Collectors.toMap(key -> key, key -> "f")));
    }

    private <K> void assertRemovable(DecimalKeys<K> fixture) {
        DistributedMap<K, String> map = fixture.open(node);
        List<K> keys = fixture.keys();

        assertThat(map.remove(keys.get(0))).as(fixture.name()).isEqualTo("0");
        assertThat(map.removeAsync(keys.get(1)).join()).isEqualTo("1");
        assertThat(map.remove(keys.get(2), "2")).isTrue();
        node.atomically(map.removing(keys.get(3)));
        map.computeIfPresent(keys.get(4), (key, value) -> null);
        map.keySet().removeAll(keys.subList(5, keys.size()));

        assertThat(map).isEmpty();
    }

    private DistributedMap<DoubleText, String> texts() {
        return node.map("double-text", JsonCodecs.of(DoubleText.class), Codecs.string());
    }

    private DistributedMap<String, String> stored(String map) {
        return node.map(map, new Verbatim(), Codecs.string());
    }

    private void start(String data) {
        node = NGridNodes.start(NGridConfig.builder()
                .cluster("processes")
                .port(0)
                .dataDirectory(directory.resolve(data))
                .operationTimeout(PlainCluster.LONG)
                .build());
        node.catchUp();
    }
}
