package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.ngrid.api.QueueSettings;
import org.junit.jupiter.api.Test;

class StatusTransitionsTest {
    private static final long END = 1_000;
    private static final DeliveryRecord LEASE = DeliveryRecord.inFlight(null, 1, END, "node-1");

    private final QueueState empty = QueueState.create(1, QueueSettings.of("q", "bytes"), 1);
    private final QueueState leased = empty.append(1).taken(1, LEASE);

    @Test
    void aDelayedElementIsNotLeased() {
        QueueState delayed = empty.appendDelayed(1, END);

        assertThatIllegalStateException()
                .isThrownBy(() -> delayed.taken(1, LEASE))
                .withMessage("element 1 cannot change from DELAYED to IN_FLIGHT with receipt 1");
    }

    @Test
    void aDelayedElementIsNotReturned() {
        QueueState delayed = empty.appendDelayed(1, END);

        assertThatIllegalStateException().isThrownBy(() -> delayed.withHeld(1, LEASE.returned(1, END)));
    }

    @Test
    void anElementIsNotLeasedBeforeItsRetry() {
        QueueState returned = leased.withHeld(1, LEASE.returned(1, END));

        assertThatIllegalStateException().isThrownBy(() -> returned.taken(1, LEASE));
    }

    @Test
    void anElementIsNotLeasedTwice() {
        assertThatIllegalStateException()
                .isThrownBy(() -> leased.taken(1, DeliveryRecord.inFlight(LEASE, 2, END, "node-2")));
    }

    @Test
    void aLeaseIsExtendedUnderItsReceipt() {
        DeliveryRecord longer = LEASE.extended(2 * END);

        assertThat(leased.withHeld(1, longer).record(1)).isEqualTo(longer);
    }
}
