package io.ngrid.node.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the addresses of the other voters across restarts, and reports when the node depends on that [M6].
 *
 * <p>The file's first line names the cluster and the addresses in the node's configuration. If those differ at a start,
 * the directory may be a copy, which must not contact the original's peers. Each further line is a voter's {@code id@host:port}.
 */
final class VoterAddresses {
    static final String NAME = "voters";

    /** A voter may connect to this node before this node has reached the voter's listed address. */
    private static final long OUTDATED_AFTER_TIMEOUTS = 10;

    private final NGridConfig config;
    private final NodeEngine engine;
    private final AuxiliaryFile file;
    private List<String> saved = List.of();
    private long listedMillis;

    VoterAddresses(NGridConfig config, NodeEngine engine) {
        this.config = config;
        this.engine = engine;
        file = new AuxiliaryFile(
                config.dataDirectory().resolve(NAME), "after a restart, the node finds its cluster only through peers");
    }

    /** Called once, before {@link #save}. */
    void load(NodeStatus status) {
        if (ConfiguredPeers.hasRemote(config)) {
            saved = file.read(body -> new String(body, UTF_8).lines().toList()).orElse(List.of());
            if (!saved.isEmpty() && saved.getFirst().equals(header(status))) {
                engine.remember(addresses(saved));
            }
        }
    }

    /** Writes the file if it is outdated. It keeps ignored addresses until a peer has replaced them, because an edit may be reverted. */
    void save(NodeStatus status) {
        boolean isConfirmed = voters(status).anyMatch(NodeStatus.PeerView::connected)
                || status.voters().equals(List.of(status.node()));
        if (!ConfiguredPeers.hasRemote(config) || !isConfirmed) {
            return;
        }
        List<String> lines = Stream.concat(
                        Stream.of(header(status)), voters(status).map(peer -> peer.node() + "@" + peer.address()))
                .toList();
        if (!lines.equals(saved) && file.write(String.join("\n", lines).getBytes(UTF_8))) {
            saved = lines;
            engine.remember(addresses(lines));
        }
    }

    /** Reports a list of peers with which a node that has lost its data would not find the cluster. One thread at a time. */
    Stream<NodeCondition> conditions(NodeStatus status) {
        Set<NodeId> listed = engine.listedNodes();
        List<NodeStatus.PeerView> voters = voters(status).toList();
        // The address of a voter that is down may well be listed.
        boolean isOutdated = ConfiguredPeers.hasRemote(config)
                && !voters.isEmpty()
                && voters.size()
                        == status.voters().stream()
                                .filter(voter -> !voter.equals(status.node()))
                                .count()
                && voters.stream().allMatch(NodeStatus.PeerView::connected)
                && status.peers().stream()
                        .noneMatch(peer ->
                                peer.connected() && peer.role() != MemberRole.REMOVED && listed.contains(peer.node()));
        long uptime = status.activity().uptimeMillis();
        if (!isOutdated) {
            listedMillis = uptime;
        }
        if (uptime - listedMillis
                < OUTDATED_AFTER_TIMEOUTS * config.electionTimeout().toMillis()) {
            return Stream.empty();
        }
        String addresses = voters.stream().map(NodeStatus.PeerView::address).collect(Collectors.joining(", "));
        return Stream.of(NodeCondition.of(
                FindingType.PEERS_OUTDATED,
                "",
                "peers",
                "No other member answers at the addresses in peers. The other voters are at " + addresses + "."));
    }

    private static Stream<NodeStatus.PeerView> voters(NodeStatus status) {
        return status.peers().stream().filter(peer -> peer.voter() || peer.role() == MemberRole.LEAVING);
    }

    private String header(NodeStatus status) {
        return status.clusterId() + " " + config.host() + " " + config.port() + " "
                + config.peers().stream()
                        .map(PeerAddress::toString)
                        .sorted()
                        .distinct()
                        .toList();
    }

    private static List<NodeInfo> addresses(List<String> lines) {
        return lines.stream().skip(1).map(NodeInfo::parse).toList();
    }
}
