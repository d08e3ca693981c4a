package io.ngrid.console.api;

import static io.ngrid.console.api.Route.change;
import static io.ngrid.console.api.Route.monitor;
import static io.ngrid.console.api.Route.result;

import io.ngrid.spi.admin.ConnectionOperations;
import java.util.List;
import java.util.Map;

/** The routes for this node's gateways and the connections of all nodes. None needs a quorum. */
final class ConnectionRoutes {
    static final List<Route> ALL = List.of(
            monitor(
                    "gateways",
                    List.of(),
                    call -> Map.of("gateways", call.monitoring().gateways())),
            monitor(
                    "connections",
                    List.of("filter", "destination", "sort", "order", "offset", "limit"),
                    ConnectionRoutes::list),
            monitor(
                    "connection",
                    List.of("connection"),
                    call -> call.connections().detail(call.text("connection"))),
            change(
                    "connection/close",
                    List.of("connection"),
                    call -> result(call.connections().close(call.text("connection")))));

    private ConnectionRoutes() {}

    private static Object list(Call call) {
        String filter = call.parameters().text("filter", "");
        String destination = call.parameters().text("destination", "");
        ConnectionOperations.Listing all = call.connections().listAll(filter, destination);
        Map<String, Object> page = Listing.CONNECTIONS.pageOfMatches(call, all.connections().stream());
        page.put("missing", all.missing());
        return page;
    }
}
