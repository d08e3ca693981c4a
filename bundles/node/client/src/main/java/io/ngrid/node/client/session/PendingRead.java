package io.ngrid.node.client.session;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueryCodec;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import org.jspecify.annotations.Nullable;

/** A read that has not completed. */
public final class PendingRead extends PendingCall<GridClient.ReadResult> {
    final Query query;
    private final long bytes;

    boolean sent;

    /** Whether it was resent after a rejection or an outage. */
    boolean retried;

    /** Whether the leader has rejected it, so that it must be resent. */
    boolean needsResend;
    /** The value of {@code after} in the last request. */
    long sentAfter;

    @Nullable
    Rejection rejection;

    PendingRead(Query query, long startNanos, long timeoutNanos, Owner owner) {
        super(startNanos, timeoutNanos, owner);
        this.query = query;
        // A query that cannot be encoded fails here, on the calling thread, instead of on the event loop.
        this.bytes =
                Math.max(Request.OVERHEAD_BYTES + query.bytes(), ByteWriter.size(out -> QueryCodec.write(out, query)));
    }

    @Override
    long bytes() {
        return bytes;
    }
}
