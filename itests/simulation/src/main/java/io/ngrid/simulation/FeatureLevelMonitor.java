package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks feature levels [U1]: no node receives an entry of a level that it does not support, the cluster never uses a
 * level that some voter has never supported, and the cluster's level never decreases.
 */
final class FeatureLevelMonitor {
    private final InvariantMonitor monitor;
    private final Map<NodeId, Integer> supported = new HashMap<>();
    private final Map<NodeId, Integer> highestSupported = new HashMap<>();
    private final Set<NodeId> pinned = new HashSet<>();
    private int committed;
    private boolean migrates;

    FeatureLevelMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Records that a node starts with a release that supports {@code level}. */
    void started(NodeId node, int level) {
        supported.put(node, level);
        highestSupported.merge(node, level, Math::max);
    }

    /** Records that a node's directory is about to become unreadable for older releases. */
    void pin(NodeId node) {
        pinned.add(node);
    }

    /** Whether the previous release can still open a node's directory. */
    boolean canDowngrade(NodeId node) {
        return !pinned.contains(node);
    }

    /** Checks an entry that is in a node's log. */
    void inLog(Member member, LogEntry entry) {
        if (entry.kind() != EntryKind.CONFIGURATION) {
            return;
        }
        Configuration configuration = Configuration.decode(entry.payload());
        checkSupported(member.node(), configuration);
        for (Member voter : configuration.voters()) {
            monitor.require(
                    configuration.level() <= highestSupported.getOrDefault(voter.node(), FeatureLevel.OLDEST_SERVED),
                    "[U1]",
                    () -> member + " has " + entry.position() + " of level " + configuration.level() + ", which "
                            + voter.node() + " has never supported");
        }
    }

    /** Checks that no call is sent before a log of an earlier level has been raised. */
    void sent(NodeId to, Message message) {
        monitor.require(
                !(message instanceof ClientRequest) || committed >= FeatureLevel.OLDEST_SERVED || !migrates,
                "[U2]",
                () -> to + " receives a call at level " + committed);
    }

    /** Checks that a node supports the configuration that it uses. */
    void checkSupported(NodeId node, Configuration configuration) {
        int level = supported.getOrDefault(node, 0);
        monitor.require(
                configuration.level() <= level,
                "[U1]",
                () -> node + " supports level " + level + ", but uses " + configuration);
    }

    void committed(LogEntry entry) {
        if (entry.kind() == EntryKind.CONFIGURATION) {
            int level = Configuration.decode(entry.payload()).level();
            monitor.require(
                    level >= committed, "[U1]", () -> "the feature level decreases from " + committed + " to " + level);
            committed = level;
            migrates |= level < FeatureLevel.OLDEST_SERVED;
        }
    }

    /** Resets the level after power cuts have lost the entries that follow a state. */
    void lost(GridState remaining) {
        Configuration configuration = remaining.configuration();
        committed = configuration == null ? 0 : configuration.level();
    }

    /** The cluster's committed feature level. */
    int committed() {
        return committed;
    }
}
