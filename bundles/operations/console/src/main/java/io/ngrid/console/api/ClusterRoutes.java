package io.ngrid.console.api;

import static io.ngrid.console.api.Route.result;

import io.ngrid.api.NodeId;
import io.ngrid.console.http.Failure;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.RefusedException;
import io.ngrid.spi.view.Transferred;
import java.util.List;
import java.util.function.Function;

/** The cluster operations that neither name a file on the node nor weaken durability. */
final class ClusterRoutes {
    static final String MAY_STOP = "may-stop";

    private static final List<String> NODE = List.of("node");

    static final List<Route> ALL = List.of(
            new Route("GET", MAY_STOP, Route.Kind.WAIT, List.of(), ClusterRoutes::mayStop),
            change("cluster/transfer-leadership", NODE, ClusterRoutes::transfer),
            change("cluster/promote", NODE, call -> result(call.cluster().promote(call.text("node")))),
            change("cluster/remove", NODE, call -> result(call.cluster().remove(call.text("node")))),
            change(
                    "cluster/upgrade",
                    List.of("withoutAbsent"),
                    call -> result(call.cluster().upgrade(call.parameters().flag("withoutAbsent")))),
            change("lock/break", List.of("lock", "token"), ClusterRoutes::breakLock));

    private record Transfer(String result, NodeId leader) {}

    private ClusterRoutes() {}

    /** Declares a change whose failure has an unknown outcome unless it is marked as a refusal. */
    static Route change(String path, List<String> parameters, Function<Call, Object> handler) {
        return Route.change(path, parameters, call -> {
            try {
                return handler.apply(call);
            } catch (RefusedException e) {
                throw Failure.FAILED.exception(e.getMessage());
            } catch (IllegalStateException e) {
                throw Failure.FAILED.outcomeUnknown(e.getMessage());
            }
        });
    }

    /** A refusal is not a 503, because a proxy could repeat that request on another node, whose answer differs. */
    private static Object mayStop(Call call) {
        HealthCheck check = call.monitoring().mayStop();
        if (!check.ok()) {
            throw Failure.NEEDED.exception(check.detail());
        }
        return result(check.detail());
    }

    private static Object breakLock(Call call) {
        long token = call.parameters().number("token", 0, Long.MAX_VALUE, 0);
        return result(call.cluster().breakLock(call.text("lock"), token));
    }

    private static Object transfer(Call call) {
        Transferred transferred =
                call.cluster().transferLeadership(call.parameters().text("node", ""));
        return new Transfer(transferred.summary(), transferred.leader());
    }
}
