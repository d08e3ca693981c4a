package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.OverloadedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The lease is 10 s, and renewals stay in flight until the test answers them. */
class LeasesTest {
    private final ScriptedClient client = new ScriptedClient();
    private final ScriptedNode node = new ScriptedNode();
    private final Leases leases = new Leases(client.connection(), node, node.feed(), () -> {});
    private final Lease lease = leases.add(Stubs.delivery(1, null), 1);
    private final List<CompletableFuture<Boolean>> renewals = new ArrayList<>();

    @BeforeEach
    void holdRenewals() {
        node.renewals = () -> {
            renewals.add(new CompletableFuture<>());
            return renewals.get(renewals.size() - 1);
        };
    }

    @Test
    void renewalsOverlapAndRevokeAfterTenSecondsWithoutSuccess() {
        client.loop.advance(11_999);
        assertThat(renewals).hasSize(5);
        renewals.get(0).complete(true);

        client.loop.advance(10_000);
        assertThat(lease.revoked).isFalse();
        client.loop.advance(1);
        assertThat(lease.revoked).isTrue();
        assertThat(lease.stale).isFalse();
    }

    @Test
    void aFailedRenewalIsRepeatedButARefusedOneIsNot() {
        client.loop.advance(2_000);
        renewals.get(0).completeExceptionally(new OverloadedException("not executed"));
        client.loop.advance(100);
        renewals.get(1).complete(false);

        client.loop.advance(60_000);
        assertThat(renewals).hasSize(2);
        assertThat(lease.stale).isTrue();
    }
}
