package io.ngrid.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Requests;
import io.ngrid.console.http.Response;
import io.ngrid.management.operations.Container;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The console of a real node. Each user's name is also their password and their role. */
final class TestConsole implements AutoCloseable {
    static final String FORM = "application/x-www-form-urlencoded";
    private static final ObjectMapper JSON = new ObjectMapper();

    final NGridNode node;
    final AtomicInteger findingComputations = new AtomicInteger();
    final ManagementService service;
    volatile Optional<Management> management;
    private final WebConsole console;

    /** A response with its parsed body. */
    record Reply(int status, JsonNode body) {
        JsonNode ok() {
            assertThat(status).as("%s", body).isEqualTo(200);
            return body;
        }

        /** The status and the error code. */
        String error() {
            return status + " " + body.path("error").asText();
        }
    }

    TestConsole(NGridConfig config) {
        node = NGridNodes.start(config);
        service = new ManagementService((NodeAdmin) node, new Container() {
            @Override
            public List<Refusal> refusals() {
                // Each computation asks for the refused files, and so does the node for its report.
                if (!Thread.currentThread().getName().endsWith("-management")) {
                    findingComputations.incrementAndGet();
                }
                return List.of();
            }
        });
        management = Optional.of(service);
        console = new WebConsole(
                () -> management,
                (user, password, address) -> Optional.of(Set.of(user)).filter(roles -> user.equals(password)),
                new OriginPolicy(name -> null));
    }

    Response handle(Request request) {
        return console.handle(request);
    }

    Reply get(String route, String query) {
        return send("viewer", "GET", route, query, FORM, "");
    }

    Reply post(String route, String form) {
        return send("admin", "POST", route, "", FORM, form);
    }

    Reply send(String user, String method, String route, String query, String type, String body) {
        return send(Requests.of(
                method,
                "/api/" + route,
                query,
                body,
                "Authorization",
                Requests.basic(user, user),
                "Content-Type",
                type));
    }

    Reply send(Request request) {
        Response response = handle(request);
        try {
            return new Reply(response.status(), JSON.readTree(response.body()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        service.close();
        node.close();
    }
}
