package io.ngrid.console.api;

import io.ngrid.api.Printable;
import io.ngrid.console.http.ConcurrencyLimit;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Parameters;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.view.Actor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the routes, both for the console and for Spring Boot's Actuator. Each of those identifies and authorizes its own clients. */
public final class Dispatcher {
    static final List<Route> ROUTES = Stream.of(
                    MonitoringRoutes.ALL,
                    QueueRoutes.ALL,
                    SearchRoutes.ALL,
                    TopicRoutes.ALL,
                    MapRoutes.ALL,
                    ScheduleRoutes.ALL,
                    ConnectionRoutes.ALL,
                    PolicyRoutes.ALL,
                    ClusterRoutes.ALL)
            .flatMap(List::stream)
            .toList();

    /** The sender of one request. Its methods refuse the request by throwing {@link HttpException}. */
    public interface Client {
        /**
         * Checks that this client may use a route, and returns its name for the audit trail.
         *
         * @param route the method and the path, as in {@code POST queue/purge}
         */
        Actor authorize(String route);

        /** Reads the parameters. Called only after {@link #authorize}. */
        Parameters parameters(Supplier<Json> json);

        /** Returns the part of a route's result that this client may see. */
        default Object visible(Object result) {
            return result;
        }
    }

    /** Reads have their own limit, so that pages that poll cannot keep an operator from making a change. */
    private final ConcurrencyLimit reads = new ConcurrencyLimit(8, "reads from the cluster");

    private final ConcurrencyLimit changes = new ConcurrencyLimit(8, "changes");

    /** Separate, because these requests hold their permit for seconds even on a healthy cluster. */
    private final ConcurrencyLimit waits = new ConcurrencyLimit(16, "requests that wait for a search or a check");

    private final Supplier<Optional<Management>> management;
    private final String noNode;

    /**
     * Creates a dispatcher with its own concurrency limits.
     *
     * @param management the service of the node, if one is running
     * @param noNode the error message if none is running
     */
    public Dispatcher(Supplier<Optional<Management>> management, String noNode) {
        this.management = management;
        this.noNode = noNode;
    }

    /**
     * Answers a request. It can block until the cluster answers.
     *
     * @throws HttpException if the request is refused, or its operation fails
     */
    public Response dispatch(String method, String path, Client client) {
        Route route = find(path, method);
        Actor actor = client.authorize(route.name());
        if (route.path().equals(ClusterRoutes.MAY_STOP) && management.get().isEmpty()) {
            // As in ngrid:check --may-stop, so that a script can replace the process of a node that has failed.
            return Response.fields(200, Map.of("result", "no node is running here"));
        }
        return switch (route.kind()) {
            case MONITOR -> run(route, actor, client);
            case READ -> reads.run(() -> run(route, actor, client));
            case WAIT -> waits.run(() -> run(route, actor, client));
            case CHANGE -> changes.run(() -> run(route, actor, client));
        };
    }

    private Response run(Route route, Actor actor, Client client) {
        Management node = node();
        Parameters parameters = client.parameters(node::json);
        if (!route.parameters().contains(Route.SETTINGS) && !route.parameters().contains(Route.OPTIONS)) {
            parameters.allowOnly(route.parameters());
        }
        try {
            Object result = route.handler().apply(new Call(node, actor, parameters));
            return Response.json(200, node.json().write(client.visible(result)));
        } catch (RuntimeException e) {
            throw Failures.translate(e, route.kind() == Route.Kind.CHANGE);
        }
    }

    Management node() {
        return management.get().orElseThrow(() -> Failure.NO_NODE.exception(noNode));
    }

    private static Route find(String path, String method) {
        List<Route> routes =
                ROUTES.stream().filter(route -> route.path().equals(path)).toList();
        if (routes.isEmpty()) {
            throw Failure.NOT_FOUND.exception("there is no route " + Printable.value(path));
        }
        return routes.stream()
                .filter(route -> route.method().equals(method))
                .findFirst()
                .orElseThrow(
                        () -> wrongMethod(routes.stream().map(Route::method).collect(Collectors.joining(", "))));
    }

    static HttpException wrongMethod(String methods) {
        String allowed = methods.replace("GET", "GET, HEAD");
        return Failure.METHOD_NOT_ALLOWED
                .exception("this route takes " + allowed)
                .with("Allow", allowed);
    }
}
