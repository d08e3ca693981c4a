package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data that a setup file, a forced recovery or a snapshot has left in the data directory. */
class FormerDataTest {
    private static final List<String> REPORTED = List.of(
            "before-setup-damaged",
            "before-setup-entry",
            "before-setup-loop",
            "before-setup-nested",
            "before-setup-partial",
            "given-up/1",
            "unconfirmed");

    @TempDir
    Path data;

    @Test
    void isReportedIfItHasContentAndDeletedOnlyByAnOperator() throws IOException {
        leave("before-setup-consumed", node -> {
            node.queue("orders", Codecs.string()).add("a");
            assertThat(node.queue("orders", Codecs.string()).poll()).isEqualTo("a");
        });
        leave(
                "before-setup-entry",
                node -> node.map("prices", Codecs.string(), Codecs.string()).put("a", "1"));
        leave("given-up/1", node -> node.queue("orders", Codecs.string()).add("a"));
        leave("before-setup-damaged", node -> {});
        Files.writeString(data.resolve("before-setup-damaged/identity"), "damaged");
        leave("before-setup-nested", node -> {});
        Files.createDirectory(data.resolve("before-setup-nested/kept-12345678"));
        Files.writeString(Files.createDirectory(data.resolve("unconfirmed")).resolve("7-1"), "a");
        Files.writeString(data.resolve("before-setup-notes.txt"), "not a directory");
        Files.writeString(data.resolve("before-setup-1 notes.txt"), "an operator's name");
        Files.createDirectories(data.resolve("given-up/lost+found/1"));
        Files.createSymbolicLink(data.resolve("before-setup-loop"), Path.of("before-setup-loop"));
        Files.createDirectories(data.resolve("before-setup-partial/kept-12345678/group-0"));

        try (NGridNode node = start(data);
                ManagementService service = new ManagementService((NodeAdmin) node)) {
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(reported(service)).isEqualTo(REPORTED));
            ClusterOperations cluster = service.cluster(new Actor("alice", Actor.Channel.SHELL));
            for (String other : List.of("group-0", "given-up", "given-up/..", "before-setup-notes.txt")) {
                assertThatIllegalArgumentException().isThrownBy(() -> cluster.deleteKeptFiles(other));
            }

            for (String directory : REPORTED) {
                assertThat(data.resolve(directory)).existsNoFollowLinks();
                cluster.deleteKeptFiles(directory);
                assertThat(data.resolve(directory)).doesNotExist();
            }
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(reported(service)).isEmpty());
        }
        assertThat(data.resolve("before-setup-consumed/group-0")).exists();
    }

    @Test
    void linkToOtherDataIsNotFollowed() throws IOException {
        leave("other", node -> node.queue("orders", Codecs.string()).add("a"));
        Path live = Files.createDirectory(data.resolve("live"));
        Files.createSymbolicLink(live.resolve("given-up"), data);

        try (NGridNode node = start(live)) {
            for (String directory : List.of("given-up/live", "given-up/other")) {
                assertThatIllegalArgumentException().isThrownBy(() -> ((NodeAdmin) node).deleteKeptFiles(directory));
            }
        }
        assertThat(data.resolve("other/group-0/log")).isNotEmptyDirectory();
    }

    /** Returns the argument of the command that each finding advises. */
    private static List<String> reported(ManagementService service) {
        return service.monitoring().allFindings().stream()
                .filter(finding -> finding.is(FindingType.FILES_KEPT))
                .map(Finding::advice)
                .map(advice -> advice.replaceFirst(".* on node-1: ngrid:kept-files-delete ", ""))
                .toList();
    }

    private void leave(String directory, Consumer<NGridNode> use) {
        try (NGridNode node = start(data.resolve(directory))) {
            use.accept(node);
        }
    }

    private static NGridNode start(Path directory) {
        NGridNode node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        return node;
    }
}
