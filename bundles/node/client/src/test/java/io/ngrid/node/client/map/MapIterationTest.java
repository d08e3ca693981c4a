package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.held.EntryOwner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an iteration asks of the leader, and of its own node's replica. */
class MapIterationTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final Replica replica = new Replica();

    @AfterEach
    void close() {
        grid.close();
    }

    @ParameterizedTest(name = "{0} entries of {1} bytes")
    @CsvSource({"1500, 1000", "900, 1000", "1, 500000", "5, 500000", "2000, 0"})
    void aLargeMapComesFromTheReplicaAfterOneSmallAnswer(int count, int valueBytes) {
        List<Query> queries = queriesOfIteration(count, valueBytes);

        assertThat(queries).hasSize(1);
        assertThat(grid.state().query(queries.get(0))).isInstanceOf(Answer.Count.class);
    }

    @ParameterizedTest(name = "{0} entries of {1} bytes")
    @CsvSource({"0, 0", "30, 100", "1, 4000"})
    void aSmallMapTakesOneRoundTripAndDoesNotWaitForTheReplica(int count, int valueBytes) {
        replica.lags = true;

        assertThat(queriesOfIteration(count, valueBytes)).hasSize(1);
        assertThat(replica.waits).isEmpty();
    }

    @ParameterizedTest(name = "{0} entries")
    @CsvSource({"900, short", "1500, short long"})
    void onlyAMapOfSeveralPagesWaitsLongForALaggingReplica(int count, String waits) {
        replica.lags = true;

        queriesOfIteration(count, 100);

        assertThat(String.join(" ", replica.waits)).isEqualTo(waits);
    }

    @Test
    void theReplicaMustIncludeTheCallersAsynchronousWrites() {
        ClusterMap<String, String> map = open();
        map.put("large", "x".repeat(10_000));
        var _ = map.putAsync("pending", "x");

        assertThat(new ArrayList<>(map.keySet())).containsExactly("large", "pending");
        assertThat(replica.awaitedIndex).isEqualTo(grid.state().appliedIndex());
    }

    private ClusterMap<String, String> open() {
        return new ClusterMap<>(
                MapSettings.of("m", "string", "string"),
                Codecs.string(),
                Codecs.string(),
                grid.client,
                replica,
                grid.timeoutNanos,
                Application.UNTRACKED.audit());
    }

    private List<Query> queriesOfIteration(int count, int valueBytes) {
        Map<String, String> entries = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            entries.put("k" + i, "x".repeat(valueBytes));
        }
        ClusterMap<String, String> map = open();
        map.putAll(entries);
        assertThat(map.size()).isEqualTo(count);
        int before = grid.requests().size();
        List<Map.Entry<String, String>> visited = new ArrayList<>();

        map.forEach((key, value) -> visited.add(Map.entry(key, value)));

        assertThat(visited).isEqualTo(List.copyOf(entries.entrySet()));
        return grid.requests().stream()
                .skip(before)
                .filter(Request.Read.class::isInstance)
                .map(request -> ((Request.Read) request).query())
                .toList();
    }

    private final class Replica implements ClusterMap.Local {
        final List<String> waits = new ArrayList<>();
        boolean lags;
        long awaitedIndex;

        @Override
        public @Nullable GridState stateIncluding(long index) {
            return await("long", index);
        }

        @Override
        public @Nullable GridState stateSoonIncluding(long index) {
            return await("short", index);
        }

        private @Nullable GridState await(String kind, long index) {
            waits.add(kind);
            awaitedIndex = index;
            return lags ? null : grid.state();
        }

        @Override
        public EntryOwner entryOwner() {
            throw new UnsupportedOperationException();
        }

        @Override
        public byte[] get(byte[] key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MapWatch watch() {
            return grid.watch;
        }

        @Override
        public ListenerThreads listenerThreads() {
            return grid.listenerThreads;
        }
    }
}
