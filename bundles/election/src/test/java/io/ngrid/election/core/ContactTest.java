package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static io.ngrid.election.core.TestCluster.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** [E8] Arriving data postpones timeouts, and proves nothing else. */
class ContactTest {
    private final CoreFixture node = new CoreFixture();

    private List<ElectionEffect> receiveDataForLong(int from) {
        List<ElectionEffect> effects = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            node.now += TIMEOUT / 4;
            effects.addAll(node.handle(new ElectionEvent.Contact(member(from))));
        }
        return effects;
    }

    private void receiveNothing() {
        node.now += TIMEOUT;
        node.handle(new ElectionEvent.Tick());
    }

    @Test
    void followerKeepsItsLeaderWhileDataArrivesButDoesNotRegainIt() {
        node.receive(CoreFixture.leaderHeartbeat(3, 5), member(3));

        receiveDataForLong(3);
        assertThat(node.core.view().leader()).isEqualTo(member(3).node());

        receiveNothing();
        receiveDataForLong(3);
        assertThat(node.core.view().leader()).isNull();
    }

    @Test
    void leaderCountsAFollowerWhileDataArrivesButConfirmsNoRead() {
        node.becomeLeader().receive(CoreFixture.echo(6, 0, 6), member(1));

        assertThat(receiveDataForLong(1)).noneMatch(ElectionEffect.Echoed.class::isInstance);
        assertThat(node.core.view().leader()).isEqualTo(member(2).node());

        receiveNothing();
        assertThat(node.core.view().leader()).isNull();
    }

    /** Its callers have had an outage, and only a new epoch gives their leases the grace period [Q8]. */
    @Test
    void pausedLeaderStepsDownDespiteBufferedHeartbeats() {
        node.becomeLeader().receive(CoreFixture.echo(6, 0, 6), member(1));

        node.now += 7 * TIMEOUT;
        node.receive(CoreFixture.echo(6, 0, 6), member(1));

        assertThat(node.core.view().leader()).isNull();
    }

    @Test
    void leaderDoesNotCountAVoterThatHasLostIt() {
        node.becomeLeader().receive(CoreFixture.leaderlessHeartbeat(1, 6, CoreFixture.LOG), member(1));

        receiveDataForLong(1);

        assertThat(node.core.view().leader()).isNull();
    }
}
