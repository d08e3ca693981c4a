package io.ngrid.console.api;

import io.ngrid.console.api.Route.Kind;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.Parameters;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.SearchOperations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The routes that search the elements of a queue, and change the matches. */
final class SearchRoutes {
    private static final int MAX_WAIT_MILLIS = 5_000;
    private static final List<String> SEARCH = List.of("search");

    static final List<Route> ALL = List.of(
            new Route(
                    "POST",
                    "search/start",
                    Kind.READ,
                    List.of("queue", "text", "states", "fields", "cause"),
                    refusable(SearchRoutes::start)),
            new Route("GET", "search", Kind.WAIT, List.of("search", "wait"), SearchRoutes::status),
            Route.read("search/matches", List.of("search", "offset", "limit"), SearchRoutes::matches),
            Route.monitor(
                    "search/causes",
                    SEARCH,
                    call -> Map.of("causes", call.searches().causes(id(call)))),
            // Stopping a bulk change must be possible while all other limits are exhausted.
            new Route(
                    "POST",
                    "search/cancel",
                    Kind.MONITOR,
                    SEARCH,
                    refusable(call -> call.searches().cancel(id(call)))),
            Route.change(
                    "search/apply", List.of("search", "action", "target", "confirm"), refusable(SearchRoutes::apply)));

    private SearchRoutes() {}

    /** These routes only begin or end background work, so a refusal means that nothing has changed. */
    private static Function<Call, Object> refusable(Function<Call, Object> handler) {
        return call -> {
            try {
                return handler.apply(call);
            } catch (IllegalStateException e) {
                throw Failure.REJECTED.exception(e.getMessage());
            }
        };
    }

    private static Object start(Call call) {
        Parameters parameters = call.parameters();
        return call.searches()
                .start(new SearchOperations.Query(
                        call.queue(),
                        parameters.constants("states", ElementGroup.class),
                        parameters.text("text", ""),
                        parameters.constants("fields", SearchOperations.Field.class),
                        parameters.text("cause", "")));
    }

    private static Object status(Call call) {
        long millis = call.parameters().number("wait", 0, MAX_WAIT_MILLIS, 0);
        return call.searches().status(id(call), Duration.ofMillis(millis));
    }

    private static Object matches(Call call) {
        long offset = call.parameters().number("offset", 0, Long.MAX_VALUE, 0);
        return Map.of("elements", call.searches().matches(id(call), offset, call.limit()));
    }

    private static Object apply(Call call) {
        Parameters parameters = call.parameters();
        return call.searches()
                .apply(
                        id(call),
                        parameters.constant("action", SearchOperations.Action.class),
                        parameters.text("target", ""),
                        parameters.number("confirm"));
    }

    private static String id(Call call) {
        return call.text("search");
    }
}
