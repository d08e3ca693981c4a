package io.ngrid.transport.wire;

import io.ngrid.spi.message.Heartbeat;

final class HeartbeatLayout implements Layout<Heartbeat> {
    @Override
    public void write(Heartbeat value, BodyWriter out) {
        boolean reportsMemory = value.queuesMemoryMax() > 0;
        out.u8(reportsMemory ? 3 : 2)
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
        if (reportsMemory) {
            out.varint(value.queuesMemoryMax());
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
                version >= 3 ? in.number() : 0);
    }
}
