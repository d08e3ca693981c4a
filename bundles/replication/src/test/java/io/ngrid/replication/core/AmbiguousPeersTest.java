package io.ngrid.replication.core;

import static io.ngrid.spi.transport.AddressKind.EXACT;
import static io.ngrid.spi.transport.AddressKind.OWN_LOOPBACK;
import static io.ngrid.spi.transport.AddressKind.SHARED;
import static io.ngrid.spi.transport.AddressKind.UNCONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.transport.AddressKind;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** [M1] One list of peers never gives two clusters, wherever its addresses lead. */
class AmbiguousPeersTest {

    private final FormationSim sim = new FormationSim(new Random(1));

    private void start(int count, String... peers) {
        List<PeerAddress> list =
                Stream.of(peers).map(host -> new PeerAddress(null, host, 7400)).toList();
        for (int number = 1; number <= count; number++) {
            sim.start(sim.add(number, list, 0));
        }
    }

    private void leads(int from, String host, int to, AddressKind kind) {
        sim.handle(
                sim.node(from),
                new FormationEvent.Resolved(
                        new PeerAddress(null, host, 7400), sim.node(to).member(), kind));
    }

    private void assertNoneForms(String host) {
        sim.settle();
        assertThat(sim.nodes).allSatisfy(node -> {
            assertThat(node.entry).isNull();
            assertThat(node.core.reason()).contains("no cluster forms through " + host + ":7400", "id@host:port");
        });
    }

    private void assertAllForm() {
        sim.settle();
        assertThat(sim.nodes).extracting(FormationSim.Node::cluster).doesNotContainNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"UNCONFIRMED", "SHARED"})
    void anAddressThatLeadsEachNodeToItselfFormsNoCluster(AddressKind kind) {
        start(3, "grid");
        sim.nodes.forEach(node -> leads(node.number, "grid", node.number, kind));

        assertNoneForms("grid");
    }

    @Test
    void anotherEntryForTheNodeItselfDoesNotExcuseIt() {
        start(1, "own", "grid");
        leads(1, "own", 1, EXACT);
        leads(1, "grid", 1, UNCONFIRMED);

        assertNoneForms("grid");
    }

    @Test
    void aLoadBalancerThatPairsTheNodesFormsNoCluster() {
        start(4, "localhost", "balancer");
        for (int number = 1; number <= 4; number++) {
            leads(number, "localhost", number, OWN_LOOPBACK);
            leads(number, "balancer", number % 2 == 0 ? number - 1 : number + 1, UNCONFIRMED);
        }

        assertNoneForms("balancer");
    }

    /** Node 3 still has the first lists of nodes 1 and 2, so it may form a cluster with them at any time. */
    @Test
    void aNodeReportsNoSecondListAfterAnAddressHasLedToAnotherNode() {
        start(4, "one", "two", "balancer");
        for (int number = 1; number <= 4; number++) {
            leads(number, "one", 1, EXACT);
            leads(number, "two", 2, EXACT);
            leads(number, "balancer", number == 4 ? 4 : 3, UNCONFIRMED);
        }
        sim.crash(sim.node(3));
        leads(1, "balancer", 4, UNCONFIRMED);
        leads(2, "balancer", 4, UNCONFIRMED);
        sim.settle();

        assertThat(sim.nodes).extracting(FormationSim.Node::cluster).containsOnlyNulls();
        assertThat(sim.node(1).core.reason()).contains("no cluster forms through balancer:7400", "different nodes");
    }

    @Test
    void aServiceNameForEachZoneFormsNoCluster() {
        start(4, "east", "west");
        for (int number = 1; number <= 4; number++) {
            leads(number, "east", number <= 2 ? 1 : 3, SHARED);
            leads(number, "west", number <= 2 ? 2 : 4, SHARED);
        }

        assertNoneForms("east");
    }

    @Test
    void aRestoredNodeFoundsNoClusterThroughAnAmbiguousAddress() {
        FormationSim.Node node = sim.add(1, List.of(new PeerAddress(null, "grid", 7400)), 0);
        node.restore = new ClusterId(new UUID(5, 5));
        sim.start(node);
        leads(1, "grid", 1, UNCONFIRMED);

        assertNoneForms("grid");
    }

    /** Its leader must not take the node that has answered for all that are listed [M2]. */
    @Test
    void aNodeWithAClusterStillNoticesAnAddressThatLeadsToAnotherNode() {
        start(2, "name-1", "name-2");
        for (int from = 1; from <= 2; from++) {
            leads(from, "name-1", 1, EXACT);
            leads(from, "name-2", 2, UNCONFIRMED);
        }
        assertAllForm();
        assertThat(sim.node(1).core.hasAmbiguousAddress()).isFalse();

        sim.add(3, List.of(), 0);
        leads(1, "name-2", 3, UNCONFIRMED);

        assertThat(sim.node(1).core.hasAmbiguousAddress()).isTrue();
    }

    @Test
    void otherNamesOfDifferentNodesFormOneCluster() {
        start(3, "name-1", "name-2", "name-3");
        for (int from = 1; from <= 3; from++) {
            for (int to = 1; to <= 3; to++) {
                leads(from, "name-" + to, to, UNCONFIRMED);
            }
        }

        assertAllForm();
    }

    @Test
    void oneExactAddressIsEnough() {
        start(2, "name-1", "name-2");
        leads(1, "name-1", 1, EXACT);
        leads(1, "name-2", 2, UNCONFIRMED);
        leads(2, "name-1", 1, UNCONFIRMED);
        leads(2, "name-2", 2, EXACT);

        assertAllForm();
    }

    @Test
    void aNodeMayListItselfAsLocalhost() {
        start(1, "localhost");
        leads(1, "localhost", 1, OWN_LOOPBACK);

        assertAllForm();
    }
}
