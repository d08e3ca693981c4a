package io.ngrid.transport.wire;

import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.BodyResponse;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LeadershipTransfer;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.message.Relayed;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.transport.Refusal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table of all frames: type, class and layout. The only place that maps a type read from the network to code. */
final class Layouts {
    private static final int MAX_REASON_BYTES = 4096;

    /** One byte each for epoch and index. */
    private static final int MIN_POSITION_BYTES = 2;

    private static final Map<Class<?>, Entry<?>> BY_CLASS = new HashMap<>();
    private static final Map<FrameType, Entry<?>> BY_TYPE = new HashMap<>();

    static {
        add(FrameType.HANDSHAKE, Handshake.class, new HandshakeLayout());
        add(
                FrameType.READY,
                Ready.class,
                new SimpleLayout<>((value, out) -> out.varint(value.decision()), in -> new Ready(in.varint())));
        add(
                FrameType.REFUSED,
                Refused.class,
                new SimpleLayout<>(
                        (value, out) -> out.u8(value.kind().code())
                                .node(value.node())
                                .clusterOrNone(value.cluster())
                                .nodes(value.voters())
                                .string(value.reason()),
                        in -> new Refused(
                                in.code(Refusal.Kind::of),
                                in.node(),
                                in.clusterOrNone(),
                                in.nodes(),
                                in.string(MAX_REASON_BYTES))));
        add(
                FrameType.PEER_UPDATE,
                PeerUpdate.class,
                new SimpleLayout<>((value, out) -> out.addresses(value.peers()), in -> new PeerUpdate(in.addresses())));
        add(FrameType.HEARTBEAT, Heartbeat.class, new HeartbeatLayout());
        add(
                FrameType.ELECTION_REQUEST,
                ElectionRequest.class,
                new SimpleLayout<>(
                        (value, out) -> out.bool(value.preVote())
                                .varint(value.epoch())
                                .position(value.last())
                                .varint(value.attempt())
                                .bool(value.transfer()),
                        in -> new ElectionRequest(in.bool(), in.epoch(), in.position(), in.number(), in.bool())));
        add(
                FrameType.ELECTION_RESPONSE,
                ElectionResponse.class,
                new SimpleLayout<>(
                        (value, out) -> out.bool(value.preVote())
                                .varint(value.requestEpoch())
                                .varint(value.attempt())
                                .bool(value.granted())
                                .varint(value.epoch()),
                        in -> new ElectionResponse(in.bool(), in.epoch(), in.number(), in.bool(), in.epoch())));
        add(
                FrameType.LOG_FETCH,
                LogFetch.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.number())
                                .varint(value.maxBytes())
                                .list(value.ends(), out::position),
                        in -> BodyReader.checked(() ->
                                new LogFetch(in.number(), in.number(), in.list(MIN_POSITION_BYTES, in::position)))));
        add(FrameType.LOG_ENTRIES, LogEntries.class, new LogEntriesLayout());
        add(
                FrameType.LEADERSHIP_TRANSFER,
                LeadershipTransfer.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.epoch())
                                .varint(value.attempt())
                                .bool(value.declined()),
                        in -> new LeadershipTransfer(in.epoch(), in.number(), in.bool())));
        add(
                FrameType.CLOCK_REPORT,
                ClockReport.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.epoch())
                                .varint(value.measured())
                                .varint(value.syncedEpoch())
                                .varint(value.timeline())
                                .varint(value.estimate())
                                .bool(value.running()),
                        in -> new ClockReport(
                                in.epoch(), in.logTime(), in.epoch(), in.epoch(), in.logTime(), in.bool())));
        ReplicationRequestLayout replication = new ReplicationRequestLayout();
        add(FrameType.REPLICATION_REQUEST, ReplicationRequest.class, replication);
        add(
                FrameType.ABRIDGED_REPLICATION,
                AbridgedReplication.class,
                new SimpleLayout<>(
                        (value, out) -> replication.write(
                                value.request(), out.varint(value.released()).list(value.references(), out::varint)),
                        in -> new AbridgedReplication(in.number(), in.list(1, in::number), replication.read(in)),
                        value -> replication.sizeHint(value.request())));
        add(
                FrameType.RETAINED_REQUEST,
                RetainedRequest.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.number()).bytes(value.body()),
                        in -> new RetainedRequest(in.number(), in.bytes()),
                        value -> value.body().length + 32));
        add(
                FrameType.REPLICATION_ACK,
                ReplicationAck.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.epoch())
                                .uuid(value.storage().value())
                                .bool(value.accepted())
                                .varint(value.index())
                                .varint(value.requestIndex()),
                        in -> new ReplicationAck(
                                in.epoch(), new StorageId(in.uuid()), in.bool(), in.number(), in.number())));
        add(
                FrameType.SNAPSHOT_CHUNK,
                SnapshotChunk.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.epoch())
                                .position(value.snapshot())
                                .varint(value.checkpointLength())
                                .varint(value.position())
                                .bytes(value.bytes()),
                        in -> new SnapshotChunk(in.epoch(), in.position(), in.number(), in.number(), in.bytes()),
                        value -> value.bytes().length + 64));
        add(
                FrameType.SNAPSHOT_ACK,
                SnapshotAck.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.epoch())
                                .position(value.snapshot())
                                .varint(value.position())
                                .u8(value.outcome().code()),
                        in -> new SnapshotAck(
                                in.epoch(), in.position(), in.number(), in.code(SnapshotAck.Outcome::of))));
        add(
                FrameType.BODY_REQUEST,
                BodyRequest.class,
                new SimpleLayout<>(
                        (value, out) ->
                                out.varint(value.number()).varint(value.queue()).list(value.sequences(), out::varint),
                        in -> new BodyRequest(in.number(), in.number(), in.list(1, in::number))));
        add(
                FrameType.BODY_RESPONSE,
                BodyResponse.class,
                new SimpleLayout<>(
                        (value, out) -> out.varint(value.number())
                                .varint(value.queue())
                                .varint(value.appliedIndex())
                                .varint(value.examined())
                                .list(
                                        value.bodies(),
                                        body -> out.varint(body.sequence()).bytes(body.bytes())),
                        in -> new BodyResponse(
                                in.number(),
                                in.number(),
                                in.number(),
                                in.number(),
                                in.list(2, () -> new BodyResponse.Body(in.number(), in.bytes())))));
        add(
                FrameType.CLIENT_REQUEST,
                ClientRequest.class,
                new SimpleLayout<>(
                        (value, out) -> out.bytes(value.body()),
                        in -> new ClientRequest(in.bytes()),
                        value -> value.body().length + 16));
        add(
                FrameType.CLIENT_RESPONSE,
                ClientResponse.class,
                new SimpleLayout<>(
                        (value, out) -> out.bytes(value.body()),
                        in -> new ClientResponse(in.bytes()),
                        value -> value.body().length + 16));
        add(
                FrameType.RELAYED,
                Relayed.class,
                new SimpleLayout<>(
                        (value, out) -> out.bytes(value.body()),
                        in -> new Relayed(in.bytes()),
                        value -> value.body().length + 16));
        add(
                FrameType.MANAGEMENT,
                ManagementMessage.class,
                new SimpleLayout<>(
                        (value, out) -> out.bytes(value.body()),
                        in -> new ManagementMessage(in.bytes()),
                        value -> value.body().length + 16));
        add(FrameType.FORMATION, FormationNotice.class, new FormationLayout());
        add(FrameType.STORAGE_HISTORIES, StorageHistories.class, new StorageHistoriesLayout());
        add(
                FrameType.LEARNER_NOTICE,
                LearnerNotice.class,
                new SimpleLayout<>(
                        (value, out) -> out.node(value.learner().node())
                                .uuid(value.learner().storage().value())
                                .varint(value.start())
                                .u8(value.kind().code()),
                        in -> new LearnerNotice(
                                new Member(in.node(), new StorageId(in.uuid())),
                                in.number(),
                                in.code(LearnerNotice.Kind::of))));
    }

    private Layouts() {}

    /**
     * A row of the table.
     *
     * @param type the frame type
     * @param layout its body layout
     */
    record Entry<F>(FrameType type, Layout<F> layout) {}

    private static <F> void add(FrameType type, Class<F> of, Layout<F> layout) {
        Entry<F> entry = new Entry<>(type, layout);
        BY_CLASS.put(of, entry);
        BY_TYPE.put(type, entry);
    }

    @SuppressWarnings("unchecked") // add() ties class and layout together
    static <F> Entry<F> of(F value) {
        return (Entry<F>) known(BY_CLASS.get(value.getClass()), value.getClass());
    }

    static Layout<?> of(FrameType type) {
        return known(BY_TYPE.get(type), type).layout();
    }

    private static Entry<?> known(@Nullable Entry<?> entry, Object what) {
        if (entry == null) {
            throw new IllegalStateException("no layout for " + what);
        }
        return entry;
    }
}
