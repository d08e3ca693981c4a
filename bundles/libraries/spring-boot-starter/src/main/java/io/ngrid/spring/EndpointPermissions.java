package io.ngrid.spring;

import io.ngrid.console.http.Failure;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.QueueOperations;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * What the callers of {@link GridEndpoint} may change and see. Many applications expose all endpoints, so that alone permits no change, and
 * shows no data of the application.
 */
record EndpointPermissions(boolean writable, Show values, Set<String> roles) {
    private static final String ACCESS = "management.endpoint.ngrid.access";
    private static final String SHOW_VALUES = "management.endpoint.ngrid.show-values";
    private static final String HIDDEN = "******";

    /** The reads whose result has no data of the application, or only what {@link #visible} hides. A new route counts as having some. */
    private static final Set<String> READS_WITHOUT_VALUES = Set.of(
            "GET overview",
            "GET may-stop",
            "GET nodes",
            "GET consumers",
            "GET events",
            "GET settings",
            "GET queues",
            "GET queue",
            "GET queue/settings",
            "GET elements",
            "GET element",
            "GET topics",
            "GET topic",
            "GET topic/settings",
            "GET maps",
            "GET map",
            "GET map/settings",
            "GET schedules",
            "GET gateways",
            "GET connections",
            "GET policies",
            "GET policy/changes");

    /** The status of a search has its text and the number of its matches. */
    private static final Set<String> POSTS_WITH_VALUES =
            Set.of("POST map/entry", "POST search/start", "POST search/cancel", "POST search/apply");

    /** Spring Boot also takes the former switch {@code enabled=true} for unrestricted access, but that is no permission to write. */
    static EndpointPermissions of(Environment environment, @Nullable EndpointAccessResolver resolver) {
        Binder binder = Binder.get(environment);
        boolean isExplicit = Stream.of(ACCESS, "management.endpoints.access.default")
                .anyMatch(key -> binder.bind(key, Access.class).orElse(Access.NONE) == Access.UNRESTRICTED);
        return new EndpointPermissions(
                isExplicit
                        && resolver != null
                        && resolver.accessFor(GridEndpoint.ID, Access.READ_ONLY) == Access.UNRESTRICTED,
                binder.bind(SHOW_VALUES, Show.class).orElse(Show.NEVER),
                binder.bind("management.endpoint.ngrid.roles", Bindable.setOf(String.class))
                        .orElse(Set.of()));
    }

    /** Refuses a route, such as {@code POST queue/purge}, that the caller may not use. */
    void check(String route, SecurityContext caller) {
        boolean isPost = route.startsWith("POST ");
        if (isPost && !writable) {
            throw Failure.FORBIDDEN.exception(
                    route + " needs the permission to write; protect the endpoint, and start the application with "
                            + ACCESS + "=unrestricted");
        }
        boolean hasValues = isPost ? POSTS_WITH_VALUES.contains(route) : !READS_WITHOUT_VALUES.contains(route);
        if (hasValues && !values.isShown(caller, roles)) {
            throw Failure.FORBIDDEN.exception(route + " reveals the application's data; " + remedy());
        }
    }

    /** Hides everything in an element that the application has supplied, unless the caller may see it. */
    Object visible(Object result, SecurityContext caller) {
        if (values.isShown(caller, roles)) {
            return result;
        }
        if (result instanceof QueueOperations.Page page) {
            return new QueueOperations.Page(
                    page.elements().stream().map(this::withoutValues).toList(), page.next());
        }
        return result instanceof ElementView element ? withoutValues(element) : result;
    }

    private ElementView withoutValues(ElementView element) {
        return new ElementView(
                element.sequence(),
                element.state(),
                element.attempts(),
                element.ageMillis(),
                element.remainingMillis(),
                element.node(),
                element.reason().isEmpty() ? "" : HIDDEN,
                new Content(Content.Format.TEXT, HIDDEN, element.content().sizeBytes(), false, remedy()),
                element.orderingKey().isEmpty() ? "" : HIDDEN,
                element.jobId().isEmpty() ? "" : HIDDEN,
                Map.of(),
                element.priority(),
                element.ttlMillis(),
                element.blockedBy(),
                element.holder(),
                element.heldMillis(),
                element.messageType(),
                Map.of());
    }

    private String remedy() {
        return values == Show.NEVER
                ? "to see it, set " + SHOW_VALUES + " to when-authorized or always"
                : "to see it, log in" + (roles.isEmpty() ? "" : " with a role in management.endpoint.ngrid.roles");
    }
}
