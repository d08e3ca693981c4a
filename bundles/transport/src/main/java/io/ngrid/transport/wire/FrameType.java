package io.ngrid.transport.wire;

import org.jspecify.annotations.Nullable;

/** The type of a frame. Codes appear on the wire; never reuse one. */
public enum FrameType {
    HANDSHAKE(1),
    READY(2),
    REFUSED(3),
    PEER_UPDATE(4),
    HEARTBEAT(16),
    ELECTION_REQUEST(17),
    ELECTION_RESPONSE(18),
    LOG_FETCH(19),
    LOG_ENTRIES(20),
    LEADERSHIP_TRANSFER(21),
    CLOCK_REPORT(22),
    REPLICATION_REQUEST(32),
    REPLICATION_ACK(33),
    SNAPSHOT_CHUNK(34),
    SNAPSHOT_ACK(35),
    ABRIDGED_REPLICATION(36),
    BODY_REQUEST(37),
    BODY_RESPONSE(38),
    CLIENT_REQUEST(48),
    CLIENT_RESPONSE(49),
    RETAINED_REQUEST(50),
    RELAYED(51),
    FORMATION(64),
    STORAGE_HISTORIES(65),
    LEARNER_NOTICE(66),
    MANAGEMENT(80);

    private static final @Nullable FrameType[] BY_CODE = new FrameType[256];

    static {
        for (FrameType type : values()) {
            BY_CODE[type.code] = type;
        }
    }

    private final int code;

    FrameType(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Whether frames of this type are internal to the transport, and allowed before the handshake completes. */
    boolean isControl() {
        return code < HEARTBEAT.code;
    }

    static FrameType of(int code) {
        FrameType type = BY_CODE[code & 0xff];
        if (type == null) {
            throw new FrameException("unknown frame type " + code);
        }
        return type;
    }
}
