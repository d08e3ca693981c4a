package io.ngrid.transport.wire;

import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.StateSize;

final class HeartbeatLayout implements Layout<Heartbeat> {
    @Override
    public void write(Heartbeat value, BodyWriter out) {
        StateSize size = value.size();
        int version = size != null ? 4 : value.queuesMemoryMax() > 0 ? 3 : 2;
        out.u8(version)
                .varint(value.epoch())
                .nodeOrNone(value.leader())
                .position(value.last())
                .varint(value.commitIndex())
                .varint(value.releaseIndex())
                .nodes(value.reachable())
                .bool(value.lostLeader())
                .bool(value.forfeits())
                .bool(value.healthy())
                .bool(value.full())
                .varint(value.round())
                .varint(value.echoRound())
                .varint(value.echoEpoch())
                .bool(value.replyRequested())
                .stateHash(value.state())
                .bool(value.refusesWrites());
        if (version >= 3) {
            out.varint(value.queuesMemoryMax());
        }
        if (size != null) {
            out.bool(true).varint(size.queuesBytes()).varint(size.mapsBytes()).varint(size.budgetBytes());
        }
    }

    @Override
    public Heartbeat read(BodyReader in) {
        int version = in.version();
        return new Heartbeat(
                in.epoch(),
                in.nodeOrNone(),
                in.position(),
                in.number(),
                in.number(),
                in.nodes(),
                in.bool(),
                in.bool(),
                in.bool(),
                in.bool(),
                in.number(),
                in.number(),
                in.epoch(),
                in.bool(),
                in.stateHash(),
                version >= 2 && in.bool(),
                version >= 3 ? in.number() : 0,
                version >= 4 && in.bool() ? new StateSize(in.number(), in.number(), in.number()) : null);
    }
}
