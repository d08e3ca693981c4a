package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limits and times of locks [Q29]. */
class LockExecutionTest {
    private static final long SECOND = 1_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void upgrade() {
        grid.upgradeTo(ReplayLevels.LOCKS);
    }

    @Test
    void onlyHeldLocksCountTowardsTheLimit() throws IOException {
        acquire("brief", 1, 1);
        for (int i = 2; i <= 10_000; i++) {
            assertThat(token("lock-" + i, 1)).isEqualTo(i);
        }
        Result full = new Result.Failed(
                Result.Reason.TOO_MANY, "10000 locks are held, which is the limit; release one first");
        assertThat(acquire("more", 1, 60)).isEqualTo(full);
        assertThat(token("lock-2", 1)).as("a repeated call").isEqualTo(2);
        assertThat(token("lock-2", 2)).as("another caller waits").isZero();
        assertThat(StateCodecTest.read(StateCodecTest.write(grid.state))).isEqualTo(grid.state);

        grid.run(new LockAction.Release("lock-2", 2));
        assertThat(token("more", 1)).isEqualTo(10_001);
        assertThat(acquire("last", 1, 60)).isEqualTo(full);
        grid.advance(2 * SECOND);
        assertThat(token("last", 1)).as("replaces the expired lock").isEqualTo(10_002);
        assertThat(grid.state.locks().byName().size()).isEqualTo(10_000);
    }

    @Test
    void downtimeNeitherShortensALeaseNorRevivesAnExpiredOne() {
        acquire("held", 1, 60);
        acquire("expired", 1, 10);
        grid.advance(20 * SECOND);
        assertThat(holds("expired", 2)).isFalse();
        grid.bridge(Duration.ofDays(10).toNanos());
        assertThat(holds("expired", 2)).isFalse();
        grid.advance(39 * SECOND);
        assertThat(token("held", 2)).isZero();
        assertThat(holds("held", 1)).isTrue();
        grid.advance(2 * SECOND);
        assertThat(grid.run(new LockAction.Renew("held", 1, SECOND))).isEqualTo(new Result.Flag(false));
        assertThat(token("held", 2)).isEqualTo(3);
    }

    @Test
    void formerHolderCannotRenewOrRelease() {
        acquire("l", 1, 1);
        grid.advance(2 * SECOND);
        assertThat(token("l", 2)).isEqualTo(2);
        assertThat(grid.run(new LockAction.Renew("l", 1, SECOND))).isEqualTo(new Result.Flag(false));
        assertThat(grid.run(new LockAction.Release("l", 1))).isEqualTo(new Result.Flag(false));
        assertThat(holds("l", 2)).isTrue();
    }

    @Test
    void floorNeverLowersTokensAndSurvivesACheckpoint() throws IOException {
        assertThat(grid.run(new LockAction.RaiseTokens(100))).isEqualTo(new Result.Count(100));
        assertThat(grid.run(new LockAction.RaiseTokens(7))).isEqualTo(new Result.Count(100));
        assertThat(grid.run(new LockAction.RaiseTokens(-1))).isInstanceOf(Result.Failed.class);
        assertThat(grid.run(new LockAction.RaiseTokens(LockAction.MAX_TOKEN_FLOOR + 1)))
                .isInstanceOf(Result.Failed.class);
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        assertThat(token("l", 1)).isEqualTo(101);
    }

    @Test
    void aBrokenLockIsNotRenewedAndIsFreeWhenItsLeaseEnds() throws IOException {
        grid.upgradeTo(ReplayLevels.LOCK_BREAKING);
        acquire("l", 1, 60);
        long deadline = grid.state.locks().get("l").deadline();

        Result broken = grid.run(new LockAction.Break("l", LockAction.Break.ANY_HOLDER));

        assertThat(broken).isEqualTo(new Result.Locked(1, deadline - grid.state.time()));
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        grid.bridge(Duration.ofDays(1).toNanos());
        grid.advance(58 * SECOND);
        assertThat(grid.run(new LockAction.Renew("l", 1, 60 * SECOND))).isEqualTo(new Result.Flag(false));
        assertThat(token("l", 1)).as("a repeated acquisition").isZero();
        assertThat(token("l", 2)).isZero();
        assertThat(breakLock("l", 1)).as("a repeated break").isEqualTo(1);
        assertThat(holds("l", 1)).isTrue();
        grid.advance(3 * SECOND);
        assertThat(holds("l", 1)).isFalse();
        assertThat(token("l", 2)).isEqualTo(2);
        assertThat(grid.run(new LockAction.Renew("l", 2, SECOND))).isEqualTo(new Result.Flag(true));
    }

    @Test
    void aBreakAffectsNoOtherHolder() {
        grid.upgradeTo(ReplayLevels.LOCK_BREAKING);
        acquire("l", 1, 1);
        grid.advance(2 * SECOND);
        assertThat(breakLock("l", LockAction.Break.ANY_HOLDER)).as("expired").isZero();
        assertThat(breakLock("free", LockAction.Break.ANY_HOLDER)).isZero();
        assertThat(token("l", 2)).isEqualTo(2);
        assertThat(breakLock("l", 1)).isZero();
        assertThat(grid.run(new LockAction.Renew("l", 2, SECOND))).isEqualTo(new Result.Flag(true));
    }

    private long breakLock(String lock, long token) {
        return ((Result.Locked) grid.run(new LockAction.Break(lock, token))).token();
    }

    private Result acquire(String lock, int holder, int seconds) {
        return grid.run(new LockAction.Acquire(lock, new UUID(0, holder), "owner", seconds * SECOND));
    }

    private long token(String lock, int holder) {
        return ((Result.Locked) acquire(lock, holder, 60)).token();
    }

    private boolean holds(String lock, long token) {
        return ((Result.Flag) grid.run(new LockAction.Check(lock, token))).value();
    }
}
