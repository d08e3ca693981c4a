package io.ngrid.spi.message;

/**
 * A message between two nodes of a cluster, with one record per frame type. HANDSHAKE and PEER_UPDATE are internal to
 * the transport and are not messages.
 */
public sealed interface Message
        permits Heartbeat,
                ElectionRequest,
                ElectionResponse,
                LeadershipTransfer,
                LogFetch,
                LogEntries,
                ReplicationRequest,
                ReplicationAck,
                SnapshotChunk,
                SnapshotAck,
                BodyRequest,
                BodyResponse,
                CallMessage,
                FormationNotice,
                StorageHistories,
                ClockReport,
                LearnerNotice,
                ManagementMessage {}
