package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridConfig;
import io.ngrid.node.loop.group.MemoryBudget;
import io.ngrid.node.loop.group.Timekeeper;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.UnfinishedException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that a replicated group starts from: the recovered storage, the last checkpoint and the configurations in
 * the log. Entries after the checkpoint are applied later, once they are known to be committed.
 *
 * @param group the group's storage
 * @param state the state at the last checkpoint
 * @param applied the configuration of that state, or the formation configuration if nothing has been applied
 * @param configurations the configuration entries after the checkpoint
 * @param provisional whether this is a single-node cluster whose log, including unapplied entries, has never held data
 *     [M1]
 * @param dropsProvisional whether the node must instead drop its empty single-node cluster to join its peers [M1]; if
 *     so, the group's storage is already closed
 */
public record GroupBootstrap(
        Group group,
        GridState state,
        Configuration applied,
        List<LogEntry> configurations,
        boolean provisional,
        boolean dropsProvisional) {
    private static final Logger LOG = LoggerFactory.getLogger(GroupBootstrap.class);
    private static final int SCAN_BYTES = 1 << 20;
    private static final Duration DEFAULT_DOWNTIME_MAX = Duration.ofDays(30);

    /**
     * Number of election timeouts that a leader waits for a connected voter that lags too far and makes no progress
     * [R7].
     */
    private static final int STALLED_VOTER_TIMEOUTS = 5;

    /** The starting state of a cluster that has just formed. */
    public static GroupBootstrap fresh(Group group, Configuration configuration) {
        return new GroupBootstrap(group, GridState.EMPTY, configuration, List.of(), true, false);
    }

    static GroupBootstrap recover(Storage storage, NGridConfig config) {
        Group group = storage.openGroup();
        boolean opened = false;
        try {
            GridState state = state(group);
            List<LogEntry> configurations = configurations(group.log(), state.appliedIndex());
            Configuration applied = applied(state, configurations);
            Configuration latest = latest(applied, configurations);
            Member self =
                    new Member(storage.identity().node(), storage.identity().storage());
            boolean isAlone = latest.allVoters().equals(List.of(self));
            boolean provisional = isAlone
                    && replay(group.log(), state, GridState::isProvisional).isProvisional();
            boolean drops = dropsProvisional(storage, group.log(), state, latest, isAlone, config);
            GroupBootstrap recovered = new GroupBootstrap(group, state, applied, configurations, provisional, drops);
            opened = !drops;
            return recovered;
        } finally {
            if (!opened) {
                group.close();
            }
        }
    }

    private static GridState state(Group group) {
        Checkpoints.Loaded checkpoint = group.checkpoints().load();
        if (checkpoint == null) {
            return GridState.EMPTY;
        }
        try {
            return StateCodec.read(checkpoint.state());
        } catch (ShortageException e) {
            throw new UnfinishedException("cannot read checkpoint " + checkpoint.index() + ": " + e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptionException("checkpoint " + checkpoint.index(), 0, "its state cannot be read: " + e);
        }
    }

    private static List<LogEntry> configurations(ChangeLog log, long appliedIndex) {
        List<LogEntry> configurations = new ArrayList<>();
        for (long index = appliedIndex + 1; index <= log.last().index(); ) {
            List<LogEntry> entries = log.entries(index, SCAN_BYTES);
            entries.stream()
                    .filter(entry -> entry.kind() == EntryKind.CONFIGURATION)
                    .forEach(configurations::add);
            index += entries.size();
        }
        return configurations;
    }

    private static Configuration applied(GridState state, List<LogEntry> configurations) {
        Configuration applied = state.configuration();
        if (applied != null) {
            return applied;
        }
        if (configurations.isEmpty()) {
            throw new CorruptionException(
                    "log", 0, "the node belongs to a cluster, but its log has no formation entry");
        }
        return Configuration.decode(configurations.getFirst().payload());
    }

    private static Configuration latest(Configuration applied, List<LogEntry> configurations) {
        return configurations.isEmpty()
                ? applied
                : Configuration.decode(configurations.getLast().payload());
    }

    private static boolean dropsProvisional(
            Storage storage,
            ChangeLog log,
            GridState state,
            Configuration configuration,
            boolean isAlone,
            NGridConfig config) {
        boolean renamed = !storage.identity().node().equals(config.nodeId());

        boolean givenPeers = isAlone && ConfiguredPeers.hasRemote(config);
        if (!renamed && !givenPeers) {
            return false;
        }
        boolean admitsLearners = configuration.level() >= ReplayLevels.MEMBERS; // the peers join as learners [M2]
        GridState replayed = isAlone ? replay(log, state, any -> true) : state;
        if (isAlone && replayed.isProvisional()) {
            return true;
        }
        if (!renamed && admitsLearners) {
            LOG.warn(
                    "node={} is a cluster of one and holds {}: its peers join it, and become voters if all of them are fresh; see ngrid:status",
                    config.nodeId(),
                    contents(replayed));
            return false;
        }
        // In a larger cluster only the other nodes know how much of the log is committed, so a count could be too low.
        String holdings = isAlone
                ? contents(replayed)
                : "the data of a cluster of " + configuration.voters().size() + " nodes";
        throw new ConfigurationException(
                renamed
                        ? "node.id = " + config.nodeId() + " is not allowed: data.directory " + config.dataDirectory()
                                + " belongs to node " + storage.identity().node() + " of cluster "
                                + configuration.cluster() + " and holds " + holdings
                                + "; restore the old node.id, or use another data.directory"
                        : "peers = " + config.peers() + " is not allowed: this node is the one-node cluster "
                                + configuration.cluster() + " and holds " + holdings
                                + "; remove peers, or drain and stop the node and set aside data.directory "
                                + config.dataDirectory());
    }

    /** Applies the log while the condition holds. In a single-node cluster the whole log is committed. */
    private static GridState replay(ChangeLog log, GridState state, Predicate<GridState> proceed) {
        GridState replayed = state;
        for (long index = state.appliedIndex() + 1; index <= log.last().index() && proceed.test(replayed); ) {
            List<LogEntry> entries = log.entries(index, SCAN_BYTES);
            for (LogEntry entry : entries) {
                replayed = replayed.apply(entry).state();
            }
            index += entries.size();
        }
        return replayed;
    }

    private static String contents(GridState state) {
        long elements = state.queues()
                .values()
                .toJavaStream()
                .mapToLong(ReadOnlyQueue::size)
                .sum();
        return state.queues().size() + " queues with " + elements + " elements and "
                + state.maps().size() + " maps";
    }

    public ElectionOptions electionOptions(Member self, NGridConfig config) {
        return new ElectionOptions(
                self,
                group.votes().read(),
                latest(applied, configurations),
                group.log().last(),
                config.heartbeat().toNanos(),
                config.electionTimeout().toNanos(),
                config.handback() == Handback.AUTO ? config.handbackDelay().toNanos() : ElectionOptions.NEVER,
                ConfiguredPeers.hasRemote(config));
    }

    public ReplicationOptions replicationOptions(Member self, NGridConfig config, SizeLimits limits) {
        ChangeLog log = group.log();
        long last = log.last().index();
        long time = last == 0 || last < log.firstIndex()
                ? state.time()
                : log.entries(last, 1).getFirst().time();
        return new ReplicationOptions(
                self,
                applied,
                configurations,
                state.appliedIndex(),
                time,
                log.flushedIndex(),
                limits.scaled(ReplicationOptions.DEFAULT_MAX_BATCH_BYTES),
                limits.scaled(ReplicationOptions.DEFAULT_MAX_IN_FLIGHT_BYTES),
                limits.scaled(config.electionCatchupMax()),
                config.replicationLagMax(),
                STALLED_VOTER_TIMEOUTS * config.electionTimeout().toNanos(),
                config.electionTimeout().toNanos());
    }

    /** An upgrade must not make stored data expire, so an upgraded cluster counts no downtime by default [T4]. */
    public Timekeeper.Options timeOptions(NGridConfig config, InstantSource wallClock) {
        Configuration formation = state.formation() == null ? applied : state.formation();
        Duration byDefault = formation.level() < ReplayLevels.DOWNTIME ? Duration.ZERO : DEFAULT_DOWNTIME_MAX;
        Duration configured = NodeSettings.DOWNTIME_MAX.in(config);
        return new Timekeeper.Options(wallClock, configured == null ? byDefault : configured);
    }

    public static MemoryBudget.Options memoryOptions(NGridConfig config) {
        return new MemoryBudget.Options(
                Runtime.getRuntime().maxMemory(), NodeSettings.QUEUES_MEMORY_MAX.in(config), config.mapsMemoryMax());
    }
}
