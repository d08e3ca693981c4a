package io.ngrid.node.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Samples;
import io.ngrid.node.state.DeclarationRecords;
import io.ngrid.node.state.ExpiryIndex;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.TestGrid;
import io.ngrid.node.state.Tombstones;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.Owners;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueInternals;
import io.ngrid.node.state.queue.ReadOnlyQueue;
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
    /** Every field is random, so that the test detects one that is not encoded. */
    @Property
    void H11_stateRoundTrips(@ForAll long seed) throws IOException {
        GridState state = random(seed);
        GridState decoded = read(write(state));
        assertThat(decoded.appliedIndex()).isEqualTo(state.appliedIndex());
        assertThat(decoded.appliedEpoch()).isEqualTo(state.appliedEpoch());
        assertThat(decoded.time()).isEqualTo(state.time());
        assertThat(decoded.configuration()).isEqualTo(state.configuration());
        assertThat(decoded.used()).isEqualTo(state.used());
        assertThat(decoded.queues()).isEqualTo(state.queues());
        assertThat(decoded.maps()).isEqualTo(state.maps());
        assertThat(decoded.sessions()).isEqualTo(state.sessions());
        assertThat(decoded.ended()).isEqualTo(state.ended());
        assertThat(decoded).isEqualTo(state).hasSameHashCodeAs(state);
    }

    /** The order of a hash map depends on the order of its insertions only for keys with equal hash codes. */
    @Property
    void equalStatesHaveEqualBytes(@ForAll long seed) throws IOException {
        Samples samples = new Samples(seed);
        List<UUID> ids = new ArrayList<>();
        Map<UUID, SessionState> sessions = HashMap.empty();
        Map<UUID, EndedSession> ended = HashMap.empty();
        for (long bits = 1; bits <= 8; bits++) {
            UUID id = new UUID(bits, bits);
            ids.add(id);
            sessions = sessions.put(id, session(samples));
            ended = ended.put(id, new EndedSession(new StorageId(samples.uuid()), samples.number()));
        }
        assertThat(ids).extracting(UUID::hashCode).containsOnly(0);
        Collections.shuffle(ids, new Random(seed));
        GridState state = random(seed);

        assertThat(write(withSessions(state, insertedInOrder(ids, sessions), insertedInOrder(ids, ended))))
                .isEqualTo(write(withSessions(state, sessions, ended)));
    }

    private static <V> Map<UUID, V> insertedInOrder(List<UUID> ids, Map<UUID, V> values) {
        Map<UUID, V> map = HashMap.empty();
        for (UUID id : ids) {
            map = map.put(id, values.get(id).get());
        }
        return map;
    }

    private static GridState withSessions(
            GridState state, Map<UUID, SessionState> sessions, Map<UUID, EndedSession> ended) {
        return new GridState(
                state.appliedIndex(),
                state.appliedEpoch(),
                state.time(),
                state.configuration(),
                state.formation(),
                state.queues(),
                state.maps(),
                sessions,
                ended,
                state.tombstones(),
                state.declarations(),
                state.used(),
                state.expiry(),
                state.producers(),
                Locks.NONE,
                state.hash());
    }

    @Property(tries = 100)
    void rejectsTruncatedState(@ForAll long seed) throws IOException {
        byte[] bytes = write(random(seed));
        for (int length = 0; length < bytes.length; length += 1 + bytes.length / 50) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> read(truncated)).isInstanceOf(EOFException.class);
        }
    }

    /**
     * Only a bug, or an attacker who recomputes the checksums, produces such a state. The reader must still fail
     * cleanly.
     */
    @Property(tries = 2_000)
    void corruptStateIsDecodedOrRejected(@ForAll long seed, @ForAll int at, @ForAll byte corruptByte)
            throws IOException {
        byte[] bytes = write(random(seed));
        int first = Math.floorMod(at, bytes.length);
        Arrays.fill(bytes, first, Math.min(bytes.length, first + 1 + Math.floorMod(seed, 9)), corruptByte);
        try {
            StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (EOFException e) {
            assertThat(e).isExactlyInstanceOf(EOFException.class);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    @Test
    void firstLevelUsesOldestFormat() throws IOException {
        TestGrid grid = TestGrid.withSession();
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("old", "bytes", "bytes")));
        assertThat(write(grid.state)).startsWith(3);
        grid.upgradeTo(1);
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("new", "bytes", "bytes")));
        assertThat(write(grid.state)).startsWith(4);
        assertThat(grid.state.maps().get("old").get().keyLevel()).isZero();
        assertThat(grid.state.maps().get("new").get().keyLevel()).isEqualTo(1);
    }

    @Test
    void emptyStateRoundTrips() throws IOException {
        assertThat(read(write(GridState.EMPTY))).isEqualTo(GridState.EMPTY);
    }

    @Test
    void largeValuesRoundTrip() throws IOException {
        byte[] large = new byte[3_000_001];
        new Random(1).nextBytes(large);
        TestGrid grid = TestGrid.withSession();
        grid.run(new CatalogAction.CreateMap(io.ngrid.api.MapSettings.of("m", "bytes", "bytes")));
        grid.run(new MapAction.Put("m", large, large, MapAction.Condition.ALWAYS, 0));
        assertThat(read(write(grid.state))).isEqualTo(grid.state);
    }

    @Test
    void rejectsUnknownFormatAndInvalidLength() throws IOException {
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
        Samples samples = new Samples(seed);
        int level = samples.below(3);
        Map<String, ReadOnlyQueue> queues = TreeMap.empty();
        Map<String, MapState> maps = TreeMap.empty();
        Map<UUID, SessionState> sessions = HashMap.empty();
        Map<UUID, EndedSession> ended = HashMap.empty();
        for (int i = samples.below(4); i > 0; i--) {
            ReadOnlyQueue queue = queue(samples);
            queues = queues.put(queue.settings().name(), queue);
            MapState map = map(samples, level == 0 ? 0 : samples.below(level + 1));
            maps = maps.put(map.settings().name(), map);
            sessions = sessions.put(samples.uuid(), session(samples));
            ended = ended.put(samples.uuid(), new EndedSession(new StorageId(samples.uuid()), samples.number()));
        }
        Configuration configuration = level == 0 && samples.below(2) == 0
                ? null
                : new Configuration(new ClusterId(samples.uuid()), List.of(samples.member()), samples.below(2), level);
        return new GridState(
                samples.number(),
                samples.number(),
                samples.number(),
                configuration,
                samples.below(2) == 0 ? null : configuration,
                queues,
                maps,
                sessions,
                ended,
                level == 0 ? Tombstones.NONE : deleted(samples),
                DeclarationRecords.NONE,
                samples.below(2) == 0,
                ExpiryIndex.EMPTY,
                Producers.NONE,
                Locks.NONE,
                samples.number());
    }

    private static Tombstones deleted(Samples samples) {
        Tombstones deleted = Tombstones.NONE;
        for (int i = samples.below(4); i > 0; i--) {
            deleted = deleted.withQueue(samples.text(), samples.number(), 1).withMap(samples.text(), samples.number());
        }
        return deleted;
    }

    private static ReadOnlyQueue queue(Samples samples) {
        QueueSettings settings = samples.queueSettings().with(DeliverySettings.UNSET);
        long head = samples.sequence();
        long tail = head + samples.below((int) settings.capacity() + 1);
        return QueueInternals.plain(samples.number(), settings, head, tail, samples.number(), samples.number());
    }

    private static MapState map(Samples samples, int keyLevel) {
        OrderedMap<ByteKey, StoredValue> entries = OrderedMap.empty();
        for (byte[] key : samples.list(samples::bytes)) {
            entries = entries.put(
                    new ByteKey(key), new StoredValue(samples.bytes(), samples.number(), StoredValue.NO_DEADLINE));
        }
        long bytes = 0;
        for (var entry : entries) {
            bytes += entry.getKey().length() + entry.getValue().value().length;
        }
        long created = samples.number();
        return new MapState(
                created,
                samples.mapSettings(),
                entries,
                bytes,
                samples.number(),
                samples.number(),
                keyLevel,
                MapHistory.from(created),
                Owners.NONE);
    }

    private static SessionState session(Samples samples) {
        StoredResults results = StoredResults.NONE;
        for (long sequence : samples.list(samples::sequence)) {
            results = results.get(sequence) == null ? results.with(sequence, 1, samples.result()) : results;
        }
        return SessionState.of(
                samples.member(),
                samples.number(),
                samples.sequence(),
                HashSet.ofAll(samples.list(samples::sequence)),
                results);
    }
}
