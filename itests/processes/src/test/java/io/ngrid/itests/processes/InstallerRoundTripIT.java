package io.ngrid.itests.processes;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Adds a first step to {@link HotUpgradeIT}. The inherited steps must follow it, because they check that it has lost nothing. */
@Tag("upgrade")
class InstallerRoundTripIT extends HotUpgradeIT {
    @Test
    @Order(1)
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // six installations may exceed the default on a busy machine
    void upgradesAllNodesWithTheInstallerAndReturns() throws IOException {
        Runnable assertNothingRepeated = cluster.watchForRepeats();
        cluster.followersThenLeader(node -> install(node, last, built));
        cluster.followersThenLeader(node -> install(node, built, last));
        cluster.assertLevel(Release.LAST);
        assertNothingRepeated.run();
    }
}
