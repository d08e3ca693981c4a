package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules for keys [Q26] [Q27] and locks [Q29] that the simulator does not cover. */
class KeysAndLocksTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final UUID KEY = new UUID(1, 1);

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void upgrade() {
        grid.upgradeTo(ReplayLevels.OFFER_OPTIONS);
    }

    @AfterEach
    void bodiesAndCheckpointMatchTheState() throws IOException {
        assertThat(grid.bodies.matches(grid.state)).isTrue();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))))
                .isEqualTo(grid.state);
    }

    @Test
    void lastExpiredLeaseReleasesTheKey() {
        create(DeliverySettings.UNSET.withMaxDeliveries(1));
        offer("a", "a", "a");
        assertThat(receive(SECOND).sequences()).containsExactly(1L);
        pass(2 * SECOND);

        assertThat(receive(SECOND).sequences()).containsExactly(2L);
        grid.run(new DeliveryAction.Redrive("q", 10));
        assertThat(poll()).isEmpty();
        grid.run(new ElementAction.Delete("q", 2));
        assertThat(poll()).containsExactly(1L);
        assertThat(poll()).containsExactly(3L);
    }

    @Test
    void elementThatExpiredWhileBlockedIsNotDelivered() {
        create(DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(10)));
        offer("a", "a", "a", "b");
        Result.Received first = receive(60 * SECOND);
        grid.run(new DeliveryAction.Nack(new DeliveryRef("q", first.queue(), 4, first.receipt()), 0, false, ""));
        pass(20 * SECOND); // the expiry of 4 takes the scan past 2 and 3
        offer("a");

        grid.run(new DeliveryAction.Ack(new DeliveryRef("q", first.queue(), 1, first.receipt())));

        assertThat(poll()).containsExactly(5L);
        assertThat(grid.state.expiry().ordered()).isZero();
    }

    @Test
    void dropOldestKeepsTheOrderOfAKey() {
        grid.createQueue("q", 2, FullPolicy.DROP_OLDEST);
        offer("a", "a", "a", "a");

        assertThat(poll()).containsExactly(3L);
        assertThat(poll()).containsExactly(4L);
    }

    @Test
    void purgeFreesOrderingKeysAndKeepsDeduplicationKeys() {
        create(DeliverySettings.UNSET);
        offerOnce();
        offer("a", "a");

        grid.run(new QueueAction.Clear("q"));

        assertThat(offerOnce()).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 1));
        offer("a", "a");
        assertThat(grid.state.expiry().ordered()).isEqualTo(2);
        assertThat(poll()).containsExactly(4L);
    }

    @Test
    void restoredKeyMayBeOlderThanTheLog() {
        create(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(100)));
        grid.run(new RestoreAction.AddKeys(
                "q", List.of(new SavedKey(KEY, 90 * SECOND), new SavedKey(new UUID(2, 2), 50 * SECOND))));

        pass(9 * SECOND);
        assertThat(offerOnce()).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 0));
        pass(3 * SECOND);
        assertThat(offerOnce()).isEqualTo(new Result.Offered(Verdict.DONE, 1));
    }

    @Test
    void expiredLockIsNotHeldEvenWithoutASuccessor() {
        assertThat(acquire()).isEqualTo(new Result.Locked(1, SECOND));
        pass(SECOND);

        assertThat(grid.run(new LockAction.Check("l", 1))).isEqualTo(new Result.Flag(false));
        assertThat(grid.run(new LockAction.Renew("l", 1, SECOND))).isEqualTo(new Result.Flag(false));
        grid.run(new LockAction.RaiseTokens(40));
        grid.run(new LockAction.RaiseTokens(7));
        assertThat(acquire()).isEqualTo(new Result.Locked(41, SECOND));
    }

    private void create(DeliverySettings settings) {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes").with(settings)));
    }

    private void offer(String... orderingKeys) {
        for (String key : orderingKeys) {
            grid.run(new QueueAction.OfferWith("q", Envelope.wrap(bytes("x"), key, Map.of()), null, 0));
        }
    }

    private Result offerOnce() {
        return grid.run(new QueueAction.OfferWith("q", bytes("x"), KEY, 0));
    }

    private Result acquire() {
        return grid.run(new LockAction.Acquire("l", KEY, "test", SECOND));
    }

    private Result.Received receive(long leaseNanos) {
        return (Result.Received) grid.run(new DeliveryAction.Receive("q", 10, leaseNanos));
    }

    private List<Long> poll() {
        return grid.run(new QueueAction.Poll("q", 10)).elements();
    }

    private void pass(long nanos) {
        grid.advance(nanos);
        grid.tick();
    }
}
