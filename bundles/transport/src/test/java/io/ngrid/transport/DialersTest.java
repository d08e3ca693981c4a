package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Tls;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.TransportOptions;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DialersTest {
    private static final NodeId SHARED_ID = new NodeId("node-1");

    /** Concurrent handshakes can accept two nodes with one ID. The cluster forms only if the one that lost is found again under its new ID. */
    @Test
    void dialsAnAddressAgainWhileAnotherNodeWithItsIdIsConnected() {
        Member winner = new Member(SHARED_ID, new StorageId(new UUID(1, 1)));
        Member loser = new Member(SHARED_ID, new StorageId(new UUID(2, 2)));
        TransportOptions options = new TransportOptions(
                "test", new NodeId("node-2"), "127.0.0.1", 0, List.of(), null, 1, 1, 1, Tls.NONE, false);
        Dialers dialers = new Dialers(
                new LocalEndpoint(options, InetAddress.getLoopbackAddress(), 0, new UUID(3, 3), null, null, null),
                new Random(1),
                node -> winner,
                dialer -> {});
        Dialer toWinner = Dialer.configured(dialers, PeerAddress.parse("127.0.0.1:1"));
        Dialer toLoser = Dialer.configured(dialers, PeerAddress.parse("127.0.0.1:2"));

        toLoser.onHandshake(loser, false, AddressKind.EXACT);
        toWinner.onHandshake(winner, false, AddressKind.EXACT);

        assertThat(dialers.shouldDial(toWinner)).isFalse();
        assertThat(dialers.shouldDial(toLoser)).isTrue();
    }
}
