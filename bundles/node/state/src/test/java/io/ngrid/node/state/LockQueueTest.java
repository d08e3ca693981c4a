package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes take turns at a lock [Q54]. */
class LockQueueTest {
    private final TestGrid grid = new TestGrid();
    private final long[] sequences = new long[4];
    private long holders;

    /** Node 3 holds the lock, and nodes 1 and 2 wait. */
    @BeforeEach
    void contend() {
        grid.upgradeTo(ReplayLevels.LOCK_QUEUES);
        grid.open(new UUID(0, 1), TestGrid.NODE_1, 1);
        grid.open(new UUID(0, 2), TestGrid.NODE_2, 1);
        grid.open(new UUID(0, 3), TestGrid.NODE_3, 1);
        assertThat(winners(3, 1, 2)).containsExactly(3);
    }

    private Result run(int node, Action action) {
        long sequence = ++sequences[node];
        return ((Outcome.Executed) grid.apply(
                        new Command.Execute(new UUID(0, node), sequence, sequence, List.of(), List.of(), action)))
                .result();
    }

    private boolean acquires(int node, boolean stays) {
        return ((Result.Locked) run(
                                node,
                                new LockAction.Await(
                                        new LockAction.Acquire(
                                                "l", new UUID(0, ++holders), "", LockAction.MAX_LEASE_NANOS),
                                        stays)))
                        .token()
                != 0;
    }

    private List<Integer> winners(Integer... nodes) {
        return Stream.of(nodes).filter(node -> acquires(node, true)).toList();
    }

    private void release() {
        assertThat(run(1, new LockAction.Release("l", grid.state.locks().lastToken())))
                .isEqualTo(new Result.Flag(true));
    }

    @Test
    void slowestNodeGetsItsTurn() throws IOException {
        for (int turn = 0; turn < 6; turn++) {
            release();
            assertThat(run(1, new LockAction.Check("l", grid.state.locks().lastToken())))
                    .isEqualTo(new Result.Flag(false));
            assertThat(StateCodecTest.read(StateCodecTest.write(grid.state))).isEqualTo(grid.state);
            assertThat(winners(3, 2, 1)).containsExactly(turn % 3 + 1);
        }
    }

    @Test
    void deadNodeGetsOnlyOneReservation() {
        release();
        grid.advance(LockQueue.RESERVATION_NANOS / 2);
        assertThat(winners(2)).isEmpty();
        assertThat(acquires(3, false))
                .as("a last attempt ignores the reservation")
                .isTrue();
        release();
        grid.advance(LockQueue.RESERVATION_NANOS / 2);

        assertThat(winners(3, 2)).containsExactly(2);
    }

    @Test
    void nothingRemainsAfterAllHaveLeft() {
        assertThat(acquires(1, false)).isFalse();
        release();
        assertThat(winners(2)).containsExactly(2);
        release();

        assertThat(grid.state.locks().byName()).isEmpty();
    }
}
