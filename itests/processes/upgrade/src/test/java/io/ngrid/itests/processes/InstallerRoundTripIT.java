package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Adds a learner and a first step to {@link HotUpgradeIT}. The inherited steps must follow it, because they check that it has lost nothing. */
@Tag("upgrade")
class InstallerRoundTripIT extends HotUpgradeIT {
    @Override
    boolean hasLearner() {
        return true;
    }

    @Test
    @Order(1)
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // eight installations may exceed the default on a busy machine
    void upgradesAllNodesWithTheInstallerAndReturns() throws IOException {
        Runnable assertNothingRepeated = cluster.watchForRepeats();
        List<String> outputs = new ArrayList<>();
        cluster.followersThenLeader(node -> outputs.add(install(node, last, built)));
        assertThat(cluster.leader().status("Voters")).isEqualTo("node-1, node-2, node-3");
        cluster.followersThenLeader(node -> install(node, built, last));
        cluster.assertLevel(Release.LAST);
        assertNothingRepeated.run();
        assertThat(outputs).hasSize(4);
        assertThat(outputs.get(0).replace("\r", "")).containsPattern(TutorialBlock.outputPattern(documentedOutput()));
    }

    private static String documentedOutput() throws IOException {
        return Files.readString(Path.of("../../../docs/operate/upgrading.md"))
                .replaceFirst("(?s).*?> ngrid:release-install [^\n]*\n(.*?) *```.*", "$1")
                .replaceAll("(?m)^ +", "");
    }
}
