package io.ngrid.management.status;

import static io.ngrid.api.NodeState.FOLLOWER;
import static io.ngrid.api.NodeState.FORMING;
import static io.ngrid.api.NodeState.LEADER;
import static io.ngrid.management.status.InitialCatchUp.ROUND_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InitialCatchUpTest {
    private final InitialCatchUp catchUp = new InitialCatchUp();

    @Test
    void followerWaitsUntilItHasAppliedTheLeadersLogAndThenIgnoresLag() {
        assertThat(catchUp.observe(FORMING, false, 0, 0, 0)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 10, 900, 1)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 899, 900, 2)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 900, 900, 3)).isTrue();
        assertThat(catchUp.observe(FOLLOWER, true, 900, 1_000_000, 10 * ROUND_MILLIS))
                .isTrue();
    }

    @Test
    void followerOfABusyLeaderNeedNotReachTheMovingEnd() {
        assertThat(catchUp.observe(FOLLOWER, true, 0, 1_000, 0)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 500, 2_000, ROUND_MILLIS)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 1_500, 3_000, 2 * ROUND_MILLIS))
                .as("the first target is outdated")
                .isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 3_900, 4_000, 3 * ROUND_MILLIS))
                .isTrue();
    }

    @Test
    void ownLogDoesNotCountBeforeTheLeadersFirstHeartbeat() {
        assertThat(catchUp.observe(FOLLOWER, false, 10, 10, 0)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, true, 10, 900, 100)).isFalse();
    }

    @Test
    void followerCatchesUpWithALeaderThatRefusesWrites() {
        assertThat(catchUp.observe(FOLLOWER, false, 10, 10, 0)).isFalse();
        assertThat(catchUp.observe(FOLLOWER, false, 10, 10, ROUND_MILLIS)).isTrue();
    }

    @Test
    void leaderHasTheWholeLog() {
        assertThat(catchUp.observe(LEADER, false, 0, 1, 0)).isTrue();
    }
}
