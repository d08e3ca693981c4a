package io.ngrid.node.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Samples;
import io.ngrid.node.state.ExpiryIndex;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.TestGrid;
import io.ngrid.node.state.Tombstones;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.StorageId;
import io.vavr.collection.HashMap;
import io.vavr.collection.HashSet;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

public class StateCodecTest {
    /** Every field of a state is random, so that one left out is seen. */
    @Property
    void H11_aStateComesBackEqual(@ForAll long seed) throws IOException {
        GridState state = random(seed);
        GridState back = read(write(state));
        assertThat(back.appliedIndex()).isEqualTo(state.appliedIndex());
        assertThat(back.appliedEpoch()).isEqualTo(state.appliedEpoch());
        assertThat(back.time()).isEqualTo(state.time());
        assertThat(back.configuration()).isEqualTo(state.configuration());
        assertThat(back.used()).isEqualTo(state.used());
        assertThat(back.queues()).isEqualTo(state.queues());
        assertThat(back.maps()).isEqualTo(state.maps());
        assertThat(back.sessions()).isEqualTo(state.sessions());
        assertThat(back.ended()).isEqualTo(state.ended());
        assertThat(back).isEqualTo(state).hasSameHashCodeAs(state);
    }

    @Property
    void equalStatesHaveEqualBytes(@ForAll long seed) throws IOException {
        GridState state = random(seed);
        List<UUID> ids = new ArrayList<>(state.sessions().keySet().toJavaList());
        Collections.shuffle(ids, new Random(seed));
        Map<UUID, SessionState> shuffled = HashMap.empty();
        for (UUID id : ids) {
            shuffled = shuffled.put(id, state.sessions().get(id).get());
        }
        GridState same = new GridState(
                state.appliedIndex(),
                state.appliedEpoch(),
                state.time(),
                state.configuration(),
                state.formation(),
                state.queues(),
                state.maps(),
                shuffled,
                state.ended(),
                state.tombstones(),
                state.used(),
                state.expiry(),
                state.producers(),
                state.hash());
        assertThat(write(same)).isEqualTo(write(state));
    }

    @Property(tries = 100)
    void aStateCutShortIsNotRead(@ForAll long seed) throws IOException {
        byte[] bytes = write(random(seed));
        for (int length = 0; length < bytes.length; length += 1 + bytes.length / 50) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> read(cut)).isInstanceOf(EOFException.class);
        }
    }

    /** Only a bug writes such a state, or somebody who knows the checksums: whoever reads it must survive that. */
    @Property(tries = 2_000)
    void aSpoiledStateIsReadOrRefused(@ForAll long seed, @ForAll int at, @ForAll byte spoil) throws IOException {
        byte[] bytes = write(random(seed));
        int first = Math.floorMod(at, bytes.length);
        Arrays.fill(bytes, first, Math.min(bytes.length, first + 1 + Math.floorMod(seed, 9)), spoil);
        try {
            StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (EOFException e) {
            assertThat(e).isExactlyInstanceOf(EOFException.class);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    @Test
    void atTheFirstLevelTheFormatIsTheOneThatEveryVersionReads() throws IOException {
        TestGrid grid = TestGrid.withSession();
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("old", "bytes", "bytes")));
        assertThat(write(grid.state)).startsWith(3);
        grid.raise(1);
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("new", "bytes", "bytes")));
        assertThat(write(grid.state)).startsWith(4);
        assertThat(grid.state.maps().get("old").get().keyLevel()).isZero();
        assertThat(grid.state.maps().get("new").get().keyLevel()).isEqualTo(1);
    }

    @Test
    void theBeginningComesBack() throws IOException {
        assertThat(read(write(GridState.EMPTY))).isEqualTo(GridState.EMPTY);
    }

    @Test
    void largeValuesComeBack() throws IOException {
        byte[] large = new byte[3_000_001];
        new Random(1).nextBytes(large);
        TestGrid grid = TestGrid.withSession();
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("m", "bytes", "bytes")));
        grid.run(new MapAction.Put("m", large, large, MapAction.Condition.ALWAYS, 0));
        assertThat(read(write(grid.state))).isEqualTo(grid.state);
    }

    @Test
    void anotherFormatAndASenselessLengthAreRefused() throws IOException {
        byte[] bytes = write(GridState.EMPTY);
        byte[] other = bytes.clone();
        other[0] = 1;
        assertThatIllegalArgumentException().isThrownBy(() -> read(other)).withMessageContaining("format 1");
        byte[] negative = bytes.clone();
        negative[1] = -1;
        assertThatIllegalArgumentException().isThrownBy(() -> read(negative)).withMessageContaining("length");
        byte[] huge = bytes.clone();
        huge[1] = 0x7F; // would be 2 GB
        assertThatThrownBy(() -> read(huge)).isInstanceOf(EOFException.class);
    }

    public static byte[] write(GridState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(state, new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    public static GridState read(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        GridState state = StateCodec.read(in);
        assertThat(in.read()).isEqualTo(-1);
        return state;
    }

    private static GridState random(long seed) {
        Samples some = new Samples(seed);
        int level = some.below(3);
        Map<String, QueueState> queues = TreeMap.empty();
        Map<String, MapState> maps = TreeMap.empty();
        Map<UUID, SessionState> sessions = HashMap.empty();
        Map<UUID, EndedSession> ended = HashMap.empty();
        for (int i = some.below(4); i > 0; i--) {
            QueueState queue = queue(some);
            queues = queues.put(queue.settings().name(), queue);
            MapState map = map(some, level == 0 ? 0 : some.below(level + 1));
            maps = maps.put(map.settings().name(), map);
            sessions = sessions.put(some.uuid(), session(some));
            ended = ended.put(some.uuid(), new EndedSession(new StorageId(some.uuid()), some.number()));
        }
        Configuration configuration = level == 0 && some.below(2) == 0
                ? null
                : new Configuration(new ClusterId(some.uuid()), List.of(some.member()), some.below(2), level);
        return new GridState(
                some.number(),
                some.number(),
                some.number(),
                configuration,
                some.below(2) == 0 ? null : configuration,
                queues,
                maps,
                sessions,
                ended,
                level == 0 ? Tombstones.NONE : deleted(some),
                some.below(2) == 0,
                ExpiryIndex.EMPTY,
                Producers.NONE,
                some.number());
    }

    private static Tombstones deleted(Samples some) {
        Tombstones deleted = Tombstones.NONE;
        for (int i = some.below(4); i > 0; i--) {
            deleted = deleted.withQueue(some.text(), some.number()).withMap(some.text(), some.number());
        }
        return deleted;
    }

    private static QueueState queue(Samples some) {
        QueueSettings settings = some.queueSettings().with(DeliverySettings.UNSET);
        long head = some.sequence();
        long tail = head + some.below((int) settings.capacity() + 1);
        return new QueueState(some.number(), settings, head, tail, some.number(), some.number());
    }

    private static MapState map(Samples some, int keyLevel) {
        OrderedMap<ByteKey, StoredValue> entries = OrderedMap.empty();
        for (byte[] key : some.list(some::bytes)) {
            entries = entries.put(new ByteKey(key), new StoredValue(some.bytes(), some.number()));
        }
        long bytes = 0;
        for (var entry : entries) {
            bytes += entry.getKey().length() + entry.getValue().value().length;
        }
        long created = some.number();
        return new MapState(
                created,
                some.mapSettings(),
                entries,
                bytes,
                some.number(),
                some.number(),
                keyLevel,
                MapHistory.from(created));
    }

    private static SessionState session(Samples some) {
        StoredResults results = StoredResults.NONE;
        for (long sequence : some.list(some::sequence)) {
            results = results.get(sequence) == null ? results.with(sequence, 1, some.result()) : results;
        }
        return SessionState.of(
                some.member(), some.number(), some.sequence(), HashSet.ofAll(some.list(some::sequence)), results);
    }
}
