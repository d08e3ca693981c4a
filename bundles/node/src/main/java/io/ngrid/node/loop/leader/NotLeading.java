package io.ngrid.node.loop.leader;

import io.ngrid.node.client.Request;
import io.ngrid.node.client.Response;
import io.ngrid.node.client.Response.RejectReason;
import io.ngrid.spi.Member;

/**
 * Rejects requests on a node that is not the leader, so that their proxies can retry with the right one immediately
 * [S4].
 */
public final class NotLeading {
    private static final String MESSAGE = "this node is not the leader";

    private NotLeading() {}

    public static void refuse(Member from, Request request, Leadership.Out out) {
        if (request instanceof Request.Write write) {
            out.respond(
                    from,
                    new Response.NotExecuted(write.session(), write.sequence(), RejectReason.NOT_LEADER, MESSAGE));
        } else if (request instanceof Request.Read read) {
            out.respond(from, new Response.NotAnswered(read.read(), RejectReason.NOT_LEADER, MESSAGE));
        }
    }
}
