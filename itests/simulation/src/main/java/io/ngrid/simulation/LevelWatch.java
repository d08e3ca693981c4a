package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.ClientCodec;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Feature levels [U1]: no entry of a level reaches a node that does not know it, the cluster has none that one of its voters
 * never knew, and its level never falls.
 */
final class LevelWatch {
    private final Watch watch;
    private final Map<NodeId, Integer> known = new HashMap<>();
    private final Map<NodeId, Integer> highestKnown = new HashMap<>();
    private final Set<NodeId> bound = new HashSet<>();
    private int committed;

    LevelWatch(Watch watch) {
        this.watch = watch;
    }

    /** A node starts, of a version that knows a level. */
    void started(NodeId node, int level) {
        known.put(node, level);
        highestKnown.merge(node, level, Math::max);
    }

    /** A node's directory is about to be refused to older versions. */
    void binds(NodeId node) {
        bound.add(node);
    }

    /** Whether a node's directory may be opened by the first version. */
    boolean mayGoBack(NodeId node) {
        return !bound.contains(node);
    }

    /** An entry is in a node's log. */
    void inLog(Member member, LogEntry entry) {
        if (entry.kind() != EntryKind.CONFIGURATION) {
            return;
        }
        Configuration configuration = Configuration.decode(entry.payload());
        has(member.node(), configuration);
        for (Member voter : configuration.voters()) {
            watch.require(
                    configuration.level() <= highestKnown.getOrDefault(voter.node(), FeatureLevel.FIRST),
                    "[U1]",
                    () -> member + " has " + entry.position() + " of level " + configuration.level() + ", which "
                            + voter.node() + " has never known");
        }
    }

    /** A message is sent to a node. */
    void sent(NodeId to, Message message) {
        int level = known.getOrDefault(to, FeatureLevel.FIRST);
        if (message instanceof ClockReport) {
            watch.require(
                    highestKnown.getOrDefault(to, FeatureLevel.FIRST) >= FeatureLevel.DOWNTIME,
                    "[U1]",
                    () -> to + " knows level " + level + ", and gets a clock report");
        }
        if (level < FeatureLevel.JOINED_READS && committed < FeatureLevel.JOINED_READS) {
            watch.require(!isJoined(message), "[U1]", () -> to + " knows level " + level + ", and gets joined reads");
        }
    }

    private static boolean isJoined(Message message) {
        if (message instanceof ClientRequest request) {
            return ClientCodec.decodeRequests(request.body()).size() > 1;
        }
        return message instanceof ClientResponse response
                && ClientCodec.decodeResponses(response.body()).size() > 1;
    }

    /** A node acts by a configuration. */
    void has(NodeId node, Configuration configuration) {
        int level = known.getOrDefault(node, FeatureLevel.FIRST);
        watch.require(
                configuration.level() <= level,
                "[U1]",
                () -> node + " knows level " + level + ", and has " + configuration);
    }

    void committed(LogEntry entry) {
        if (entry.kind() == EntryKind.CONFIGURATION) {
            int level = Configuration.decode(entry.payload()).level();
            watch.require(level >= committed, "[U1]", () -> "the level falls from " + committed + " to " + level);
            committed = level;
        }
    }

    /** Power cuts have taken the entries behind a state. */
    void lost(GridState left) {
        Configuration configuration = left.configuration();
        committed = configuration == null ? FeatureLevel.FIRST : configuration.level();
    }

    /** The cluster's level. */
    int committed() {
        return committed;
    }
}
