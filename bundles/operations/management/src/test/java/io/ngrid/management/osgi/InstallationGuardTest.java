package io.ngrid.management.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.LockView;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationGuardTest {
    private static final ReleaseArchive NEXT = new ReleaseArchive("99.0.0", FeatureLevel.LATEST, Set.of());

    private final List<String> warnings = new ArrayList<>();
    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 3, NGridNodes::start);
        cluster.start();
        for (int number = 1; number <= 3; number++) {
            awaitSpare(number, 1);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) cluster.node(number);
    }

    private void awaitSpare(int number, int voters) {
        NGridNode node = cluster.node(number);
        await().atMost(Timeouts.HANG)
                .until(() -> node.canServe()
                        && view(number).whyNeeded().isEmpty() == (voters > 0)
                        && view(number).status().quorums().mayFail() == voters
                        && view(number).reports().stream().allMatch(report -> report.lagEntries() < 100));
    }

    private long admit(int number, ReleaseArchive release, boolean force) {
        return new InstallationGuard(view(number)).admit(release, force, warnings::add);
    }

    @Test
    void admitsOneNodeAtATime() {
        long token = admit(1, NEXT, false);

        assertThatThrownBy(() -> admit(2, NEXT, true))
                .hasMessageContainingAll("node-1 is installing a release", "ngrid:lock-break ngrid.release-install");
        view(1).endInstallation(token);
        assertThat(admit(2, NEXT, false)).isPositive();
        assertThat(admit(2, NEXT, false)).as("after its installer was lost").isPositive();
        view(3).breakLock(LockView.INSTALLATION, 0);
        assertThat(admit(3, NEXT, false)).isPositive();
        assertThat(warnings).isEmpty();
    }

    @Test
    void otherVotersMayNotStopDuringAnInstallation() {
        long token = admit(1, NEXT, false);
        view(2).managedNode().catchUp();

        assertThat(view(2).whyNeeded().orElseThrow()).startsWith("node-1 is installing a release");
        assertThat(view(1).whyNeeded()).isEmpty();

        view(1).endInstallation(token);
        view(2).managedNode().catchUp();
        assertThat(view(2).whyNeeded()).isEmpty();
    }

    @Test
    void refusesALowerLevelAndTheSameVersionEvenIfForced() {
        assertThatThrownBy(() -> admit(1, new ReleaseArchive("1.5.0", 10, Set.of()), true))
                .hasMessageContaining("1.5.0 supports only level 10");
        assertThatThrownBy(() ->
                        admit(1, new ReleaseArchive(view(1).status().version(), FeatureLevel.LATEST, Set.of()), true))
                .hasMessageContaining("already runs");

        view(1).managedNode().catchUp();
        assertThat(view(1).locks()).isEmpty();
    }

    @Test
    void needsForceIfNoVoterMayFail() {
        cluster.stop(2);
        awaitSpare(1, 0);

        assertThatThrownBy(() -> admit(1, NEXT, false)).hasMessageContainingAll("2 of 3", "node-2", "--force");
        assertThat(admit(3, NEXT, true)).isPositive();
    }
}
