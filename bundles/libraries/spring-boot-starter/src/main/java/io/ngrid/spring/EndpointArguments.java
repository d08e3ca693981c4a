package io.ngrid.spring;

import io.ngrid.api.Printable;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.Parameters;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationArgumentResolver;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;

/**
 * Everything that a request has sent to {@link GridEndpoint}. Actuator passes an operation only the parameters that its method declares. It
 * would drop a misspelt limit silently, and could not pass the keys of settings.
 */
record EndpointArguments(Map<String, Object> values) {
    /** The name of the selector in the endpoint's methods. */
    private static final String ROUTE = "route";

    /** Lets an operation declare a parameter of this type. */
    static OperationInvoker suppliedTo(OperationInvoker invoker) {
        return context -> invoker.invoke(new InvocationContext(
                context.resolveArgument(SecurityContext.class),
                context.getArguments(),
                OperationArgumentResolver.of(
                        EndpointArguments.class, () -> new EndpointArguments(context.getArguments()))));
    }

    /** Spring Boot 3.5 lets a parameter replace the selector, which would evade the application's security rules for paths. */
    void requireRouteFromPath() {
        if (values.containsKey(ROUTE) && !(values.get(ROUTE) instanceof String[])) {
            throw Failure.INVALID.exception("there is no parameter " + ROUTE + "; name the route in the path");
        }
    }

    Parameters parameters() {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            if (value instanceof Collection || value instanceof Map) {
                throw Failure.INVALID.exception("the parameter " + Printable.value(name) + " must have a single value");
            }
            if (value != null && !name.equals(ROUTE)) {
                texts.put(name, value.toString());
            }
        });
        return Parameters.of(texts);
    }
}
