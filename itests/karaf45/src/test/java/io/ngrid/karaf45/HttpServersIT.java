package io.ngrid.karaf45;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.spi.LoginModule;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;

/** The console, the metrics and the probes work with each HTTP server of Karaf, whichever servlet APIs the container has. */
@Tag("hosts")
class HttpServersIT {
    private final HttpClient client = HttpClient.newHttpClient();
    private Container container;

    @BeforeEach
    void create(@TempDir Path directory) throws Exception {
        container = new Container(directory);
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {
                    new AppConfigurationEntry(AnyViewer.class.getName(), LoginModuleControlFlag.REQUIRED, Map.of())
                };
            }
        });
    }

    @AfterEach
    void stop() throws Exception {
        Configuration.setConfiguration(null);
        client.close();
        container.close();
    }

    /** The second and the fourth case add the API that the server does not use, as an application might. */
    @ParameterizedTest
    @CsvSource({
        "pax-web-11, jakarta",
        "pax-web-11 pax-web-8/org.apache.felix.http.servlet-api.jar, jakarta",
        "pax-web-8, javax",
        "pax-web-8 pax-web-11/jakarta.servlet-api.jar, javax",
        "felix-http, jakarta|javax"
    })
    void eachServletIsServedOnce(String bundles, String api) throws Exception {
        container.start(bundles.split(" "));
        awaitStatus("/ngrid-metrics/ready", 503);
        container.startNode();
        awaitStatus("/ngrid-metrics/ready", 200);

        assertMetricsWork();
        assertConsoleWorks();
        assertThat(container.references("(osgi.http.whiteboard.servlet.name=ngrid-*)"))
                .allSatisfy(servlet -> assertThat((String[]) servlet.getProperty(Constants.OBJECTCLASS))
                        .singleElement()
                        .matches(type -> type.matches("(" + api + ")\\.servlet\\.Servlet")))
                .map(servlet -> (String) servlet.getProperty("osgi.http.whiteboard.servlet.name"))
                .containsExactlyInAnyOrder("ngrid-console", "ngrid-root", "ngrid-metrics");

        Bundle metrics = container.bundle("io.ngrid.metrics");
        metrics.stop();
        awaitStatus("/ngrid-metrics/live", 404);
        metrics.start();
        awaitStatus("/ngrid-metrics/live", 200);
    }

    private void assertMetricsWork() throws Exception {
        assertThat(send(to("/ngrid-metrics/live")).statusCode()).isEqualTo(200);
        HttpResponse<String> scrape = send(to("/ngrid-metrics/metrics"));
        assertThat(scrape.body()).contains("# TYPE ngrid_");
        assertThat(scrape.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/plain");
        HttpResponse<String> head = send(to("/ngrid-metrics/ready").HEAD());
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
        assertThat(send(to("/ngrid-metrics/ready").DELETE()).statusCode()).isEqualTo(405);
    }

    private void assertConsoleWorks() throws Exception {
        awaitStatus("/", 302);
        assertThat(send(to("/")).headers().firstValue("Location")).contains("ngrid/");
        assertThat(send(to("/").DELETE()).statusCode()).isEqualTo(405);
        awaitStatus("/ngrid/", 200);
        assertThat(send(to("/ngrid/")).body()).contains("<html");
        assertThat(send(to("/ngrid/api/session")).statusCode()).isEqualTo(401);

        HttpResponse<String> login = send(to("/ngrid/api/login")
                .header("X-NGrid-Console", "1")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("user=alice&password=secret")));
        assertThat(login.body()).contains("\"user\":\"alice\"");
        String cookie = login.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
        HttpResponse<String> missing = send(to("/ngrid/api/queue?queue=absent")
                .header("X-NGrid-Console", "1")
                .header("Cookie", "other=1")
                .header("Cookie", cookie));
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).contains("absent");
    }

    private void awaitStatus(String path, int status) {
        await(path)
                .atMost(Timeouts.HANG)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(send(to(path)).statusCode()).isEqualTo(status));
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + container.httpPort + path))
                .timeout(Timeouts.HANG);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Gives every user the role viewer. */
    public static final class AnyViewer implements LoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            subject.getPrincipals().add(new RolePrincipal("viewer"));
        }

        @Override
        public boolean login() {
            return true;
        }

        @Override
        public boolean commit() {
            return true;
        }

        @Override
        public boolean abort() {
            return true;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }
}
