package io.ngrid.console.servlet;

import io.ngrid.console.WebConsole;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Management;
import java.io.IOException;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import javax.servlet.Servlet;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Registers the console with the HTTP whiteboard. It outlives the node, so sessions survive a reconfiguration. */
@Component(
        service = Servlet.class,
        immediate = true,
        property = {"osgi.http.whiteboard.servlet.name=ngrid-console", "osgi.http.whiteboard.servlet.pattern=/ngrid/*"})
public final class ConsoleServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient WebConsole console;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    private transient volatile @Nullable Management management;

    /** Creates the servlet. */
    @Activate
    public ConsoleServlet(BundleContext context) {
        console = new WebConsole(
                () -> Optional.ofNullable(management), new JaasRealm(), new OriginPolicy(context::getProperty));
    }

    @Override
    protected void service(HttpServletRequest in, HttpServletResponse out) throws IOException {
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
    private static @Nullable String header(HttpServletRequest in, String name) {
        String first = in.getHeader(name);
        return first != null && name.equalsIgnoreCase("Cookie")
                ? String.join("; ", Collections.list(in.getHeaders(name)))
                : first;
    }
}
