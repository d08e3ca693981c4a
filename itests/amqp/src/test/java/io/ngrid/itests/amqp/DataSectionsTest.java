package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.json.JsonCodecs;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's programs for Spring AMQP and Vert.x against a server with the setting of their page. */
@Tag("jms")
class DataSectionsTest {
    public record Invoice(String order, int cents) {}

    private TestCluster cluster;
    private NGridNode node;
    private AmqpServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new TestCluster(directory, 1, NGridNodes::start).start().awaitReady();
        node = cluster.node(1);
        node.queue("invoices", JsonCodecs.of(Invoice.class)).add(new Invoice("4711", 3600));
        String[] setting =
                Example.blocks(Example.DATA_SECTIONS, "properties").get(0).split("=", 2);
        server = AmqpServers.start(
                node,
                AmqpConfig.builder()
                        .port(0)
                        .authenticator(Endpoints.LOGIN)
                        .settings(Map.of(setting[0], setting[1].strip()))
                        .build());
    }

    @AfterEach
    void stop() {
        server.close();
        cluster.close();
    }

    @Test
    void springListenersReadJsonAndText(@TempDir Path resources) throws IOException {
        node.queue("notices.shop", Codecs.string()).add("closed on Monday");
        Files.writeString(
                resources.resolve("application.properties"),
                Example.blocks(Example.DATA_SECTIONS, "properties").get(1));
        List<Path> classPath = new ArrayList<>(ClientLibrary.jarsIn("target/spring-amqp"));
        classPath.add(resources);
        ClientLibrary.testClassPath().stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("spring-"))
                .forEach(classPath::add);

        assertReceives(classPath, "SpringLedger");
    }

    @Test
    void vertxReadsJson() throws IOException {
        assertReceives(ClientLibrary.testClassPath(), "VertxLedger");
    }

    private void assertReceives(List<Path> classPath, String type) throws IOException {
        Map<String, String> environment = Map.of(
                "NGRID_HOST",
                "127.0.0.1",
                "NGRID_PORT",
                String.valueOf(server.port()),
                "NGRID_USER",
                Endpoints.USER,
                "NGRID_PASSWORD",
                Endpoints.PASSWORD);
        try (Program program = new Program(type, Example.java(classPath, Example.DATA_SECTIONS, type), environment)) {
            program.awaitWhileRunning().untilAsserted(() -> {
                assertThat(program.lines()).containsAll(Example.output(Example.DATA_SECTIONS, type));
                assertThat(acknowledgedInvoices()).isOne();
            });
        }
    }

    private long acknowledgedInvoices() {
        return ((NodeAdmin) node)
                .statusNow()
                .queue("invoices")
                .orElseThrow()
                .deliveries()
                .acked();
    }
}
