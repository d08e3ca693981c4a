package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The Actuator endpoint on Spring Boot 4, in the example in bundles/examples/orders. The starter's own tests run on Spring Boot 3.5. */
@Tag("hosts")
class SpringBootEndpointIT {
    private static final Path JAR =
            Path.of("../../../bundles/examples/orders/target/orders.jar").toAbsolutePath();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int[] ports = Ports.free(2);
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void kill() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void exposingEverythingPermitsNoChange() throws Exception {
        start();

        assertThat(get("")).startsWith("200 ").contains("\"writesAllowed\":true", "\"findings\":[");
        assertThat(get("/may-stop")).startsWith("409 ").contains("writes need 1 of 1 voters");
        assertThat(get("/may-stop?route=nodes"))
                .as("the path selects the route")
                .startsWith("409 ");
        assertThat(post("/queue/create", "{'queue': 'notes'}"))
                .startsWith("403 ")
                .contains("management.endpoint.ngrid.access=unrestricted");
    }

    @Test
    void aPermittedChangeIsAuditedAndContentStaysHidden() throws Exception {
        start("--management.endpoint.ngrid.access=unrestricted");

        assertThat(post("/queue/create", "{'queue': 'notes'}")).startsWith("200 ");
        assertThat(post("/queue/set", "{'queue': 'notes', 'max.deliveries': 7}"))
                .startsWith("200 ");
        assertThat(post("/queue/offer", "{'queue': 'notes', 'text': 'secret'}")).startsWith("200 ");
        assertThat(post("/queue/redrive", "{'queue': 'notes', 'maximum': 1}")).startsWith("400 ");

        assertThat(get("/queue/settings?queue=notes")).contains("\"max.deliveries\":\"7\"");
        assertThat(get("/elements?queue=notes")).contains("\"text\":\"******\"").doesNotContain("secret");
        await().atMost(Timeouts.HANG)
                .until(() -> get("/events").contains("\"channel\":\"HTTP\",\"action\":\"queue-set\""));
    }

    private void start(String... properties) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(QuickJvm.OPTIONS.strip().split(" +")));
        command.addAll(List.of(
                "-cp",
                JAR.toString(),
                "com.example.OrderService",
                "--server.port=" + ports[0],
                "--ngrid.port=" + ports[1],
                "--ngrid.data.directory=ngrid-data",
                "--management.endpoints.web.exposure.include=*"));
        command.addAll(List.of(properties));
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        await().atMost(Timeouts.HANG)
                .ignoreExceptionsInstanceOf(IOException.class)
                .failFast("see " + log, () -> !process.isAlive())
                .until(() ->
                        Loopback.get(ports[0], "/actuator/health/readiness").statusCode() == 200);
    }

    private String get(String route) throws IOException, InterruptedException {
        return describe(Loopback.get(ports[0], "/actuator/ngrid" + route));
    }

    /** The JSON has single quotes. */
    private String post(String route, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + ports[0] + "/actuator/ngrid" + route))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Timeouts.HANG)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        return describe(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()));
    }

    private static String describe(HttpResponse<String> response) {
        return response.statusCode() + " " + response.body();
    }
}
