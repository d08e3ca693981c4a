package io.ngrid.console.api;

import io.ngrid.api.Printable;
import io.ngrid.console.auth.Authenticator;
import io.ngrid.console.auth.User;
import io.ngrid.console.http.ConcurrencyLimit;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Parameters;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.view.Actor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Authenticates, authorizes and runs the requests under {@code /ngrid/api/}. */
public final class Api {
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

    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_LOGIN_BYTES = 4 << 10;

    /** Reads have their own limit, so that pages that poll cannot keep an operator from making a change. */
    private final ConcurrencyLimit reads = new ConcurrencyLimit(8, "reads from the cluster");

    private final ConcurrencyLimit changes = new ConcurrencyLimit(8, "changes");

    /** Separate, because these requests hold their permit for seconds even on a healthy cluster. */
    private final ConcurrencyLimit waits = new ConcurrencyLimit(16, "requests for the status of a search");

    /** A login is the only body that is read from an unknown client, which may send it slowly. */
    private final ConcurrencyLimit logins = new ConcurrencyLimit(8, "logins");

    private final Supplier<Optional<Management>> management;
    private final Authenticator authenticator;

    /**
     * Creates the API.
     *
     * @param management the service of the node, if one is running
     */
    public Api(Supplier<Optional<Management>> management, Authenticator authenticator) {
        this.management = management;
        this.authenticator = authenticator;
    }

    /**
     * Answers a request.
     *
     * @param path the path after {@code /ngrid/api/}
     * @throws HttpException for all errors
     */
    public Response handle(String path, Request request) {
        try {
            return switch (path) {
                case "login" -> logIn(require("POST", request));
                case "logout" ->
                    Response.fields(200, Map.of("result", "logged out"))
                            .with("Set-Cookie", authenticator.logOut(require("POST", request)));
                case "session" -> session(authenticator.authenticate(require("GET", request)));
                default -> dispatch(authenticator.authenticate(request), path, request);
            };
        } catch (RuntimeException e) {
            throw Failures.translate(e, false);
        }
    }

    private Response logIn(Request request) {
        Parameters parameters = logins.run(() -> Parameters.of(request, MAX_LOGIN_BYTES, () -> node().json()));
        Authenticator.Login login = authenticator.logIn(request, parameters.text("user"), parameters.text("password"));
        return session(login.user()).with("Set-Cookie", login.cookie());
    }

    private Response session(User user) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        fields.put("user", user.name());
        fields.put("role", user.role().toString());
        fields.put(
                "routes",
                ROUTES.stream()
                        .filter(route -> user.role().includes(route.role()))
                        .map(Route::name)
                        .toList());
        fields.put(
                "node",
                management
                        .get()
                        .map(node -> node.monitoring().status().node().value())
                        .orElse(null));
        return Response.fields(200, fields);
    }

    private Response dispatch(User user, String path, Request request) {
        Route route = find(path, method(request));
        if (!user.role().includes(route.role())) {
            throw Failure.FORBIDDEN.exception(path + " needs the role " + route.role() + ", but user "
                    + Printable.value(user.name()) + " has the role " + user.role());
        }
        return switch (route.kind()) {
            case MONITOR -> run(route, user, request);
            case READ -> reads.run(() -> run(route, user, request));
            case WAIT -> waits.run(() -> run(route, user, request));
            case CHANGE -> changes.run(() -> run(route, user, request));
        };
    }

    private Response run(Route route, User user, Request request) {
        Management node = node();
        Parameters parameters = Parameters.of(request, MAX_BODY_BYTES, node::json);
        if (!route.parameters().contains(Route.SETTINGS) && !route.parameters().contains(Route.OPTIONS)) {
            parameters.allowOnly(route.parameters());
        }
        try {
            Object result =
                    route.handler().apply(new Call(node, new Actor(user.name(), Actor.Channel.HTTP), parameters));
            return Response.json(200, node.json().write(result));
        } catch (RuntimeException e) {
            throw Failures.translate(e, route.kind() == Route.Kind.CHANGE);
        }
    }

    private Management node() {
        return management
                .get()
                .orElseThrow(
                        () -> Failure.NO_NODE.exception(
                                "no NGrid node is running in this container; if it does not start, see ngrid:status and the log"));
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

    private static Request require(String method, Request request) {
        if (!method(request).equals(method)) {
            throw wrongMethod(method);
        }
        return request;
    }

    /** The server omits the body of a response to HEAD. */
    private static String method(Request request) {
        return request.method().equals("HEAD") ? "GET" : request.method();
    }

    private static HttpException wrongMethod(String methods) {
        String allowed = methods.replace("GET", "GET, HEAD");
        return Failure.METHOD_NOT_ALLOWED
                .exception("this route takes " + allowed)
                .with("Allow", allowed);
    }
}
