package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.checkpoint.StateSummary;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import io.ngrid.spi.ReplayLevels;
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
        grid.upgradeTo(ReplayLevels.DELIVERIES);
        grid.run(new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
    }

    /** The state that each test leaves must survive a checkpoint. */
    @AfterEach
    void checkpointRoundTrips() throws IOException {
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

    private void putWithTtl(String key, String value, long nanos) {
        grid.run(new MapAction.PutWithTtl((MapAction.Put) put("m", key, value), nanos));
    }

    private List<String> changesAfter(long index) {
        return grid.state.changesAfter("m", index).stream()
                .map(change -> change.index() + " " + text(change.key()) + "=" + text(change.value()))
                .toList();
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "-" : new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void entriesExpireAtTheirDeadlineAndNotBefore() {
        putWithTtl("a", "1", SECOND);
        putWithTtl("b", "2", 3 * SECOND);
        putWithTtl("c", "3", SECOND);
        grid.run(put("m", "c", "stays")); // replaces the value with one that has no TTL
        grid.advance(SECOND - SECOND / 100);
        grid.tick();
        assertThat(map().size()).isEqualTo(3);
        grid.advance(SECOND / 50);
        grid.tick();
        assertThat(map().entries().get(new ByteKey(bytes("a")))).isNull();
        assertThat(map().size()).isEqualTo(2);
        grid.advance(100 * SECOND);
        grid.tick();
        assertThat(map().size()).isEqualTo(1);
        assertThat(map().removes()).isEqualTo(2);
        assertThat(grid.state.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void defaultTtlAppliesToPutsWithoutOne() {
        MapSettings settings = MapSettings.of("m", "bytes", "bytes");
        grid.run(put("m", "old", "stays"));
        grid.run(new CatalogAction.CreateMap(settings.withTtl(Duration.ofSeconds(2)))); // the first TTL specified wins
        grid.run(new CatalogAction.CreateMap(settings.withTtl(Duration.ofSeconds(9))));
        grid.run(new CatalogAction.CreateMap(settings));
        assertThat(map().settings().ttl()).isEqualTo(Duration.ofSeconds(2));
        grid.run(put("m", "a", "1"));
        grid.run(new MapAction.PutAll("m", List.of(bytes("b")), List.of(bytes("1"))));
        putWithTtl("own", "1", 5 * SECOND);
        grid.advance(SECOND);
        grid.run(put("m", "a", "2")); // restarts the TTL
        grid.advance(SECOND + SECOND / 50);
        grid.tick();
        assertThat(changesAfter(0)).filteredOn(change -> change.endsWith("=-")).hasSize(1);
        assertThat(map().entries().get(new ByteKey(bytes("b")))).isNull();
        grid.advance(SECOND);
        grid.tick();
        assertThat(map().entries().get(new ByteKey(bytes("a")))).isNull();
        assertThat(map().size()).isEqualTo(2);
        grid.advance(3 * SECOND);
        grid.tick();
        assertThat(map().size()).isEqualTo(1);
    }

    @Test
    void resumingReportsLatestChangeOfEachKey() {
        grid.run(put("m", "a", "1"));
        long first = grid.state.appliedIndex();
        grid.run(put("m", "b", "1"));
        grid.run(put("m", "a", "2"));
        grid.run(new MapAction.Remove("m", bytes("b"), null));
        long last = grid.state.appliedIndex();
        assertThat(changesAfter(first)).containsExactly((last - 1) + " a=2", last + " b=-");
        assertThat(changesAfter(last)).isEmpty();
        assertThat(changesAfter(0)).containsExactly((last - 1) + " a=2", last + " b=-");
    }

    @Test
    void compactedRemovalsCauseFullResync() {
        grid.run(put("m", "stays", "1"));
        long first = grid.state.appliedIndex();
        for (int i = 0; i <= MapHistory.MAX_REMOVALS; i++) {
            grid.run(put("m", "k" + i, ""));
            grid.run(new MapAction.Remove("m", bytes("k" + i), null));
        }
        assertThat(map().history().removed().size()).isEqualTo(MapHistory.MAX_REMOVALS);
        assertThat(changesAfter(first)).containsExactly(map().history().compactedIndex() + " -=-", first + " stays=1");
        assertThat(changesAfter(map().history().compactedIndex())).hasSize(MapHistory.MAX_REMOVALS);
        grid.run(new MapAction.ClearMap("m"));
        assertThat(changesAfter(first)).containsExactly(grid.state.appliedIndex() + " -=-");
    }

    @Test
    void removalsWithLongKeysAreCompactedSooner() {
        String text = "k".repeat(300_000);
        for (int i = 0; i < 4; i++) {
            grid.run(put("m", text + i, ""));
            grid.run(new MapAction.Remove("m", bytes(text + i), null));
        }
        assertThat(map().history().removed().size()).isEqualTo(3);
        assertThat(map().history().compactedIndex()).isEqualTo(grid.state.appliedIndex() - 6);
    }
}
