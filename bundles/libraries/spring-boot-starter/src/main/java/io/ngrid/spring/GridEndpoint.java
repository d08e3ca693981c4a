package io.ngrid.spring;

import io.ngrid.console.api.Dispatcher;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Parameters;
import io.ngrid.console.http.Response;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.view.Actor;
import java.security.Principal;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * The routes of the HTTP API as the Actuator endpoint {@code ngrid}. It exists only on the web, because JMX has the node's own MBeans.
 *
 * <p>{@link EndpointPermissions} makes it read-only by default. With the annotation's {@code defaultAccess}, a change would get a 405 that does
 * not name the remedy. The results are bytes, so that the application's JSON settings do not change them.
 */
@WebEndpoint(id = "ngrid")
class GridEndpoint {
    static final EndpointId ID = EndpointId.of("ngrid");

    private final Dispatcher dispatcher;
    private final EndpointPermissions permissions;

    GridEndpoint(NGridManagement management, EndpointPermissions permissions) {
        this.dispatcher = new Dispatcher(
                management::service,
                "the node of this instance is closed; see its log and restart it, or ask another instance");
        this.permissions = permissions;
    }

    @ReadOperation
    public WebEndpointResponse<byte[]> overview(SecurityContext caller, EndpointArguments arguments) {
        return answer("GET", "", caller, arguments);
    }

    @ReadOperation
    public WebEndpointResponse<byte[]> read(
            SecurityContext caller,
            EndpointArguments arguments,
            @Selector(match = Selector.Match.ALL_REMAINING) String... route) {
        return answer("GET", String.join("/", route), caller, arguments);
    }

    @WriteOperation
    public WebEndpointResponse<byte[]> change(
            SecurityContext caller,
            EndpointArguments arguments,
            @Selector(match = Selector.Match.ALL_REMAINING) String... route) {
        return answer("POST", String.join("/", route), caller, arguments);
    }

    private WebEndpointResponse<byte[]> answer(
            String method, String path, SecurityContext caller, EndpointArguments arguments) {
        Response response;
        try {
            arguments.requireRouteFromPath();
            response = dispatcher.dispatch(
                    method, path.isEmpty() ? "overview" : path, new Client(permissions, caller, arguments));
        } catch (HttpException e) {
            response = e.response();
        }
        return new WebEndpointResponse<>(response.body(), response.status());
    }

    private record Client(EndpointPermissions permissions, SecurityContext caller, EndpointArguments arguments)
            implements Dispatcher.Client {
        @Override
        public Actor authorize(String route) {
            permissions.check(route, caller);
            Principal user = caller.getPrincipal();
            return new Actor(user == null ? "(unauthenticated)" : user.getName(), Actor.Channel.HTTP);
        }

        @Override
        public Parameters parameters(Supplier<Json> json) {
            return arguments.parameters();
        }

        @Override
        public Object visible(Object result) {
            return permissions.visible(result, caller);
        }
    }
}
