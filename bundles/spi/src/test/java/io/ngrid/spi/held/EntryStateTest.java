package io.ngrid.spi.held;

import static io.ngrid.api.LossPolicy.GIVE_UP;
import static io.ngrid.api.LossPolicy.HOLD_AGAIN;
import static io.ngrid.runtime.EntryLeases.ABSENT;
import static io.ngrid.runtime.EntryLeases.ANY_VERSION;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.LossPolicy;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Stored;
import io.ngrid.spi.held.EntryState.Phase;
import io.ngrid.spi.held.EntryState.Put;
import org.junit.jupiter.api.Test;

/** The transitions that the simulator reaches rarely or never. */
class EntryStateTest {
    private static final long LEASE = 100;
    private static final String CLUSTER = "first";
    private static final String CODECS = "string/string";
    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};
    private static final Stored NOTHING = new Stored(CODECS, ABSENT, new byte[0], null);

    private static EntryState<SharedLease> held(LossPolicy policy) {
        Put first = new Put(CLUSTER, new Lease(new byte[] {0}, ANY_VERSION, LEASE), OLD);
        return new EntryState<>(policy, CODECS, first, 7, null, 0);
    }

    private static EntryState<SharedLease> recovering() {
        EntryState<SharedLease> state = held(HOLD_AGAIN);
        state.check(1, CLUSTER, true);
        return state;
    }

    private static long removedVersion(EntryState<SharedLease> state, String cluster) {
        return requireNonNull(state.startRemoval(cluster)).lease().version();
    }

    @Test
    void entryMovesToARestoredClusterAndIsRemovedOnlyThere() {
        EntryState<SharedLease> state = held(HOLD_AGAIN);
        state.check(1, "second", false);
        assertThat(state.unreportedLoss()).contains("restored");
        assertThat(state.lookup("second").version()).isEqualTo(ANY_VERSION);

        Put put = requireNonNull(state.planRewrite("second", NOTHING, false));
        assertThat(state.startRewrite()).isTrue();
        state.written(put, 3, null, 2);
        state.check(3, "second", false);
        assertThat(state.isHeld()).isTrue();

        assertThat(state.close(4, "second", null, false)).isTrue();
        assertThat(state.startRemoval(CLUSTER)).isNull();
        assertThat(removedVersion(state, "second")).isEqualTo(3);
    }

    @Test
    void mapWithOtherCodecsDoesNotGetTheValue() {
        assertThat(recovering().planRewrite(CLUSTER, new Stored("string/long", ABSENT, new byte[0], null), false))
                .isNull();
    }

    @Test
    void uncertainWriteIsRecognizedOnlyByBothItsOwnerAndItsValue() {
        EntryState<SharedLease> state = held(HOLD_AGAIN);
        state.writeFailed(requireNonNull(state.startUpdate(NEW)), true);
        state.check(1, CLUSTER, true);
        Stored left = new Stored(CODECS, 8, NEW, null);

        assertThat(state.planRewrite(CLUSTER, left, false)).isNull();
        assertThat(state.planRewrite(CLUSTER, new Stored(CODECS, 8, OLD, null), true))
                .isNull();
        assertThat(state.planRewrite(CLUSTER, left, true)).isNotNull();
        assertThat(state.close(2, CLUSTER, left, true)).isTrue();
        assertThat(removedVersion(state, CLUSTER)).isEqualTo(8);
    }

    @Test
    void updateThatWasNotExecutedIsNotRepeated() {
        EntryState<SharedLease> state = held(HOLD_AGAIN);
        state.writeFailed(requireNonNull(state.startUpdate(NEW)), false);
        assertThat(state.needsRecovery()).isFalse();

        state.check(1, CLUSTER, true);

        assertThat(requireNonNull(state.planRewrite(CLUSTER, NOTHING, false)).value())
                .isEqualTo(OLD);
    }

    @Test
    void plannedRewriteIsNotSentAfterClose() {
        EntryState<SharedLease> state = recovering();
        assertThat(state.planRewrite(CLUSTER, NOTHING, false)).isNotNull();

        assertThat(state.close(2, CLUSTER, NOTHING, false)).isFalse();

        assertThat(state.startRewrite()).isFalse();
        assertThat(state.phase()).isEqualTo(Phase.CLOSED);
    }

    @Test
    void removalWaitsForARewriteEvenBeyondTheLease() {
        EntryState<SharedLease> state = recovering();
        Put put = requireNonNull(state.planRewrite(CLUSTER, NOTHING, false));
        assertThat(state.startRewrite()).isTrue();
        assertThat(state.close(2, CLUSTER, NOTHING, false)).isFalse();
        state.check(2 * LEASE, CLUSTER, true);
        assertThat(state.startRemoval(CLUSTER)).isNull();

        state.written(put, 9, null, 2 * LEASE);

        assertThat(state.isHeld()).isFalse();
        assertThat(removedVersion(state, CLUSTER)).isEqualTo(9);
    }

    @Test
    void closingAnEntryThatTimedOutRemovesItWithoutAWait() {
        EntryState<SharedLease> state = held(GIVE_UP);
        state.check(LEASE, CLUSTER, false);
        assertThat(state.phase()).isEqualTo(Phase.LOST);

        assertThat(state.close(LEASE, CLUSTER, null, false)).isFalse();

        assertThat(removedVersion(state, CLUSTER)).isEqualTo(7);
    }
}
