package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeclarationRecord.Declarer;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the manual on three stock Karafs: tls.md, scheduled-backups.md, and restore-cluster.md after the loss of all disks. */
@Tag("faults")
class RestoreDrillIT {
    private static final Duration LONG = Duration.ofMinutes(5);

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<ShopContainer> nodes = new ArrayList<>();
    private int acknowledged;

    @Test
    void aClusterReturnsFromItsScheduledBackup() throws IOException {
        form();
        Path backups = Files.createDirectory(karafs.directory().resolve("backups"));
        for (ShopContainer node : nodes) {
            KarafNodes.reconfigure(
                    node.karaf(),
                    "io.ngrid.node.cfg",
                    Map.of("backup.cron", "* * * * *", "backup.directory", backups.toString(), "backup.keep", "100"));
            eventually().atMost(LONG).until(() -> node.status("Last backup").contains(" ago"));
            awaitReady();
        }

        IntStream.range(0, 10).forEach(i -> write());
        int guaranteed = acknowledged;
        int earlier = list(backups).size() + 1; // one may be in progress
        eventually().atMost(LONG).until(() -> {
            write();
            return list(backups).size() > earlier;
        });
        String oldCluster = nodes.get(0).status("Cluster");

        for (ShopContainer node : nodes) {
            node.karaf().kill();
            Cleanup.delete(node.file("ngrid"));
        }
        List<Path> saved = list(backups);
        Path backup = saved.get(saved.size() - 1);
        assertThat(nodes.get(1).script("ngrid-restore", backup.toString())).contains("restore: OK");
        for (ShopContainer node : nodes) {
            node.karaf().start();
        }
        awaitReady();

        assertThat(nodes.get(0).status("Cluster")).isNotEmpty().isNotEqualTo(oldCluster);
        List<String> expected = export(backup);
        List<String> elements = Pattern.compile("element-\\d+")
                .matcher(String.join("\n", expected))
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(elements)
                .hasSizeBetween(guaranteed, acknowledged)
                .isEqualTo(IntStream.range(0, elements.size())
                        .mapToObj(i -> "element-" + i)
                        .toList());
        for (ShopContainer node : nodes) {
            Path copy = karafs.directory().resolve("copy-of-" + node.id());
            node.run("ngrid:backup " + copy);
            assertThat(export(copy)).as(node.id()).isEqualTo(expected);
        }
        write();
        eventually().atMost(LONG).until(() -> list(backups).size() > saved.size());
        assertThat(list(backups)).containsAll(saved);
    }

    /** Each installation first uses the default port, which its setup file frees for the next one. */
    private void form() throws IOException {
        int[] ports = Ports.free(3);
        Path certificates = karafs.directory().resolve("certificates");
        List<String> arguments = new ArrayList<>(List.of(certificates.toString()));
        for (int i = 0; i < ports.length; i++) {
            ShopContainer node = new ShopContainer(karafs.stock("node-" + (i + 1)));
            node.karaf().start();
            nodes.add(node);
            arguments.add(node.id() + "@127.0.0.1:" + ports[i]);
        }
        for (ShopContainer node : nodes) {
            KarafNodes.awaitBoot(node.karaf());
            node.run("kar:install file:" + System.getProperty("ngrid.kar") + "; feature:install ngrid");
            if (!Files.exists(certificates)) {
                assertThat(node.script("ngrid-tls-init", arguments.toArray(String[]::new)))
                        .contains("node-3.setup");
            }
            KarafNodes.awaitWriteBacks(node.karaf());
            assertThat(node.run("ngrid:tls-apply --force " + certificates.resolve(node.id() + ".setup")))
                    .contains(node.id() + " runs at");
        }
        awaitReady();
    }

    private void awaitReady() {
        for (ShopContainer node : nodes) {
            eventually()
                    .atMost(LONG)
                    .untilAsserted(() -> assertThat(node.shell("ngrid:check --ready; ngrid:check"))
                            .contains("OK   catchup", "3 of 3 voters heard")
                            .doesNotContain("FAIL"));
        }
    }

    private void write() {
        nodes.get(acknowledged % nodes.size())
                .run("ngrid:queue-offer default element-%d; ngrid:map-put default key-%d value"
                        .formatted(acknowledged, acknowledged));
        acknowledged++;
    }

    /** The lines with the queues, maps and their content. */
    private List<String> export(Path backup) throws IOException {
        String output = nodes.get(0).script("ngrid-export", backup.toString());
        assertThat(output).contains("export: OK");
        return output.lines()
                .filter(line -> line.startsWith("{\"queue\"") || line.startsWith("{\"map\""))
                .map(RestoreDrillIT::withDecodedDeclarations)
                .toList();
    }

    /** A record lists its declarers in the order in which their nodes have last started, so they are compared by name. */
    private static String withDecodedDeclarations(String line) {
        return Pattern.compile("(?<=\"declarations\":\")[^\"]*").matcher(line).replaceAll(match -> {
            ByteReader in = new ByteReader(Base64.getDecoder().decode(match.group()));
            DeclarationRecord stored = DeclarationRecord.read(in);
            in.end();
            List<Declarer> byName = stored.declarers().stream()
                    .sorted(Comparator.comparing(Declarer::name))
                    .toList();
            return Matcher.quoteReplacement(
                    new DeclarationRecord(stored.unrecordedBelow(), stored.keys(), byName).toString());
        });
    }

    /** The complete backups, oldest first. */
    private static List<Path> list(Path backups) throws IOException {
        try (Stream<Path> all = Files.list(backups)) {
            return all.filter(path -> !path.getFileName().toString().contains("."))
                    .sorted()
                    .toList();
        }
    }
}
