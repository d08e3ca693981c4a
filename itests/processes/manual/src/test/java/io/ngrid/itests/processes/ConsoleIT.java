package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ConsoleClient.json;
import static io.ngrid.itests.processes.ConsoleClient.send;
import static io.ngrid.itests.processes.ConsoleClient.withForm;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ngrid.demo.KarafInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console in three real Karafs. The console's own tests cover each route; these cover the server, JAAS and OSGi. */
@Tag("manual")
class ConsoleIT {
    @RegisterExtension
    static final ConsoleCluster CLUSTER = new ConsoleCluster();

    @Nested
    class Page extends ConsolePageCases {
        Page() {
            super(CLUSTER);
        }
    }

    @Test
    void servesThePageAndItsLibraryWithoutALogin() {
        ConsoleClient client = CLUSTER.client(CLUSTER.follower(), "nobody");
        Map.of("", "text/html", "lib/uPlot.esm.js", "text/javascript", "lib/uPlot.min.css", "text/css")
                .forEach((path, type) -> {
                    HttpResponse<String> file = send(client.anonymous(path));
                    assertThat(file.statusCode()).as(path).isEqualTo(200);
                    assertThat(file.headers().firstValue("Content-Type").orElseThrow())
                            .startsWith(type);
                    assertThat(file.headers()
                                    .firstValue("Content-Security-Policy")
                                    .orElseThrow())
                            .startsWith("default-src 'none'");
                });

        URI withoutSlash = URI.create(client.url().replaceFirst("/$", ""));
        assertThat(send(HttpRequest.newBuilder(withoutSlash))
                        .headers()
                        .firstValue("Location")
                        .map(withoutSlash::resolve))
                .contains(URI.create(client.url()));
        assertThat(send(client.anonymous("api/overview")).statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "nobody,403,403,403",
        "viewer,200,403,403",
        "manager,200,200,403",
        "admin,200,200,200",
        "stranger,401,401,401"
    })
    void karafsRolesDecideWhatAUserMayDo(String user, int read, int change, int administer) {
        ConsoleClient client = CLUSTER.client(CLUSTER.follower(), user);
        String queue = "roles-" + user;

        assertThat(client.tryGet("overview").statusCode()).isEqualTo(read);
        assertThat(client.tryPost("queue/create", "queue", queue).statusCode()).isEqualTo(change);
        assertThat(client.tryPost("queue/delete", "queue", queue).statusCode()).isEqualTo(administer);
    }

    @Test
    void aChangeOnOneNodeIsVisibleAndAuditedOnAnother() {
        ConsoleClient manager = CLUSTER.client(CLUSTER.follower(), "manager");
        ConsoleClient viewer = CLUSTER.client(CLUSTER.leader(), "viewer");
        String key = "../a b+c%2F;é€?&=<b>";
        manager.post("map/create", "map", "api-keys");
        manager.post("map/put", "map", "api-keys", "key", key, "value", "<script>é</script>");

        assertThat(viewer.get("map/entry", "map", "api-keys", "key", key)
                        .at("/value/text")
                        .asText())
                .isEqualTo("<script>é</script>");
        await().untilAsserted(() -> {
            JsonNode event = viewer.get("events", "filter", "api-keys").at("/events/0");
            assertThat(Stream.of("action", "user", "channel")
                            .map(name -> event.path(name).asText()))
                    .containsExactly("map-put", "manager", "HTTP");
        });
    }

    @Test
    void aSessionFollowsChangesToItsUser() throws IOException {
        KarafInstance node = CLUSTER.follower();
        ConsoleClient client = CLUSTER.client(node, "alice");
        node.edit("users.properties", Map.of("alice", "alice,_g_:admingroup"));
        String cookie = logIn(client);
        assertThat(json(session(client, cookie)).get("role").asText()).isEqualTo("admin");

        node.edit("users.properties", Map.of("alice", "alice,viewer"));
        await().until(() -> json(session(client, cookie)).path("role").asText(), "viewer"::equals);

        node.edit("users.properties", Map.of("alice", "another-password,viewer"));
        await().until(() -> session(client, cookie).statusCode() == 401);
    }

    @Test
    void thePageAndSessionsOutliveTheManagementService() {
        KarafInstance node = CLUSTER.follower();
        ConsoleClient client = CLUSTER.client(node, "viewer");
        String cookie = logIn(client);

        KarafNodes.shell(node, "bundle:stop io.ngrid.management");
        try {
            HttpResponse<String> overview = client.tryGet("overview");
            assertThat(overview.statusCode()).isEqualTo(503);
            assertThat(json(overview).get("error").asText()).isEqualTo("no-node");
            assertThat(send(client.anonymous("")).statusCode()).isEqualTo(200);
            assertThat(json(session(client, logIn(client))).get("node").isNull())
                    .isTrue();
        } finally {
            KarafNodes.shell(node, "bundle:start io.ngrid.management");
        }

        await().until(() -> json(session(client, cookie)).path("node").asText(), node.nodeId()::equals);
    }

    @Test
    void aHostNameCanBeAllowedWithoutARestart() throws IOException {
        KarafInstance node = CLUSTER.follower();
        assertThat(statusLine(node, "grid.example")).contains(" 421 ");

        KarafNodes.shell(node, "system:property -p ngrid.console.hosts grid.example");
        assertThat(statusLine(node, "grid.example")).contains(" 200 ");
    }

    /** Uses a socket, because the JDK's client does not let callers set the Host header. */
    private static String statusLine(KarafInstance node, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
            String request = "GET /ngrid/ HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String logIn(ConsoleClient client) {
        HttpResponse<String> login =
                send(withForm(client.anonymous("api/login"), "user", client.user(), "password", client.user())
                        .header("X-NGrid-Console", "1"));
        assertThat(login.statusCode()).as(login.body()).isEqualTo(200);
        return login.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    private static HttpResponse<String> session(ConsoleClient client, String cookie) {
        return send(
                client.anonymous("api/session").header("X-NGrid-Console", "1").header("Cookie", cookie));
    }
}
