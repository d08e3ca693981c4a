package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.spi.FeatureLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The proxy sends no action that the previous release cannot read [U1]. */
class ActionLevelsTest {
    private static final Action NEWER = new RestoreAction.RaiseNumbers(1);

    private final ProxyScript script = new ProxyScript();

    @BeforeEach
    void lowerTheLevel() {
        script.level = NEWER.level() - 1;
    }

    @Test
    void writeAboveTheLevelFailsWithTheNodesToUpgradeAndLaterWritesContinue() {
        script.olderNodes = "n2 supports level 15: upgrade it";
        script.connected();

        PendingWrite before = script.offer("a");
        PendingWrite refused = script.write(NEWER);
        PendingWrite after = script.offer("b");

        assertThat(errorOf(refused))
                .isExactlyInstanceOf(NotExecutedException.class)
                .hasMessage("not executed: this call needs feature level 16, and the cluster is at 15: "
                        + "n2 supports level 15: upgrade it");
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer a", "write 2 floor 1 offer b");
        script.executed(1);
        script.executed(2);
        assertThat(before).isCompleted();
        assertThat(after).isCompleted();
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void withoutOlderNodesTheErrorSaysHowTheLevelRises() {
        script.connected();

        assertThat(errorOf(script.write(NEWER))).hasMessageContainingAll("upgrade.settle", "ngrid:level-raise");
    }

    @Test
    void writeThatHasWaitedForALeaderDoesNotBlockThoseBehindIt() {
        PendingWrite refused = script.write(NEWER);
        PendingWrite after = script.offer("a");
        assertThat(refused).isNotDone();

        script.connected();
        script.executed(1);

        assertThat(errorOf(refused)).hasMessageContaining("level 16");
        assertThat(after).isCompleted();
    }

    @Test
    void theLevelAtTheTimeOfSendingCounts() {
        PendingWrite write = script.write(NEWER);

        script.level = FeatureLevel.LATEST;
        script.connected();
        script.executed(1);

        assertThat(write).isCompleted();
    }
}
