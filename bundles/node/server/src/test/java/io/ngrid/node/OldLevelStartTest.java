package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single node that starts on data below the oldest served level [U2]. */
@Timeout(120)
class OldLevelStartTest {
    private static final int OLD = FeatureLevel.OLDEST_SERVED - 1;
    private static final Action CREATE = new CatalogAction.CreateMap(MapSettings.of("m", "string", "string"));
    private static final Action PUT =
            new MapAction.Put("m", new byte[] {'k'}, new byte[] {'v'}, MapAction.Condition.ALWAYS, 0);
    private static final Action INSTALL = new LockAction.Acquire(
            LockView.INSTALLATION, new UUID(1, 1), "installation of next", LockAction.MAX_LEASE_NANOS);

    @TempDir
    private Path directory;

    /** The timeouts exceed that of the test, so neither a call nor the first raise may wait for them. */
    private NGridConfig config() {
        return Timeouts.config()
                .port(0)
                .dataDirectory(directory)
                .operationTimeout(Duration.ofMinutes(10))
                .upgradeSettle(Duration.ofHours(1))
                .build();
    }

    private static DistributedMap<String, String> map(NGridNode node) {
        return node.map("m", Codecs.string(), Codecs.string());
    }

    @Test
    void servesAtOnceAtTheLevelOfThePreviousRelease() {
        OldData.create(config(), OLD, CREATE, PUT);

        try (NGridNode node = NGridNodes.start(config())) {
            assertThat(map(node).put("k", "new")).isEqualTo("v");
            assertThat(node.featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
            await().until(node::canServe);
        }
    }

    @Test
    void refusesCallsAndKeepsItsLevelDuringAnInstallationUntilAnOperatorRaisesIt() {
        OldData.create(config(), OLD, CREATE, PUT, INSTALL);

        try (NGridNode node = NGridNodes.start(config())) {
            assertRefused(node);
            await().during(Duration.ofMillis(500)).until(() -> node.featureLevel() == OLD);
        }
        try (NGridNode node = NGridNodes.start(config())) {
            assertRefused(node);

            assertThat(((NodeView) node).upgrade(false))
                    .isEqualTo("the cluster goes from feature level " + OLD + " to " + FeatureLevel.OLDEST_SERVED);

            await().until(node::canServe);
            assertThat(node.featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
            assertThat(map(node).put("k", "new")).isEqualTo("v");
        }
    }

    private static void assertRefused(NGridNode node) {
        await().until(() -> node.state() == NodeState.REFUSED);
        String[] remedy = {"is installing a release", FeatureLevel.OLDEST_SERVED_RELEASE, "ngrid:level-raise"};

        assertThat(node.canServe()).isFalse();
        assertThat(node.reason()).contains(remedy);
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> map(node).get("k"),
                () -> map(node).put("k", "refused"),
                () -> node.queue("q", Codecs.string()).offer("refused"))) {
            assertThatThrownBy(call).isInstanceOf(NotExecutedException.class).hasMessageContainingAll(remedy);
        }
        assertThat(node.featureLevel()).isEqualTo(OLD);
    }
}
