package io.ngrid.console.api;

import static io.ngrid.console.api.Route.change;
import static io.ngrid.console.api.Route.result;
import static io.ngrid.console.auth.Role.ADMIN;

import io.ngrid.api.NodeId;
import io.ngrid.spi.view.Transferred;
import java.util.List;

/** The cluster operations that neither name a file on the node nor weaken durability. */
final class ClusterRoutes {
    private static final List<String> NODE = List.of("node");

    static final List<Route> ALL = List.of(
            change("cluster/transfer-leadership", ADMIN, NODE, ClusterRoutes::transfer),
            change("cluster/promote", ADMIN, NODE, call -> result(call.cluster().promote(call.text("node")))),
            change("cluster/remove", ADMIN, NODE, call -> result(call.cluster().remove(call.text("node")))),
            change(
                    "cluster/upgrade",
                    ADMIN,
                    List.of("withoutAbsent"),
                    call -> result(call.cluster().upgrade(call.parameters().flag("withoutAbsent")))));

    private record Transfer(String result, NodeId leader) {}

    private ClusterRoutes() {}

    private static Object transfer(Call call) {
        Transferred transferred =
                call.cluster().transferLeadership(call.parameters().text("node", ""));
        return new Transfer(transferred.summary(), transferred.leader());
    }
}
