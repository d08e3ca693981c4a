package io.ngrid.metrics;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.http.HttpRequest;
import io.ngrid.spi.http.HttpResponse;
import io.ngrid.spi.http.Whiteboard;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/** Serves the three endpoints, also while the node is starting, being upgraded or misconfigured. */
@Component(service = {})
public final class MetricsServlet {
    /** A scrape holds all series in the node's heap, and anyone who reaches the port can ask for one. */
    static final int MAX_SCRAPES = 4;

    private final Semaphore scrapes = new Semaphore(MAX_SCRAPES);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable Management management;

    private @Nullable ServiceRegistration<?> registration;

    @Activate
    void activate(BundleContext context) {
        registration = Whiteboard.register(context, "ngrid-metrics", "/ngrid-metrics/*", this::service);
    }

    @Deactivate
    void deactivate() {
        if (registration != null) {
            registration.unregister();
        }
    }

    void service(HttpRequest request, HttpResponse response) throws IOException {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
            response.setHeader("Allow", "GET, HEAD");
            send(response, HTTP_BAD_METHOD, "use GET\n");
            return;
        }
        Management current = management;
        Monitoring monitoring = current == null ? null : current.monitoring();
        switch (String.valueOf(request.getPathInfo())) {
            case "/metrics" -> scrape(monitoring, request, response);
            case "/live" -> send(response, Probe.live(monitoring));
            case "/ready" -> send(response, Probe.ready(monitoring));
            default ->
                send(
                        response,
                        HTTP_NOT_FOUND,
                        "use /ngrid-metrics/metrics, /ngrid-metrics/live or /ngrid-metrics/ready\n");
        }
    }

    private void scrape(@Nullable Monitoring monitoring, HttpRequest request, HttpResponse response)
            throws IOException {
        if (!scrapes.tryAcquire()) {
            send(response, HTTP_UNAVAILABLE, MAX_SCRAPES + " scrapes are in progress; try again later\n");
            return;
        }
        try {
            response.setContentType(Exposition.CONTENT_TYPE);
            String encodings = request.getHeader("Accept-Encoding");
            boolean compress = encodings != null && encodings.contains("gzip");
            if (compress) {
                response.setHeader("Content-Encoding", "gzip");
            }
            OutputStream out = compress ? new GZIPOutputStream(response.getOutputStream()) : response.getOutputStream();
            Exposition.write(monitoring, out);
            // Not after a failure: closing would send the incomplete output as a successful scrape.
            out.close();
        } catch (IOException e) {
            // The client has disconnected, as after a scrape timeout. The server would log a stack trace each time.
        } finally {
            scrapes.release();
        }
    }

    private static void send(HttpResponse response, Probe probe) throws IOException {
        send(response, probe.passes() ? HTTP_OK : HTTP_UNAVAILABLE, probe.text());
    }

    private static void send(HttpResponse response, int status, String text) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain; charset=utf-8");
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
