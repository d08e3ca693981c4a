package io.ngrid.console;

import io.ngrid.console.api.Api;
import io.ngrid.console.auth.Authenticator;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.auth.Realm;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Management;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Answers all requests under {@code /ngrid}. Thread-safe. */
public final class WebConsole {
    private static final String API = "/api/";

    private final OriginPolicy origins;
    private final Api api;

    /**
     * Creates the console.
     *
     * @param management the service of the node, if one is running
     */
    public WebConsole(Supplier<Optional<Management>> management, Realm realm, OriginPolicy origins) {
        this.origins = origins;
        api = new Api(management, new Authenticator(realm, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    }

    /** Answers a request on the calling thread. */
    public Response handle(Request request) {
        try {
            origins.checkConnection(request);
            if (!request.path().startsWith(API)) {
                return StaticFiles.serve(request);
            }
            origins.checkSameOrigin(request);
            return api.handle(request.path().substring(API.length()), request);
        } catch (HttpException e) {
            return e.response();
        }
    }
}
