package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.checkpoint.StateSummary;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MapHistoryTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createMap() {
        grid.raise(FeatureLevel.DELIVERIES);
        grid.run(new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
    }

    /** Whoever starts from a checkpoint goes on in the same way. */
    @AfterEach
    void aCheckpointHasAllOfIt() throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(stored));
        byte[] written = stored.toByteArray();
        assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(written))))
                .isEqualTo(grid.state);
        assertThat(StateSummary.read(new DataInputStream(new ByteArrayInputStream(written)))
                        .maps())
                .containsExactly(new StateSummary.Part("m", map().size()));
    }

    private MapState map() {
        return grid.state.maps().get("m").get();
    }

    private void putFor(String key, String value, long nanos) {
        grid.run(new MapAction.PutWithTtl((MapAction.Put) put("m", key, value), nanos));
    }

    private List<String> behind(long index) {
        return grid.state.changesAfter("m", index).stream()
                .map(change -> change.index() + " " + text(change.key()) + "=" + text(change.value()))
                .toList();
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "-" : new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void valuesGoWhenTheirTimeIsOverAndNotBefore() {
        putFor("a", "1", SECOND);
        putFor("b", "2", 3 * SECOND);
        putFor("c", "3", SECOND);
        grid.run(put("m", "c", "stays")); // without a time now
        grid.pass(SECOND - SECOND / 100);
        grid.tick();
        assertThat(map().size()).isEqualTo(3);
        grid.pass(SECOND / 50);
        grid.tick();
        assertThat(map().entries().get(new ByteKey(bytes("a")))).isNull();
        assertThat(map().size()).isEqualTo(2);
        grid.pass(100 * SECOND);
        grid.tick();
        assertThat(map().size()).isEqualTo(1);
        assertThat(map().removes()).isEqualTo(2);
        assertThat(grid.state.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aMapGivesItsTimeToValuesWithoutOne() {
        MapSettings settings = MapSettings.of("m", "bytes", "bytes");
        grid.run(put("m", "old", "stays"));
        grid.run(new CatalogAction.CreateMap(
                settings.withTtl(Duration.ofSeconds(2)))); // named for the first time: it counts
        grid.run(new CatalogAction.CreateMap(settings.withTtl(Duration.ofSeconds(9))));
        grid.run(new CatalogAction.CreateMap(settings));
        assertThat(map().settings().ttl()).isEqualTo(Duration.ofSeconds(2));
        grid.run(put("m", "a", "1"));
        grid.run(new MapAction.PutAll("m", List.of(bytes("b")), List.of(bytes("1"))));
        putFor("own", "1", 5 * SECOND);
        grid.pass(SECOND);
        grid.run(put("m", "a", "2")); // from now on
        grid.pass(SECOND + SECOND / 50);
        grid.tick();
        assertThat(behind(0)).filteredOn(change -> change.endsWith("=-")).hasSize(1);
        assertThat(map().entries().get(new ByteKey(bytes("b")))).isNull();
        grid.pass(SECOND);
        grid.tick();
        assertThat(map().entries().get(new ByteKey(bytes("a")))).isNull();
        assertThat(map().size()).isEqualTo(2);
        grid.pass(3 * SECOND);
        grid.tick();
        assertThat(map().size()).isEqualTo(1);
    }

    @Test
    void whoGoesOnBehindAnIndexHearsOfEachKeyTheLatestChange() {
        grid.run(put("m", "a", "1"));
        long first = grid.state.appliedIndex();
        grid.run(put("m", "b", "1"));
        grid.run(put("m", "a", "2"));
        grid.run(new MapAction.Remove("m", bytes("b"), null));
        long last = grid.state.appliedIndex();
        assertThat(behind(first)).containsExactly((last - 1) + " a=2", last + " b=-");
        assertThat(behind(last)).isEmpty();
        assertThat(behind(0)).containsExactly((last - 1) + " a=2", last + " b=-");
    }

    @Test
    void removalsThatAreForgottenAreToldAsAWhole() {
        grid.run(put("m", "stays", "1"));
        long first = grid.state.appliedIndex();
        for (int i = 0; i <= MapHistory.MAX_REMOVALS; i++) {
            grid.run(put("m", "k" + i, ""));
            grid.run(new MapAction.Remove("m", bytes("k" + i), null));
        }
        assertThat(map().history().removed().size()).isEqualTo(MapHistory.MAX_REMOVALS);
        assertThat(behind(first)).containsExactly(map().history().compactedIndex() + " -=-", first + " stays=1");
        assertThat(behind(map().history().compactedIndex())).hasSize(MapHistory.MAX_REMOVALS);
        grid.run(new MapAction.ClearMap("m"));
        assertThat(behind(first)).containsExactly(grid.state.appliedIndex() + " -=-");
    }

    @Test
    void longKeysOfRemovedEntriesAreForgottenSooner() {
        String text = "k".repeat(300_000);
        for (int i = 0; i < 4; i++) {
            grid.run(put("m", text + i, ""));
            grid.run(new MapAction.Remove("m", bytes(text + i), null));
        }
        assertThat(map().history().removed().size()).isEqualTo(3);
        assertThat(map().history().compactedIndex()).isEqualTo(grid.state.appliedIndex() - 6);
    }
}
