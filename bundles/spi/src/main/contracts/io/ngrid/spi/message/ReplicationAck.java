package io.ngrid.spi.message;

import io.ngrid.spi.StorageId;

/**
 * REPLICATION_ACK: the response to a REPLICATION_REQUEST. A leader also sends one to report its own durable index to a
 * follower [R5].
 *
 * @param epoch the epoch of the requests; a rejection of a stale epoch carries the sender's newer one
 * @param storage the sender's storage ID
 * @param accepted false if the request's previous entry is not in the sender's log
 * @param index if accepted, the highest durable index that requests of this epoch have verified. If rejected, the next
 *     index to try: the first of the conflicting epoch, or the one after the sender's last
 * @param requestIndex if rejected, the index of the request's previous entry. If accepted, the index up to which the
 *     sender has determined the commit locally and answered its callers [R5], or 0
 */
public record ReplicationAck(long epoch, StorageId storage, boolean accepted, long index, long requestIndex)
        implements Message {}
