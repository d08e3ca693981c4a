package io.ngrid.console.servlet;

import io.ngrid.spi.http.HttpRequest;
import io.ngrid.spi.http.HttpResponse;
import io.ngrid.spi.http.Whiteboard;
import java.net.HttpURLConnection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** Redirects {@code /} to the console. Only the distribution enables this, because elsewhere the path is not NGrid's. */
@Component(service = {})
public final class RootRedirect {
    private final @Nullable ServiceRegistration<?> registration;

    /** Registers the servlet if {@code ngrid.console.root} is true. */
    @Activate
    public RootRedirect(BundleContext context) {
        // The empty pattern matches only the root.
        registration = Boolean.parseBoolean(context.getProperty("ngrid.console.root"))
                ? Whiteboard.register(context, "ngrid-root", "", RootRedirect::redirect)
                : null;
    }

    @Deactivate
    void deactivate() {
        if (registration != null) {
            registration.unregister();
        }
    }

    private static void redirect(HttpRequest request, HttpResponse response) {
        String path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        if (path.length() > 1) { // Pax Web 8 treats the empty pattern as the default servlet
            response.setStatus(HttpURLConnection.HTTP_NOT_FOUND);
        } else if (request.getMethod().equals("GET") || request.getMethod().equals("HEAD")) {
            // A relative location keeps the scheme and the host name of a proxy.
            response.setStatus(HttpURLConnection.HTTP_MOVED_TEMP);
            response.setHeader("Location", "ngrid/");
        } else {
            response.setStatus(HttpURLConnection.HTTP_BAD_METHOD);
            response.setHeader("Allow", "GET, HEAD");
        }
    }
}
