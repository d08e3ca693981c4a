package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.spi.Member;

/**
 * Rejects requests on a node that is not the leader, so that their proxies can retry with the right one immediately
 * [S4].
 */
public final class NotLeaderResponder {
    private static final String MESSAGE = "this node is not the leader";

    private NotLeaderResponder() {}

    public static void reject(Member from, Request request, LeaderRequests.Out out) {
        switch (request) {
            case Request.Write write ->
                out.respond(
                        from,
                        new Response.NotExecuted(write.session(), write.sequence(), RejectReason.NOT_LEADER, MESSAGE));
            case Request.Batch batch -> batch.writes().forEach(write -> reject(from, write, out));
            case Request.Read read ->
                out.respond(from, new Response.NotAnswered(read.read(), RejectReason.NOT_LEADER, MESSAGE));
            case Request.Open _,
                    Request.Interest _,
                    Request.Decline _ -> {} // the proxy repeats what the next leader needs
        }
    }
}
