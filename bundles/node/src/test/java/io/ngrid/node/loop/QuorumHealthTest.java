package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.view.DiskHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumHealthTest {
    private static Configuration configuration(int voters, int replicationQuorum) {
        List<Member> all =
                IntStream.rangeClosed(1, voters).mapToObj(LeaderScript::member).toList();
        return new Configuration(new ClusterId(new UUID(1, 1)), all, replicationQuorum);
    }

    /** As node-1 sees it. */
    private static QuorumHealth health(Configuration configuration, Integer... heard) {
        Map<Member, DiskHealth> disks = new HashMap<>(Map.of(LeaderScript.member(1), DiskHealth.FINE));
        List.of(heard).forEach(number -> disks.put(LeaderScript.member(number), DiskHealth.FINE));
        return new QuorumHealth(configuration, disks);
    }

    private static String missing(int voters, int replicationQuorum, Integer... heard) {
        return health(configuration(voters, replicationQuorum), heard).describe();
    }

    @Test
    void aJointConfigurationNeedsAQuorumOfBothSets() {
        Configuration joint = configuration(5, 0).changedTo(configuration(3, 0).present(), null);
        assertThat(health(joint, 2).isEnough()).isFalse();
        assertThat(health(joint, 2, 3).isEnough()).isTrue();
        assertThat(health(joint, 2, 3).mayFail()).isZero();
        assertThat(health(joint, 2, 3, 4).mayFail()).isEqualTo(1);
    }

    @Test
    void itNamesWhoIsAwayAndHowManyMoreMayFail() {
        assertThat(missing(3, 0, 2, 3)).isEmpty();
        assertThat(missing(3, 0, 2)).isEqualTo("node-3 is away: no other voter may fail");
        assertThat(missing(5, 0, 2, 3, 4)).isEqualTo("node-5 is away: 1 more may fail");
        assertThat(missing(3, 0)).isEqualTo("node-2, node-3 are away: writes need 2 of 3 voters, 1 is there");
    }

    @Test
    void withAHigherReplicationQuorumOneNodeThatIsAwayEndsWrites() {
        assertThat(missing(5, 5, 2, 3, 4)).isEqualTo("node-5 is away: writes need 5 of 5 voters, 4 are there");
    }

    @Test
    void withALowerOneTheElectionOfTheNextLeaderCounts() {
        assertThat(missing(5, 1, 2, 3, 4)).isEqualTo("node-5 is away: no other voter may fail");
    }
}
