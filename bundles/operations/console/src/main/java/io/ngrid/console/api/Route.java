package io.ngrid.console.api;

import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.Operations;
import io.ngrid.spi.admin.Role;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * An operation of the API.
 *
 * @param path the path after {@code /ngrid/api/}
 * @param parameters the names that it accepts
 * @param handler returns the value to send as JSON
 */
record Route(String method, String path, Kind kind, List<String> parameters, Function<Call, Object> handler) {
    /** Among the parameters, stands for any setting. The management service validates those. */
    static final String SETTINGS = "settings";

    /** Like {@link #SETTINGS}, for the options of an offer. */
    static final String OPTIONS = "options";

    /** What a route does, which determines its concurrency limit and the outcome of its failures. */
    enum Kind {
        MONITOR,
        READ,
        /** Waits for some seconds at most, for background work or for the heartbeats of other nodes. */
        WAIT,
        CHANGE
    }

    /** The method and the path, as {@link Operations} lists them. */
    String name() {
        return method + " " + path;
    }

    Role role() {
        return Operations.roleOfRoute(name());
    }

    /** A route that answers from memory. */
    static Route monitor(String path, List<String> parameters, Function<Call, Object> handler) {
        return new Route("GET", path, Kind.MONITOR, parameters, handler);
    }

    /** A read that may wait for the cluster. */
    static Route read(String path, List<String> parameters, Function<Call, Object> handler) {
        return new Route("GET", path, Kind.READ, parameters, handler);
    }

    static Route change(String path, List<String> parameters, Function<Call, Object> handler) {
        return new Route("POST", path, Kind.CHANGE, parameters, handler);
    }

    /** The usual result of a change. */
    static Object result(String description) {
        return Map.of("result", description);
    }

    /** The response to a change, with the number of held elements if there are any. */
    static Object result(ChangeResult change) {
        return change.held() == 0 ? result(change.text()) : new HeldResult(change.text(), change.held());
    }

    private record HeldResult(String result, long held) {}
}
