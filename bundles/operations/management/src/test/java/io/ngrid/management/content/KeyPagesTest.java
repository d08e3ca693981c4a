package io.ngrid.management.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.json.JsonCodecs;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyPagesTest {
    record Key(String name, double rate) {}

    private NGridNode node;
    private ManagementService service;
    private MapOperations maps;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        service = new ManagementService((NodeAdmin) node);
        maps = service.maps(new Actor("alice", Actor.Channel.HTTP));
    }

    @AfterAll
    void stop() {
        service.close();
        node.close();
    }

    @Test
    void pagesThroughTextKeysWithAShortPosition() {
        String large = "b" + "c".repeat(5_000);
        fill(node.map("text", Codecs.string(), Codecs.string()), List.of("", "a", "b", "ba", large, "bé", "c"));

        assertThat(all("text", "")).containsExactly("", "a", "b", "ba", large, "bé", "c");
        assertThat(all("text", "b")).containsExactly("b", "ba", large, "bé");
        assertThat(all("text", "d")).isEmpty();
        assertThat(maps.keys("text", "b", "", 4).next()).isEmpty();
        assertThatThrownBy(() -> maps.keys("text", "", "?", 1)).hasMessageContaining("from = ?");
        assertThatThrownBy(() -> maps.keys("text", "", "", 1_001)).hasMessageContaining("1 to 1000");
    }

    @Test
    void prefixOfBinaryKeysIsHexadecimal() {
        List<byte[]> keys = List.of("307866", "f1", "f2ff", "e0").stream()
                .map(HexFormat.of()::parseHex)
                .toList();
        fill(node.map("bytes", Codecs.bytes(), Codecs.string()), keys);
        fill(node.map(MapSettings.of("kryo", "kryo", "string"), Codecs.bytes(), Codecs.string()), keys);

        assertThat(all("bytes", "0xf")).containsExactly("0xf", "0xf1", "0xf2ff");
        assertThat(all("kryo", "0xF2")).containsExactly("0xf2ff");
        assertThatThrownBy(() -> all("kryo", "order")).hasMessageContaining("hexadecimal");
    }

    @Test
    void prefixOfAJsonStringNeedsNoQuote() {
        fill(node.map("strings", JsonCodecs.of(String.class), Codecs.string()), List.of("ab", "ac", "b"));

        assertThat(all("strings", "a")).isEqualTo(all("strings", "\"a")).containsExactly("\"ab\"", "\"ac\"");
    }

    @Test
    void everyListedJsonKeyAddressesItsEntry() {
        DistributedMap<Key, String> prices = node.map("prices", JsonCodecs.of(Key.class), Codecs.string());
        fill(prices, List.of(new Key("é", 1.5), new Key("😀", 1.5), new Key("a\tb", 1e7), new Key("small", 0.0005)));

        assertThat(all("prices", "{")).hasSize(4).allMatch(key -> "v".equals(maps.put("prices", key, "corrected")));
        assertThat(prices).hasSize(4);
    }

    @Test
    void statusShowsAMapAsSoonAsItIsCreatedOrDeleted() {
        maps.create("new", Map.of());
        assertThat(((NodeAdmin) node).status().maps())
                .anyMatch(map -> map.name().equals("new"));
        maps.delete("new", false);
        assertThat(((NodeAdmin) node).status().maps())
                .noneMatch(map -> map.name().equals("new"));
    }

    private static <K> void fill(DistributedMap<K, String> map, List<K> keys) {
        keys.forEach(key -> map.put(key, "v"));
    }

    private List<String> all(String map, String prefix) {
        List<String> keys = new ArrayList<>();
        String from = "";
        do {
            MapOperations.KeyPage page = maps.keys(map, prefix, from, 1);
            keys.addAll(page.keys());
            from = page.next();
            assertThat(from).hasSizeLessThan(30);
        } while (!from.isEmpty());
        return keys;
    }
}
