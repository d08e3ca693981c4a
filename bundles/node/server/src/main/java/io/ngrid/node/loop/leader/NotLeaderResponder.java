package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.spi.Member;

/**
 * Rejects requests on a node that is not the leader, so that their proxies can retry with the right one immediately
 * [S4].
 */
public final class NotLeaderResponder {
    private static final Rejection REJECTION = new Rejection(RejectReason.NOT_LEADER, "this node is not the leader");

    private NotLeaderResponder() {}

    public static void reject(Member from, Request request, LeaderRequests.Out out) {
        REJECTION.responsesTo(request).forEach(response -> out.respond(from, response));
    }

    public static void reject(Member relay, RelayMessage.ToLeader message, LeaderRequests.Out out) {
        if (message instanceof RelayMessage.Requests(long route, byte[] body)) {
            ClientCodec.decodeRequests(body).stream()
                    .flatMap(request -> REJECTION.responsesTo(request).stream())
                    .forEach(response -> out.relay(
                            relay, new RelayMessage.Responses(route, ClientCodec.encode(response)), false, () -> {}));
        }
    }
}
