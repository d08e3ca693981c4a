package io.ngrid.node.loop.status;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a membership that needs an operator's decision, with the commands that resolve it [M2]. Event loop only. */
public final class MembershipWarning {
    private final ConfiguredPeers peers;
    private final Connections connections;
    private final boolean acceptsOneDisk;

    public MembershipWarning(NGridConfig config, ConfiguredPeers peers, Connections connections) {
        this.peers = peers;
        this.connections = connections;
        this.acceptsOneDisk = config.replicationQuorum() == 1;
    }

    /** The warning, or an empty string. */
    String text(Member self, Configuration configuration, long now) {
        List<PeerAddress> foreign = peers.foreign(now);
        if (!foreign.isEmpty()) {
            return "another cluster answers at " + foreign + ", and clusters that hold data are never merged."
                    + " On each node of the cluster that you give up: run bin/stop, move the data directory aside, give it the"
                    + " same peers as the others, and run bin/start. To keep that cluster's data, run ngrid:backup DIRECTORY"
                    + " there before, and ngrid:restore --append DIRECTORY afterwards. Stop its applications before the backup."
                    + " Its map entries replace those with the same key";
        }
        return configuration.allVoters().size() > 1 || acceptsOneDisk ? "" : singleVoter(self, configuration);
    }

    private String singleVoter(Member self, Configuration configuration) {
        Member voter = configuration.voters().getFirst();
        List<PeerAddress> unresolved = peers.unresolved();
        List<Member> listed = peers.members(self);
        // With a list, only listed nodes are suggested: any other may be a stray node with a copied file.
        boolean hasList = !listed.isEmpty() || !unresolved.isEmpty();
        String commands = Stream.concat(Stream.of(self), (hasList ? listed : connections.members()).stream())
                .filter(member ->
                        !member.equals(voter) && !configuration.removed().contains(member))
                .map(Member::node)
                .sorted()
                .map(node -> "ngrid:node-promote " + node)
                .collect(Collectors.joining("; "));
        if (commands.isEmpty() && unresolved.isEmpty()) {
            return "";
        }
        return voter.node() + " is the only voter, so each write is acknowledged on one disk. "
                + (unresolved.isEmpty() ? "" : "No node has joined at " + unresolved + ": start it, or correct peers. ")
                + "If one disk is intended, set replication.quorum = 1 on every node"
                + (commands.isEmpty() ? "" : ". To add voters now, run on " + voter.node() + ": " + commands);
    }
}
