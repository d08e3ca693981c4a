package io.ngrid.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyQuorumTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));

    private final CopyQuorum quorum = new CopyQuorum(new NodeId("a"));

    private void answer(String from, long id, String voters, int replication) {
        quorum.received(
                new NodeId(from),
                new Notice.CopyVerified(id, CLUSTER.toString(), List.of(voters.split(" ")), replication),
                0);
    }

    @ParameterizedTest
    @CsvSource({"a b c, 2, b c", "a b c, 3, b c", "a b, 2, b", "a b c d e, 3, b c d", "b c d, 3, b c d"})
    void needsAReplicationQuorumOfOtherVotersOrAllOfThem(String voters, int replication, String needed) {
        for (String voter : needed.split(" ", -1)) {
            assertThat(quorum.isReached(CLUSTER, 0)).isFalse();
            answer(voter, quorum.id, voters, replication);
        }
        assertThat(quorum.isReached(CLUSTER, 0)).isTrue();
        assertThat(quorum.isReached(CLUSTER, CopyQuorum.VALID_NANOS)).isFalse();
        assertThat(quorum.isReached(new ClusterId(new UUID(2, 2)), 0)).isFalse();
    }

    @Test
    void ignoresRepetitionsLearnersOtherQueriesAndOtherConfigurations() {
        answer("b", quorum.id, "a b c", 2);
        answer("b", quorum.id, "a b c", 2);
        answer("d", quorum.id, "a b c", 2);
        answer("c", quorum.id + 1, "a b c", 2);
        assertThat(quorum.isReached(CLUSTER, 0)).isFalse();
        answer("c", quorum.id, "a b c d", 3);
        assertThat(quorum.isReached(CLUSTER, 0)).isFalse();
    }
}
