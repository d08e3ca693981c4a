package io.ngrid.node.state.checkpoint;

import io.ngrid.api.MapSettings;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.ResultCodec;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.state.DeclarationRecords;
import io.ngrid.node.state.ExpiryIndex;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Tombstones;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.Owners;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.vavr.collection.HashMap;
import io.vavr.collection.HashSet;
import io.vavr.collection.Map;
import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Binary encoding of a {@link GridState} in a checkpoint: a u8 format, then {@link Blocks}. The
 * header block gives the number of queues, maps, sessions and ended sessions that follow. A map's block is followed by
 * one block per entry, and a session's by one per result. Below level 10, equal states have equal bytes. The first feature level uses
 * the format that every release can read [U1].
 */
public final class StateCodec {
    private static final int FIRST_FORMAT = 3;
    private static final int SECOND_FORMAT = 4;

    /** Adds delivery state and producers. */
    private static final int THIRD_FORMAT = 5;

    /** Adds the tails of deleted queues, and a separate grace period for delays and TTLs, and packs the element state. */
    private static final int FOURTH_FORMAT = 6;

    /** Adds the names that an operator has deleted, the provenance of subscriptions, losses and marks. */
    private static final int FIFTH_FORMAT = 7;
    /** Adds the records of declarations. */
    private static final int SIXTH_FORMAT = 8;
    /** Adds the floor of the last online restore or import. */
    private static final int SEVENTH_FORMAT = 9;

    private StateCodec() {}

    public static void write(GridState state, DataOutput out) throws IOException {
        int format = format(state.level());
        boolean second = format >= SECOND_FORMAT;
        out.writeByte(format);
        Blocks.write(out, header -> {
            header.varint(state.appliedIndex());
            header.varint(state.appliedEpoch());
            header.varint(state.time());
            configuration(header, state.configuration());
            configuration(header, state.formation());
            header.bool(state.used());
            header.fixed(state.hash());
            header.varint(state.queues().size());
            header.varint(state.maps().size());
            header.varint(state.sessions().size());
            header.varint(state.ended().size());
            if (second) {
                names(header, state.tombstones().queues());
                names(header, state.tombstones().maps());
                header.varint(state.tombstones().changedIndex());
            }
            if (format >= FOURTH_FORMAT) {
                names(header, state.tombstones().tails());
                header.varint(state.tombstones().evictedTail());
                if (format >= SEVENTH_FORMAT) {
                    header.varint(state.tombstones().loadFloor());
                }
                if (format >= FIFTH_FORMAT) {
                    header.strings(state.tombstones().barred().toJavaList());
                }
                grace(header, state.expiry().timerGrace());
            }
            if (format >= THIRD_FORMAT) {
                grace(header, state.expiry().leaseGrace());
                header.varint(state.producers().last().size());
            }
            if (state.locks().lastToken() > 0) { // omitted otherwise, so that releases below level 8 can read the block
                header.varint(state.locks().lastToken());
                header.varint(state.locks().byName().size());
            }
        });
        QueueCodec queueCodec = queueCodec(format);
        for (ReadOnlyQueue queue : state.queues().values()) {
            if (format >= THIRD_FORMAT) {
                queueCodec.write(out, queue);
            } else {
                QueueCodec.writePlain(out, queue);
            }
        }
        for (MapState map : state.maps().values()) {
            writeMap(out, map, format);
        }
        for (var session : state.sessions().toSortedMap(entry -> entry)) {
            writeSession(out, session._1, session._2);
        }
        for (var ended : state.ended().toSortedMap(entry -> entry)) {
            Blocks.write(out, block -> {
                block.uuid(ended._1);
                block.uuid(ended._2.storage().value());
                block.varint(ended._2.start());
            });
        }
        for (var used : state.producers().byUse()) {
            Producers.Producer producer = state.producers().require(used.value);
            Blocks.write(out, block -> {
                block.string(used.value);
                block.varint(producer.sequence());
                block.string(producer.target());
                ResultCodec.write(block, producer.result());
                block.varint(producer.index());
                block.varint(producer.time());
            });
        }
        LockCodec.write(out, state.locks());
        if (format >= FIFTH_FORMAT) {
            MarksCodec.write(out, state.producers().marks());
        }
        if (format >= SIXTH_FORMAT) {
            DeclarationCodec.write(out, state.declarations());
        }
    }

    static QueueCodec queueCodec(int format) {
        return new QueueCodec(format >= FOURTH_FORMAT, format >= SIXTH_FORMAT);
    }

    private static int format(int level) {
        if (level >= FeatureLevel.RAISED_SEQUENCES) {
            return SEVENTH_FORMAT;
        }
        if (level >= ReplayLevels.DECLARATIONS) {
            return SIXTH_FORMAT;
        }
        if (level >= ReplayLevels.PROVENANCE) {
            return FIFTH_FORMAT;
        }
        if (level >= ReplayLevels.CONTINUED_SEQUENCES) {
            return FOURTH_FORMAT;
        }
        return level >= ReplayLevels.DELIVERIES
                ? THIRD_FORMAT
                : level > ReplayLevels.FIRST ? SECOND_FORMAT : FIRST_FORMAT;
    }

    record Header(
            int format,
            long index,
            long epoch,
            long time,
            @Nullable Configuration configuration,
            @Nullable Configuration formation,
            boolean used,
            long hash,
            long queues,
            long maps,
            long sessions,
            long ended,
            Tombstones tombstones,
            ExpiryIndex expiry,
            long producers,
            long lastToken,
            long locks) {
        /** Whether maps record the feature level of their keys. */
        boolean hasKeyLevels() {
            return format >= SECOND_FORMAT;
        }

        /** Whether queues have delivery state. */
        boolean hasDeliveries() {
            return format >= THIRD_FORMAT;
        }
    }

    static Header readHeader(DataInput in) throws IOException {
        int format = in.readUnsignedByte();
        if (format < FIRST_FORMAT || format > SEVENTH_FORMAT) {
            throw new IllegalArgumentException(
                    "state has format " + format + ", supported are " + FIRST_FORMAT + " to " + SEVENTH_FORMAT);
        }
        boolean third = format >= THIRD_FORMAT;
        ByteReader header = Blocks.read(in);
        Header read = new Header(
                format,
                header.varint(),
                header.varint(),
                header.varint(),
                configuration(header),
                configuration(header),
                header.bool(),
                header.fixed(),
                header.varint(),
                header.varint(),
                header.varint(),
                header.varint(),
                tombstones(header, format),
                gracePeriods(header, format),
                third ? header.varint() : 0,
                third && header.remaining() > 0 ? header.varint() : 0,
                third && header.remaining() > 0 ? header.varint() : 0);
        header.end();
        return read;
    }

    /**
     * Reads a state that {@link #write} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static GridState read(DataInput in) throws IOException {
        Header header = readHeader(in);
        Map<String, ReadOnlyQueue> queues = TreeMap.empty();
        ExpiryIndex expiry = header.expiry();
        QueueCodec queueCodec = queueCodec(header.format());
        for (long i = 0; i < header.queues(); i++) {
            ReadOnlyQueue queue = header.hasDeliveries() ? queueCodec.read(in) : QueueCodec.readPlain(in);
            queues = queues.put(queue.settings().name(), queue);
            expiry = expiry.changed(null, queue);
        }
        Map<String, MapState> maps = TreeMap.empty();
        for (long i = 0; i < header.maps(); i++) {
            MapState map = readMap(in, header);
            maps = maps.put(map.settings().name(), map);
            expiry = expiry.changed(null, map);
        }
        Map<UUID, SessionState> sessions = HashMap.empty();
        for (long i = 0; i < header.sessions(); i++) {
            sessions = readSession(in, sessions);
        }
        Map<UUID, EndedSession> ended = HashMap.empty();
        for (long i = 0; i < header.ended(); i++) {
            ByteReader block = Blocks.read(in);
            ended = ended.put(block.uuid(), new EndedSession(new StorageId(block.uuid()), block.varint()));
            block.end();
        }
        Producers producers = Producers.NONE;
        for (long i = 0; i < header.producers(); i++) {
            ByteReader block = Blocks.read(in);
            producers = producers.with(
                    block.string(),
                    new Producers.Producer(
                            block.varint(), block.string(), ResultCodec.read(block), block.varint(), block.varint()));
            block.end();
        }
        Locks locks = LockCodec.read(in, header.locks(), header.lastToken());
        producers = header.format() >= FIFTH_FORMAT ? producers.with(MarksCodec.read(in)) : producers;
        return new GridState(
                header.index(),
                header.epoch(),
                header.time(),
                header.configuration(),
                header.formation(),
                queues,
                maps,
                sessions,
                ended,
                header.tombstones(),
                header.format() >= SIXTH_FORMAT ? DeclarationCodec.read(in) : DeclarationRecords.NONE,
                header.used(),
                expiry,
                producers,
                locks,
                header.hash());
    }

    private static Tombstones tombstones(ByteReader in, int format) {
        if (format >= FOURTH_FORMAT) {
            return new Tombstones(
                    names(in),
                    names(in),
                    in.varint(),
                    names(in),
                    in.sequence(),
                    format >= SEVENTH_FORMAT ? in.varint() : 0,
                    TreeSet.ofAll(format >= FIFTH_FORMAT ? in.strings() : List.of()));
        }
        return format >= SECOND_FORMAT ? new Tombstones(names(in), names(in), in.varint()) : Tombstones.NONE;
    }

    private static void grace(ByteWriter out, ExpiryIndex.Grace grace) {
        out.varint(grace.start());
        out.varint(grace.end());
    }

    private static ExpiryIndex gracePeriods(ByteReader in, int format) {
        if (format < THIRD_FORMAT) {
            return ExpiryIndex.EMPTY;
        }
        ExpiryIndex.Grace timers = new ExpiryIndex.Grace(in.varint(), in.varint());
        return ExpiryIndex.of(
                format >= FOURTH_FORMAT ? new ExpiryIndex.Grace(in.varint(), in.varint()) : timers, timers);
    }

    private static void names(ByteWriter out, Map<String, Long> names) {
        out.varint(names.size());
        names.forEach((name, index) -> {
            out.string(name);
            out.varint(index);
        });
    }

    private static Map<String, Long> names(ByteReader in) {
        Map<String, Long> names = TreeMap.empty();
        for (long count = in.varint(); count > 0; count--) {
            names = names.put(in.string(), in.varint());
        }
        return names;
    }

    private static void configuration(ByteWriter out, @Nullable Configuration configuration) {
        out.optionalBytes(configuration == null ? null : configuration.encode());
    }

    private static @Nullable Configuration configuration(ByteReader in) {
        byte[] encoded = in.optionalBytes();
        return encoded == null ? null : Configuration.decode(encoded);
    }

    private static void writeMap(DataOutput out, MapState map, int format) throws IOException {
        boolean history = format >= THIRD_FORMAT;
        Blocks.write(out, block -> {
            block.varint(map.created());
            if (history) {
                SettingsCodec.writeExtended(block, map.settings());
            } else {
                SettingsCodec.write(block, map.settings());
            }
            block.varint(map.puts());
            block.varint(map.removes());
            block.varint(map.entries().size());
            if (format >= SECOND_FORMAT) {
                block.varint(map.keyLevel());
            }
            if (history) {
                block.varint(map.history().compactedIndex());
                block.varint(map.history().removed().size());
            }
            if (map.hasOwners() || map.history().loaded()) { // only from level 13
                block.varint(map.owners().byKey().size());
            }
            if (map.history().loaded()) { // only from level 15
                block.bool(true);
            }
        });
        for (var entry : map.entries()) {
            Blocks.write(out, block -> {
                block.bytes(entry.getKey().bytes());
                block.bytes(entry.getValue().value());
                block.varint(entry.getValue().version());
                if (history) {
                    block.varint(entry.getValue().deadline());
                }
            });
        }
        if (history) {
            for (var removal : map.history().removed()) {
                Blocks.write(out, block -> {
                    block.varint(removal.getKey().at());
                    block.bytes(removal.getKey().key().bytes());
                });
            }
        }
        OwnerCodec.write(out, map.owners());
    }

    /** The first block of a map. Its entries, its recent removals and the keys of its held entries follow, one block each. */
    record MapHeader(
            long created,
            MapSettings settings,
            long puts,
            long removes,
            long entries,
            int keyLevel,
            long compactedIndex,
            long removed,
            long held,
            boolean loaded) {}

    static MapHeader readMapHeader(DataInput in, Header state) throws IOException {
        ByteReader header = Blocks.read(in);
        MapHeader read = new MapHeader(
                header.varint(),
                state.hasDeliveries() ? SettingsCodec.readExtendedMap(header) : SettingsCodec.readMap(header),
                header.varint(),
                header.varint(),
                header.varint(),
                state.hasKeyLevels() ? header.integer() : ReplayLevels.FIRST,
                state.hasDeliveries() ? header.varint() : 0,
                state.hasDeliveries() ? header.varint() : 0,
                header.remaining() > 0 ? header.varint() : 0,
                header.remaining() > 0 && header.bool());
        header.end();
        return read;
    }

    private static MapState readMap(DataInput in, Header state) throws IOException {
        MapHeader header = readMapHeader(in, state);
        MapHistory history = MapHistory.from(state.hasDeliveries() ? header.compactedIndex() : header.created())
                .withLoaded(header.loaded());
        OrderedMap<ByteKey, StoredValue> entries = OrderedMap.empty();
        long bytes = 0;
        for (long i = 0; i < header.entries(); i++) {
            ByteReader block = Blocks.read(in);
            ByteKey key = new ByteKey(block.bytes());
            StoredValue value = new StoredValue(
                    block.bytes(), block.varint(), state.hasDeliveries() ? block.varint() : StoredValue.NO_DEADLINE);
            block.end();
            history = history.put(key, StoredValue.NO_DEADLINE, value.deadline());
            entries = entries.put(key, value);
            bytes += key.length() + value.value().length;
        }
        for (long i = 0; i < header.removed(); i++) {
            ByteReader block = Blocks.read(in);
            long index = block.varint();
            history = history.remove(new ByteKey(block.bytes()), StoredValue.NO_DEADLINE, index);
            block.end();
        }
        MapState map = new MapState(
                header.created(),
                header.settings(),
                entries,
                bytes,
                header.puts(),
                header.removes(),
                header.keyLevel(),
                history,
                Owners.NONE);
        return map.with(OwnerCodec.read(in, header.held(), map));
    }

    private static void writeSession(DataOutput out, UUID id, SessionState session) throws IOException {
        Blocks.write(out, block -> {
            block.uuid(id);
            SettingsCodec.write(block, session.owner());
            block.varint(session.start());
            block.varint(session.floor());
            block.longs(session.closed().toSortedSet().toJavaList());
            block.varint(session.results().size());
        });
        for (StoredResults.Run run : session.results().runs()) {
            for (long sequence = run.first(); sequence < run.end(); sequence++) {
                long each = sequence;
                Blocks.write(out, block -> {
                    block.varint(each);
                    ResultCodec.write(block, run.result());
                });
            }
        }
    }

    private static Map<UUID, SessionState> readSession(DataInput in, Map<UUID, SessionState> sessions)
            throws IOException {
        ByteReader header = Blocks.read(in);
        UUID id = header.uuid();
        Member owner = SettingsCodec.readMember(header);
        long start = header.varint();
        long floor = header.sequence();
        Set<Long> closed = HashSet.ofAll(header.sequences());
        long count = header.varint();
        header.end();
        StoredResults results = StoredResults.NONE;
        for (long i = 0; i < count; i++) {
            ByteReader block = Blocks.read(in);
            long sequence = block.sequence();
            if (results.get(sequence) != null) {
                throw new IllegalArgumentException("session " + id + " has two results of sequence " + sequence);
            }
            results = results.with(sequence, 1, ResultCodec.read(block));
            block.end();
        }
        return sessions.put(id, SessionState.of(owner, start, floor, closed, results));
    }
}
