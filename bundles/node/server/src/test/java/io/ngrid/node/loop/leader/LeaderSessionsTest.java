package io.ngrid.node.loop.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.TestGrid;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LeaderSessionsTest {
    @Test
    void S2_sessionOfARefilledNodeLastsWhileThatNodeIsInContact() {
        GridState state = TestGrid.withSession().state;
        UUID session = state.sessionOwners().keySet().iterator().next();
        Member refilled = new Member(state.sessionOwners().get(session).node(), new StorageId(new UUID(8, 8)));
        LeaderSessions sessions =
                new LeaderSessions(new Member(new NodeId("leader"), new StorageId(new UUID(9, 9))), 10, 0);

        sessions.recordUser(refilled, session);
        sessions.recordContact(refilled, 15);
        assertThat(sessions.pollExpired(state, 20)).isEmpty();
        assertThat(sessions.pollExpired(state, 25)).containsExactly(session);
    }
}
