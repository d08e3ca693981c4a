package io.ngrid.node.loop.status;

import static io.ngrid.node.loop.leader.LeaderScript.NODE;
import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.leader.MemoryBodies;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.TestPeers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusBuilderTest {
    private static NodeStatus status(String host, GridState state) {
        return build(builder(host), host, state);
    }

    private static StatusBuilder builder(String host) {
        NGridConfig config = NGridConfig.builder().nodeId("node-1").host(host).build();
        StatusBuilder builder = new StatusBuilder(
                config,
                new PeerTracker(),
                new MembershipWarning(config, new ConfiguredPeers(config), new Connections()),
                0);
        builder.listening(7400, () -> 0);
        return builder;
    }

    private static NodeStatus build(StatusBuilder builder, String host, GridState state) {
        PeerStatus peer = TestPeers.connected(new NodeInfo(new NodeId("node-2"), host, 7400), 0);
        return builder.build(
                1, NodeState.FOLLOWER, "", TestPeers.withoutCluster(NODE.storage()), null, List.of(peer), null, state);
    }

    /** The state after creating the same map once with each class list, in order. */
    private static GridState withClasses(List<List<String>> lists) {
        return withMaps(lists.stream()
                .map(classes -> new MapSettings("m", "string", List.of(), "kryo", classes))
                .toList());
    }

    private static GridState withMaps(List<MapSettings> maps) {
        List<LogEntry> log = new ArrayList<>();
        append(log, new Command.OpenSession(SESSION, NODE, 1));
        for (MapSettings settings : maps) {
            append(
                    log,
                    new Command.Execute(
                            SESSION, log.size(), 1, List.of(), List.of(), new CatalogAction.CreateMap(settings)));
        }
        Applier applier =
                new Applier(GridState.EMPTY, new MemoryBodies(), (state, outcomes, hashes, changes, names) -> {});
        applier.apply(log);
        return applier.state();
    }

    private static void append(List<LogEntry> log, Command command) {
        log.add(new LogEntry(log.size() + 1, 1, log.size(), EntryKind.COMMAND, CommandCodec.encode(command)));
    }

    /**
     * Otherwise consumers on other nodes would keep the shorter list, and could not read values written with the longer
     * one.
     */
    @Test
    void notifiesListenersWhenMapClassListGrows() {
        StatusBuilder builder = builder("h");
        GridState state = withClasses(List.of(List.of("a")));
        build(builder, "h", state);
        assertThat(builder.takeCatalogChanges()).isNull();

        state = apply(builder, state, new MapAction.PutAll("m", List.of(new byte[1]), List.of(new byte[1])));
        assertThat(build(builder, "h", state).maps().get(0).size()).isEqualTo(1);
        assertThat(builder.takeCatalogChanges()).isEmpty();

        MapSettings longer = new MapSettings("m", "string", List.of(), "kryo", List.of("a", "b"));
        state = apply(builder, state, new CatalogAction.CreateMap(longer));
        build(builder, "h", state);
        assertThat(builder.takeCatalogChanges()).containsExactly("m");

        builder.stateReplaced();
        build(builder, "h", state);
        assertThat(builder.takeCatalogChanges()).isNull();
    }

    /** Every listener would otherwise read all queues for each of thousands of short-lived ones. */
    @Test
    void temporaryQueuesDoNotNotifyListeners() {
        StatusBuilder builder = builder("h");
        Member self = new Member(new NodeId("node-1"), NODE.storage());
        byte[] latest = new Configuration(new ClusterId(SESSION), List.of(self), 0, FeatureLevel.LATEST).encode();
        byte[] session = CommandCodec.encode(new Command.OpenSession(SESSION, NODE, 1));
        GridState state = GridState.EMPTY
                .apply(new LogEntry(1, 1, 1, EntryKind.CONFIGURATION, latest))
                .state()
                .apply(new LogEntry(2, 1, 2, EntryKind.COMMAND, session))
                .state();
        build(builder, "h", state);
        assertThat(builder.takeCatalogChanges()).isNull();

        QueueSettings settings = QueueSettings.of("temporary:1", "string")
                .withCapacity(1)
                .with(DeliverySettings.UNSET.withCapacityBytes(1L));
        state = apply(builder, state, 1, new CatalogAction.CreateTemporary(settings, 1_000_000_000L));
        assertThat(state.queue("temporary:1")).isNotNull();
        build(builder, "h", state);
        assertThat(builder.takeCatalogChanges()).isEmpty();
    }

    private static GridState apply(StatusBuilder builder, GridState state, Action action) {
        return apply(builder, state, state.appliedIndex(), action);
    }

    private static GridState apply(StatusBuilder builder, GridState state, long sequence, Action action) {
        long index = state.appliedIndex() + 1;
        Command command = new Command.Execute(SESSION, sequence, 1, List.of(), List.of(), action);
        ApplyResult result =
                state.apply(new LogEntry(index, 1, index, EntryKind.COMMAND, CommandCodec.encode(command)));
        builder.applied(result.names());
        return result.state();
    }

    @Test
    void intervalGrowsWithStructuresButStateChangesAreImmediate() {
        GridState many = withMaps(IntStream.range(0, 3_000)
                .mapToObj(i -> new MapSettings("m" + i, "string", List.of(), "string", List.of()))
                .toList());
        StatusBuilder builder = builder("h");
        build(builder, "h", GridState.EMPTY);
        assertThat(builder.isDue(200_000_000L, NodeState.FOLLOWER, null, many, 1))
                .isTrue();
        assertThat(build(builder, "h", many).maps()).hasSize(3_000);
        assertThat(builder.isDue(200_000_000L, NodeState.FOLLOWER, null, many, 1))
                .isFalse();
        assertThat(builder.isDue(400_000_000L, NodeState.FOLLOWER, null, many, 1))
                .isTrue();
        assertThat(builder.isDue(2, NodeState.DEGRADED, null, many, 1)).isTrue();
    }

    @Test
    void formatsParsableAddressesIncludingIpv6() {
        assertThat(status("::1", GridState.EMPTY).address()).isEqualTo("[::1]:7400");
        assertThat(status("::1", GridState.EMPTY).peers())
                .extracting(NodeStatus.PeerView::address)
                .containsExactly("[::1]:7400");
        assertThat(status("host", GridState.EMPTY).address()).isEqualTo("host:7400");
    }
}
