package io.ngrid.console.servlet;

import io.ngrid.console.WebConsole;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.http.HttpRequest;
import io.ngrid.spi.http.HttpResponse;
import io.ngrid.spi.http.Whiteboard;
import java.io.IOException;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Registers the console with the HTTP whiteboard. It outlives the node, so sessions survive a reconfiguration. */
@Component(service = {})
public final class ConsoleServlet {
    private final WebConsole console;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Management management;

    private @Nullable ServiceRegistration<?> registration;

    /** Creates the servlet. */
    @Activate
    public ConsoleServlet(BundleContext context) {
        console = new WebConsole(
                () -> Optional.ofNullable(management), new JaasRealm(), new OriginPolicy(context::getProperty));
    }

    @Activate
    void activate(BundleContext context) {
        registration = Whiteboard.register(context, "ngrid-console", "/ngrid/*", this::service);
    }

    @Deactivate
    void deactivate() {
        if (registration != null) {
            registration.unregister();
        }
    }

    private void service(HttpRequest in, HttpResponse out) throws IOException {
        Response response = console.handle(new Request(
                in.getMethod(),
                Objects.requireNonNullElse(in.getPathInfo(), ""),
                Objects.requireNonNullElse(in.getQueryString(), ""),
                in.isSecure(),
                in.getRemoteAddr(),
                name -> header(in, name),
                in::getInputStream));
        out.setStatus(response.status());
        response.headers().forEach(out::setHeader);
        out.setContentLength(response.body().length);
        out.getOutputStream().write(response.body());
    }

    /** HTTP/2 clients may send each cookie in a separate header. */
    private static @Nullable String header(HttpRequest in, String name) {
        String first = in.getHeader(name);
        return first != null && name.equalsIgnoreCase("Cookie")
                ? String.join("; ", Collections.list(in.getHeaders(name)))
                : first;
    }
}
