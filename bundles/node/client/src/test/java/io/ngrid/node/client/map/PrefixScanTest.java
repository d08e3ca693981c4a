package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeClosedException;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.held.EntryOwner;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefixScanTest {
    private static final HexFormat HEX = HexFormat.of();

    private final OneNodeGrid grid = new OneNodeGrid();

    @AfterEach
    void close() {
        grid.close();
    }

    private <K> ClusterMap<K, String> open(Codec<K> keys, boolean lags) {
        ClusterMap.Local lagging = grid.local(key -> null);
        ClusterMap.Local current = new ClusterMap.Local() {
            @Override
            public EntryOwner entryOwner() {
                throw new UnsupportedOperationException();
            }

            @Override
            public byte[] get(byte[] key) {
                return lagging.get(key);
            }

            @Override
            public MapWatch watch() {
                return grid.watch;
            }

            @Override
            public ListenerThreads listenerThreads() {
                return lagging.listenerThreads();
            }

            @Override
            public GridState stateIncluding(long index) {
                return grid.state();
            }
        };
        return new ClusterMap<>(
                MapSettings.of("m", keys.name(), "string"),
                keys,
                Codecs.string(),
                grid.client,
                lags ? lagging : current,
                grid.timeoutNanos,
                Application.UNTRACKED.audit());
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "30, false", "30, true", "9000, false", "9000, true"})
    void equalsAFilterOfTheSortedKeys(int count, boolean lags) {
        ClusterMap<byte[], String> map = open(Codecs.bytes(), lags);
        Random random = new Random(count);
        List<String> alphabet = List.of("00", "7f", "80", "ff");
        List<String> keys = Stream.generate(() -> random.ints(random.nextInt(10), 0, 4)
                        .mapToObj(alphabet::get)
                        .collect(Collectors.joining()))
                .limit(count)
                .distinct()
                .sorted()
                .toList();
        map.putAll(keys.stream().collect(Collectors.toMap(HEX::parseHex, key -> key)));

        for (String prefix : List.of("", "00", "01", "7f", "7fff", "80", "ff", "ffff", "ff".repeat(10))) {
            assertThat(map.entriesWithPrefix(HEX.parseHex(prefix))
                            .parallel()
                            .map(Map.Entry::getValue)
                            .toList())
                    .isEqualTo(
                            keys.stream().filter(key -> key.startsWith(prefix)).toList());
        }
        assertThat(grid.sentRequests.stream()
                        .anyMatch(request ->
                                request instanceof Request.Read read && read.query() instanceof Query.MapPage))
                .isEqualTo(lags);
    }

    @Test
    void wrappedStringCodecMatchesWholeCodePoints() {
        ClusterMap<String, String> map = open(Codecs.withClassNames(Codecs.string(), List.of()), false);
        String emoji = Character.toString(0x1F600);
        map.putAll(Map.of(emoji + "a", "1", Character.toString(0x1F601), "2"));
        assertThat(map.entriesWithPrefix(emoji)).containsExactly(Map.entry(emoji + "a", "1"));
        assertThatThrownBy(() -> map.entriesWithPrefix(emoji.substring(0, 1))).isInstanceOf(CodecException.class);
    }

    @Test
    void refusesOtherCodecs() {
        ClusterMap<String, String> map = open(Codecs.kryo(getClass().getClassLoader()), false);
        assertThatThrownBy(() -> map.entriesWithPrefix("a"))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll("map m", "kryo", "string or bytes");
    }

    @Test
    void laggingScanFailsRatherThanEndingEarly() {
        ClusterMap<String, String> map = open(Codecs.string(), true);
        map.putAll(IntStream.range(0, 1_001).boxed().collect(Collectors.toMap(String::valueOf, String::valueOf)));
        Stream<?> entries = map.entriesWithPrefix("");
        grid.close();
        assertThatThrownBy(entries::toList).isInstanceOf(NodeClosedException.class);
    }
}
