package io.ngrid.console.servlet;

import java.util.Map;
import javax.servlet.Servlet;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** Redirects {@code /} to the console. Only the distribution enables this, because elsewhere the path is not NGrid's. */
@Component(service = {})
public final class RootRedirect {
    private final @Nullable ServiceRegistration<Servlet> registration;

    /** Registers the servlet if {@code ngrid.console.root} is true. */
    @Activate
    public RootRedirect(BundleContext context) {
        // The empty pattern matches only the root.
        registration = Boolean.parseBoolean(context.getProperty("ngrid.console.root"))
                ? context.registerService(
                        Servlet.class,
                        new Redirect(),
                        FrameworkUtil.asDictionary(Map.of("osgi.http.whiteboard.servlet.pattern", "")))
                : null;
    }

    @Deactivate
    void deactivate() {
        if (registration != null) {
            registration.unregister();
        }
    }

    private static final class Redirect extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) {
            // A relative location keeps the scheme and the host name of a proxy.
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader("Location", "ngrid/");
        }
    }
}
