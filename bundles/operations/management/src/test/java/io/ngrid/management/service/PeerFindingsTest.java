package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.management.operations.Container;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only one node can observe is a finding on all nodes. */
class PeerFindingsTest {
    private static final List<FindingType> TYPES = List.of(
            FindingType.FILE_REFUSED,
            FindingType.LISTENER_REFUSED,
            FindingType.GATEWAY,
            FindingType.CERTIFICATE,
            FindingType.DEFAULT_PASSWORD,
            FindingType.LOGINS_FAILING);

    private volatile List<Refusal> refusals = List.of();

    @TempDir
    private Path etc;

    private TestCluster cluster;
    private ManagementService first;
    private ManagementService second;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 2, NGridNodes::start).start().awaitReady();
        first = new ManagementService((NodeAdmin) cluster.node(1), new Container() {
            @Override
            public List<Refusal> refusals() {
                return refusals;
            }

            @Override
            public Path etc() {
                return etc;
            }
        });
        second = new ManagementService((NodeAdmin) cluster.node(2));
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
        cluster.close();
    }

    @Test
    void peerShowsTheSameFindingsUntilTheirCausesEnd() {
        // The wording of a reason has no effect on its code or advice.
        refusals = List.of(
                new Refusal(Cause.FILE, "listener.cfg no longer exists, or so"), new Refusal(Cause.LISTENER, "B"));
        ClientGateway gateway = new TroubledGateway();
        first.addGateway(gateway, "");

        List<Finding> own = findings(first);
        assertThat(own)
                .extracting(Finding::code, Finding::name)
                .containsExactly(
                        tuple("certificate", "node-1"),
                        tuple("gateway", "node-1"),
                        tuple("listener-refused", "node-1"),
                        tuple("file-refused", "node-1"),
                        tuple("logins-failing", "node-1"));
        assertThat(own).allMatch(finding -> finding.summary().contains("node-1"));
        assertThat(own.get(3).advice()).isEqualTo("Correct the file before the node restarts.");
        awaitOnSecond(own);
        assertThat(second.monitoring().refusedFiles()).as("its own files").isEmpty();

        refusals = List.of();
        first.removeGateway(gateway);
        assertThat(findings(first)).isEmpty();
        awaitOnSecond(List.of());
    }

    @Test
    @Observes(findings = "default-password")
    void theShippedPasswordIsReportedUntilItIsChanged() throws IOException {
        Path users = Files.writeString(etc.resolve("users.properties"), "karaf = karaf,_g_:admingroup\n");
        first.monitoring().statusNow();

        List<Finding> own = findings(first);
        assertThat(own).extracting(Finding::code, Finding::name).containsExactly(tuple("default-password", "node-1"));
        awaitOnSecond(own);

        Files.writeString(users, "karaf = another one,_g_:admingroup\n");
        first.monitoring().statusNow();
        assertThat(findings(first)).isEmpty();
        awaitOnSecond(List.of());
    }

    @Test
    void findingsOfAStoppedPeerEnd() {
        refusals = List.of(new Refusal(Cause.FILE, "A"));
        awaitOnSecond(findings(first));

        cluster.stop(1);
        awaitOnSecond(List.of());
    }

    @Test
    void peerGetsAHundredOfEachCode() {
        refusals = Collections.nCopies(101, new Refusal(Cause.FILE, "A"));
        first.addGateway(new TroubledGateway(), "");

        assertThat(findings(first)).hasSize(104);
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(findings(second)).hasSize(103));
    }

    private void awaitOnSecond(List<Finding> expected) {
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(findings(second)).isEqualTo(expected));
    }

    private static List<Finding> findings(ManagementService service) {
        return service.monitoring().allFindings().stream()
                .filter(finding -> TYPES.stream().anyMatch(finding::is))
                .toList();
    }

    private static final class TroubledGateway implements ClientGateway, GatewayHealth {
        @Override
        public String protocol() {
            return "amqp";
        }

        @Override
        public String endpoint() {
            return "127.0.0.1:5672";
        }

        @Override
        public boolean isTls() {
            return true;
        }

        @Override
        public Optional<String> problem() {
            return Optional.of("the port is busy");
        }

        @Override
        public long count(Counter counter) {
            return 0;
        }

        @Override
        public List<ClientConnection> connections() {
            return List.of();
        }

        @Override
        public Report health() {
            return new Report(List.of(NodeCondition.of(FindingType.LOGINS_FAILING, "Logins have failed.")), 1, 0);
        }
    }
}
