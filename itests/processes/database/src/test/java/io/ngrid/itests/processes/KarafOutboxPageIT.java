package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the section "In Karaf" of the outbox's page in the distribution, and then restarts everything that its component uses. */
@Tag("database")
class KarafOutboxPageIT {
    private static final Path PAGE = Path.of("../../../docs/java/outbox.md");
    private static final String DATA_SOURCE = "org.ops4j.datasource-shop.cfg";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<String> placed = new ArrayList<>();
    private List<TutorialBlock> blocks;
    private ShopContainer karaf;

    @Test
    void eachOrderGetsOneElement() throws Exception {
        String section = Files.readString(PAGE).replaceFirst("(?s).*\n## In Karaf\n(.*?)\n## .*", "$1");
        blocks = TutorialBlock.parse(Files.writeString(karafs.directory().resolve("section.md"), section));
        assertThat(blocks).map(TutorialBlock::type).containsExactly("java", "sh", "properties", "text", "text");

        try (DatabaseServer server = DatabaseServer.postgresql()) {
            int port = createDatabase(server);
            createTables(blocks.get(1), port);
            install(port);
            eventually().untilAsserted(() -> karaf.run(commands(4).getFirst()));
            placed.add("order-1");
            awaitElements();

            for (String command : List.of(
                    "restart org.ops4j.pax.jdbc.config",
                    "restart org.postgresql.jdbc",
                    "restart io.ngrid.node",
                    "refresh io.ngrid.outbox",
                    "restart shop")) {
                karaf.run("bundle:" + command);
                placeNext();
                awaitElements();
            }

            // These rows must outlast the component that has written them.
            karaf.run("ngrid:queue-set --capacity " + placed.size() + " shipments");
            placeNext();
            placeNext();
            Path file = karaf.file("etc/" + DATA_SOURCE);
            Files.delete(file);
            awaitRelays(0);
            karaf.run("ngrid:queue-set --capacity 100 shipments");
            declareDataSource(port);
            awaitElements();

            server.kill();
            eventually()
                    .untilAsserted(() -> assertThat(karaf.shell("ngrid:check"))
                            .contains("WARN outbox-stalled node-1")
                            .doesNotContain("FAIL"));
            server.start();
            eventually()
                    .untilAsserted(() -> assertThat(karaf.shell("ngrid:check"))
                            .contains("OK")
                            .doesNotContain("WARN"));
            placeNext();
            awaitElements();
        }
        assertThat(Files.readString(karaf.file("data/log/karaf.log")))
                .doesNotContain("method has thrown an exception", "the outbox has failed");
    }

    /** Returns the server's port. */
    private static int createDatabase(DatabaseServer server) throws SQLException {
        String url = server.createDatabase();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE USER shop");
            statement.execute("CREATE DATABASE shop OWNER shop");
        }
        return URI.create(url.substring("jdbc:".length())).getPort();
    }

    private void createTables(TutorialBlock commands, int port) throws IOException {
        Path script = PAGE.resolveSibling(commands.introduction().replaceFirst("(?s).*]\\((.*)\\).*", "$1"));
        Files.copy(script, karafs.directory().resolve(script.getFileName()));
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", commands.text())
                .directory(karafs.directory().toFile());
        shell.environment().putAll(Map.of("PGHOST", "127.0.0.1", "PGPORT", String.valueOf(port)));
        assertThat(KarafNodes.run(shell)).contains("CREATE TABLE").doesNotContainIgnoringCase("error");
    }

    private void install(int port) throws IOException {
        KarafInstance instance = karafs.unpacked();
        karaf = new ShopContainer(instance);
        JmsContainer.useLocalRepository(instance);
        instance.edit("io.ngrid.node.cfg", Map.of("operation.timeout", "2m"));
        declareDataSource(port);
        instance.start();
        Path bundle = JmsPage.bundle("shop", List.of(blocks.getFirst().text()), karafs.directory(), List.of());
        KarafNodes.awaitBoot(instance);
        for (String command : commands(3)) {
            if (command.startsWith("feature:repo-add")) {
                eventually().untilAsserted(() -> karaf.run(command)); // the new repository applies asynchronously
            } else {
                karaf.run(command.replace("/path/to/shop.jar", bundle.toString()));
            }
        }
    }

    private void declareDataSource(int port) throws IOException {
        Path draft = Files.writeString(
                karaf.file(DATA_SOURCE), blocks.get(2).text().replace("localhost:5432", "127.0.0.1:" + port));
        Files.move(draft, karaf.file("etc/" + DATA_SOURCE));
    }

    private List<String> commands(int block) {
        return blocks.get(block)
                .text()
                .lines()
                .map(line -> line.split("> ", 2)[1])
                .toList();
    }

    /** The command is missing, or fails, until the component has its new services. */
    private void placeNext() {
        String id = "order-" + (placed.size() + 1);
        eventually().untilAsserted(() -> karaf.run("shop:place " + id));
        placed.add(id);
    }

    private void awaitElements() {
        eventually()
                .untilAsserted(() -> assertThat(Pattern.compile("order-\\d+")
                                .matcher(karaf.run(commands(4).getLast()))
                                .results()
                                .map(MatchResult::group))
                        .containsExactlyInAnyOrderElementsOf(placed));
        awaitRelays(1);
    }

    private void awaitRelays(int count) {
        eventually()
                .untilAsserted(() -> assertThat(karaf.threads())
                        .filteredOn(thread -> thread.endsWith(" ngrid-outbox"))
                        .hasSize(count));
    }
}
