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
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.Operations;
import io.ngrid.spi.admin.Role;
import io.ngrid.spi.view.Actor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authenticates, authorizes and runs the requests under {@code /ngrid/api/}. */
public final class Api {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_LOGIN_BYTES = 4 << 10;

    /** A login is the only body that is read from an unknown client, which may send it slowly. */
    private final ConcurrencyLimit logins = new ConcurrencyLimit(8, "logins");

    private final Supplier<Optional<Management>> management;
    private final Dispatcher dispatcher;
    private final Authenticator authenticator;

    /**
     * Creates the API.
     *
     * @param management the service of the node, if one is running
     */
    public Api(Supplier<Optional<Management>> management, Authenticator authenticator) {
        this.management = management;
        this.dispatcher = new Dispatcher(
                management,
                "no NGrid node is running in this container; if it does not start, see ngrid:status and the log");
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
        Parameters parameters = logins.run(() ->
                Parameters.of(request, MAX_LOGIN_BYTES, () -> dispatcher.node().json()));
        Authenticator.Login login = authenticator.logIn(request, parameters.text("user"), parameters.text("password"));
        return session(login.user()).with("Set-Cookie", login.cookie());
    }

    private Response session(User user) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        fields.put("user", user.name());
        fields.put("role", user.role().toString());
        fields.put(
                "routes",
                Dispatcher.ROUTES.stream()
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
        return dispatcher.dispatch(method(request), path, new Dispatcher.Client() {
            @Override
            public Actor authorize(String route) {
                Role role = Operations.roleOfRoute(route);
                if (!user.role().includes(role)) {
                    throw Failure.FORBIDDEN.exception(path + " needs the role " + role + ", but user "
                            + Printable.value(user.name()) + " has the role " + user.role());
                }
                return new Actor(user.name(), Actor.Channel.HTTP);
            }

            @Override
            public Parameters parameters(Supplier<Json> json) {
                return Parameters.of(request, MAX_BODY_BYTES, json);
            }
        });
    }

    private static Request require(String method, Request request) {
        if (!method(request).equals(method)) {
            throw Dispatcher.wrongMethod(method);
        }
        return request;
    }

    /** The server omits the body of a response to HEAD. */
    private static String method(Request request) {
        return request.method().equals("HEAD") ? "GET" : request.method();
    }
}
